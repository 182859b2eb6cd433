// The closing lines of `--check`: what was lost, resurrected, unanswered, rejected or stale, and why, in the words of the page.
import { groupBy } from '../../base/collections';
import { countOf } from '../../base/text/count-of';
import { failedRequests } from '../../checks/availability/failed-requests';
import { failedVerdicts } from '../../checks/check-registry';
import { failureText } from '../../checks/guarantees/availability';
import { findResurrections, GRACE_ONLY_PURGE } from '../../checks/trace-model/resurrected-values';
import type { Run } from '../../checks/trace-model/run';
import type { Verdict, Violation } from '../../checks/trace-model/verdict';
import { lostWrites } from '../../trace/facts/write-fate';
import { recordsIn } from '../../trace/projections/all-records';
import { anomalyOf, obstacleText } from '../../trace/story/anomaly-text';
import { byValue, fateText } from '../../trace/story/fate-text';
import type { FactView, RequestRecord } from '../../trace/views/views';

const MAX_EXAMPLES = 3;

/** `sessions` are the parts of the run between reloads. `lost` are the writes that faults beyond the guarantee destroyed. */
export function summariseChecks(
  sessions: readonly Run[],
  verdicts: readonly Verdict[],
  lost: readonly Violation[],
): readonly string[] {
  const violated = failedVerdicts(verdicts).map(({ check, violations }) =>
    violations.every(({ undecided }) => undecided) ? `Inconclusive: ${check}.` : `Violated: ${check}.`,
  );
  const [untracedReason] = sessions.flatMap((session) => session.untracedReason ?? []);
  if (untracedReason !== undefined) return [...violated, `Inconclusive: ${untracedReason}.`];

  // A read is diagnosed when it returns, because the views keep only recent requests.
  const staleReads: string[] = [];
  const events = sessions.flatMap((session) => session.events);
  const { records, view } = recordsIn(events, (record, current) => {
    if (record.missed !== undefined) staleReads.push(staleText(record, current));
  });

  const resurrectedKeys = new Set(findResurrections(events).map(({ key }) => key));
  const findings = [
    ...examples('Lost', lossTexts(view, lost)),
    ...examples(
      'Resurrected',
      [...resurrectedKeys].map((key) => `a deleted value of ${key} came back, because ${GRACE_ONLY_PURGE}.`),
    ),
    ...unansweredLines(records),
    ...failureLines(sessions, records),
    ...examples('Stale', staleReads),
    ...examples('Went backwards', records.flatMap(backwardText)),
  ];

  if (violated.length > 0) return [...findings, ...violated];

  const unanswered = records.filter(({ end }) => end === undefined).length;
  if (unanswered > 0)
    return [
      ...findings,
      `Inconclusive: ${unanswered} of ${countOf(records.length, 'request')} never got a response. Among the others, no guarantee was violated.`,
    ];
  if (findings.length > 0) return [...findings, 'No guarantee that applies to these settings and faults was violated.'];
  return ['No lost write, failed request or stale read was found, and no guarantee was violated.'];
}

const nameOf = ({ op, request, key }: RequestRecord): string =>
  key === undefined ? `request ${request}` : `${op} ${request} of ${key}`;

function staleText(record: RequestRecord, view: FactView): string {
  const read = view.requests.recent.get(record.request);
  const explanation = (read && anomalyOf(read, view)?.explanation) ?? `It missed write ${record.missed?.request}`;
  return `${nameOf(record)}. ${explanation}.`;
}

const backwardText = (record: RequestRecord): string | [] =>
  record.wentBack === undefined
    ? []
    : `${nameOf(record)} missed a version that get ${record.wentBack.request} had returned.`;

function lossTexts(view: FactView, lost: readonly Violation[]): readonly string[] {
  const fates = lostWrites(view);
  const describedKeys = new Set(fates.map(({ key }) => key));
  const undescribed = lost.filter(({ key = '' }) => !describedKeys.has(key)); // the views keep a limited number of keys

  return [
    ...fates.map((fate) => `${fate.key}: ${fateText(fate, byValue(view, fate.key))}`),
    ...undescribed.map(({ key, request, exemption }) => `${key}: write ${request} is lost: ${exemption}.`),
  ];
}

function unansweredLines(records: readonly RequestRecord[]): readonly string[] {
  const unanswered = records.filter(({ end }) => end === undefined);
  const causeOf = (record: RequestRecord) =>
    record.outcome === 'pending' ? 'the run ended first' : obstacleText(record);

  return [...groupBy(unanswered, causeOf)].map(([cause, group]) => `Unanswered: ${groupText(group)}: ${cause}.`);
}

function failureLines(sessions: readonly Run[], records: readonly RequestRecord[]): readonly string[] {
  const failures = sessions.flatMap((session) => failedRequests(session));
  const causes = new Map(failures.map((failure) => [failure.received.request, failureText(failure)]));
  const failed = records.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown');
  const causeOf = ({ request, end }: RequestRecord) =>
    end?.kind === 'ClientTimedOut' ? `the client gave up after ${end.afterMs} ms` : causes.get(request);

  return [...groupBy(failed, causeOf)].map(([cause, group]) => {
    const label =
      group[0]?.end?.kind === 'ClientTimedOut' ? 'Timed out' : group[0]?.isInterrupted ? 'Cut short' : 'Rejected';
    const unknown = group.filter(({ outcome }) => outcome === 'unknown').length;
    const note = unknown > 0 ? ` ${countOf(unknown, 'write')} may still have taken effect.` : '';
    return `${label}: ${groupText(group)}: ${cause}.${note}`;
  });
}

function groupText([first, ...others]: readonly RequestRecord[]): string {
  const rest = others.length > 0 ? ` and ${countOf(others.length, 'other request')}` : '';
  return `${first && nameOf(first)}${rest}`;
}

function examples(label: string, texts: readonly string[]): readonly string[] {
  const rest = texts.length > MAX_EXAMPLES ? [`${texts.length - MAX_EXAMPLES} more.`] : [];
  return [...texts.slice(0, MAX_EXAMPLES), ...rest].map((text) => `${label}: ${text}`);
}
