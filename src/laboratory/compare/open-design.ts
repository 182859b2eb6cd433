// Opens a design in the laboratory, at the request behind a mark, a figure or a cell.

import { labTime } from '#base/ids.ts';
import { marksBehind } from '#simulator/analysis/comparison/causes.ts';
import type { Metric } from '#simulator/analysis/comparison/metrics.ts';
import type { Cell } from '#simulator/analysis/comparison/outcomes.ts';
import type { Measurement } from '#simulator/analysis/comparison/run-design.ts';
import { endOfRun, type Run } from '#simulator/lab/runs/run-file.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { navigate } from '../browser/address';
import { openSharedRun } from '../sharing/shared-view-state';
import { DESIGN_ROUTE, isDesignRoute } from '../state/routes';
import { closeRun, setRunRoute, useRuns } from '../state/runs';

export type Target = Cell['place'] & { readonly mark?: TrafficMark | undefined };

/** A replay stops this far after its request, so that the trace retains it and the Traffic view still shows it. */
const MAX_LATER_US = 90_000_000;
const MAX_LATER_REQUESTS = 3_000;

/** Returns the first request that a count includes, or the one whose latency is nearest to a percentile. */
export function markFor(metric: Metric, { facts, figures }: Measurement): TrafficMark | undefined {
  const marks = facts.traffic.slices.flatMap((slice) => slice.marks);
  return marksBehind(metric, figures[metric.name] ?? 0, marks)[0];
}

/** Returns the design's run with the view and selection that show the target. */
export function runShowing({ run, facts, outcomes }: Measurement, name: string, { mark, ...place }: Target): Run {
  const { at, request, key } = mark ?? place;
  if (outcomes !== undefined) {
    const isFinalValue = key !== undefined && request === undefined;
    return { ...run, name, shown: { at, request, key, stage: isFinalValue ? 'versions' : undefined } };
  }

  let until = endOfRun(run);
  let laterRequests = 0;
  for (const { from, counts } of facts.traffic.slices) {
    if (at === undefined || from <= at) continue;
    laterRequests += counts.requests;
    if (from > at + MAX_LATER_US || laterRequests > MAX_LATER_REQUESTS) {
      until = labTime(from);
      break;
    }
  }
  return { ...run, name, until, shown: { request, stage: 'traffic' } };
}

/** Replaces the design that was opened last, unless the user has given it commands. Rejects with a LabError. */
export async function openInLaboratory(run: Run, address = DESIGN_ROUTE): Promise<void> {
  for (const { id, route, lab, source } of useRuns.getState().runs) {
    if (!isDesignRoute(route)) continue;
    if (lab.commandLog().length <= source.commands.length) closeRun(id);
    else setRunRoute(id, '');
  }

  const isOpen = await openSharedRun(run, { executor: 'in-process' });
  if (!isOpen) return;

  // The address changes only now, in a new history entry, so that Back returns to the comparison.
  setRunRoute(useRuns.getState().shown, address);
  navigate(address);
}
