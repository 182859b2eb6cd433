// Trace events for hinted handoff (rule 26).
import type { NodeId } from '#base/ids.ts';
import type { Clock } from '../versions/clock';
import type { SiblingSummary } from '../versions/version-set';

export type HandoffEvent =
  | {
      readonly kind: 'HintStored';
      readonly key: string;
      readonly owner: NodeId;
      readonly siblings: readonly SiblingSummary[];
      /** The hint's vector clock. The trace hash does not cover it. */
      readonly clock?: Clock;
      /** The number of hints that this node now holds. */
      readonly held: number;
    }
  | { readonly kind: 'HintSent'; readonly key: string; readonly owner: NodeId; readonly attempt: number }
  | { readonly kind: 'HintDeleted'; readonly key: string; readonly owner: NodeId; readonly held: number }
  | {
      readonly kind: 'HintExpired';
      readonly key: string;
      readonly owner: NodeId;
      readonly ageMs: number;
      /** The home replicas that stored the hint's versions or newer ones. */
      readonly heldBy: readonly NodeId[];
      readonly held: number;
    }
  /** A hint older than the hint window is kept, because fewer than W home replicas have confirmed it. Emitted once. */
  | {
      readonly kind: 'HintKept';
      readonly key: string;
      readonly owner: NodeId;
      readonly ageMs: number;
      /** The home replicas that were reachable or confirmed the data. */
      readonly primaries: readonly NodeId[];
      readonly needed: number;
      readonly held: number;
    }
  /** The hint could not be read from disk and was dropped. */
  | { readonly kind: 'HintLost'; readonly key: string; readonly owner: NodeId; readonly held: number }
  /** The node is at its hint limit and rejected the hint. */
  | {
      readonly kind: 'HintRefused';
      readonly key: string;
      readonly owner: NodeId;
      readonly because: 'full';
      readonly held: number;
      readonly limit: number;
    }
  | {
      readonly kind: 'HintsRecovered';
      readonly hints: readonly RecoveredHint[];
    };

export interface RecoveredHint {
  readonly key: string;
  readonly owner: NodeId;
  readonly storedAtMs: number;
  /**
   * The hint's versions. The trace may lack a write that became durable just before a crash, so they are listed here.
   * Only the first 2,000 hints have them, to limit the event's size.
   */
  readonly siblings: readonly SiblingSummary[] | undefined;
}
