// Makes an exact copy of a disk, including any corruption, from which another disk can be initialised.
import { expectSync, runSteps, type Steps, wait } from '#base/maybe-promise.ts';
import {
  type Disk,
  type DiskSession,
  type DiskWrite,
  FILE_STORES,
  type FileStore,
  type StoredFile,
  withSession,
} from '../disk/disk';
import { type CopyableDisk, copyableDisk } from '../disk/memory-disk';
import { META_KEYS } from './import-files';

/** The writes that recreate the disk when they are committed to an empty disk. */
export type DiskCopy = readonly Exclude<DiskWrite, { kind: 'DeleteFile' }>[];

/**
 * Copies all of a disk's metadata and chunks. Returns undefined if they exceed `maxBytes`. REQUIRES: no engine has the
 * disk open, because this opens its own session.
 */
export function copyDisk(disk: Disk, maxBytes: number): Steps<DiskCopy | undefined> {
  return withSession(disk, function* (session) {
    const parts: DiskCopy[number][] = [];
    for (const name of META_KEYS) {
      const value = yield* wait(session.readMeta(name));
      if (value !== undefined) parts.push({ kind: 'PutMeta', name, value });
    }
    let bytes = 0;
    for (const store of FILE_STORES) {
      for (const stored of yield* wait(session.listFiles(store))) {
        for (const [chunk, value] of yield* readNumberedChunks(session, store, stored)) {
          parts.push({ kind: 'PutChunk', store, file: stored.file, chunk, value });
          bytes += value.length;
        }
        if (bytes > maxBytes) return undefined;
      }
    }
    return parts;
  });
}

/** Like `copyDisk`, for a memory disk and without a limit. */
export const wholeCopyOf = (disk: Disk): DiskCopy =>
  expectSync(runSteps(copyDisk(disk, Number.POSITIVE_INFINITY))) ?? [];

/** Returns a memory disk with the contents of the copy. */
export function diskFrom(copy: DiskCopy): CopyableDisk {
  const disk = copyableDisk();
  expectSync(expectSync(disk.open()).commit(copy));
  return disk;
}

type NumberedChunk = readonly [chunk: number, value: Uint8Array];

function* readNumberedChunks(
  session: DiskSession,
  store: FileStore,
  { file, chunks, nextChunk }: StoredFile,
): Steps<readonly NumberedChunk[]> {
  if (chunks === nextChunk) {
    return (yield* wait(session.readChunks(store, file, 0, nextChunk - 1))).map((value, chunk) => [chunk, value]);
  }
  const present: NumberedChunk[] = []; // some chunks are missing, so read one at a time to keep their numbers
  for (let chunk = 0; chunk < nextChunk; chunk++) {
    for (const value of yield* wait(session.readChunks(store, file, chunk, chunk))) present.push([chunk, value]);
  }
  return present;
}
