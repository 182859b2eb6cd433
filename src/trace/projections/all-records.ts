// Every request's final record in a whole trace. The views keep only totals and the open requests.
import { firstAttemptOf } from '../../base/attempts';
import type { LabEvent } from '../events/event';
import type { FactView, RequestRecord } from '../views/views';
import { FactTracker } from './fact-tracker';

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

    for (const { after } of tracker.view.records.changes) records.set(firstAttemptOf(after.request), after);
    onEvent?.(event, tracker.view);
  }

  return { records: [...records.values()], view: tracker.view };
}
