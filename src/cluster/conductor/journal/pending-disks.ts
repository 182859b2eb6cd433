// The nodes' disks after a rewind. They are stored in the journal, in the same transaction as the new log, until they
// have been copied into the nodes' databases. So a browser that is killed meanwhile only has to repeat the copy.
import { concatBytes, textOf, utf8 } from '../../../base/bytes';
import type { NodeId } from '../../../base/ids';
import { chunkWrites, type DiskSession, type DiskWrite, MAX_CHUNK_BYTES } from '../../../storage/disk/disk';
import type { NodeDiskCopy, StoredDisks } from '../../wire/handover';
import { decodeDiskCopy, encodeDiskCopy } from './initial-disks';
import { PENDING_DISKS_KEY } from './journal';

/** The copies are files of the store `sst`, with numbers far above those that the log uses. */
const FIRST_FILE = 2 ** 30;

/** Identifies the state of a journal. Each reload begins a session, and each rewind changes `created`. */
export interface JournalVersion {
  readonly created: number;
  readonly session: number;
}

interface PendingDisks extends JournalVersion {
  readonly disks: readonly { readonly node: NodeId; readonly isQuarantined: boolean }[];
}

export function pendingDiskWrites(version: JournalVersion, disks: readonly NodeDiskCopy[]): DiskWrite[] {
  const pending: PendingDisks = {
    ...version,
    disks: disks.map(({ node, isQuarantined }) => ({ node, isQuarantined })),
  };
  return [
    ...disks.flatMap(({ copy }, i) => chunkWrites('sst', FIRST_FILE + i, encodeDiskCopy(copy), MAX_CHUNK_BYTES)),
    { kind: 'PutMeta', name: PENDING_DISKS_KEY, value: utf8(JSON.stringify(pending)) },
  ];
}

/** Copies the pending disks into the nodes' databases, and then deletes them. REQUIRES: the journal has a record of them. */
export async function applyPendingDisks(journal: DiskSession, version: JournalVersion, stored: StoredDisks) {
  const [record = new Uint8Array(), allFiles] = await Promise.all([
    journal.readMeta(PENDING_DISKS_KEY),
    journal.listFiles('sst'),
  ]);
  const pending: PendingDisks = JSON.parse(textOf(record));
  const files = allFiles.filter(({ file }) => file >= FIRST_FILE);

  // A release that knows no rewinds may have run the cluster since. The databases then have newer writes.
  if (pending.created === version.created && pending.session === version.session) {
    const readDisk = async (name: PendingDisks['disks'][number], i: number): Promise<NodeDiskCopy> => {
      const chunks = await journal.readChunks('sst', FIRST_FILE + i, 0, (files[i]?.nextChunk ?? 0) - 1);
      return { ...name, copy: decodeDiskCopy(concatBytes(chunks)) };
    };
    await stored.replaceAll(await Promise.all(pending.disks.map(readDisk)));
  }

  await journal.commit([
    ...files.map(({ file }): DiskWrite => ({ kind: 'DeleteFile', store: 'sst', file })),
    { kind: 'PutMeta', name: PENDING_DISKS_KEY, value: new Uint8Array() },
  ]);
}
