// Compressed copies of the nodes' disks at the start of a session. A replay starts from these copies if the command log
// cannot reproduce the disks, such as disks written by the first release, which logged no commands.
import { deflateSync, inflateSync } from 'fflate';
import { ByteWriter } from '#base/byte-writer.ts';
import { textOf } from '#base/bytes.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { FILE_STORES, MAX_CHUNK_BYTES } from '#store/storage/disk/disk.ts';
import { ByteReader } from '#store/storage/format/byte-reader.ts';
import type { DiskCopy } from '#store/storage/import-export/disk-copy.ts';
import type { DiskSummary, Executor } from '../../wire/executor';
import { MAX_DISK_COPY_BYTES } from '../../wire/handover';

const MAX_MIB = MAX_DISK_COPY_BYTES / 1024 / 1024;

export interface InitialDisk extends DiskSummary {
  /** The compressed disk contents; undefined if replaying the command log can reproduce them. */
  readonly copy?: Uint8Array;
}

type CopiedDisk = DiskSummary & Required<InitialDisk>;

/** Copies each disk. Returns undefined if the copies exceed the size limit. REQUIRES: no node is running. */
export function* withCopies(
  executor: Executor,
  disks: readonly DiskSummary[],
): Steps<readonly CopiedDisk[] | undefined> {
  const copied: CopiedDisk[] = [];
  let left = MAX_DISK_COPY_BYTES;
  for (const disk of disks) {
    const parts = yield* wait(executor.copyDisk(disk.node, left));
    if (parts === undefined) return undefined;
    left -= parts.reduce((sum, { value }) => sum + value.length, 0);
    copied.push({ ...disk, copy: packDiskCopy(parts) });
  }
  return copied;
}

const notReplayableError = (why: string): LabError =>
  new LabError(
    'run-goes-on',
    `This run cannot be replayed: it begins with data on the nodes' disks, and ${why}. To share or branch a run, start from a new cluster.`,
  );

export const disksTooLargeError = (): LabError =>
  notReplayableError(`a run can include at most ${MAX_MIB} MiB of disk data`);
export const insufficientQuotaError = (): LabError =>
  notReplayableError('this browser has too little storage to copy it');

const FORMAT = 1;
const META = 0;

export const packDiskCopy = (parts: DiskCopy): Uint8Array => deflateSync(encodeDiskCopy(parts), { level: 6 });

export function encodeDiskCopy(parts: DiskCopy): Uint8Array {
  const writer = new ByteWriter(64 * 1024).varint(FORMAT);
  for (const part of parts) {
    if (part.kind === 'PutMeta') writer.byte(META).text(part.name);
    else
      writer
        .byte(1 + FILE_STORES.indexOf(part.store))
        .varint(part.file)
        .varint(part.chunk);
    writer.lengthPrefixed(part.value);
  }
  return writer.view();
}

/** The highest compression ratio that Deflate can reach. */
const MAX_DEFLATE_RATIO = 1032;
/** Extra bytes allowed for the metadata names, file numbers and chunk numbers in a packed disk. */
const FRAME_BYTES = 1024 * 1024;

/** Throws LabError `bad-run` if the bytes are not a valid packed disk. */
export function unpackDiskCopy(node: NodeId, copy: Uint8Array): DiskCopy {
  try {
    const maxBytes = MAX_DISK_COPY_BYTES + FRAME_BYTES;
    const out = new Uint8Array(Math.min(maxBytes, MAX_DEFLATE_RATIO * copy.length) + 1);
    const bytes = inflateSync(copy, { out }); // output beyond the buffer is dropped
    if (bytes.length > maxBytes) throw new Error(`it holds more than ${MAX_MIB} MiB`);
    return decodeDiskCopy(bytes);
  } catch (cause) {
    throw new LabError(
      'bad-run',
      `This run cannot be replayed: the initial disk image of ${node} is damaged in the file. Get a new copy of the file.`,
      { cause },
    );
  }
}

/** Throws a LabError if the bytes are damaged. */
export function decodeDiskCopy(bytes: Uint8Array): DiskCopy {
  const reader = new ByteReader(bytes, 'the copy');
  if (reader.varint() !== FORMAT) throw reader.truncationError();
  const parts: DiskCopy[number][] = [];
  while (reader.remaining > 0) {
    const kind = reader.byte();
    const store = FILE_STORES[kind - 1];
    if (kind === META)
      parts.push({ kind: 'PutMeta', name: textOf(reader.lengthPrefixed()), value: reader.lengthPrefixed() });
    else if (store === undefined) throw reader.truncationError();
    else {
      const file = reader.varint();
      const chunk = reader.varint();
      const value = reader.lengthPrefixed();
      if (value.length > MAX_CHUNK_BYTES) throw reader.truncationError();
      parts.push({ kind: 'PutChunk', store, file, chunk, value });
    }
  }
  return parts;
}
