// The conductor's requests to a node (start, or run a window of lab time) and the node's reports.

import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { ClientRequest, Input } from '#store/protocol/inputs.ts';
import type { RingBootSpec, Vote } from '#store/protocol/membership/ring-state.ts';
import type { OperatorRequest } from '#store/protocol/operator/operation.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { DiskLatency, Settings } from '#store/protocol/settings.ts';
import type { LabEvent } from './lab-event';
import type { LinkChange } from './link';
import type { HostLoad, LoadOperation, LoadTally } from './load';
import type { NodeClock } from './node-clock';

export interface StartSpec extends RingBootSpec {
  readonly node: NodeId;
  readonly settings: Settings;
  readonly seed: number;
  readonly session: number;
  /** How many times the node has started in this session, including this start. */
  readonly start: number;
  /** The incarnation issued to the node. It increases with every start, across sessions. */
  readonly incarnation: number;
  /** Whether an earlier start wrote to the disk. If so, an empty disk means data loss. */
  readonly hasStored: boolean;
  readonly at: LabTime;
  /** Number of commands applied in this session, including the one that starts the node. */
  readonly logged: number;
  /** The current simulation window. The node drops message batches from earlier windows, which predate this start. */
  readonly window: number;
  /** Sequence number of the node's next event. */
  readonly firstSeq: number;
  /** This node's incoming and outgoing links that it cannot derive from `settings`. */
  readonly links: readonly LinkChange[];
  readonly disk: DiskLatency;
  readonly clock: NodeClock;
  readonly lastNumbers: readonly (readonly [NodeId, number])[];
  /** The node's number, which breaks ties between simultaneous events. Configured nodes come before added ones. */
  readonly source: number;
  /** The running loads for which the node's clients must resume sending. */
  readonly loads: readonly HostLoad[];
  /** After a crash on a full disk: the size of the commit that did not fit. */
  readonly neededBytes?: number | undefined;
}

export interface Grant {
  readonly window: number;
  /** The start of the window. No node has an unprocessed event before this time. */
  readonly from: LabTime;
  /** Run every event before this time. */
  readonly until: LabTime;
  /** If set, stop after this many events. */
  readonly maxEvents: number | undefined;
  /** How many commands of this session have taken effect. */
  readonly logged: number;
  /**
   * How many messages the node must have received before it runs: all sent to it in earlier windows since its start.
   */
  readonly expect: number;
  /** How many `staleTimeouts` of the node's last report have passed without a grant. The node discards them. */
  readonly skippedTimeouts: number;
  /**
   * Commands to apply before the node's own events. They all have the same time, no later than `from`, unless they
   * accumulated while the node was paused.
   */
  readonly commands: readonly HostCommand[];
}

export type HostCommand =
  | { readonly kind: 'Client'; readonly at: LabTime; readonly request: ClientRequest }
  | { readonly kind: 'ChangeRing'; readonly at: LabTime; readonly change: RingChange }
  | { readonly kind: 'Operate'; readonly at: LabTime; readonly request: OperatorRequest }
  | Extract<Input, { kind: 'RingRequests' | 'RecoverRing' }>
  /** Starts load clients on this node. */
  | { readonly kind: 'Load'; readonly at: LabTime; readonly load: HostLoad }
  | { readonly kind: 'LoadOperation'; readonly at: LabTime; readonly load: HostLoad; readonly operation: LoadOperation }
  | { readonly kind: 'StopLoad'; readonly load: RequestId }
  /**
   * Replaces a queued message with the deliveries in `into`. All but the first are duplicates; `copies` is the number
   * of the latest duplicate.
   */
  | {
      readonly kind: 'Message';
      readonly id: MessageId;
      readonly into: readonly { readonly id: MessageId; readonly due: LabTime }[];
      readonly copies: number;
    }
  | { readonly kind: 'Link'; readonly change: LinkChange }
  | { readonly kind: 'Disk'; readonly latency: DiskLatency }
  | { readonly kind: 'Clock'; readonly clock: NodeClock };

export interface HostReport {
  readonly events: readonly LabEvent[];
  readonly replies: readonly TimedReply[];
  readonly loads: readonly LoadTally[];
  readonly sent: readonly SentCount[];
  /** Time of the node's next event, excluding `staleTimeouts` and messages that it has not received yet. */
  readonly nextAt: LabTime | undefined;
  /** The sorted times before `nextAt` at which timeouts of finished requests fire. They have no effect. */
  readonly staleTimeouts: readonly LabTime[];
  /** The node has a request, a storage access or a hint delivery under way. */
  readonly busy: boolean;
  readonly isOnlyComparingRoots?: boolean | undefined;
  readonly vote?: Vote | undefined;
  readonly foreign: ForeignTraffic | undefined;
  /** Set if the node went down during this window. The rest of the report covers the time up to the failure. */
  readonly failure: HostFailure | undefined;
}

export interface StartReport extends HostReport {
  readonly incarnation: number;
  readonly freshDisk: boolean;
}

export interface TimedReply {
  readonly at: LabTime;
  readonly reply: ClientReply;
}

export interface SentCount {
  readonly to: NodeId;
  /** Number of messages in flight; 0 if all were lost. */
  readonly count: number;
  /** When the first message is due; Infinity if none is in flight. */
  readonly earliestDue: number;
  /** The last message number used for this destination, including lost messages. */
  readonly lastNumber: number;
}

/** Messages on the node's channel that did not come from this lab. */
export interface ForeignTraffic {
  readonly ignored: number;
  readonly detail: string;
}

/** The failure code of a node that stops permanently after leaving the cluster. */
export const LEFT = 'left';

export interface HostFailure {
  readonly at: LabTime;
  readonly code: string;
  readonly reason: Reason;
  /** If the disk was full: the size of the commit that did not fit. */
  readonly neededBytes?: number | undefined;
}

// Inputs at the same instant run in this order: conductor commands, own timers and storage, messages by sender number.
export const FROM_CONDUCTOR = 0;
export const FROM_SELF = 1;
export const FIRST_SENDER = 2;
