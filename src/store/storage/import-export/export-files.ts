// Exports a node's disk as a directory that LevelDB itself can open.
import { concatBytes } from '#base/bytes.ts';
import { type MaybePromise, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import { type Disk, type DiskSession, FILE_STORES, type FileStore, withSession } from '../disk/disk';
import { CURRENT, manifestName } from '../persistence/manifest';

export type ExportedFile = [name: string, bytes: Uint8Array];

/** Reads a disk's files. REQUIRES: no engine has it open, because this opens its own session. */
export const exportFiles = (disk: Disk): MaybePromise<ExportedFile[]> => runSteps(withSession(disk, readFiles));

export function* readFiles(session: DiskSession): Steps<ExportedFile[]> {
  const exported: ExportedFile[] = [];
  const current = yield* wait(session.readMeta(CURRENT));
  if (current?.length) exported.push([CURRENT, current]);
  for (const store of FILE_STORES) {
    for (const { file, nextChunk } of yield* wait(session.listFiles(store))) {
      exported.push([
        fileName(store, file),
        concatBytes(yield* wait(session.readChunks(store, file, 0, nextChunk - 1))),
      ]);
    }
  }
  return exported;
}

/** Returns LevelDB's name for a file. */
export function fileName(store: FileStore, file: number): string {
  if (store === 'manifest') return manifestName(file);
  return `${String(file).padStart(6, '0')}.${store === 'wal' ? 'log' : 'ldb'}`;
}
