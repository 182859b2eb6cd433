// Every request's final record in a whole trace. The views keep only totals and the open requests.
import { firstAttemptOf } from '#base/attempts.ts';
import type { LabEvent } from '../events/event';
import type { FactView, RecordsView, RequestRecord } from '../views/views';
import { initialState } from './cluster-fold';
import { FactTracker } from './fact-tracker';
import { recordsProjection } from './records';

export interface RecordedRun {
  /** In the order in which they were due. */
  readonly records: readonly RequestRecord[];
  /** The view after the last event. */
  readonly view: FactView;
}

/** `onEvent` is called after each event, while the views still have the details of its request. */
export function recordsIn(
  events: readonly LabEvent[],
  onEvent?: (event: LabEvent, view: FactView) => void,
): RecordedRun {
  const tracker = new FactTracker();
  const records = new Map<string, RequestRecord>();

  for (const event of events) {
    if (event.kind === 'MessageSent' || event.kind === 'MessageDelivered') continue;
    tracker.apply(event);

    keepLatest(records, tracker.view.records);
    onEvent?.(event, tracker.view);
  }

  return { records: [...records.values()], view: tracker.view };
}

/** Returns the records of the requests that never got a response. That needs none of the other views. */
export function unansweredIn(events: readonly LabEvent[]): readonly RequestRecord[] {
  const state = initialState();
  const records = new Map<string, RequestRecord>();

  for (const event of events) {
    recordsProjection.apply(state.records, event, state);
    keepLatest(records, state.records);
  }

  return [...records.values()].filter(({ outcome }) => outcome === 'unanswered');
}

function keepLatest(records: Map<string, RequestRecord>, { changes }: RecordsView): void {
  for (const { after } of changes) records.set(firstAttemptOf(after.request), after);
}
