// Inspects a disk that no engine has open. Recovery runs in memory only, so the disk is not changed.
import { type MaybePromise, type Steps, wait } from '#base/maybe-promise.ts';
import { type Disk, type DiskSession, withSession } from '../disk/disk';
import { openRange } from '../engine/range-path';
import { CorruptionError } from '../format/corruption';
import { MARK } from '../format/integrity-records';
import { prefixBounds } from '../format/key-range';
import type { KeyValue } from '../iterators/engine-iterator';
import { type EngineParts, recover } from '../persistence/recovery';

/** No memtable limit or cache is needed, because inspection writes nothing and reads the disk once. */
const RECOVERY = { memtableLimitBytes: Number.POSITIVE_INFINITY, cacheBytes: 0, compression: 'none' } as const;

export interface DiskInspection {
  /** The last metadata passed to `Engine.commit`, if any. */
  readonly mark: Uint8Array | undefined;
  /** All entries with the prefix, in byte order; undefined if corruption prevents reading them. */
  readonly entries: readonly KeyValue[] | undefined;
}

export function inspectDisk(disk: Disk, prefix: Uint8Array): Steps<DiskInspection> {
  return withSession(disk, function* (session) {
    const mark = yield* wait(session.readMeta(MARK));
    return { mark: mark?.length ? mark : undefined, entries: yield* scanPrefix(session, prefix) };
  });
}

/** Returns the tables listed in the MANIFEST, or undefined if recovery finds the disk corrupt. */
export const readLiveTableNumbers = (session: DiskSession): Steps<ReadonlySet<number> | undefined> =>
  withRecoveredState(session, ({ manifest }) => new Set(manifest.tables.map(({ table }) => table)));

const scanPrefix = (session: DiskSession, prefix: Uint8Array): Steps<readonly KeyValue[] | undefined> =>
  withRecoveredState(session, (parts) =>
    openRange({ parts, immutable: undefined }, prefixBounds(prefix), ignoreEvent).next(Number.POSITIVE_INFINITY),
  );

const ignoreEvent = (): void => undefined;

function* withRecoveredState<T>(
  session: DiskSession,
  read: (parts: EngineParts) => MaybePromise<T>,
): Steps<T | undefined> {
  try {
    return yield* wait(read(yield* recover(session, RECOVERY, ignoreEvent)));
  } catch (thrown) {
    if (thrown instanceof CorruptionError) return undefined;
    throw thrown;
  }
}
