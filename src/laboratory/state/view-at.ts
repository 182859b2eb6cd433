// Converts between playhead positions, trace indexes and views. The view at index i reflects the first i events.

import type { LabTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { severityOf } from '#simulator/trace/events/event-class.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { ViewPosition } from './ui-store';

/** Moves a position that predates the retained trace to the start of that trace. */
export function clampPosition({ trace }: ObservableLab, position: ViewPosition): ViewPosition {
  if (position === 'live' || position.index !== undefined || position.at >= trace.beginsAt) return position;
  return { ...position, at: trace.beginsAt };
}

export function viewAt({ trace }: Pick<ObservableLab, 'trace'>, position: ViewPosition): ClusterView {
  if (position === 'live') return trace.latest();
  return position.index === undefined ? trace.at(position.at) : trace.atIndex(position.index);
}

/** Returns the position after `index` events, clamped to the retained trace, or `live` at its end. */
export function positionAfter({ trace }: ObservableLab, index: number): ViewPosition {
  if (index >= trace.length) return 'live';
  const within = Math.max(index, trace.firstIndex);
  const nearest = within > trace.firstIndex ? trace.eventAt(trace.nextIndex(within - 2)) : undefined;
  return { at: nearest?.at ?? trace.beginsAt, index: within };
}

/** Returns the index one step back. Consecutive events of one node at one time count as a single step. */
export function previousStepIndex({ trace }: Pick<ObservableLab, 'trace'>, index: number): number {
  const last = trace.eventAt(index - 1);
  let start = index - 1;
  while (start > trace.firstIndex && isSameStep(trace.eventAt(start - 1), last)) start--;
  while (start > trace.firstIndex && trace.eventAt(start - 1) === undefined) start--; // dropped routine events
  return Math.max(start, trace.firstIndex);
}

export function nextStepIndex({ trace }: ObservableLab, index: number): number {
  let end = trace.nextIndex(index - 1) + 1;
  const first = trace.eventAt(end - 1);
  while (end < trace.length && isSameStep(trace.eventAt(end), first)) end++;
  return end;
}

/** Returns the event that best describes the step that ends at `index`: its last notable one, or else its first. */
export function mainEventBefore(lab: Pick<ObservableLab, 'trace'>, index: number): LabEvent | undefined {
  const start = lab.trace.nextIndex(previousStepIndex(lab, index) - 1);
  const events = Array.from({ length: index - start }, (_, i) => lab.trace.eventAt(start + i) ?? []).flat();
  return events.findLast((event) => severityOf(event) !== 'noise') ?? events[0];
}

/** Counts the events of the time `at` before a trace index. Unlike the index, this is the same after a reload. */
export const eventsBefore = (trace: TraceLog, at: LabTime, index: number): number =>
  Math.max(0, index - trace.nextIndex(trace.indexAfter(at - 1) - 1));

const isSameStep = (a: LabEvent | undefined, b: LabEvent | undefined): boolean =>
  a !== undefined && a.at === b?.at && a.node === b.node;

/** Returns the number of events applied at the position. */
export function traceIndexOf({ trace }: Pick<ObservableLab, 'trace'>, position: ViewPosition): number {
  if (position === 'live') return trace.length;
  return position.index ?? trace.indexAfter(position.at);
}
