// The selected key's replicas, and the short form of the values that they hold.
import type { NodeId } from '../../../../base/ids';
import { type OtherValues, shortValueText } from '../../../../trace/text/short-value';
import type { VersionNode } from '../../../../trace/views/views';

export interface KeyReplicas {
  readonly home: readonly NodeId[];
  /** The nodes that hold a hint for the key. */
  readonly fallbacks: readonly NodeId[];
}

const MAX_LISTED_VERSIONS = 2;

/** Formats the values of one or more siblings for a label: `pen`, `pen | cup` or `3 siblings`. */
export function siblingValuesText(siblings: readonly Pick<VersionNode, 'value'>[], others: OtherValues): string {
  if (siblings.length > MAX_LISTED_VERSIONS) return `${siblings.length} siblings`;
  const joined = (length: number) => siblings.map(({ value }) => shortValueText(value, length, others)).join(' | ');
  // A short sibling leaves room for a longer one.
  return joined(16).length <= 23 ? joined(16) : joined(10);
}
