// The one definition of a stale read, and of a read that went backwards.
import type { LabTime } from '#base/ids.ts';
import { covers, versionId } from '../events/causality';
import type { Dot, LabEvent, ResponseEvent } from '../events/event';
import {
  type Acknowledged,
  type AcknowledgedWrite,
  dropObsoleteWrites,
  lastWrites,
  newestMissedWrite,
  recordAcknowledgedWrite,
  writesKnownAt,
} from '../views/acknowledged-writes';
import type { FactView, RequestRecord, VersionNode } from '../views/views';
import { isLateRepeatOver, isSameWrite } from './overwrite';
import { outranks } from './replicas';

/** What clients have been told of each key. */
export interface KnownVersions {
  readonly acknowledged: Acknowledged;
  readonly returned: Acknowledged;
}

/** What clients had been told of one key when a read of it began. */
export interface Expected {
  readonly acknowledged: readonly AcknowledgedWrite[];
  readonly returned: readonly AcknowledgedWrite[];
}

/** REQUIRES: `sentAt`, at which the read leaves its client, is now. */
export const expectedOf = ({ acknowledged, returned }: KnownVersions, key: string, sentAt: number): Expected => ({
  acknowledged: writesKnownAt(acknowledged, key, sentAt),
  returned: writesKnownAt(returned, key, sentAt),
});

export function forgetObsoleteVersions({ acknowledged, returned }: KnownVersions, event: LabEvent): void {
  dropObsoleteWrites(acknowledged, event);
  dropObsoleteWrites(returned, event);
}

/** Checks a successful read against what was known when it began, and notes what it returned. */
export function judgeRead(
  { returned }: KnownVersions,
  { expected, oneWayUs }: { readonly expected: Expected; readonly oneWayUs: number | undefined },
  response: ResponseEvent,
  view: FactView,
): Pick<RequestRecord, 'missed' | 'wentBack'> {
  const { request, key, context, at, siblings = [] } = response;
  const versionOf = ({ dot }: { readonly dot: Dot }) => view.versions.get(key)?.versions.get(versionId(dot));
  const siblingVersions = siblings.map(versionOf);
  const isReturned = (version: VersionNode | undefined) => siblingVersions.some((each) => isSameWrite(each, version));
  const hasOnlyOlder = (write: AcknowledgedWrite) =>
    siblingVersions.every((sibling) => (sibling?.mintedAt ?? at) < (versionOf(write)?.mintedAt ?? 0));
  // When a second coordinator takes over, one request has two versions. A read that has seen either has seen the write.
  const hasSeenOnlyTwin = ({ request, dot }: AcknowledgedWrite) =>
    !covers(context, dot) &&
    [...(view.versions.get(key)?.versions.values() ?? [])].some(
      (twin) => twin.request === request && covers(context, twin.dot),
    );
  const newestMissed = (all: readonly AcknowledgedWrite[]) => {
    // To a client, the version that another attempt of a write made is that write.
    const unseen = all.filter((write) => !isReturned(versionOf(write))).filter((write) => !hasSeenOnlyTwin(write));
    const writes = lastWrites(unseen, 1).filter(
      (write) => !(write.isTruncated || write.isSuperseded) || hasOnlyOlder(write),
    );
    return newestMissedWrite(context, withoutOutdated(writes, response, view)) ?? undoneWrite(writes, response, view);
  };

  for (const { dot } of siblings) {
    const isKnown = returned.get(key)?.some((seen) => seen.dot.actor === dot.actor && seen.dot.counter >= dot.counter);
    if (!isKnown) recordAcknowledgedWrite(returned, key, { request, dot, at, oneWayUs });
  }

  return { missed: newestMissed(expected.acknowledged), wentBack: newestMissed(expected.returned) };
}

/** Notes a write whose client has been told that it succeeded. `dot` is the version that it created. */
export function noteAcknowledgedWrite(
  known: KnownVersions,
  { request, key, at }: ResponseEvent,
  { receivedAt, dot, oneWayUs }: { receivedAt: LabTime; dot: Dot | undefined; oneWayUs: number | undefined },
  { cluster, requests }: FactView,
): void {
  // A register write supersedes those that ended before it began, even one that was lost and that it could not read.
  if (cluster.settings?.consistency === 'cp') {
    const isLater = (version: AcknowledgedWrite) => version.at > receivedAt;
    const later = known.acknowledged.get(key)?.filter(isLater);
    if (later !== undefined) known.acknowledged.set(key, later);

    const returned = known.returned
      .get(key)
      ?.map((version) => (isLater(version) || version.isSuperseded ? version : { ...version, isSuperseded: true }));
    if (returned !== undefined) known.returned.set(key, returned);
  }
  if (dot === undefined) return;

  // Only an actor's last write is tracked, so one that lost to the same actor's earlier write must not displace it.
  const winner = requests.recent.get(request)?.overruledBy?.dot;
  if (winner?.actor !== dot.actor || winner.counter > dot.counter)
    recordAcknowledgedWrite(known.acknowledged, key, { request, dot, at, oneWayUs });
}

/** Returns a write whose place the read's result has taken, as a late repeat of an older write. */
function undoneWrite(
  writes: readonly AcknowledgedWrite[],
  { key, siblings = [] }: ResponseEvent,
  { versions }: FactView,
): AcknowledgedWrite | undefined {
  const known = versions.get(key)?.versions;
  const [result, ...others] = siblings.map(({ dot }) => known?.get(versionId(dot)));
  if (result?.late === undefined || others.length > 0) return undefined;

  return writes.findLast(({ dot }) => {
    const write = known?.get(versionId(dot));
    return write !== undefined && isLateRepeatOver(result, write);
  });
}

/**
 * Under last-write-wins, a read need not return a write with a lower timestamp that is also older or discarded. In `cp`,
 * a version that wins against a write, and had not ended before it, supersedes it even if its clock is truncated.
 */
function withoutOutdated(
  writes: readonly AcknowledgedWrite[],
  { key, siblings: [result] = [] }: ResponseEvent,
  { cluster, versions }: FactView,
): readonly AcknowledgedWrite[] {
  const isRegister = cluster.settings?.consistency === 'cp';
  if (result === undefined || (!isRegister && cluster.settings?.conflicts !== 'last-write-wins')) return writes;

  const known = versions.get(key)?.versions;
  const returned = known?.get(versionId(result.dot));
  return writes.filter(({ dot, at }) => {
    const write = known?.get(versionId(dot));
    if (write?.writtenMs === undefined || returned?.writtenMs === undefined) return true;
    if (isRegister) {
      // After a loss of disks, a later write has neither seen the lost one nor a higher counter.
      const isMadeLater = returned.request !== undefined && returned.mintedAt > (write.acknowledged?.at ?? at);
      if (isMadeLater && returned.late === undefined) return false;

      const endedBefore = (returned.acknowledged?.at ?? returned.mintedAt) < (write.acknowledged?.startedAt ?? 0);
      return endedBefore || !outranks(returned, write, cluster.settings);
    }

    const isOutdated = write.mintedAt < returned.mintedAt || write.overruled !== undefined;
    return !isOutdated || write.writtenMs >= returned.writtenMs;
  });
}
