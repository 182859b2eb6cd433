import { expect, it } from 'vitest';
import { settingsFrom } from '#store/protocol/settings.ts';
import { replicaShares, ringOf } from './ring-queries';

it('gives neighbours in one rack uneven shares of the replicas, although their arcs are equal', () => {
  const nodes = [...'aabbcc'].map((rack, i) => ({ id: `n${i + 1}`, rack, tokens: [10 * i] }));
  const ring = ringOf(settingsFrom({ placement: 'consistent-hash', tokenRange: [0, 59], nodes }));
  const shares = replicaShares(ring, 3);

  expect(ring.nodes.map((node) => Math.round(100 * (shares.get(node) ?? 0)))).toEqual([28, 6, 28, 6, 28, 6]);
});
