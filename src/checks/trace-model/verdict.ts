// The types of a check and its result. Checks see only trace events, never node internals.
import type { LabTime, NodeId } from '../../base/ids';
import type { Run } from './run';

export interface Violation {
  readonly at: LabTime;
  readonly node?: NodeId | undefined;
  readonly key?: string | undefined;
  /** The message shown to the user. */
  readonly sentence: string;
  /** Set if the check was inconclusive. `sentence` gives the reason. */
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
  readonly ok: boolean;
  /** The first `MAX_VIOLATIONS` violations. */
  readonly violations: readonly Violation[];
}

/** Finds the violations in a run. May stop after `MAX_VIOLATIONS`. */
export type Check = (run: Run) => readonly Violation[];

export const MAX_VIOLATIONS = 100;
