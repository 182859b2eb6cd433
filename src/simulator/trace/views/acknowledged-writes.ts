// The versions of each key that clients know of, to detect the reads that miss one: the writes that have been
// acknowledged, and the versions that reads have returned.
import type { LabTime, RequestId } from '#base/ids.ts';
import type { Clock, Dot } from '#store/protocol/versions/clock.ts';
import { covers } from '../events/causality';
import type { LabEvent } from '../events/event';
import { setBounded } from './bounded';

/** A version, with the request whose response made it known, and the time of that response. */
export interface AcknowledgedWrite {
  readonly request: RequestId;
  readonly dot: Dot;
  readonly at: LabTime;
  /** How much later the response reached a client that had failed over to another datacenter. */
  readonly oneWayUs?: number | undefined;
  /** A truncated clock has dropped its actor, so a context that lacks it may still have seen it. */
  readonly isTruncated?: true;
  /** A register has acknowledged a later write, so only a read of something older goes back behind it. */
  readonly isSuperseded?: boolean;
}

/** For each key, every actor's last writes. The lists are immutable. */
export type Acknowledged = Map<string, readonly AcknowledgedWrite[]>;

/** Beyond this limit the oldest keys are evicted, and their stale reads go undetected. */
const MAX_KEYS = 5_000;

const hasArrived = ({ at, oneWayUs = 0 }: AcknowledgedWrite, by: number): boolean => at + oneWayUs <= by;

/** A clock that covers an actor's last write covers all. The one before counts if a read has another attempt of it. */
const WRITES_PER_ACTOR = 2;

/** Returns each actor's last `count` writes whose responses had arrived by `at`, and any later ones. */
export const lastWrites = (writes: readonly AcknowledgedWrite[], count: number, at = Number.POSITIVE_INFINITY) =>
  writes.filter(({ dot }, i) => {
    const later = writes.filter((other, j) => j > i && other.dot.actor === dot.actor && hasArrived(other, at));
    return later.length < count;
  });

export function recordAcknowledgedWrite(known: Acknowledged, key: string, write: AcknowledgedWrite): void {
  setBounded(known, key, lastWrites([...(known.get(key) ?? []), write], WRITES_PER_ACTOR, write.at), MAX_KEYS);
}

/** Returns the writes that clients knew of. A response that is still on its way has told nobody. */
export const writesKnownAt = (known: Acknowledged, key: string, at: number): readonly AcknowledgedWrite[] =>
  known.get(key)?.filter((write) => hasArrived(write, at)) ?? [];

/** Forgets the writes of a key whose tombstone is purged, and marks those that a truncated clock no longer shows. */
export function dropObsoleteWrites(known: Acknowledged, event: LabEvent): void {
  if (event.kind === 'TombstoneReaped') known.delete(event.key);
  if (event.kind !== 'ClockTruncated') return;

  const isDropped = ({ dot }: AcknowledgedWrite) => event.dropped.some(({ actor }) => actor === dot.actor);
  const writes = known
    .get(event.key)
    ?.map((write) => (isDropped(write) ? { ...write, isTruncated: true as const } : write));
  if (writes !== undefined) known.set(event.key, writes);
}

/** Returns the newest write in `expected` that `context` does not cover, or undefined if the read saw them all. */
export function newestMissedWrite(
  context: Clock,
  expected: readonly AcknowledgedWrite[],
): AcknowledgedWrite | undefined {
  return expected
    .filter(({ dot }) => !covers(context, dot))
    .reduce<AcknowledgedWrite | undefined>(
      (newest, write) => (newest === undefined || write.at > newest.at ? write : newest),
      undefined,
    );
}
