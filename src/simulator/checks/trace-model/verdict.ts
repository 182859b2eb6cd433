// The types of a check and its result. Checks see only trace events, never node internals.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { CheckReason } from './check-reasons';
import type { Run } from './run';

/** One item that a check examined, such as a response. An exemption applies to an item by its time, key and nodes. */
export interface Subject {
  readonly at: LabTime;
  readonly node?: NodeId | 'lab' | undefined;
  /** The other node in a comparison. */
  readonly peer?: NodeId | undefined;
  readonly key?: string | undefined;
  /** The request concerned. For a missing write, this is the write. */
  readonly request?: RequestId | undefined;
  /** Set if the check itself found that the guarantee does not cover this item. Gives the reason. */
  readonly exemption?: string | undefined;
  readonly exemptionData?: CheckReason | undefined;
  /** Set if no client can notice the violation. It is then reported only if it breaks a guarantee. */
  readonly isUnnoticed?: true;
}

export interface Violation extends Subject {
  readonly node?: NodeId | undefined;
  /** Describes the violation to the user. */
  readonly message: string;
  /** Set if the check was inconclusive. `message` gives the reason. */
  readonly undecided?: true;
}

/** Converts an event's source to a node ID; undefined if the lab itself emitted the event. */
export const nodeOf = (source: NodeId | 'lab'): NodeId | undefined => (source === 'lab' ? undefined : source);

export interface Verdict {
  readonly check: string;
  /** `must`: the settings guarantee the property, so a violation is an error. `report`: the result is informational. */
  readonly kind: 'must' | 'report';
  /** Why the result is only informational. */
  readonly because: string | undefined;
  /** True if no violation was found. The property holds only if `examined` is also above 0. */
  readonly ok: boolean;
  /** The number of items examined. A `must` verdict does not count exempt items. */
  readonly examined: number;
  /** The number of items that the check left out, by reason. Absent if it does not count them. */
  readonly leftOut?: Readonly<Record<string, number>>;
  readonly violationCount: number;
  /** The first `MAX_VIOLATIONS` violations. */
  readonly violations: readonly Violation[];
}

export interface CheckResult {
  /** The items in which the check could have found a violation. */
  readonly examined: readonly Subject[];
  /** For each of the other items, the reason why it was left out. */
  readonly leftOut?: readonly string[];
  readonly violations: readonly Violation[];
}

export type Check = (run: Run) => CheckResult;

export const MAX_VIOLATIONS = 100;
