// Merges the user's siblings in several orders, and checks that the results agree.
import type { CustomMerge, CustomMergeResult } from '../../protocol/versions/custom-merge';
import { loadMerge, type MergeCode } from '../../sandbox/calls/merge-function';
import type { CallOutput } from '../../sandbox/modules/load-modules';
import type { Sandbox } from '../../sandbox/sandbox';
import { isEquivalent } from './model/diff';
import type { Field } from './model/field';
import { type MergeOrder, mergeInOrder } from './model/merge-order';

export interface PreviewRequest {
  readonly code: MergeCode;
  readonly orders: readonly MergeOrder[];
  /** The data model, which defines when two results are equal. */
  readonly root: Field;
}

export interface Preview extends CallOutput {
  /** The call that was made. Undefined if the code does not load. */
  readonly call?: string;
  /** Says why that call may be wrong, if the user did not write it. */
  readonly warning?: string | undefined;
  readonly missingImport?: string | undefined;
  readonly result: CustomMergeResult;
  /** The results of the other orders. */
  readonly others: readonly CustomMergeResult[];
  /** Set if merging in another order, or merging a sibling twice, gives a different result. */
  readonly violation?: { readonly law: 'order' | 'idempotence'; readonly result: CustomMergeResult };
}

/** Calls the code as a cluster's nodes would. The console output is that of the first merge. */
export function previewMerge(run: Sandbox, { code, orders, root }: PreviewRequest): Preview {
  const loaded = loadMerge(run, code);
  if ('error' in loaded) return { result: { ok: false, error: loaded.error }, others: [] };

  const outputs: Pick<Preview, keyof CallOutput | 'missingImport'>[] = [];
  const merge: CustomMerge = (base, siblings) => {
    const { logs, ignored, unsupported, missingImport, ...result } = loaded.merge(base, siblings);
    outputs.push({ logs, ignored, unsupported, missingImport });
    return result;
  };
  return { ...compareOrders(merge, orders, root), ...outputs[0], call: loaded.call, warning: loaded.warning };
}

function compareOrders(merge: CustomMerge, orders: readonly MergeOrder[], root: Field): Preview {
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
