// Opens a node's storage engine with the cluster's storage settings.
import type { MaybePromise } from '#base/maybe-promise.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Disk } from '#store/storage/disk/disk.ts';
import { type Engine, openEngine } from '#store/storage/engine/engine.ts';
import type { StorageEvent } from '#store/storage/storage-event.ts';

/**
 * Opens the engine without committing its recovery, because that would hide that the log was truncated. The caller
 * commits the recovery together with the node's first writes, which record the data loss (rule 15).
 */
export const openNodeEngine = (
  disk: Disk,
  { memtableBytes, cacheBytes, compaction, compression }: Settings,
  onEvent: (event: StorageEvent) => void,
  tracesReads?: () => boolean,
): MaybePromise<Engine> =>
  openEngine(disk, {
    memtableBytes,
    cacheBytes,
    compaction,
    compression,
    commitsRecovery: 'by-caller',
    onEvent,
    ...(tracesReads && { tracesReads }),
  });
