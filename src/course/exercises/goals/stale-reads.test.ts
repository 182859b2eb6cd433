// @module-tag long
import { expect, it } from 'vitest';
import { getExercise } from '../../content/exercises';
import { checkGoalWithSeed } from '../../grading/attempt';
import { workOf } from '../../grading/testing/solutions';
import { cut, get, kill, put, start } from '../commands';

const CART = 'cart:alice';
const MISSED_BY_N4 = [put('phone', CART, 'old', 'n1'), kill('n4'), put('phone', CART, 'new', 'n1')];

const resultOf = (name: string, commands: typeof MISSED_BY_N4) =>
  checkGoalWithSeed(
    workOf(
      getExercise(name),
      commands.map((command) => [1000, command] as const),
    ),
    1,
  );

it.each([
  ['read-the-past', 'n4', cut('n4', 'n1 n2 n3 n5')],
  ['strict-and-stale', 'n4 and n5', cut('n4 n5', 'n1 n2 n3')],
])('%s advises no get via a node that is down, and following its advice meets the goal', (name, side, partition) => {
  const { says } = resultOf(name, MISSED_BY_N4);
  expect(says).toContain(`partition ${side} from the rest. Only then restart n4`);
  expect(says).not.toContain('via');

  const prepared = [...MISSED_BY_N4, partition, start('n4')];
  expect(resultOf(name, prepared).says).toContain('send a get to n4');
  expect(resultOf(name, [...prepared, get('laptop', CART, 'n4')]).holds).toBe(true);
});

it('a get whose quorum overlapped the put’s is not advised again', () => {
  const { says } = resultOf('strict-and-stale', [
    ...[put('phone', CART, 'old', 'n1'), kill('n3'), put('phone', CART, 'new', 'n1')],
    ...[cut('n2 n5', 'n1 n3 n4'), start('n3'), get('laptop', CART, 'n3')],
  ]);
  expect(says).toMatch(/^The get returned “new”\. The get needed R=2/);
  expect(says).not.toContain('send a get');
});

it('a get that loses the race with a hint is told so', () => {
  const idle = [get('tablet', 'other'), get('tablet', 'other'), get('tablet', 'other')];
  const { says } = resultOf('read-the-past', [...MISSED_BY_N4, start('n4'), ...idle, get('laptop', CART, 'n4')]);
  expect(says).toMatch(/A hint has brought “new” to n4, so a get races with hinted handoff\. .*partition/);
});

it('the feedback cites the latest stale read', () => {
  const staleRead = (value: string) => [put('phone', CART, value, 'n1'), get('laptop', CART, 'n4')];
  const commands = [
    put('phone', CART, 'old', 'n1'),
    cut('n4', 'n1 n2 n3 n5'),
    ...staleRead('new'),
    ...staleRead('last'),
  ];
  expect(resultOf('read-the-past', commands)).toMatchObject({ holds: true, request: 'r5' });
});

it.each([
  ['restarting the stale replica', [start('n4')]],
  ['crashing the other replicas', [kill('n1'), kill('n3'), start('n4')]],
])('chapter 5’s exercise is solved by %s, however long the student then waits', (_, faults) => {
  const commands = [...MISSED_BY_N4, ...faults].map((command) => [1000, command] as const);
  for (const waitMs of [1000, 20_000]) {
    const work = workOf(getExercise('stale-reads'), [...commands, [waitMs, get('laptop', CART, 'n4')]]);
    for (const seed of [1, 2, 13])
      expect(checkGoalWithSeed(work, seed)).toMatchObject({
        holds: true,
        says: expect.not.stringMatching(/hint|fallback/),
      });
  }
});
