// Opens a node's storage engine with the cluster's storage settings.
import type { MaybePromise } from '../../base/maybe-promise';
import type { Settings } from '../../protocol/settings';
import type { Disk } from '../../storage/disk/disk';
import { type Engine, openEngine } from '../../storage/engine/engine';
import type { StorageEvent } from '../../storage/storage-event';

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
