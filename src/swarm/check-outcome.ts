// Checks a finished swarm run against the guarantees that apply under its settings.

import type { RequestId } from '../base/ids';
import { runGuaranteedChecks } from '../checks/check-registry';
import { findResurrections } from '../checks/trace-model/resurrected-values';
import type { KnownFaults } from '../checks/trace-model/run';
import type { LabEvent } from '../cluster/wire/lab-event';
import { type Finding, newFinding } from './finding';
import { exceedsLossBudget, type Plan } from './plan';
import type { PlanOutcome } from './run-plan';
import { countStaleReads } from './stale-reads';

/** Faults after which a disk's contents differ from what the trace shows. */
const CORRUPTING_FAULTS: ReadonlySet<string> = new Set(['Damage', 'TearCommit']);

/** A node may crash only with these disk errors. Any other crash is a bug. */
const DISK_ERROR_CODES: ReadonlySet<string> = new Set([
  'disk-failed',
  'disk-quota',
  'disk-lost',
  'disk-blocked',
  'corrupt',
]);

export interface PlanCheckResult {
  readonly findings: readonly Finding[];
  /** The checks that examined at least one item for which the guarantee applies. */
  readonly checked: readonly string[];
  /** The number of keys whose history the linearizability check could not decide. */
  readonly undecided: number;
  /** The number of `ap` reads that missed an acknowledged write, which rule 17 allows. */
  readonly staleReads: number;
}

export function checkOutcome(plan: Plan, outcome: PlanOutcome): PlanCheckResult {
  const { settings, events } = outcome;
  const verdicts = runGuaranteedChecks(events, knownFaults(plan, outcome));
  const violations = verdicts.flatMap(({ check, violations: all }) => all.map((one) => ({ ...one, check })));
  const decided = violations.filter(({ undecided }) => !undecided);
  return {
    findings: [
      ...outcome.findings,
      ...unexpectedCrashes(events),
      ...findCrashLoops(plan, events),
      ...unfinishedRequests(plan, outcome),
      ...unreportedResurrections(outcome),
      ...decided.map(({ check, at, sentence }) => newFinding(check, at, sentence)),
    ],
    checked: verdicts.flatMap(({ check, examined }) => (examined > 0 ? check : [])),
    undecided: violations.length - decided.length,
    staleReads: settings.consistency === 'ap' ? countStaleReads(events) : 0,
  };
}

const unexpectedCrashes = (events: readonly LabEvent[]): Finding[] =>
  events.flatMap((event) =>
    event.kind === 'NodeCrashed' && !DISK_ERROR_CODES.has(event.code)
      ? [newFinding('no-crash', event.at, `${event.subject} crashed (${event.code}): ${event.reason}`)]
      : [],
  );

// Reports a node that keeps crashing on a full disk. A node may crash this way once per plan step that targets it.
// Beyond that, it must stay up in read-only mode.
function findCrashLoops({ steps }: Plan, events: readonly LabEvent[]): Finding[] {
  const allowed = new Map<string, number>();
  const adjustCrashAllowance = (node: string, count: number) => allowed.set(node, (allowed.get(node) ?? 0) + count);
  for (const step of steps) {
    const target = 'command' in step ? step.command : step;
    if ('node' in target) adjustCrashAllowance(target.node, 1);
  }
  return events.flatMap((event) => {
    if (event.kind !== 'NodeCrashed' || event.code !== 'disk-quota') return [];
    const isLoop = adjustCrashAllowance(event.subject, -1).get(event.subject) === -1;
    return isLoop ? newFinding('no-crash-loop', event.at, `${event.subject} keeps crashing on its full disk`) : [];
  });
}

// Reports a deleted value that reappeared without a KeyResurrected event since the purge. A node emits one per purge.
function unreportedResurrections({ events, settings }: PlanOutcome): Finding[] {
  if (settings.conflicts === 'last-write-wins' || settings.versioning === 'plain') return [];
  const reports = events.filter((event) => event.kind === 'KeyResurrected');
  const truncations = events.filter((event) => event.kind === 'ClockTruncated');
  const missed = findResurrections(events).find(
    ({ key, at, purgedAt }) =>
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

// Lists what may exempt an item from a check. Within the loss budget, no disk loss excuses a missing write. Damage
// exempts a node from some checks, because recovery treats a damaged log tail as a torn write and drops it.
function knownFaults(plan: Plan, { settings }: PlanOutcome): KnownFaults {
  const damage = plan.steps.flatMap((step) => ('disk' in step && CORRUPTING_FAULTS.has(step.disk.kind) ? step : []));
  return {
    isWithinLossBudget: !exceedsLossBudget(plan, settings),
    damagedAt: new Map(damage.toReversed().map(({ node, at }) => [node, at])),
  };
}
