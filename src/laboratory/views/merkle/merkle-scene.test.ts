import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { inNameOrder, type TreeScene } from './merkle-scene';

it('orders the replicas by name, and keeps each hash with its replica', () => {
  const sceneOf = (a: string, b: string): TreeScene => ({
    pair: [nodeId(a), nodeId(b)],
    depth: 0,
    hashes: new Map([[1, [`hash of ${a}`, `hash of ${b}`]]]),
    pending: new Set(),
    counts: undefined,
  });
  for (const scene of [sceneOf('n1', 'n3'), sceneOf('n3', 'n1')])
    expect(inNameOrder(scene)).toEqual(sceneOf('n1', 'n3'));
});
