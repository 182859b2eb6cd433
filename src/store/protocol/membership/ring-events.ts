// Trace events for ring changes.

import type { NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { KnownRing, RingChange } from '../ring/configuration';

/** Membership changes and range transfers (rules 5, 32, 33). */
export type RingEvent =
  /** A node accepted a ring change to send to the claimant. The proposal is durable, unless the disk is full. */
  | { readonly kind: 'RingChangeProposed'; readonly change: RingChange }
  | {
      readonly kind: 'RingChangeRefused';
      readonly change: RingChange;
      readonly reason: string;
      readonly reasonData?: Reason | undefined;
    }
  /** The claimant started a change. Includes how much of the ring moves. */
  | {
      readonly kind: 'RingChangeBegun';
      readonly change: RingChange;
      /** The share of the token space, 0 to 1, whose first replica changes. */
      readonly ownedShare: number;
      /** Share of the token space whose preference list gets a new node. */
      readonly share: number;
      readonly gains: readonly { readonly node: NodeId; readonly share: number; readonly ranges: number }[];
    }
  /** A change is blocked. Emitted once per reason. */
  | {
      readonly kind: 'RingChangeWaits';
      readonly change: RingChange | undefined;
      readonly reason: string;
      readonly reasonData?: Reason | undefined;
    }
  /** The node started a claimant election, because the claimant is down or this node lost its ring state. */
  | { readonly kind: 'ClaimantSought'; readonly term: number; readonly instead: NodeId }
  /** The node adopted and persisted this configuration. */
  | ({ readonly kind: 'RingAdopted' } & KnownRing)
  /** A new owner started or resumed streaming its ranges from `source`. */
  | {
      readonly kind: 'RangeStreamStarted';
      readonly source: NodeId;
      readonly ranges: number;
      readonly share: number;
      readonly keys: number;
    }
  /** The total keys and bytes that the new owner has stored so far. */
  | {
      readonly kind: 'RangeStreamProgressed';
      readonly source: NodeId;
      readonly keys: number;
      readonly bytes: number;
    }
  | {
      readonly kind: 'RangeStreamEnded';
      readonly source: NodeId;
      readonly keys: number;
      readonly bytes: number;
      /** The disk error that prevented the source from sending some keys. */
      readonly unreadable?: string;
      readonly reasonData?: Reason | undefined;
    }
  /** A new owner has received its ranges from enough previous owners. */
  | { readonly kind: 'RangesReceived'; readonly sources: readonly NodeId[] }
  /** This node sent a key that it does not own, or a hint for a removed node, to all owners and then deleted it. */
  | {
      readonly kind: 'KeyHandedOff';
      readonly key: string;
      readonly to: readonly NodeId[];
      readonly hintFor: NodeId | undefined;
    }
  /** The node leaves without handing off some data: the data is unreadable, or the node was removed too long ago. */
  | { readonly kind: 'CopiesLeftBehind'; readonly reason: string; readonly reasonData?: Reason | undefined };
