// View types for traffic: what clients saw over time, and the periods between two changes of the cluster's conditions.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { Histogram } from '#base/latency-histogram.ts';
import type { RequestRecord } from './record-views';

/**
 * `failed` includes unknown outcomes. `backward`: a read that is not stale, but went backwards. `lost`: the write was
 * acknowledged, and has been lost or discarded since.
 */
export type MarkKind = 'ok' | 'stale' | 'backward' | 'siblings' | 'failed' | 'unanswered' | 'lost';

/** What is kept of a request's record once it has ended or is unanswered. */
export interface TrafficMark
  extends Pick<RequestRecord, 'request' | 'op' | 'key' | 'node' | 'via' | 'attempts' | 'obstacle'> {
  /** When the request ended. While it is unanswered, when it stalled. */
  readonly at: LabTime;
  /** From when the request was due. */
  readonly latencyUs: number;
  /** What the response showed. A stale read that has siblings is `stale`. */
  readonly response: Exclude<MarkKind, 'lost'>;
  /** The client gave up on the last attempt. */
  readonly isTimedOut: boolean;
  /** Set while the write is lost: a time at which the trace shows that. */
  readonly lostAt?: LabTime | undefined;
}

/** Counts of the requests that ended in a span of time, and of those that were due in it and are unanswered. */
export interface TrafficCounts {
  /** The requests that ended, however many attempts they took. */
  readonly requests: number;
  readonly unanswered: number;
  /** The attempts after each request's first. */
  readonly retries: number;
  /** Requests that did not succeed, and the writes among them that may have taken effect. */
  readonly failed: number;
  readonly unknown: number;
  /** Of `failed`: those whose node went down before it responded, and the others that had no effect. */
  readonly interrupted: number;
  readonly rejected: number;
  /** Responses with more than one version. */
  readonly siblings: number;
  /** Successful reads that were checked, those that missed an acknowledged write, and those that went backwards. */
  readonly reads: number;
  readonly stale: number;
  readonly backward: number;
  /** Acknowledged writes whose fate is followed, and those of them that are lost now. */
  readonly writes: number;
  readonly lost: number;
  /** Successful requests that are in neither `reads` nor `writes`, because the trace has too little about them. */
  readonly unchecked: number;
}

export interface TrafficTotals {
  readonly counts: TrafficCounts;
  /** Of successful requests. */
  readonly latencies: Histogram;
}

/** The repair work that is outstanding at one time. */
export interface Backlog {
  readonly hints: number;
  /** Keys whose replicas differ. Undefined once a load has written without tracing. */
  readonly differing: number | undefined;
}

/** A short span of time. Old slices are merged into longer ones. */
export interface TrafficSlice extends TrafficTotals {
  readonly from: number;
  readonly to: number;
  /** Fewer than `counts.requests` in a slice that is old, crowded or not fully traced. */
  readonly marks: readonly TrafficMark[];
  /** As last sampled in the slice. It holds until the next slice. */
  readonly backlog: Backlog;
}

export interface NodeFault {
  readonly node: NodeId;
  readonly kind: 'down' | 'paused' | 'full' | 'rebuilding' | 'slow-disk' | 'fast-disk' | 'clock-skew';
}

/** The faults, membership and load in force. */
export interface Conditions {
  readonly faults: readonly NodeFault[];
  /** The numbers of directed links that are cut, and that have their own latency or loss. */
  readonly cutLinks: number;
  readonly changedLinks: number;
  /** Set if all cuts are between the same two nodes. */
  readonly isOneLinkCut?: true;
  /** The sides of a partition. Empty if the cluster is connected. */
  readonly sides: readonly (readonly NodeId[])[];
  /** If every side consists of whole datacenters: those outside the largest side. */
  readonly cutOffDcs?: readonly string[] | undefined;
  /** The datacenters whose nodes are all down, if no other node has a fault. */
  readonly downDcs?: readonly string[] | undefined;
  readonly members: number;
  readonly joining: readonly NodeId[];
  readonly leaving: readonly NodeId[];
  /** The newest load that is running. */
  readonly load: RequestId | undefined;
  /** The total rate of the loads. Undefined if there is none, or if one is a closed loop. */
  readonly perSecond: number | undefined;
}

/** A span of time with constant conditions. It ends where the next begins. */
export interface TrafficPeriod extends TrafficTotals {
  readonly from: LabTime;
  readonly conditions: Conditions;
  /** The nodes whose disks were wiped or replaced at `from`. */
  readonly wiped: readonly NodeId[];
  /** The nodes on whose disks a bit has been flipped since the faults last changed. */
  readonly damaged: readonly NodeId[];
  /** For each of the partition's sides, the counts of the requests that entered there. */
  readonly bySide: readonly TrafficCounts[];
  /** The totals of each datacenter's clients. */
  readonly byDc: ReadonlyMap<string, TrafficTotals>;
  /** Requests that were unanswered when this period ended, and that ended in a later one, where they are counted. */
  readonly postponed: number;
  /** Those that ended in this period. */
  readonly delayed: number;
  /** Writes of earlier periods that were lost in this one. */
  readonly earlierLost: number;
  /** The highest samples of the backlog. Hints are also counted when the period begins and ends. */
  readonly peakBacklog: Backlog;
  /**
   * The first node that gossip marked down in the period. `isDetection` is false if gossip had marked a node down under
   * the same faults before the period began.
   */
  readonly markedDown: { readonly node: NodeId; readonly at: LabTime; readonly isDetection: boolean } | undefined;
  /** Requests that failed because a node was too busy. */
  readonly overloaded: number;
  /** The nodes that rejected work because they were too busy (rule 47). */
  readonly bottlenecks: readonly NodeId[];
}

export interface TrafficView {
  /** Oldest first. Both lists are empty before the first request or load. A span without any change has no slice. */
  readonly slices: readonly TrafficSlice[];
  readonly periods: readonly TrafficPeriod[];
  readonly backlog: Backlog;
  /** The same as in the `records` view. */
  readonly open: ReadonlyMap<RequestId, RequestRecord>;
  /** The totals of each load, by the node where its requests entered. */
  readonly byLoad: ReadonlyMap<RequestId, ReadonlyMap<NodeId | 'lab', TrafficTotals>>;
  /** The number of lost writes of each load that has had any. */
  readonly lostByLoad: ReadonlyMap<RequestId, number>;
  /** The write that was most recently found to be lost. */
  readonly lastLost: { readonly request: RequestId; readonly key: string } | undefined;
}
