import { expect, it } from 'vitest';
import type { OptionalJson } from '../../protocol/versions/three-way';
import { sandbox } from '../../sandbox/sandbox';
import { CRDT_TEMPLATES, EXAMPLES } from './examples';
import type { Conflict } from './model/field';
import { mergeInOrder, ordersWithBase, threeWayMerge } from './model/merge-order';
import { resolveModel } from './model/resolve-model';
import { mergeFunctionSourceFor } from './model-template';
import { previewMerge } from './preview';

const preview = async (text: string, conflict: Conflict = { base: undefined, siblings: [1, 2] }) =>
  previewMerge(await sandbox(), {
    code: { mergeFunction: text },
    orders: ordersWithBase(conflict),
    root: resolveModel(conflict, {}),
  });

it.each<[string, OptionalJson]>([
  [
    'Cart',
    [
      { sku: 'cup', qty: 1 },
      { sku: 'ink', qty: 3 },
    ],
  ],
  ['Set', ['cup', 'ink']],
  ['Counter', 11],
  ['Profile', { city: 'Oslo', name: 'Alice B.' }],
  ['PN-counter', { p: { phone: 5 }, n: { laptop: 1 } }],
])('the merge template generated for the %s example keeps both edits', async (name, value) => {
  const { model, ...conflict } = EXAMPLES[name] ?? expect.unreachable();
  const text = mergeFunctionSourceFor(resolveModel(conflict, model), conflict, model);
  const { result, others, violation } = await preview(text, conflict);
  expect({ result, others, violation }).toEqual({ result: { ok: true, value }, others: [{ ok: true, value }] });
});

it.each(Object.entries(CRDT_TEMPLATES))(
  'the merge template for the %s example rejects data of another shape',
  async (_, text) => {
    expect((await preview(text)).result).toMatchObject({
      error: { message: expect.stringContaining('needs values like') },
    });
  },
);

it('the preview flags a merge function that depends on sibling order or is not idempotent', async () => {
  expect((await preview('(base, [a]) => a')).violation).toEqual({ law: 'order', result: { ok: true, value: 2 } });
  expect((await preview('(base, [a, b]) => a + b')).violation).toEqual({
    law: 'idempotence',
    result: { ok: true, value: 4 },
  });
});

// History: 10 → 12, which forks into 15 and 13; separately, 10 → 11. The shared increment (10 → 12) must count once.
it('the preview merges each pair of siblings against that pair’s common ancestor', () => {
  const order = {
    first: 15,
    rest: [
      { base: 12, sibling: 13 },
      { base: 10, sibling: 11 },
    ],
  };
  expect(mergeInOrder(order, threeWayMerge)).toEqual({ ok: true, value: 17 });
});
