// The state, limits and events of a node's service queue (rule 47).
import { type NodeId, type RequestId, usFromMs } from '#base/ids.ts';
import type { Settings } from '../settings';

export interface ServiceQueue {
  /** The lab time at which all accepted work ends. It is fractional, so that high rates are exact. */
  freeAt: number;
  /** The operations that wait for their turn, by ticket. */
  readonly waiting: Map<number, () => void>;
  nextTicket: number;
  /** The earliest time at which another transfer batch may overtake the queue. */
  nextTransferAt: number;
  /** The nodes whose request for a transfer batch is waiting. Each has at most one. */
  readonly transferRequesters: Set<NodeId>;
  /** The counts for the next report. Defined exactly while its timer is set. */
  tally: ServiceTally | undefined;
}

export interface ServiceTally {
  readonly since: number;
  /** The work that was left at `since`, plus the work accepted afterwards. */
  workUs: number;
  accepted: number;
  rejected: number;
}

export const newServiceQueue = (): ServiceQueue => ({
  freeAt: 0,
  waiting: new Map(),
  nextTicket: 1,
  nextTransferAt: 0,
  transferRequesters: new Set(),
  tally: undefined,
});

/** The longest wait as a share of the request timeout. A write queues twice in a row, and three times in `cp`. */
const MAX_WAIT_SHARE = { ap: 0.52, ca: 0.52, cp: 0.35 };

/** The longest that a replica lets an operation wait. */
export const maxQueueWaitUs = ({ serviceRate, consistency, requestTimeoutMs }: Settings): number =>
  serviceRate === null ? 0 : usFromMs(requestTimeoutMs * MAX_WAIT_SHARE[consistency]);

/** How busy a node was during one reporting interval. */
export interface ServiceReport {
  /** The share of the interval that the node spent working, from 0 to 1. */
  readonly utilisation: number;
  /** Replica reads, replica writes and transfer batches. */
  readonly accepted: number;
  /** Client requests, forwarded writes, replica reads and replica writes. */
  readonly rejected: number;
  /** How long an operation would wait at the end of the interval. */
  readonly waitUs: number;
}

export type ServiceEvent =
  /** The request's read or write waits at this node. */
  | { readonly kind: 'RequestQueued'; readonly request: RequestId; readonly waitUs: number }
  /** Emitted at each whole lab second while the node has work, and once more when it has none. */
  | ({ readonly kind: 'UtilisationReported'; readonly intervalUs: number } & ServiceReport);
