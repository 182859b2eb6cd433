// Checks a finished swarm run against the guarantees that apply under its settings.

import type { RequestId } from '../base/ids';
import { runGuaranteedChecks } from '../checks/check-registry';
import { findResurrections } from '../checks/trace-model/resurrected-values';
import type { Violation } from '../checks/trace-model/verdict';
import type { LabEvent } from '../cluster/wire/lab-event';
import { type Finding, newFinding } from './finding';
import { exceedsLossBudget, type Plan } from './plan';
import type { PlanOutcome } from './run-plan';
import { countStaleReads } from './stale-reads';

/** Faults after which a disk's contents differ from what the trace shows. */
const CORRUPTING_FAULTS: ReadonlySet<string> = new Set(['Damage', 'TearCommit']);

/** Checks that assume a node never loses data, and so do not apply to a damaged disk. */
const CHECKS_NEEDING_INTACT_DISK: ReadonlySet<string> = new Set([
  'hint-accounting',
  'causal-maxima',
  'put-replaces-covered',
]);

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
  /** The number of keys whose history the linearizability check could not decide. */
  readonly undecided: number;
  /** The number of `ap` reads that missed an acknowledged write, which rule 17 allows. */
  readonly staleReads: number;
}

export function checkOutcome(plan: Plan, outcome: PlanOutcome): PlanCheckResult {
  const { settings, events } = outcome;
  const { findings, undecided } = exceedsLossBudget(plan, settings)
    ? { findings: [], undecided: 0 }
    : checkGuarantees(plan, events);
  return {
    findings: [
      ...outcome.findings,
      ...unexpectedCrashes(events),
      ...findCrashLoops(plan, events),
      ...unfinishedRequests(plan, outcome),
      ...unreportedResurrections(outcome),
      ...findings,
    ],
    undecided,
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

// Reports a deleted value that reappeared in the trace without a KeyResurrected event.
function unreportedResurrections({ events, settings }: PlanOutcome): Finding[] {
  const hasExactClocks =
    settings.conflicts !== 'last-write-wins' &&
    settings.versioning !== 'plain' &&
    !events.some(({ kind }) => kind === 'ClockTruncated');
  if (!hasExactClocks) return [];
  const reported = new Set(events.flatMap((event) => (event.kind === 'KeyResurrected' ? event.key : [])));
  const missed = findResurrections(events).find(({ key }) => !reported.has(key));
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

// Runs the checks that the settings guarantee to pass. Nodes with damaged disks are exempt from some checks, because
// recovery treats a damaged log tail as a torn write and drops it.
function checkGuarantees(plan: Plan, events: readonly LabEvent[]): { findings: Finding[]; undecided: number } {
  const damaged = new Set(
    plan.steps.flatMap((step) => ('disk' in step && CORRUPTING_FAULTS.has(step.disk.kind) ? [step.node] : [])),
  );
  const isExempt = (check: string, { node }: Violation): boolean =>
    // Either node in a Merkle comparison may have lost data that the trace shows as stored.
    (check === 'merkle-agreement' && damaged.size > 0) ||
    (CHECKS_NEEDING_INTACT_DISK.has(check) && node !== undefined && damaged.has(node));
  let undecided = 0;
  const findings: Finding[] = [];
  for (const { check, violations } of runGuaranteedChecks(events)) {
    for (const violation of violations) {
      if (violation.undecided === true) undecided++;
      else if (!isExempt(check, violation)) findings.push(newFinding(check, violation.at, violation.sentence));
    }
  }
  return { findings, undecided };
}
