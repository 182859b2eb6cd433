// A node's anti-entropy state (rule 30): the current round and its position in the cycle of (range, peer) pairs.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { Message } from '../messages';
import type { RepairRequest, RepairTotals } from '../operator/operation';
import type { KeyRange } from '../ring/ranges';
import type { Ring } from '../ring/ring';
import type { DifferingKey, MerkleNode } from './comparison';

export interface RangePeerPair {
  readonly range: KeyRange;
  readonly peer: NodeId;
}

export type RoundRequest = Extract<Message, { readonly kind: 'CompareMerkle' | 'ListBucket' | 'ExchangeCopies' }>;

/**
 * `agreed`: the roots matched. `silent`: the peer timed out. `other-ring`: the ring differs or has changed. `preempted`:
 * a scheduled round gave way to an operator's repair.
 */
export type RoundOutcome = 'agreed' | 'exchanged' | 'silent' | 'other-ring' | 'preempted';

export interface Round extends RangePeerPair {
  /** The round's ID, such as `n1.2.7`: node, incarnation and round number. */
  readonly round: string;
  /** The ring when the round began. The round ends if the ring changes. */
  readonly ring: Ring;
  readonly beganAt: LabTime;
  /** True for a round of an operator's repair, which is no part of the cycle. */
  readonly isRequested: boolean;
  /** The sequence number of the current request. Responses to earlier ones are ignored. */
  step: number;
  /** The request awaiting a response; undefined during local work. */
  pendingRequest: RoundRequest | undefined;
  /** How many times the pending request has been sent. */
  attempts: number;
  nodes: readonly MerkleNode[];
  /** Differing buckets whose keys remain to be listed. The first bucket has been listed up to the key `after`. */
  buckets: readonly number[];
  after: string;
  /** The key after which the next listing starts; undefined at the end of the bucket. */
  upTo: string | undefined;
  /** The differing keys from the latest bucket listing whose versions have yet to be exchanged. */
  differing: readonly DifferingKey[];
  hashes: number;
  keys: number;
  repairedHere: number;
  repairedThere: number;
  sentBytes: number;
  fullCopyBytes: number;
}

export interface RunningRepair {
  readonly peer: NodeId;
  readonly requests: readonly RepairRequest[];
  /** The ring when the repair began, and the ranges that both nodes replicate in it. */
  readonly ring: Ring;
  readonly ranges: readonly KeyRange[];
  totals: RepairTotals;
}

export interface AntiEntropyState {
  round: Round | undefined;
  /** The operator's repair to which `round` belongs. */
  repair: RunningRepair | undefined;
  /** The repairs that wait for `repair` to end, oldest first: at most one for each peer. */
  readonly waitingRepairs: Map<NodeId, RepairRequest[]>;
  /** Rounds begun since this node started. */
  rounds: number;
  /** The ring from which `ranges` was computed. A different ring triggers a recomputation. */
  ring: Ring | undefined;
  ranges: readonly KeyRange[];
  next: number;
  /** The number of rounds left at the shorter interval that follows a repair. */
  fastRoundsLeft: number;
  /** Pairs that must still be compared after data loss. They run first and without delay. */
  urgentPairs: readonly RangePeerPair[];
  /** The sequence number of the latest timer. Older timers are ignored. */
  tick: number;
}

export const newAntiEntropyState = (): AntiEntropyState => ({
  round: undefined,
  repair: undefined,
  waitingRepairs: new Map(),
  rounds: 0,
  ring: undefined,
  ranges: [],
  next: 0,
  fastRoundsLeft: 0,
  urgentPairs: [],
  tick: 0,
});
