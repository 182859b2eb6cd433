// For each kind of data, a correct merge passes and the same merge with one subtle bug does not.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { runMergeCheck } from './checker/check-merge';
import { type ConflictExample, EXAMPLES } from './examples';
import { resolveModel } from './model/resolve-model';
import { mergeFunctionSourceFor } from './model-template';

interface Shape extends ConflictExample {
  /** Pairs of [correct text, replacement]. Applying any pair to the merge's source introduces a bug. */
  readonly bugs: readonly (readonly [string, string])[];
}

const OURS_WINS = ['text(a) > text(b) ? a : b', 'a'] as const;
const EQUAL_COUNTS_ONCE = ['a + b - base', 'a === b ? a : a + b - base'] as const;
const example = (name: string, ...bugs: Shape['bugs']): Shape => ({ ...(EXAMPLES[name] as ConflictExample), bugs });

const SHAPES: Record<string, Shape> = {
  cart: example('Cart', ['a + b - base', 'Math.min(99, a + b - base)']),
  // No edit is lost by this bug, so only a stated counter convicts it.
  'cart with a model': {
    ...example('Cart', EQUAL_COUNTS_ONCE),
    model: { fields: { $: { type: 'keyed-list', key: 'sku' }, '[].qty': 'counter' } },
  },
  set: example('Set', ['.sort(byKey)', '.slice(0, 20)'], ['text(keyOf(item))', 'item.toLowerCase()']),
  counter: example(
    'Counter',
    ['a + b - base', 'Math.max(0, a + b - base)'],
    ['a + b - base', '(a || base) + (b || base) - base'],
  ),
  profile: example('Profile', OURS_WINS, ['value !== undefined', 'value']),
  'PN-counter': example('PN-counter', ['Math.max(...', '((a, b) => (side === "n" ? a || b : Math.max(a, b)))(...']),
  'observed-remove set': example('Observed-remove set', ['[...adds.keys()]', '[...adds.keys()].slice(-4)']),
  'last-write-wins map': {
    base: { theme: { value: 'dark', ts: 1, node: 'a' } },
    siblings: [
      { theme: { value: 'light', ts: 2, node: 'b' } },
      { theme: { value: 'dark', ts: 1, node: 'a' }, font: { value: 'mono', ts: 3, node: 'a' } },
    ],
    model: { fields: { $: { type: 'map', growOnly: true }, '*': 'lww' } },
    mergeFunction: `(base, [a, b]) => {
      for (const [k, v] of Object.entries(b)) if (!a[k] || v.ts > a[k].ts || (v.ts === a[k].ts && v.node > a[k].node)) a[k] = v;
      return a;
    }`,
    bugs: [
      ['v.node > a[k].node', 'false'],
      ['v.ts > a[k].ts', 'String(v.ts) > String(a[k].ts)'],
    ],
  },
  playlist: {
    base: ['a', 'b', 'c'],
    siblings: [
      ['a', 'c'],
      ['a', 'b', 'c', 'd'],
    ],
    model: { fields: { $: { type: 'ordered-list', moves: true } }, deletes: true },
    bugs: [
      ['moved(y) - moved(x) ||', ''],
      ['order.indexOf(other[i - 1]) + 1', 'order.length'],
    ],
  },
  'nested list with a composite key': {
    base: [{ row: 1, seat: 'A', paid: 1.25, tags: ['aisle'] }],
    siblings: [[], [{ row: 1, seat: 'A', paid: 2.5, tags: [] }]],
    model: {
      fields: {
        $: { type: 'keyed-list', key: ['row', 'seat'], conflict: 'update-wins' },
        '[].paid': 'counter',
        '[].tags': 'set',
      },
      deletes: 'remove-wins',
      missingBase: true,
    },
    bugs: [
      ['[item.row, item.seat]', 'item.seat'],
      ['a + b - base', 'Math.round((a + b - base) * 10) / 10'],
    ],
  },
  'bounds and optional fields': {
    base: { stage: 'new', low: 5, seen: false, labels: null, updatedAt: '2024-01-01T10:00:00Z', size: [1, 1] },
    siblings: [
      { stage: 'paid', low: 5, seen: true, labels: ['x'], updatedAt: '2024-01-02T10:00:00Z', size: [1, 1] },
      { stage: 'new', low: 3, seen: false, labels: null, updatedAt: '2024-01-03T10:00:00Z', size: [1, 2], note: 'hi' },
    ],
    model: {
      fields: {
        stage: { type: 'max', values: ['new', 'paid', 'done'] },
        low: 'min',
        seen: 'max',
        size: 'record',
        'size.*': 'max',
        note: { type: 'register', optional: true },
      },
    },
    bugs: [
      ['["new","paid","done"].indexOf(value)', 'value'],
      ['=> -value', '=> -(value || Infinity)'],
      ['Date.parse(value)', 'value.slice(0, 10) + value.slice(17)'],
    ],
  },
  'lines of text': {
    base: 'tea\njam\noil\nrye',
    siblings: ['tea\njam\noil', 'ale\njam\noil\nrye'],
    model: { fields: { $: 'text' } },
    bugs: [['x.length !== was.length', 'true']],
  },
  'a clock per field, and tombstones': {
    base: { name: 'Al', nameAt: '1770000000000:0:ann', seenAt: '2026-04-02 06:00:00+02', tags: ['x'], untagged: [] },
    siblings: [
      { name: 'Bo', nameAt: '1770000000000:1:bob', seenAt: '2026-04-02 06:00:00+02', tags: ['x'], untagged: [] },
      { name: 'Al', nameAt: '1770000000000:0:ann', seenAt: '2026-04-02 07:00:00+00', tags: [], untagged: ['x'] },
    ],
    model: {
      fields: { $: { type: 'record', by: '*At' }, seenAt: 'max', tags: { type: 'set', tombstones: 'untagged' } },
    },
    bugs: [['untagged: union', 'untagged: register']],
  },
  'null base': {
    base: null,
    siblings: [{ pen: 1 }, { ink: 2 }],
    model: { fields: { $: 'map', '*': 'counter' } },
    bugs: [EQUAL_COUNTS_ONCE],
  },
  'cyclic tie-break': {
    base: 0,
    siblings: [1, 2],
    model: { fields: { $: { type: 'register', values: [0, 1, 2, 3] } } },
    bugs: [['text(a) > text(b)', '(a - b + 3) % 3 === 1']],
  },
  'derived field': {
    base: { sum: 4, n: 1, mean: 4 },
    siblings: [
      { sum: 6, n: 2, mean: 3 },
      { sum: 7, n: 2, mean: 3.5 },
    ],
    model: {
      fields: { sum: 'counter', n: 'counter' },
      edits: { rate: '(v, { pick }) => { v.sum += pick([1, 2, 5]); v.mean = v.sum / ++v.n; }' },
      invariant: '({ sum, n, mean }) => mean === sum / n',
    },
    mergeFunction:
      '(o, [a, b]) => { const sum = a.sum + b.sum - o.sum, n = a.n + b.n - o.n; return { sum, n, mean: sum / n }; }',
    bugs: [['sum / n', 'Math.round(sum / n * 100) / 100']],
  },
};

describe.each(Object.entries(SHAPES))('%s', (_, { bugs, ...input }) => {
  const source = input.mergeFunction ?? mergeFunctionSourceFor(resolveModel(input, input.model), input, input.model);

  it('the correct merge passes the check', { tags: 'nightly' }, async () => {
    const { verdict, text } = await runMergeCheck({
      ...input,
      mergeFunction: source,
      conflicts: 200,
    });
    expect(verdict, text).toBe('passed');
  });

  it.each(bugs)('the check finds the bug when %s is replaced by %s', { tags: 'nightly' }, async (correct, wrong) => {
    const { verdict, text, counterexample } = await runMergeCheck({
      ...input,
      mergeFunction: source.replace(correct, wrong),
    });
    expect(verdict, text).toBe('counterexample');
    expect(counterexample?.law, text).not.toBe('error');
  });
});

it('the merge template generated for cart-template.json passes', { tags: 'nightly' }, async () => {
  const cart = JSON.parse(readFileSync(fixturePath('merging/cart-template.json'), 'utf8'));
  const mergeFunction = mergeFunctionSourceFor(resolveModel(cart, {}), cart, {});
  const { text, model } = await runMergeCheck({ conflicts: 100, ...cart, mergeFunction });
  expect(text).toMatch(/\n\nPassed.*removal against update/s);
  expect(model.map(({ spec }) => spec)).toContainEqual({ type: 'keyed-list', key: 'productId' });
});
