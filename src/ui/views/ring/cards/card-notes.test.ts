import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import { roleOf } from './card-notes';

it.each([
  ['cart', ['replica', 'coordinator', 'fallback']],
  ['price', ['replica', undefined, undefined]],
])('gives roles only for the key on the cards, during a request for %s', (key, roles) => {
  const scene = {
    selectedKey: { name: 'cart', replicas: { home: ['n1'], fallbacks: [] } },
    request: { key, coordinator: 'n2' },
    parts: new Map([['n3', { standsInFor: 'n1' }]]),
  };

  expect(['n1', 'n2', 'n3'].map((node) => roleOf(nodeId(node), {} as never, scene as never))).toEqual(roles);
});
