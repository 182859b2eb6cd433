// The closing lines of `--check`: what was lost, resurrected, rejected or stale, and why, in the words of the page.
import { groupBy } from '../../base/collections';
import { countOf } from '../../base/text/count-of';
import { failedRequests } from '../../checks/availability/failed-requests';
import { FAILURE_CAUSES } from '../../checks/availability/failure-cause';
import { failedVerdicts } from '../../checks/check-registry';
import { findResurrections, GRACE_ONLY_PURGE } from '../../checks/trace-model/resurrected-values';
import type { Run } from '../../checks/trace-model/run';
import type { Verdict, Violation } from '../../checks/trace-model/verdict';
import { lostWrites } from '../../trace/facts/write-fate';
import { FactTracker } from '../../trace/projections/fact-tracker';
import { anomalyOf } from '../../trace/story/anomaly-text';
import { byValue, fateText } from '../../trace/story/fate-text';
import type { FactView } from '../../trace/views/views';

const MAX_EXAMPLES = 3;

/** `lost` are the writes that faults beyond the guarantee destroyed. */
export function summariseChecks(run: Run, verdicts: readonly Verdict[], lost: readonly Violation[]): readonly string[] {
  const violated = failedVerdicts(verdicts).map(({ check, violations }) =>
    violations.every(({ undecided }) => undecided) ? `Inconclusive: ${check}.` : `Violated: ${check}.`,
  );
  if (run.untracedReason !== undefined) return [...violated, `Inconclusive: ${run.untracedReason}.`];

  const { view, staleReads } = replayFacts(run);
  const resurrectedKeys = new Set(findResurrections(run.events).map(({ key }) => key));
  const findings = [
    ...examples('Lost', lossTexts(view, lost)),
    ...examples(
      'Resurrected',
      [...resurrectedKeys].map((key) => `a deleted value of ${key} came back, because ${GRACE_ONLY_PURGE}.`),
    ),
    ...failureLines(run),
    ...examples('Stale', staleReads),
  ];

  if (violated.length > 0) return [...findings, ...violated];
  if (findings.length > 0) return [...findings, 'No guarantee that applies to these settings and faults was violated.'];
  return ['No lost write, failed request or stale read was found, and no guarantee was violated.'];
}

// A read is diagnosed when it returns, because the views keep only recent requests.
function replayFacts({ events, requests }: Run): { view: FactView; staleReads: readonly string[] } {
  const tracker = new FactTracker();
  const staleReads: string[] = [];

  for (const event of events) {
    tracker.apply(event);
    if (event.kind !== 'RequestAnswered' || event.op !== 'get' || requests.get(event.request)?.answered !== event)
      continue;

    const read = tracker.view.requests.recent.get(event.request);
    const anomaly = read && anomalyOf(read, tracker.view);
    if (anomaly?.kind === 'stale') staleReads.push(`get ${event.request} of ${event.key}. ${anomaly.explanation}.`);
  }

  return { view: tracker.view, staleReads };
}

function lossTexts(view: FactView, lost: readonly Violation[]): readonly string[] {
  const fates = lostWrites(view);
  const describedKeys = new Set(fates.map(({ key }) => key));
  const undescribed = lost.filter(({ key = '' }) => !describedKeys.has(key)); // the views keep a limited number of keys

  return [
    ...fates.map((fate) => `${fate.key}: ${fateText(fate, byValue(view, fate.key))}`),
    ...undescribed.map(({ key, request, exemption }) => `${key}: write ${request} is lost: ${exemption}.`),
  ];
}

const failureLines = (run: Run): readonly string[] =>
  [...groupBy(failedRequests(run), ({ cause }) => cause)].map(([cause, failures]) => {
    const [first] = failures.map(({ received: { op, request, key } }) => `${op} ${request} of ${key}`);
    const others = failures.length > 1 ? ` and ${countOf(failures.length - 1, 'other request')}` : '';
    const unknown = failures.filter(({ answered }) => answered?.outcome === 'unknown').length;
    const note = unknown > 0 ? ` ${countOf(unknown, 'write')} may still have taken effect.` : '';

    return `Rejected: ${first}${others}: ${FAILURE_CAUSES[cause]}.${note}`;
  });

function examples(label: string, texts: readonly string[]): readonly string[] {
  const rest = texts.length > MAX_EXAMPLES ? [`${texts.length - MAX_EXAMPLES} more.`] : [];
  return [...texts.slice(0, MAX_EXAMPLES), ...rest].map((text) => `${label}: ${text}`);
}
