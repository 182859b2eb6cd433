// The anomalies that seed search can find, and how each is detected in a trace.
import type { LabTime, RequestId } from '../../base/ids';
import { checkRun, failedVerdicts } from '../../checks/check-registry';
import type { LabEvent } from '../../trace/events/event';
import { TraceLog } from '../../trace/log/trace-log';
import type { RequestView } from '../../trace/views/views';

export const ANOMALIES = ['stale-read', 'siblings', 'lost-write', 'refusal', 'broken-promise'] as const;
export type Anomaly = (typeof ANOMALIES)[number];

const hasFailed = ({ outcome }: RequestView): boolean => outcome === 'failed' || outcome === 'unknown';
const hasSiblings = ({ outcome, siblings = [] }: RequestView): boolean =>
  outcome === 'ok' && siblings.filter(({ value }) => value !== undefined).length > 1;

const DETECTORS: Readonly<Record<Exclude<Anomaly, 'broken-promise'>, (request: RequestView) => boolean>> = {
  'stale-read': ({ missed }) => missed !== undefined,
  siblings: hasSiblings,
  'lost-write': ({ outcome, overruledBy, isOverwritten }) =>
    outcome === 'ok' && overruledBy !== undefined && !isOverwritten,
  refusal: hasFailed,
};

export interface Occurrence {
  readonly at: LabTime;
  /** The request that shows the anomaly; undefined if no single request does. */
  readonly request: RequestId | undefined;
}

/** Returns the first occurrence, or undefined if there is none. */
export function findAnomaly(anomaly: Anomaly, events: readonly LabEvent[]): Occurrence | undefined {
  if (anomaly === 'broken-promise') {
    const at = failedVerdicts(checkRun(events))[0]?.violations[0]?.at;
    return at === undefined ? undefined : { at, request: undefined };
  }
  const trace = new TraceLog();
  trace.append(events);
  const requests = [...trace.latest().requests.recent.values()].filter(DETECTORS[anomaly]);
  const occurrences = requests.map(({ request, answeredAt, startedAt }) => ({ at: answeredAt ?? startedAt, request }));
  return occurrences.sort((a, b) => a.at - b.at)[0];
}
