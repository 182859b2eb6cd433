import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { roleOf } from './card-notes';

it.each([
  ['cart', ['replica', 'coordinator', 'fallback', undefined]],
  ['price', ['replica', undefined, 'fallback', undefined]],
])('gives roles only for the key on the cards, during a request for %s', (key, roles) => {
  const scene = {
    selectedKey: { name: 'cart', replicas: { home: ['n1'], fallbacks: ['n3'] } },
    request: { key, coordinator: 'n2' },
    parts: new Set(['n4']), // asked in vain
  };

  expect(['n1', 'n2', 'n3', 'n4'].map((node) => roleOf(nodeId(node), {} as never, scene as never))).toEqual(roles);
});
