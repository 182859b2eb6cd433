// Projects the state and counters of each generated load.

import type { LabTime, NodeId, RequestId } from '#base/ids.ts';
import { addHistograms } from '#base/latency-histogram.ts';
import { isTracedLoadRequest, loadOf } from '#base/load-request-ids.ts';
import type { LoadCount } from '../../cluster/wire/lab-event';
import type { LabEvent } from '../events/event';
import { setBounded } from '../views/bounded';
import { isLoadRunning, type LoadSpan, type LoadsView, type LoadView, type StaleReadCounts } from '../views/load-views';
import type { ClusterView, RequestRecord } from '../views/views';
import type { Projection } from './projection';

/** The number of reporting intervals kept: ten seconds of lab time. */
const MAX_SPANS = 100;
/** The number of loads kept; older ones are evicted. */
export const MAX_LOADS = 100;

export interface LoadsState extends LoadsView {
  readonly all: Map<RequestId, LoadView>;
  readonly reads: Map<string, StaleReadCounts>;
}

export const loadsProjection: Projection<LoadsState> = {
  initial: () => ({ all: new Map(), reads: new Map() }),
  copy: ({ all, reads }) => ({ all: new Map(all), reads: new Map(reads) }),
  weight: ({ all, reads }) => all.size + reads.size,
  apply(state: LoadsState, event: LabEvent, whole: ClusterView): void {
    switch (event.kind) {
      case 'LabOpened': // a page reload ends every load
        for (const [name, load] of state.all)
          if (isLoadRunning(load))
            state.all.set(name, { ...load, stoppedAt: load.stoppedAt ?? event.at, endedAt: event.at });
        return;
      case 'LoadStarted': {
        const { at, node: _lab, seq: _seq, kind: _kind, ...plan } = event;
        const begun = { plan, startedAt: at, stoppedAt: undefined, endedAt: undefined, nodes: new Map(), recent: [] };
        setBounded(state.all, plan.load, begun, MAX_LOADS);
        return;
      }
      case 'LoadCounted':
        updateLoad(state, event.load, (load) =>
          addReportingInterval(load, { from: event.from, to: event.at, nodes: event.nodes }),
        );
        return;
      case 'LoadStopped':
        updateLoad(state, event.load, (load) => ({ ...load, stoppedAt: event.at }));
        return;
      case 'LoadEnded':
        updateLoad(state, event.load, (load) => ({ ...load, endedAt: event.at }));
        return;
      case 'RequestAnswered':
        for (const { after } of whole.records.changes) countSuccess(state, after);
        return;
      default:
    }
  },
};

function updateLoad({ all }: LoadsState, name: RequestId, update: (load: LoadView) => LoadView): void {
  const load = all.get(name);
  if (load !== undefined) all.set(name, update(load));
}

function addReportingInterval(load: LoadView, span: LoadSpan): LoadView {
  const nodes = new Map<NodeId, LoadCount>(load.nodes);
  for (const count of span.nodes) {
    const before = nodes.get(count.node);
    nodes.set(count.node, before === undefined ? count : sumLoadCounts([before, count]));
  }
  return { ...load, nodes, recent: [...load.recent.slice(1 - MAX_SPANS), span] };
}

/** Adds up the counters. The result's `node` is simply that of the first entry. REQUIRES: `counts` is not empty. */
function sumLoadCounts(counts: readonly LoadCount[]): LoadCount {
  const total = (field: Exclude<keyof LoadCount, 'node' | 'latencies' | 'details'>): number =>
    counts.reduce((sum, count) => sum + count[field], 0);
  return {
    node: (counts[0] as LoadCount).node,
    asked: total('asked'),
    ok: total('ok'),
    refused: total('refused'),
    unknown: total('unknown'),
    lost: total('lost'),
    siblings: total('siblings'),
    latencies: addHistograms(counts.map(({ latencies }) => latencies)),
  };
}

function countSuccess({ reads }: LoadsState, { request, op, node, outcome, end, missed }: RequestRecord): void {
  if (outcome !== 'ok' || end?.kind !== 'RequestAnswered' || !isTracedLoadRequest(request)) return;

  const isRead = op === 'get';
  const isMerged = (end.siblings?.length ?? 0) > 1 && end.merged !== undefined;
  if (!isRead && !isMerged) return;

  const place = `${loadOf(request)} ${node}`;
  const { checked = 0, stale = 0, merged = 0 } = reads.get(place) ?? {};
  reads.set(place, {
    checked: checked + Number(isRead),
    stale: stale + Number(missed !== undefined),
    merged: merged + Number(isMerged),
  });
}

/** Returns the time at which the load stops sending requests. */
export const sendingEndTime = ({ plan, startedAt, stoppedAt }: LoadView): LabTime =>
  stoppedAt ??
  ((plan.untilStopped ? Number.POSITIVE_INFINITY : startedAt + Math.round(plan.durationMs * 1000)) as LabTime);
