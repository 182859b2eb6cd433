// The closing statements of `--check`: what was lost, resurrected, unanswered, unsuccessful or stale.
import { firstAttemptOf } from '#base/attempts.ts';
import { groupBy } from '#base/collections.ts';
import type { RequestId } from '#base/ids.ts';
import { failedVerdicts } from '../../checks/check-registry';
import { versionKey } from '../../checks/trace-model/key-history';
import { findResurrections } from '../../checks/trace-model/resurrected-values';
import type { Run } from '../../checks/trace-model/run';
import type { Verdict, Violation } from '../../checks/trace-model/verdict';
import type { LabEvent } from '../../trace/events/event';
import { awaitedOwners } from '../../trace/facts/home-replicas';
import { missesOnlyTombstone } from '../../trace/facts/stale-reads';
import { fateOfWrite, KeyFates, lostWrites } from '../../trace/facts/write-fate';
import { recordsIn } from '../../trace/projections/all-records';
import { obstacleText } from '../../trace/story/anomaly-text';
import { byLabelledName, lateAttemptOf, lostWriteOf } from '../../trace/story/fate-text';
import type { LateAttempt } from '../../trace/story/statements/fate-statements';
import { type AttemptEnd, attemptEndOf, endText } from '../../trace/story/statements/traffic-statements';
import { isLastRejected } from '../../trace/traffic/outcomes';
import type { FactView, RequestRecord } from '../../trace/views/views';
import type { KeyLoss, RequestName, SummaryStatement } from './summary-statements';

/** `sessions` are the parts of the run between reloads. `lost` are the writes that faults beyond the guarantee destroyed. */
export function summariseChecks(
  sessions: readonly Run[],
  verdicts: readonly Verdict[],
  lost: readonly Violation[],
): readonly SummaryStatement[] {
  const violated = failedVerdicts(verdicts).map(
    ({ check, violations }): SummaryStatement => ({
      kind: 'check-failed',
      check,
      isUndecided: violations.every(({ undecided }) => undecided),
    }),
  );
  const [reason] = sessions.flatMap((session) => session.untracedReason ?? []);
  if (reason !== undefined) return [...violated, { kind: 'not-checkable', reason }];

  const events = sessions.flatMap((session) => session.events);
  const late: (LateAttempt & { key: string })[] = [];
  const resurrected = new Set(findResurrections(events).map(({ key }) => key));
  const { records, view } = recordsIn(events, (event, current) => {
    if (event.kind === 'TombstoneReaped' && event.because === 'grace-only' && isDeleteUndone(current, event.key))
      resurrected.add(event.key);
    if (event.kind !== 'VersionMinted') return;

    const attempt = lateAttemptOf(current, event);
    if (attempt !== undefined) late.push({ ...attempt, key: event.key });
  });
  const attempts = late.toSorted((a, b) => Number(b.isRepeat) - Number(a.isRepeat));

  const writes = lossesOf(view, lost);
  const keys = [...resurrected];
  const owners = awaitedOwners(view);
  const findings: SummaryStatement[] = [
    ...ifAny(writes, { kind: 'writes-lost', writes }),
    ...ifAny(attempts, { kind: 'attempts-late', attempts }),
    ...ifAny(keys, { kind: 'values-resurrected', keys }),
    ...unansweredGroups(records),
    ...unsuccessfulGroups(events, records, view),
    ...missingReads(records, 'missed', view),
    ...missingReads(records, 'wentBack', view),
    ...ifAny(owners, { kind: 'handoff-waits', owners }),
  ];
  if (violated.length > 0) return [...findings, ...violated];

  const unanswered = records.filter(({ end }) => end === undefined).length;
  return [...findings, { kind: 'no-violation', unanswered, requests: records.length, isClean: findings.length === 0 }];
}

const ifAny = ({ length }: readonly unknown[], statement: SummaryStatement) => (length > 0 ? [statement] : []);

const nameOf = ({ op, request, key }: RequestRecord): RequestName => ({ op, request, key });

function missingReads(
  records: readonly RequestRecord[],
  field: 'missed' | 'wentBack',
  view: FactView,
): readonly SummaryStatement[] {
  const reads = records.flatMap((record) => {
    const isRight = missesOnlyTombstone(view, record);
    if (!record[field] || (isRight && field === 'wentBack')) return [];
    return { ...nameOf(record), earlier: record[field].request, ...(isRight && { isRight }) };
  });
  return ifAny(reads, { kind: 'reads-miss', isStale: field === 'missed', reads });
}

/** A replica that never got the delete makes its value current again, even if it sends that value to no other node. */
function isDeleteUndone(view: FactView, key: string): boolean {
  const fates = new KeyFates(view, key);
  return fates.state.siblings.some((version) => {
    const fate = fates.of(version);
    return (fate?.kind === 'current' || fate?.kind === 'sibling') && fate.undoes?.purge !== undefined;
  });
}

function lossesOf(view: FactView, lost: readonly Violation[]): readonly KeyLoss[] {
  const described = lostWrites(view).map((fate) => ({
    key: fate.key,
    request: fate.version.request,
    at: fate.version.acknowledged?.at,
    ...lostWriteOf(fate, byLabelledName(view, fate.key)),
  }));
  const describedKeys = new Set(described.map(({ key }) => key));

  // The views keep a limited number of keys.
  const others = lost.flatMap(({ key = '', request, exemptionData: reason }): KeyLoss | [] =>
    describedKeys.has(key) || reason === undefined ? [] : { fate: 'beyond-guarantee', key, request, reason },
  );
  return [...described, ...others];
}

function unansweredGroups(records: readonly RequestRecord[]): readonly SummaryStatement[] {
  const unanswered = records.filter(({ end }) => end === undefined);
  const causeOf = ({ outcome, via, obstacle }: RequestRecord) =>
    outcome === 'pending' ? undefined : { via, obstacle };
  const groups = groupBy(unanswered, (record) => causeOf(record) && obstacleText(record));

  return [...groups.values()].map((group) => ({
    kind: 'requests-unanswered',
    requests: group.map(nameOf),
    cause: causeOf(group[0] as RequestRecord),
  }));
}

const endOf = ({ end }: RequestRecord): AttemptEnd => attemptEndOf(end as NonNullable<typeof end>);

const codeOf = (end: AttemptEnd) => ('reported' in end ? end.reported.reasonData?.code : end.gaveUpAfterMs);

function unsuccessfulGroups(
  events: readonly LabEvent[],
  records: readonly RequestRecord[],
  view: FactView,
): readonly SummaryStatement[] {
  const stored = storedWrites(events);
  const unsuccessful = records.filter(({ outcome }) => outcome === 'failed' || outcome === 'unknown');
  const groups = groupBy(
    unsuccessful,
    (record) => `${labelOf(record)} ${isLastRejected(record)} ${codeOf(endOf(record))}`,
  );
  return [...groups.values()].map((group) => {
    const first = group[0] as RequestRecord;
    const unknown = group.filter(({ outcome }) => outcome === 'unknown').length;
    const applied = group.filter(({ request }) => stored.has(firstAttemptOf(request))).length;
    const fate = group.length === 1 ? fateOfWrite(view, first.key ?? '', first.request) : undefined;
    const ending = {
      label: labelOf(first),
      end: endOf(first),
      isExample: group.some((record) => endText(endOf(record)) !== endText(endOf(first))),
      isLastRejected: isLastRejected(first),
      unknown,
      applied,
      storedOn: fate?.holders.toSorted() ?? [],
    } as const;
    return { kind: 'requests-unsuccessful', requests: group.map(nameOf), ...ending };
  });
}

/** Returns the first attempts of the writes that some node stored. Under last-write-wins, not every new version is. */
function storedWrites(events: readonly LabEvent[]): ReadonlySet<RequestId> {
  const stored = new Set(
    events.flatMap((event) =>
      event.kind === 'VersionStored' || event.kind === 'HintStored'
        ? event.siblings.map(({ dot }) => versionKey(event.key, dot))
        : [],
    ),
  );
  const created = events.filter((event) => event.kind === 'VersionMinted');
  return new Set(
    created.filter(({ key, dot }) => stored.has(versionKey(key, dot))).map(({ request }) => firstAttemptOf(request)),
  );
}

function labelOf({ end, isInterrupted, outcome }: RequestRecord) {
  if (end?.kind === 'ClientTimedOut') return 'Timed out';
  if (isInterrupted) return 'Cut short';
  return outcome === 'unknown' ? 'Unknown' : 'Failed';
}
