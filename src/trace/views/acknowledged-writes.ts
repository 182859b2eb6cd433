// The versions of each key that clients know of, to detect the reads that miss one: the writes that have been
// acknowledged, and the versions that reads have returned.
import type { LabTime, RequestId } from '../../base/ids';
import type { Clock, Dot } from '../../protocol/versions/clock';
import { covers } from '../events/causality';
import type { LabEvent } from '../events/event';
import { setBounded } from './bounded';

/** A version, with the request whose response made it known, and the time of that response. */
export interface AcknowledgedWrite {
  readonly request: RequestId;
  readonly dot: Dot;
  readonly at: LabTime;
}

/** For each key, every actor's last acknowledged write. The lists are immutable. */
export type Acknowledged = Map<string, readonly AcknowledgedWrite[]>;

/** Beyond this limit the oldest keys are evicted, and their stale reads go undetected. */
const MAX_KEYS = 5_000;

export function recordAcknowledgedWrite(known: Acknowledged, key: string, write: AcknowledgedWrite): void {
  const others = (known.get(key) ?? []).filter(({ dot }) => dot.actor !== write.dot.actor);
  setBounded(known, key, [...others, write], MAX_KEYS);
}

/** Forgets writes removed by a tombstone purge or clock truncation: reads need not return them. */
export function dropObsoleteWrites(known: Acknowledged, event: LabEvent): void {
  switch (event.kind) {
    case 'TombstoneReaped':
      known.delete(event.key);
      return;
    case 'ClockTruncated':
      removeWrites(known, event.key, ({ dot }) => event.dropped.some(({ actor }) => actor === dot.actor));
      return;
    default:
  }
}

function removeWrites(known: Acknowledged, key: string, gone: (write: AcknowledgedWrite) => boolean): void {
  const writes = known.get(key);
  if (writes?.some(gone) === true)
    known.set(
      key,
      writes.filter((write) => !gone(write)),
    );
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
