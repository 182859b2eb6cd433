// Checks that the per-request quorum exercises can be solved with realistic delays between commands, and not by
// shortcuts.
import { expect, it } from 'vitest';
import { ISOLATED_DATACENTERS, READ_QUORUMS } from '../content/exercises/reads';
import { cut, get, heal, put } from '../exercises/commands';
import { checkGoalWithSeed } from './attempt';
import { workOf } from './testing/solutions';

const CART = 'cart:alice';

it.each([
  ['n1', true, 'With R = 2, laptop read ["pen"] from n1 and n3. With R = 3, it read “ink”.'],
  ['n4', false, 'Only R may differ'],
])('the read-quorums exercise requires both gets to use one node (second get via %s)', (via, holds, feedback) => {
  const work = workOf(READ_QUORUMS, [
    [1000, cut('n4', 'n1 n2 n3 n5')],
    [9000, put('phone', CART, 'ink', 'n4', { w: 'one' })],
    [1000, heal('n4', 'n1 n2 n3 n5')],
    [5000, get('laptop', CART, 'n1', { r: 2 })],
    [1000, get('laptop', CART, via, { r: 3 })],
  ]);
  expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds, says: expect.stringContaining(feedback) });
});

const ISOLATE = cut('n4', 'n1 n2 n3 n5');
const PUT_ON_ONE = [ISOLATE, put('phone', CART, 'ink', 'n4', { w: 1 })];
const HEALED = [...PUT_ON_ONE, heal('n4', 'n1 n2 n3 n5')];

it.each([
  ['was not acknowledged', [ISOLATE, put('phone', CART, 'ink', 'n4')]],
  ['Heal the links', PUT_ON_ONE],
  ['Now get the key with R = 2', HEALED],
  ['n4, which was among the first two', [...HEALED, get('phone', CART, 'n4')]],
  ['repeat it via n1 with R = 3', [...HEALED, get('phone', CART, 'n1')]],
])('the read-quorums exercise responds to each step: %s', (feedback, steps) => {
  const work = workOf(
    READ_QUORUMS,
    steps.map((step) => [1000, step]),
  );
  expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds: false, says: expect.stringContaining(feedback) });
});

it.each([
  ['n5 n6 n7 n8', 'laptop', 'n5', true, 'Both datacenters accepted a write while isolated'],
  ['n5 n6 n7 n8', 'laptop', 'n2', false, 'Only east'],
  ['n5 n6 n7 n8', 'phone', 'n5', false, 'It must return a write from each side'],
  ['n8', 'laptop', 'n5', false, 'still connected'],
])(
  'the isolated-datacenters exercise is graded correctly when east is cut off from %s and %s writes via %s',
  (west, client, via, holds, feedback) => {
    const work = workOf(ISOLATED_DATACENTERS, [
      [1000, cut('n1 n2 n3 n4', west)],
      [1000, put('phone', CART, 'pen', 'n1', { w: 'local_quorum' })],
      [12_000, put(client, CART, 'ink', via, { w: 'local_quorum' })],
      [1000, heal('n1 n2 n3 n4', west)],
      [5000, get('phone', CART, 'n1', { r: 'each_quorum' })],
    ]);
    expect(checkGoalWithSeed(work, 1)).toMatchObject({ holds, says: expect.stringContaining(feedback) });
  },
);
