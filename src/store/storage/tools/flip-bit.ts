// Injects a single bit flip, to show how the store handles disk corruption.
import { concatBytes } from '#base/bytes.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { type Disk, type DiskWrite, type FileStore, type StoredFile, withSession } from '../disk/disk';
import { TABLE_CHUNK_BYTES } from '../format/constants';
import { MARK } from '../format/integrity-records';
import { fileName } from '../import-export/export-files';
import { readLiveTableNumbers } from './inspect-disk';

/**
 * Flips bit `number % 8` of the middle byte of the newest file in `store`. Returns the file name, or undefined if there
 * is no file. REQUIRES: no engine has the disk open.
 */
export function flipBitOnDisk(disk: Disk, store: FileStore, number: number): Steps<string | undefined> {
  return withSession(disk, function* (session) {
    // Consider only live tables, because an interrupted compaction can leave newer ones that are never read.
    const live = store === 'sst' ? yield* readLiveTableNumbers(session) : undefined;
    const isCandidate = ({ file, chunks, nextChunk }: StoredFile): boolean =>
      chunks === nextChunk && (live === undefined || live.has(file));
    const newest = (yield* wait(session.listFiles(store))).findLast(isCandidate);
    if (newest === undefined) return undefined;
    const { file, nextChunk } = newest;
    // Use an offset in the whole file, because chunk boundaries vary with commit timing.
    const chunks = yield* wait(session.readChunks(store, file, 0, nextChunk - 1));
    let offset = middleOffsetOf(concatBytes(chunks), store);
    let chunk = 0;
    while (offset >= (chunks[chunk]?.length ?? Number.POSITIVE_INFINITY)) offset -= chunks[chunk++]?.length ?? 0;
    const value = chunks[chunk]?.slice();
    if (value === undefined) return undefined;
    value[offset] = (value[offset] ?? 0) ^ (1 << (number & 7));
    const flipped: DiskWrite = { kind: 'PutChunk', store, file, chunk, value };
    // Append one byte to the commit metadata (MARK), so that a replay can detect that this flip was already written.
    const mark = yield* wait(session.readMeta(MARK));
    const markWrites: DiskWrite[] = mark?.length
      ? [{ kind: 'PutMeta', name: MARK, value: concatBytes([mark, new Uint8Array(1)]) }]
      : [];
    yield* wait(session.commit([flipped, ...markWrites]));
    return fileName(store, file);
  });
}

// Returns the offset of the file's middle byte. If that is in an SSTable's zero padding (table-builder.ts), returns the
// start of the next block instead.
function middleOffsetOf(bytes: Uint8Array, store: FileStore): number {
  const middle = bytes.length >>> 1;
  const end = middle - (middle % TABLE_CHUNK_BYTES) + TABLE_CHUNK_BYTES;
  const isGap = store === 'sst' && end < bytes.length && bytes.subarray(middle, end).every((byte) => byte === 0);
  return isGap ? end : middle;
}
