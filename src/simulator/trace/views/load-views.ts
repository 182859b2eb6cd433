// View types for generated load, built from periodic counters and traced requests.
import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import type { LoadCount } from '../../cluster/wire/lab-event';
import type { LoadPlan } from '../../cluster/wire/load';

export interface LoadView {
  readonly plan: LoadPlan;
  readonly startedAt: LabTime;
  /** When the user stopped the load. */
  readonly stoppedAt: LabTime | undefined;
  /** When the load's last request completed or was lost. */
  readonly endedAt: LabTime | undefined;
  /** Cumulative counters for each node that received the load's requests. */
  readonly nodes: ReadonlyMap<NodeId, LoadCount>;
  /** Counters for the most recent intervals, oldest first. */
  readonly recent: readonly LoadSpan[];
}

export interface LoadSpan {
  readonly from: LabTime;
  readonly to: LabTime;
  readonly nodes: readonly LoadCount[];
}

/** Of the reads sent to one node, how many were checked for staleness and how many were stale. */
export interface StaleReadCounts {
  readonly checked: number;
  readonly stale: number;
  /** Responses that the node counted as siblings, although the client received one merged value. */
  readonly merged?: number;
}

export interface LoadsView {
  /** All loads in start order. */
  readonly all: ReadonlyMap<RequestId, LoadView>;
  /** Stale read counts by load and node, keyed like `load1 n3`. */
  readonly reads: ReadonlyMap<string, StaleReadCounts>;
}

/** True while the load is sending requests or awaiting responses. */
export const isLoadRunning = ({ endedAt }: LoadView): boolean => endedAt === undefined;

/** Whether the key has the form of a load's keys: its prefix and a number. */
export const isGeneratedKey = ({ all }: LoadsView, key: string): boolean =>
  [...all.values()].some(({ plan: { prefix } }) => key.startsWith(prefix) && /^\d+$/.test(key.slice(prefix.length)));

export const firstKeyOfLoad = ({ prefix }: { readonly prefix: string }): string => `${prefix}1`;
