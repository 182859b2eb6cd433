// The nodes' disks after a rewind. They are stored in the journal, in the same transaction as the new log, until they
// have been copied into the nodes' databases. So a browser that is killed meanwhile only has to repeat the copy.
import { concatBytes, textOf, utf8 } from '#base/bytes.ts';
import type { NodeId } from '#base/ids.ts';
import { chunkWrites, type Disk, type DiskSession, type DiskWrite, MAX_CHUNK_BYTES } from '#store/storage/disk/disk.ts';
import { diskFrom } from '#store/storage/import-export/disk-copy.ts';
import { isSameDisk, type NodeDiskCopy, type NodeDiskName, type StoredDisks } from '../../wire/handover';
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
  readonly disks: readonly NodeDiskName[];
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

/**
 * Copies the pending disks into the nodes' databases, and deletes them from the journal. If this rejects, it can be
 * repeated. REQUIRES: the journal has a record of them.
 */
export async function applyPendingDisks(journal: DiskSession, version: JournalVersion, stored: StoredDisks) {
  const { record, copied, waiting } = await readPendingDisks(journal);

  // A release that knows no rewinds may have run the cluster since. The databases then have newer writes.
  if (record.created === version.created && record.session === version.session) {
    await stored.destroyAllExcept(copied);
    await moveDisks(waiting, journal, stored);
  } else await journal.commit(waiting.map(deletionOf));

  await journal.commit([{ kind: 'PutMeta', name: PENDING_DISKS_KEY, value: new Uint8Array() }]);
}

/** Loads the nodes' disks of an unfinished rewind, wherever each is. REQUIRES: the journal has a record of them. */
export async function rewoundDisksInMemory(journal: DiskSession, stored: StoredDisks): Promise<Map<NodeId, Disk>> {
  const { copied, waiting } = await readPendingDisks(journal);
  const databases = (await stored.copyAll(Number.POSITIVE_INFINITY)) ?? [];
  const disks = [...waiting, ...databases.filter((disk) => copied.some((name) => isSameDisk(name, disk)))];
  return new Map(disks.filter(({ isQuarantined }) => !isQuarantined).map(({ node, copy }) => [node, diskFrom(copy)]));
}

interface WaitingDisk extends NodeDiskCopy {
  readonly file: number;
}

const deletionOf = ({ file }: WaitingDisk): DiskWrite => ({ kind: 'DeleteFile', store: 'sst', file });

/** A disk whose file is gone has been `copied` into its database. */
async function readPendingDisks(journal: DiskSession) {
  const [bytes = new Uint8Array(), files] = await Promise.all([
    journal.readMeta(PENDING_DISKS_KEY),
    journal.listFiles('sst'),
  ]);
  const record: PendingDisks = JSON.parse(textOf(bytes));

  const copied: NodeDiskName[] = [];
  const waiting: WaitingDisk[] = [];
  for (const [i, name] of record.disks.entries()) {
    const stored = files.find(({ file }) => file === FIRST_FILE + i);
    if (stored === undefined) copied.push(name);
    else {
      const chunks = await journal.readChunks('sst', stored.file, 0, stored.nextChunk - 1);
      waiting.push({ ...name, file: stored.file, copy: decodeDiskCopy(concatBytes(chunks)) });
    }
  }
  return { record, copied, waiting };
}

/** If storage is nearly full, the disks that did fit leave the journal, which makes room for the others. */
async function moveDisks(disks: readonly WaitingDisk[], journal: DiskSession, stored: StoredDisks): Promise<void> {
  const results = await Promise.allSettled(disks.map((disk) => stored.write(disk)));
  const written = disks.filter((_, i) => results[i]?.status === 'fulfilled');
  await journal.commit(written.map(deletionOf));

  const failure = results.find((result) => result.status === 'rejected');
  if (failure === undefined) return;
  if (written.length === 0) throw failure.reason;

  const left = disks.filter((disk) => !written.includes(disk));
  await moveDisks(left, journal, stored);
}
