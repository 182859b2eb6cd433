// Merges the user's siblings in several orders, and checks that the results agree.
import type { CustomMerge, CustomMergeResult } from '../../protocol/versions/custom-merge';
import { isEquivalent } from './model/diff';
import type { Field } from './model/field';
import { type MergeOrder, mergeInOrder } from './model/merge-order';

export interface PreviewRequest {
  readonly text: string;
  readonly orders: readonly MergeOrder[];
  /** The data model, which defines when two results are equal. */
  readonly root: Field;
}

export interface Preview {
  readonly result: CustomMergeResult;
  /** The results of the other orders. */
  readonly others: readonly CustomMergeResult[];
  /** Set if merging in another order, or merging a sibling twice, gives a different result. */
  readonly violation?: { readonly law: 'order' | 'idempotence'; readonly result: CustomMergeResult };
  readonly logs?: readonly string[];
}

export function buildPreview(merge: CustomMerge, orders: readonly MergeOrder[], root: Field): Preview {
  const [result, ...others] = orders.map((order) => mergeInOrder(order, merge));
  const [order] = orders;
  if (result === undefined || order === undefined) throw new Error('broken invariant: there are siblings to merge');
  if (!result.ok) return { result, others };
  const differsFromResult = (other: CustomMergeResult) => !other.ok || !isEquivalent(root, other.value, result.value);
  const { winner, waive = [] } = root.rules;
  const isSymmetric = winner === undefined && !waive.some((law) => law !== 'idempotence');
  const reordered = isSymmetric ? others.find(differsFromResult) : undefined;
  if (reordered !== undefined) return { result, others, violation: { law: 'order', result: reordered } };
  if (waive.includes('idempotence')) return { result, others };
  const repeated = [order.first, ...(isSymmetric ? order.rest : []).map(({ sibling }) => sibling)]
    .filter((sibling) => sibling !== undefined)
    .map((sibling) => merge(sibling, isSymmetric ? [result.value, sibling] : [sibling, result.value]))
    .find(differsFromResult);
  return repeated === undefined
    ? { result, others }
    : { result, others, violation: { law: 'idempotence', result: repeated } };
}
