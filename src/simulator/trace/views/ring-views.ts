// View types for the ring, ring changes and range transfers.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { NodeSettings } from '#store/protocol/settings.ts';

/** The newest ring that any node has adopted, and each node's ring version. */
export interface RingView {
  readonly term: number;
  readonly epoch: number;
  /** The claimant, the one node that may publish the next ring version. Undefined before the lab opens. */
  readonly claimant: NodeId | undefined;
  /** Completed changes, oldest first. `ringOf(settings, changes)` is the ring that serves requests. */
  readonly changes: readonly RingChange[];
  /** The ring change in progress. The old ring serves requests while new owners fetch ranges and receive writes. */
  readonly change: RingChange | undefined;
  readonly queue: readonly RingChange[];
  /** Members in join order; during a change, those of the old ring. */
  readonly members: readonly NodeSettings[];
  /** Current nodes that were added after the cluster was created. */
  readonly added: readonly AddedHost[];
  readonly left: readonly NodeId[];
  /** When each removed or replaced node stopped being a member, and which node first adopted that ring. */
  readonly removed: ReadonlyMap<NodeId, { readonly at: LabTime; readonly node: NodeId }>;
  /** Nodes that discard their data if they restart: those whose removal has expired and, in `cp`, the abandoned. */
  readonly discarding: ReadonlySet<NodeId>;
  /** Nodes that were added but are not yet members. */
  readonly joining: readonly NodeId[];
  /** Nodes whose removal or replacement is requested and not complete. */
  readonly leaving: readonly NodeId[];
  /** Why the current or next ring change is blocked. */
  readonly waits: string | undefined;
  /** The same reason as data, with the node that reported it. */
  readonly wait: { readonly node: NodeId; readonly reason: Reason } | undefined;
  /** When this ring version first had to wait. A healthy change may also wait, but for less than one gossip interval. */
  readonly waitsSince: LabTime | undefined;
  /** Data movement caused by the most recently started ring change (rule 5). */
  readonly moves: RingMovesView | undefined;
  /** The ring version that each node has adopted, as `term.epoch`. Nodes still on the initial ring have no entry. */
  readonly followed: ReadonlyMap<NodeId, string>;
}

export interface AddedHost {
  readonly member: NodeSettings;
  readonly seed: NodeId;
  readonly replaces: NodeId | undefined;
}

export interface RingMovesView {
  readonly change: RingChange;
  /** Fraction of the token space whose first replica changes. */
  readonly ownedShare: number;
  /** Fraction of the token space whose preference list gains a node. */
  readonly share: number;
  readonly gains: readonly { readonly node: NodeId; readonly share: number; readonly ranges: number }[];
  /** Number of key replicas streamed to their new owners. */
  readonly keysStreamed: number;
  /** Number of key replicas that former owners have handed off and deleted. */
  readonly keysHandedOff: number;
  /** The same count for each node that has deleted its copies. */
  readonly handedOffBy: ReadonlyMap<NodeId, number>;
}

export interface TransferView {
  readonly source: NodeId;
  readonly gainer: NodeId;
  readonly ranges: number;
  /** Fraction of the token space, 0 to 1. */
  readonly share: number;
  readonly keys: number;
  readonly bytes: number;
  readonly state: 'running' | 'complete';
  readonly startedAt: LabTime;
  readonly changedAt: LabTime;
}
