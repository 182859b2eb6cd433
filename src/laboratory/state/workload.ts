// The workload that Start traffic sends, as the user has chosen it.
import { create } from 'zustand';
import { LOAD_LIMITS, type LoadOptions } from '#simulator/lab/api/load-options.ts';
import type { LoadPlan, Settings } from '#simulator/trace/events/event.ts';
import { isLoadRunning } from '#simulator/trace/views/load-views.ts';
import type { LoadsView } from '#simulator/trace/views/views.ts';

export type Workload = Pick<
  LoadPlan,
  'reads' | 'keys' | 'prefix' | 'skew' | 'blind' | 'valueBytes' | 'via' | 'trace' | 'quorum' | 'timeoutMs' | 'retries'
> & { readonly perSecond: number };

export const useWorkload = create<Workload>()(() => ({
  perSecond: 12,
  reads: 0.5,
  keys: 40,
  prefix: 'load:',
  skew: 'uniform',
  blind: false,
  valueBytes: 0,
  via: undefined,
  trace: 'all',
}));

/** Returns the plans of the loads that are still sending, oldest first. */
export const sendingLoads = ({ all }: LoadsView): readonly LoadPlan[] =>
  [...all.values()].flatMap((load) => (isLoadRunning(load) && load.stoppedAt === undefined ? load.plan : []));

/** By default a client waits as long as a running node can take, which is two request timeouts for a forwarded write. */
export const timeoutOf = ({ timeoutMs }: Workload, { requestTimeoutMs }: Settings): number =>
  timeoutMs ?? Math.min(LOAD_LIMITS.timeoutMs, 2 * requestTimeoutMs);

/** A `via` node that the cluster no longer has is left out. */
export function trafficOptions(workload: Workload, settings: Settings, nodes: readonly string[]): LoadOptions {
  const { perSecond, reads, keys, prefix, skew, blind, valueBytes, trace, quorum, retries = 0 } = workload;
  const via = workload.via?.filter((node) => nodes.includes(node)) ?? [];
  const regions = Object.keys(settings.replicasPerDc ?? {});
  return {
    perSecond,
    reads,
    keys,
    prefix,
    skew,
    blind,
    valueBytes,
    trace,
    ...quorum,
    ...(via.length > 0 ? { via } : regions.length > 1 && { dc: regions }),
    timeoutMs: timeoutOf(workload, settings),
    retries,
    failover: true,
    untilStopped: true,
  };
}
