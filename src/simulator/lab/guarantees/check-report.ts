// Runs the checks on a lab's trace and formats the verdicts for a terminal.
import { groupBy } from '#base/collections.ts';
import { countOf } from '#base/text/count-of.ts';
import {
  type ExplainedVerdict,
  examinedText,
  explainedVerdicts,
  failedVerdicts,
  rulesText,
} from '../../checks/check-registry';
import { lastWriteWins } from '../../checks/exemptions';
import { writesLostBeyondGuarantee } from '../../checks/guarantees/acknowledged-writes';
import { type CheckReason, reasonText } from '../../checks/trace-model/check-reasons';
import { versionCoverageTest } from '../../checks/trace-model/key-history';
import { type Run, runFromTrace } from '../../checks/trace-model/run';
import { MAX_VIOLATIONS, type Verdict, type Violation } from '../../checks/trace-model/verdict';
import { covers } from '../../trace/events/causality';
import type { Dot, LabEvent } from '../../trace/events/event';
import type { ObservableLab } from '../api/lab-api';
import { summariseChecks } from './check-summary';
import { type KeyLoss, type SummaryStatement, summaryLines } from './summary-statements';

/** The maximum number of violations printed per check; the rest are only counted. */
const MAX_PRINTED_VIOLATIONS = 5;
/** The settings that never promise a guarantee. Under such a check, evidence would only repeat the summary. */
const WAIVERS: ReadonlySet<CheckReason['kind']> = new Set([
  'not-cp',
  'last-write-wins',
  'plain-clocks',
  'register',
  'no-repair',
  'no-full-repair',
]);
const SESSION_CHECKS = ['monotonic-reads', 'read-your-writes'];

export interface CheckReport {
  readonly verdicts: readonly Verdict[];
  /** The acknowledged writes that faults beyond the guarantee destroyed. `exemption` is the cause. */
  readonly lost: readonly Violation[];
  /** True if no guarantee that applies under these settings was violated. */
  readonly passed: boolean;
  /** What was lost, rejected or stale, in plain sentences. */
  readonly summary: readonly string[];
  /** What the verdicts' reasons and the summary are worded from. */
  readonly explained: readonly ExplainedVerdict[];
  readonly statements: readonly SummaryStatement[];
}

/**
 * Runs all checks on the lab's trace. If all faults have been healed, wait until the lab is idle before calling this.
 * Throws LabError `incomplete-trace`.
 */
export function checkLab(lab: Pick<ObservableLab, 'events'>): CheckReport {
  const run = runFromTrace(lab.events());
  const sessions = run.olderThanTrace ? sessionsIn(lab.events({ from: 0 })) : [run];
  const explained = explainedVerdicts(run);
  const verdicts = explained.map(({ verdict }) => verdict);
  const lost = withoutReplaced(writesLostBeyondGuarantee(run), run);
  const statements = summariseChecks(sessions, verdicts, lost);

  return {
    verdicts: verdicts.map((verdict) =>
      withDiscardedWrites(withoutOverwritten(verdict, statements, run), statements, run),
    ),
    lost,
    passed: failedVerdicts(verdicts).length === 0,
    summary: [...statements.flatMap(summaryLines), ...(run.olderThanTrace ? [scopeText(sessions)] : [])],
    explained,
    statements,
  };
}

/** A write that its own client replaced is not missing, even if last-write-wins then discarded the replacement. */
function withoutOverwritten(verdict: Verdict, statements: readonly SummaryStatement[], run: Run): Verdict {
  const isComplete = verdict.violationCount === verdict.violations.length;
  if (verdict.kind === 'must' || !verdict.check.startsWith('acknowledged-writes') || !isComplete) return verdict;

  const discarded = lossesIn(statements).filter(({ fate }) => fate === 'discarded');
  const versionsOf = ({ key = '', request }: Pick<KeyLoss, 'request'> & { key?: string }) =>
    (request && run.histories.get(key)?.byRequest.get(request)) ?? [];
  const isOverwritten = ({ key, request }: Violation) => {
    const losses = discarded.filter((loss) => loss.key === key);
    const isCovered = ({ dot }: { dot: Dot }) => losses.flatMap(versionsOf).some(({ context }) => covers(context, dot));
    return losses.every((loss) => loss.request !== request) && versionsOf({ key: key ?? '', request }).some(isCovered);
  };

  const violations = verdict.violations.filter((violation) => !isOverwritten(violation));
  return violations.length === 0 ? verdict : { ...verdict, violations, violationCount: violations.length };
}

const lossesIn = (statements: readonly SummaryStatement[]) =>
  statements.flatMap((statement) => (statement.kind === 'writes-lost' ? statement.writes : []));

/** The check accepts any version whose context covers a write. Under last-write-wins, that hides the discarded ones. */
function withDiscardedWrites(verdict: Verdict, statements: readonly SummaryStatement[], run: Run): Verdict {
  const reason = lastWriteWins(run.settings);
  if (verdict.check !== 'acknowledged-writes-kept' || reason === undefined) return verdict;
  if (verdict.violationCount > verdict.violations.length) return verdict; // it may have counted them

  const listed = new Set(verdict.violations.map(({ request }) => request));
  const discarded = lossesIn(statements).flatMap((write): Violation | [] => {
    const { key, request } = write;
    if (write.fate !== 'discarded' || write.at === undefined || request === undefined) return [];
    if (listed.has(request) || !run.requests.has(request)) return [];
    return {
      at: write.at,
      key,
      request,
      message: `write ${request} of ${key} was acknowledged, but lost to a later timestamp`,
    };
  });
  if (discarded.length === 0) return verdict;

  const because = [...new Set([...(verdict.because?.split('; ') ?? []), reasonText(reason)])].join('; ');
  const violations = [...verdict.violations, ...discarded].sort((a, b) => a.at - b.at);
  return {
    ...verdict,
    ok: false,
    because,
    violations: violations.slice(0, MAX_VIOLATIONS),
    violationCount: violations.length,
  };
}

/** Splits a trace at its reloads, and leaves out a session whose beginning is no longer retained. */
function sessionsIn(events: readonly LabEvent[]): readonly Run[] {
  const starts = events.flatMap(({ kind }, i) => (kind === 'LabOpened' ? i : []));
  return starts.map((start, i) => runFromTrace(events.slice(start, starts[i + 1])));
}

function scopeText(sessions: readonly Run[]): string {
  const startOf = (session: Run | undefined) => `${((session?.events[0]?.at ?? 0) / 1000).toFixed(3)} ms`;
  const searched = sessions[0]?.olderThanTrace ? `the time since ${startOf(sessions[0])}` : 'the whole run';
  return `The guarantees were checked only since the page was reloaded at ${startOf(sessions.at(-1))}. The search for lost writes, failed requests and stale reads covered ${searched}.`;
}

/** A write that a later lost write had replaced is not a loss of its own, as in `lostWrites`. */
function withoutReplaced(lost: readonly Violation[], { histories, settings }: Run): readonly Violation[] {
  const byKey = groupBy(lost, ({ key }) => key);

  return lost.filter((write) => {
    const history = histories.get(write.key ?? '');
    if (history === undefined) return true;

    const versionsOf = ({ request }: Violation) => (request && history.byRequest.get(request)) ?? [];
    const others = (byKey.get(write.key) ?? []).filter((other) => other !== write).flatMap(versionsOf);
    const siblings = others.map(({ dot }) => ({ dot, value: undefined }));
    const isReplaced = versionCoverageTest(settings, history, siblings);
    return !versionsOf(write).some(({ dot }) => isReplaced(dot));
  });
}

export const formatCheckReport = ({
  verdicts,
  explained,
  lost,
  summary,
  statements,
}: CheckReport): readonly string[] => [
  ...verdicts.flatMap((verdict, i) => {
    const isWaived = verdict.kind !== 'must' && explained[i]?.reasons.some(({ reason }) => WAIVERS.has(reason.kind));
    return verdictLines(verdict).slice(0, isWaived ? 1 : undefined);
  }),
  ...[...groupBy(lost, ({ exemption }) => exemption)].flatMap(([cause, writes]) => [
    `LOST ${countOf(writes.length, 'acknowledged write')}, beyond the guarantee: ${cause}`,
    ...violationLines(writes),
  ]),
  '',
  ...summary.toSpliced(-1, 0, ...whyLines(statements)),
];

/** Names the first request that the summary does, as an example. */
function whyLines(statements: readonly SummaryStatement[]): readonly string[] {
  const [subject] = statements.flatMap((statement) => {
    if ('keys' in statement) return 'KEY';
    if ('writes' in statement) return statement.writes[0]?.request ?? 'KEY';
    if ('reads' in statement) return statement.reads[0]?.request ?? [];
    return 'label' in statement || 'cause' in statement ? (statement.requests[0]?.request ?? []) : [];
  });
  return subject === undefined ? [] : [`To see what happened at each replica, add --why ${subject}.`];
}

function verdictLines(verdict: Verdict): readonly string[] {
  const { check, kind, because, ok, examined, violations, violationCount } = verdict;
  const title = `${check} (${rulesText(check)})`;
  if (ok && examined === 0) return [`${title}: not checked${leftOutText(verdict)}`];
  const isOpen = !ok && violations.every(({ undecided }) => undecided);
  if (isOpen && because !== undefined) return [`${title}: undecided (${because})`];

  const clients = SESSION_CHECKS.includes(check) ? '; clients without a name count as one for each node' : '';
  const failure = kind === 'must' ? 'BROKEN' : 'does not hold';
  const why = because === undefined ? '' : ` (not guaranteed: ${because})`;
  return [
    `${title}: ${ok ? 'holds' : failure}${why}; examined ${examinedText(verdict)}${leftOutText(verdict)}${clients}`,
    ...violationLines(violations, violationCount),
  ];
}

function leftOutText({ leftOut = {} }: Verdict): string {
  const reasons = Object.entries(leftOut).sort(([, a], [, b]) => b - a);
  if (reasons.length === 0) return '';

  const total = reasons.reduce((sum, [, count]) => sum + count, 0);
  const listed = reasons.slice(0, MAX_PRINTED_VIOLATIONS);
  const rest = total - listed.reduce((sum, [, count]) => sum + count, 0);
  const parts = listed.map(([reason, count]) => (reasons.length === 1 ? reason : `${count} where ${reason}`));
  return `; left out ${total} (${[...parts, ...(rest > 0 ? [`${rest} others`] : [])].join('; ')})`;
}

const violationLines = (violations: readonly Violation[], count = violations.length): readonly string[] => [
  ...violations.slice(0, MAX_PRINTED_VIOLATIONS).map(({ at, message }) => `  ${(at / 1000).toFixed(3)} ms  ${message}`),
  ...(count > MAX_PRINTED_VIOLATIONS ? [`  and ${count - MAX_PRINTED_VIOLATIONS} more`] : []),
];
