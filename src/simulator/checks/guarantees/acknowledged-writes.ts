// The two durability checks: an acknowledged write stays on some disk, and eventually reaches all its home replicas.

import { firstAttemptOf, retryId } from '#base/attempts.ts';
import { getOrInsert } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { versionId } from '../../trace/events/causality';
import type { Dot, ResponseEvent } from '../../trace/events/event';
import type { CreatedVersion } from '../trace-model/ancestry';
import { exemptionFields } from '../trace-model/check-reasons';
import { describeReplica, type KeyHistory, versionCoverageTest } from '../trace-model/key-history';
import { ReplicaTracker } from '../trace-model/replica-tracker';
import type { Run } from '../trace-model/run';
import type { CheckResult, Violation } from '../trace-model/verdict';
import { VersionCoverage } from '../trace-model/version-coverage';
import { lostWriteReason } from '../trace-model/write-durability';

/**
 * Every acknowledged write, or a version that supersedes it, is on at least one of the cluster's disks as a replica or
 * a hint. Must hold at all times, regardless of failures, partitions and hint age (rule 26).
 */
export function checkAcknowledgedWritesKept(run: Run): CheckResult {
  const copies = finalCopies(run);
  const has = new Map<string, (dot: Dot) => boolean>();
  return checkAcknowledgements(run, ({ key, request, op, at }) => {
    const history = run.histories.get(key);
    const versions = history?.byRequest.get(request);
    if (history === undefined || versions === undefined) return [];
    const isKept = getOrInsert(has, key, () =>
      versionCoverageTest(run.settings, history, [...copies.versionsByDisk(key).values()].flat()),
    );
    if (versions.some(({ dot }) => isKept(dot))) return [];
    const ids = versions.map(({ dot }) => versionId(dot)).join(' or ');
    return [
      {
        at,
        key,
        request,
        message: `${op} ${request} of ${key} (${ids}) was acknowledged, but no member’s disk has it any more`,
        ...unnoticedIfRepeated(history, request, isKept),
      },
    ];
  });
}

/** Checks every write that a node has acknowledged. A late acknowledgement counts as examined only if it is violated. */
export function checkAcknowledgements(
  { acknowledgements, lateAcknowledgements }: Run,
  violationsOf: (acknowledgement: ResponseEvent) => readonly Violation[],
): CheckResult {
  const late = lateAcknowledgements.flatMap(violationsOf).map((one): Violation => ({ ...one, isUnnoticed: true }));

  return { examined: [...acknowledgements, ...late], violations: [...acknowledgements.flatMap(violationsOf), ...late] };
}

/** A client cannot tell that the acknowledged attempt is missing if an earlier attempt has stored the same value. */
const unnoticedIfRepeated = (history: KeyHistory, request: RequestId, has: (dot: Dot) => boolean) =>
  versionsOfWrite(history, request)?.some(({ dot }) => has(dot)) && ({ isUnnoticed: true } as const);

/** Returns the versions of the acknowledged attempt and of the earlier ones. To the client, they are one write. */
function versionsOfWrite({ byRequest }: KeyHistory, acknowledged: RequestId): readonly CreatedVersion[] | undefined {
  const versions = byRequest.get(acknowledged);
  const earlier: CreatedVersion[] = [];
  for (let id = firstAttemptOf(acknowledged), next = 2; id !== acknowledged; id = retryId(id, next++))
    earlier.push(...(byRequest.get(id) ?? []));

  return versions && [...versions, ...earlier];
}

export function finalCopies({ events, lostNodes }: Run): ReplicaTracker {
  const copies = new ReplicaTracker();
  for (const event of events) copies.apply(event);
  for (const node of lostNodes) copies.dropDisk(node);
  return copies;
}

/**
 * Returns the acknowledged writes that are gone because more disks or nodes were lost than the guarantee covers. Each
 * has the cause as its `exemption`. A write that a later timestamp would have discarded anyway is left out.
 */
export function writesLostBeyondGuarantee(run: Run): readonly Violation[] {
  if (run.losses.isEmpty || run.untracedReason !== undefined) return [];
  const isDiscarded = run.settings.conflicts === 'last-write-wins' ? laterTimestampTest(run) : () => false;
  return checkAcknowledgedWritesKept(run).violations.flatMap((violation) => {
    const reason = lostWriteReason(run, run.losses, violation);
    const isLost = reason !== undefined && !violation.isUnnoticed && !isDiscarded(violation);
    return isLost ? { ...violation, ...exemptionFields(reason) } : [];
  });
}

/** Returns a test for whether some disk holds a version with a later timestamp than the write, or has purged one. */
export function laterTimestampTest(run: Run): (write: Violation) => boolean {
  const copies = finalCopies(run);
  const coverage = new VersionCoverage(run);
  for (const event of run.events) coverage.apply(event);
  return ({ key = '', request }) => {
    const history = run.histories.get(key);
    const versions = (request && history && versionsOfWrite(history, request)) ?? [];
    const isOwn = (dot: Dot) => versions.some((version) => versionId(version.dot) === versionId(dot));

    const purged = (history?.reaped ?? []).filter((dot) => !isOwn(dot)).map((dot) => ({ dot, value: undefined }));
    const stored = [...copies.versionsByDisk(key).values()].flat().filter(({ dot }) => !isOwn(dot));
    const siblings = [...stored, ...purged];
    return (
      versions.length > 0 && versions.every(({ dot }) => coverage.isCoveredByReplica(key, { siblings, clock: [] }, dot))
    );
  };
}

/**
 * Checks that, once the cluster is healed and idle, all N home replicas hold every acknowledged put or delete, or a
 * version that supersedes it. In `cp` mode only the newest version counts.
 */
export function checkAcknowledgedWritesPresent(run: Run): CheckResult {
  const has = new Map<KeyHistory, ReadonlyMap<NodeId, (dot: Dot) => boolean>>();
  return checkAcknowledgements(run, (response) => {
    const history = run.histories.get(response.key);
    if (history === undefined) return [missingVersionViolation(response)];
    const known = getOrInsert(has, history, () => coverageByHomeReplica(run, history));
    return missingWriteViolations(response, history, known);
  });
}

const coverageByHomeReplica = (run: Run, history: KeyHistory): ReadonlyMap<NodeId, (dot: Dot) => boolean> =>
  new Map(
    history.primaries.map((node) => [node, versionCoverageTest(run.settings, history, history.held(node)?.siblings)]),
  );

function missingWriteViolations(
  response: ResponseEvent,
  history: KeyHistory,
  has: ReadonlyMap<NodeId, (dot: Dot) => boolean>,
): readonly Violation[] {
  const { request, op, key, at } = response;
  const versions = history.byRequest.get(request);
  if (versions === undefined) return [missingVersionViolation(response)];
  // A write that was forwarded twice may have created two versions. Storing either is enough.
  const missing = [...has].filter(([, hasDot]) => !versions.some(({ dot }) => hasDot(dot)));
  const ids = versions.map(({ dot }) => versionId(dot)).join(' or ');
  return missing.map(([node, hasDot]) => {
    const message = `${op} ${request} of ${history.key} (${ids}) was acknowledged, but ${node} holds neither that write nor a version that supersedes it: it holds ${describeReplica(history.held(node))}`;
    return { at, node, key, request, message, ...unnoticedIfRepeated(history, request, hasDot) };
  });
}

const missingVersionViolation = ({ request, op, key, at }: ResponseEvent): Violation => ({
  at,
  key,
  message: `${op} ${request} of ${key} was acknowledged, but no version was ever created for it`,
});
