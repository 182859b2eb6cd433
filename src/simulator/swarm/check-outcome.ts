// Checks a finished swarm run as the page and `--check` do, then applies the swarm's own assertions.

import type { RequestId } from '#base/ids.ts';
import { failedRequests } from '../checks/availability/failed-requests';
import { requiredVerdicts } from '../checks/check-registry';
import { GUARANTEE_CHECKS } from '../checks/guarantee-status';
import { affectsGuarantees } from '../checks/relevant-events';
import type { FailureCause } from '../checks/trace-model/check-reasons';
import { KeyLosses } from '../checks/trace-model/disk-losses';
import { findResurrections } from '../checks/trace-model/resurrected-values';
import { type Run, runFromTrace } from '../checks/trace-model/run';
import type { Verdict } from '../checks/trace-model/verdict';
import type { LabEvent } from '../cluster/wire/lab-event';
import { recordsIn } from '../trace/projections/all-records';
import { type Finding, newFinding } from './finding';
import { exceedsLossBudget, type Plan } from './plan';
import { type PlanOutcome, unexpectedCrashes } from './run-plan';

/** Faults after which a disk's contents differ from what the trace shows. */
const CORRUPTING_FAULTS: ReadonlySet<string> = new Set(['Damage', 'TearCommit']);

/** The checks that demand less, or nothing, until the trace proves that repair has had enough time. */
const REPAIR_CHECKS = ['acknowledged-writes-present', 'convergence', 'hint-accounting', 'resurrection'];

/** The checks that excuse a missing write if enough of its disks were lost. */
const LOSS_CHECKS = [
  'acknowledged-writes-kept',
  'acknowledged-writes-present',
  'client-durability',
  'highest-timestamp',
  'linearizability',
  'monotonic-reads',
  'read-your-writes',
  'resurrection',
];

export interface PlanCheckResult {
  readonly findings: readonly Finding[];
  /** The checks and assertions that examined at least one item for which the guarantee applies. */
  readonly checked: readonly string[];
  /** The number of keys whose history the linearizability check could not decide. */
  readonly undecided: number;
  /** The number of `ap` reads that missed an acknowledged write, which rule 17 allows. */
  readonly staleReads: number;
  /** The number of requests that did not succeed, by cause (rule 46). */
  readonly failureCauses: readonly (readonly [FailureCause, number])[];
}

export function checkOutcome(plan: Plan, outcome: PlanOutcome): PlanCheckResult {
  const { settings, events } = outcome;
  // Any other finding could be a consequence of the crash, and would mislead the minimiser.
  const crashes = unexpectedCrashes(events);
  if (crashes.length > 0) return { findings: crashes, checked: [], undecided: 0, staleReads: 0, failureCauses: [] };

  const run = runFromTrace(events, hiddenDamage(plan));
  const verdicts = requiredVerdicts(run);
  const failures = failuresIn(verdicts);
  const asserted = strictAssertions(plan, run);
  return {
    findings: [
      ...outcome.findings,
      ...findCrashLoops(plan, events),
      ...unfinishedRequests(plan, outcome),
      ...unfinishedOperations(plan, events),
      ...unreportedResurrections(outcome),
      ...filterDisagreements(plan, events, verdicts),
      ...failures,
      ...asserted.flatMap(([name, all]) =>
        failuresIn(all)
          .filter((one) => !failures.some(({ check }) => check === one.check))
          .map(({ check, atUs, message }) => newFinding(name, atUs, `${check}: ${message}`)),
      ),
    ],
    checked: [
      ...verdicts.flatMap(({ check, examined }) => (examined > 0 ? check : [])),
      ...asserted.flatMap(([name, all]) => (all.some(({ examined }) => examined > 0) ? name : [])),
    ],
    undecided: verdicts.flatMap(({ violations }) => violations).length - failures.length,
    staleReads: settings.consistency === 'ap' ? recordsIn(events).records.filter(({ missed }) => missed).length : 0,
    failureCauses: [...Map.groupBy(failedRequests(run), ({ cause }) => cause)].map(([cause, all]) => [
      cause,
      all.length,
    ]),
  };
}

const failuresIn = (verdicts: readonly Verdict[]): Finding[] =>
  verdicts.flatMap(({ check, violations }) =>
    violations.flatMap(({ at, message, undecided }) => (undecided ? [] : newFinding(check, at, message))),
  );

/** The page and Compare check only the events that `affectsGuarantees` selects, and must agree with `--check`. */
function filterDisagreements(plan: Plan, events: readonly LabEvent[], verdicts: readonly Verdict[]): Finding[] {
  const filtered = requiredVerdicts(
    runFromTrace(events.filter(affectsGuarantees), hiddenDamage(plan)),
    GUARANTEE_CHECKS,
  );
  const hasFailed = (all: readonly Verdict[], name: string) => failuresIn(all).some(({ check }) => check === name);

  return GUARANTEE_CHECKS.filter((check) => hasFailed(filtered, check) !== hasFailed(verdicts, check)).map((check) =>
    newFinding('same-verdict-on-page', plan.healAt, `${check} has another verdict on the filtered events`),
  );
}

// Two assertions that need knowledge of the plan, so that neither the page nor `--check` can make them.
// `repaired-in-time`: the swarm has waited for repair up to its liveness limit, so repair must be complete.
// `within-loss-budget`: the plan loses no more disks than the settings tolerate, so no loss may be needed as an excuse.
function strictAssertions(plan: Plan, run: Run): (readonly [name: string, verdicts: readonly Verdict[]])[] {
  const assertions: [string, readonly Verdict[]][] = [];
  const repaired = { ...run, unsettled: undefined, unsettledKeys: new Map() };
  if (run.unsettledKeys.size > 0) assertions.push(['repaired-in-time', requiredVerdicts(repaired, REPAIR_CHECKS)]);
  if (!run.losses.isEmpty && !exceedsLossBudget(plan, run.settings)) {
    const losses = new KeyLosses(run.events, run.settings, run.histories, []);
    const lossless = { ...repaired, losses, injectedLosses: losses };
    assertions.push(['within-loss-budget', requiredVerdicts(lossless, LOSS_CHECKS)]);
  }
  return assertions;
}

/** Each flush, compaction and repair must end exactly once, whatever happens to its node. */
function unfinishedOperations({ healAt }: Plan, events: readonly LabEvent[]): Finding[] {
  const ends = Map.groupBy(
    events.filter((event) => event.kind === 'OperationEnded'),
    ({ operation }) => operation,
  );
  return events.flatMap((event) => {
    if (event.kind !== 'OperationRequested') return [];

    const count = ends.get(event.operation)?.length ?? 0;
    return count === 1 ? [] : newFinding('liveness', healAt, `${event.operation} has ended ${count} times`);
  });
}

// Reports a node that keeps crashing on a full disk. A node may crash this way once per plan step that targets it.
// Beyond that, it must stay up in read-only mode.
function findCrashLoops({ steps }: Plan, events: readonly LabEvent[]): Finding[] {
  const allowed = new Map<string, number>();
  const adjustCrashAllowance = (node: string, count: number) => allowed.set(node, (allowed.get(node) ?? 0) + count);
  for (const step of steps) {
    const target = 'command' in step ? step.command : step;
    if ('node' in target && !('operation' in target)) adjustCrashAllowance(target.node, 1);
  }
  return events.flatMap((event) => {
    if (event.kind !== 'NodeCrashed' || event.code !== 'disk-quota') return [];
    const isLoop = adjustCrashAllowance(event.subject, -1).get(event.subject) === -1;
    return isLoop ? newFinding('no-crash-loop', event.at, `${event.subject} keeps crashing on its full disk`) : [];
  });
}

// Reports a deleted value that reappeared without a KeyResurrected event since the purge. A node emits one per purge.
// A purge in the commit of a crash is not traced, so the lab cannot know that a value has returned after it.
function unreportedResurrections({ events, settings }: PlanOutcome): Finding[] {
  if (settings.conflicts === 'last-write-wins' || settings.versioning === 'plain') return [];
  const reports = events.filter((event) => event.kind === 'KeyResurrected');
  const truncations = events.filter((event) => event.kind === 'ClockTruncated');
  const purges = events.filter((event) => event.kind === 'TombstoneReaped');
  const missed = findResurrections(events).find(
    ({ key, at, purgedAt }) =>
      purges.some((purge) => purge.key === key && purge.at === purgedAt) &&
      !reports.some((report) => report.key === key && report.at >= purgedAt) &&
      !truncations.some((truncation) => truncation.key === key && truncation.at <= at),
  );
  return missed === undefined
    ? []
    : [newFinding('resurrection-reported', missed.at, `${missed.key} was resurrected without a KeyResurrected event`)];
}

// Reports requests whose client never received a final response.
function unfinishedRequests({ steps, healAt }: Plan, { replies, rejected }: PlanOutcome): Finding[] {
  const open = steps.flatMap((step): RequestId[] => {
    if (step.at >= healAt || !('command' in step) || step.command.kind !== 'Request') return [];
    const { request } = step.command.request;
    return rejected.has(request) || replies.get(request)?.closed === true ? [] : [request];
  });
  return open.map((request) => newFinding('every-request-ends', healAt, `${request} never finished`));
}

// Damage exempts a node from some checks, because recovery treats a damaged log tail as a torn write and drops it.
function hiddenDamage({ steps }: Plan): Run['damagedAt'] {
  const damage = steps.flatMap((step) => ('disk' in step && CORRUPTING_FAULTS.has(step.disk.kind) ? step : []));
  return new Map(damage.toReversed().map(({ node, at }) => [node, at]));
}
