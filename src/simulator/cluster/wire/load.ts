// Types for load generation. Each simulated client runs on the node that it sends requests to, so nodes generate the
// requests without involving the conductor. With `failover` the conductor routes each operation, and with `timeoutMs`,
// `retries` or `dc` it runs the clients.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { bucketOf } from '#base/latency-histogram.ts';
import type { ClientReply } from '#store/protocol/outputs.ts';
import type { QuorumOptions } from '#store/protocol/quorum-levels.ts';

/** Which requests are traced: all, none (`counts`: metrics only), or one in every N. */
export type LoadTrace = 'all' | 'counts' | number;

export const isTracedRequest = (trace: LoadTrace, number: number): boolean =>
  trace === 'all' || (trace !== 'counts' && number % trace === 0);

export interface LoadPlan {
  /** The load's ID: `load1`, `load2`, … */
  readonly load: RequestId;
  /** Number of closed-loop clients, which wait for each response. Undefined if `perSecond` is set. */
  readonly clients: number | undefined;
  /** Mean open-loop rate in operations per second of lab time, regardless of response times. */
  readonly perSecond: number | undefined;
  readonly durationMs: number;
  /** The share of operations that only read. The others read a key and then write it. */
  readonly reads: number;
  /** Whether writes skip the read and carry no context, making them concurrent with existing versions. */
  readonly blind: boolean;
  /** The number of distinct keys. Each key is `prefix` followed by a number, starting at 1. */
  readonly keys: number;
  readonly prefix: string;
  /** With `zipf`, key k is chosen 1/k times as often as the first key. */
  readonly skew: 'uniform' | 'zipf';
  readonly valueBytes: number;
  /** The nodes that host the clients; undefined means all current nodes. */
  readonly via: readonly NodeId[] | undefined;
  readonly trace: LoadTrace;
  /** Absent if the requests use the cluster's R and W. */
  readonly quorum?: QuorumOptions;
  /** Operations go to the ring's current members, and to another if theirs is down or paused. Requires `perSecond`. */
  readonly failover?: true;
  /** The load ignores `durationMs` and runs until it is stopped. */
  readonly untilStopped?: true;
  /** A client gives up on an attempt that has had no response for this long. */
  readonly timeoutMs?: number;
  /** How many more times a client sends a request that did not succeed. */
  readonly retries?: number;
  /** The datacenters in which the clients live. Each enters through a node of its own datacenter. */
  readonly dc?: readonly string[];
}

/** Whether the conductor runs the load's clients. A client on a paused node could not give up or go elsewhere. */
export const hasLabClients = ({ timeoutMs, retries, dc }: LoadPlan): boolean =>
  (timeoutMs ?? retries ?? dc) !== undefined;

/** A rejection takes no lab time, so without this delay a client would retry in a tight loop. */
export const FAILURE_BACKOFF_US = 10_000;

/** One operation of a load with failover. */
export interface LoadOperation {
  readonly key: string;
  /** The value to write; undefined if the operation only reads. */
  readonly text: string | undefined;
}

/** One node's share of a load. */
export interface HostLoad {
  readonly plan: LoadPlan;
  readonly until: LabTime;
  readonly clients: number;
  readonly gapUs: number | undefined;
}

/** The reporting interval. Load metrics are traced at every multiple of it. */
export const COUNT_EVERY_US = 100_000;

export const reportingIntervalOf = (at: LabTime): number => Math.floor(at / COUNT_EVERY_US);

/** One node's load metrics for one simulation window. A window that spans two reporting intervals gives two tallies. */
export interface LoadTally {
  readonly load: RequestId;
  /** Index of the reporting interval, starting at 0 at lab time 0. */
  readonly count: number;
  asked: number;
  /** The writes among `asked`, less those that have ended. */
  openWrites: number;
  ok: number;
  refused: number;
  unknown: number;
  /** Requests whose node went down before responding. */
  lost: number;
  lostWrites: number;
  retries: number;
  /** Responses with several versions, and those of them in which the client received one merged value. */
  siblings: number;
  merged: number;
  /** The latency histogram bucket of each request that succeeded, and of each that did not. */
  readonly okLatencies: number[];
  readonly otherLatencies: number[];
  /** When each client that is between two requests at the end of the window sends its next. */
  nextDue: readonly LabTime[];
}

export const emptyTally = (load: RequestId, at: LabTime): LoadTally => ({
  load,
  count: reportingIntervalOf(at),
  asked: 0,
  openWrites: 0,
  ok: 0,
  refused: 0,
  unknown: 0,
  lost: 0,
  lostWrites: 0,
  retries: 0,
  siblings: 0,
  merged: 0,
  okLatencies: [],
  otherLatencies: [],
  nextDue: [],
});

/** Counts a request that has ended, `latencyUs` after its client meant to send it. */
export function tallyResponse(
  tally: LoadTally,
  { outcome, siblings, merged }: Pick<ClientReply, 'outcome' | 'siblings' | 'merged'>,
  latencyUs: number,
): void {
  tally[outcome === 'failed' ? 'refused' : outcome]++;
  tally[outcome === 'ok' ? 'okLatencies' : 'otherLatencies'].push(bucketOf(latencyUs));
  if (siblings === undefined || siblings.length < 2) return;

  tally.siblings++;
  if (merged !== undefined || outcome !== 'ok') tally.merged++;
}
