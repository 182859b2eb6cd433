// Merges siblings pairwise, each pair against its own common ancestor.
import type { CustomMerge, CustomMergeResult } from '#store/protocol/versions/custom-merge.ts';
import { mergeThreeWay, type OptionalJson } from '#store/protocol/versions/three-way.ts';

export interface MergeOrder {
  readonly first: OptionalJson;
  readonly rest: readonly { readonly base: OptionalJson; readonly sibling: OptionalJson }[];
}

export function mergeInOrder({ first, rest }: MergeOrder, merge: CustomMerge): CustomMergeResult {
  let result: CustomMergeResult = { ok: true, value: first };
  for (const { base, sibling } of rest) {
    if (!result.ok) return result;
    result = merge(base, [result.value, sibling]);
  }
  return result;
}

export const threeWayMerge: CustomMerge = (base, [ours, theirs]) => {
  const { value, disagreements } = mergeThreeWay(base, ours, theirs);
  const [first] = disagreements;
  if (first === undefined) return { ok: true, value };
  const where = first.path === '' ? 'the value' : first.path;
  return { ok: false, error: { message: `both siblings changed ${where}`, line: undefined } };
};
