import { expect, it } from 'vitest';
import { mergeInOrder, threeWayMerge } from '#simulator/analysis/siblings/merge-order.ts';
import { compileCustomMerge } from '#simulator/sandbox/calls/merge-function.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { CRDT_TEMPLATES, EXAMPLES } from './examples';
import type { Conflict } from './model/field';
import { resolveModel } from './model/resolve-model';
import { mergeFunctionSourceFor } from './model-template';

/** The results of a node's merge in both orders. */
async function mergeOnNode(
  mergeFunction: string,
  { base, siblings }: Conflict = { base: undefined, siblings: [1, 2] },
) {
  const merge = await compileCustomMerge({ mergeFunction });
  return [merge(base, siblings), merge(base, siblings.toReversed())];
}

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
  expect(await mergeOnNode(text, conflict)).toEqual([
    { ok: true, value },
    { ok: true, value },
  ]);
});

it.each(Object.entries(CRDT_TEMPLATES))(
  'the merge template for the %s example rejects data of another shape',
  async (_, text) => {
    expect((await mergeOnNode(text))[0]).toMatchObject({
      error: { message: expect.stringContaining('needs values like') },
    });
  },
);

// History: 10 → 12, which forks into 15 and 13; separately, 10 → 11. The shared increment (10 → 12) must count once.
it('each pair of siblings is merged against that pair’s common ancestor', () => {
  const order = {
    first: 15,
    rest: [
      { base: 12, sibling: 13 },
      { base: 10, sibling: 11 },
    ],
  };
  expect(mergeInOrder(order, threeWayMerge)).toEqual({ ok: true, value: 17 });
});
