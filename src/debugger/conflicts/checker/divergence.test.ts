// What a report says if two devices end up with different orders, and what a suggestion says that it would excuse.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runMergeCheck, runOwnCheck } from './check-merge';
import { checkOwnConflict } from './own-check';

const read = (name: string) => readFileSync(fixturePath('merging', 'deletes-and-order', name), 'utf8');
const inputOf = (name: string) => ({
  ...JSON.parse(read(name)),
  mergeFunction: read('tied-order.mjs'),
  conflicts: 100,
});

it.each([
  ['tied-order-moved.json', 'c, b, a on one device, and c, a, b'],
  ['tied-order.json', 'a, c, b on one device, and a, b, c'],
])('the headline of %s lists the ids in both orders', { tags: 'long' }, async (name, orders) => {
  const { own } = await runOwnCheck(inputOf(name));
  expect(own.verdict.text).toContain(`the order of tasks is ${orders} on the other.`);
});

it('a long list is cut to where the orders differ', () => {
  const base = Array.from({ length: 20 }, (_, i) => `n${i}`);
  const [local, remote] = [base.toSpliced(10, 0, 'x'), base.toSpliced(10, 0, 'y z')];
  const results = [{ value: base.toSpliced(10, 0, 'x', 'y z') }, { value: base.toSpliced(10, 0, 'y z', 'x') }] as const;

  const run = { conflict: { base, siblings: [local, remote] }, results };
  expect(checkOwnConflict(run, { model: {}, readsJson: false }).divergence).toBe(
    'the order is …, n9, x, "y z", n10, n11, n12, … on one device, and …, n9, "y z", x, n10, n11, n12, … on the other',
  );
});

it('a suggestion says that it would let two devices differ', { tags: 'long' }, async () => {
  const { text } = await runMergeCheck(inputOf('tied-order.json'));
  expect(text).toMatch(/would allow this in your own conflict: two devices end up different \(the order of tasks is/);
});

it('a suggestion says that it would count the same change once', { tags: 'long' }, async () => {
  const { text } = await runMergeCheck({
    base: { minutes: 0 },
    siblings: [{ minutes: 15 }, { minutes: 15 }],
    mergeFunction: '(local, remote) => ({ minutes: Math.max(local.minutes, remote.minutes) })',
    conflicts: 100,
  });
  expect(text).toContain('would allow this in your own conflict: the same change to minutes counts only once.');
});
