// Finds every conflict of a CouchDB database, with its leaves and base. It holds one page of changes at a time.
import { z } from 'zod';
import { isRevision, nearestCommonAncestor } from '#base/couchdb-revision.ts';
import { LabError } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { COUCHDB_FORMAT, findCouchDbConflicts, isDesignDocument } from '#simulator/interop/data/couchdb.ts';
import { MAX_DATA_MIB, type StoredConflict } from '#simulator/interop/data/data-file.ts';
import {
  type ConflictExport,
  isLiveConflict,
  MAX_CONFLICTS,
  mayHideDelete,
} from '#simulator/interop/data/database-export.ts';
import { type ReadDatabase, ResponseTooLarge } from './couchdb-client';

const PAGE_SIZE = 5000;
const DOCUMENTS_PER_REQUEST = 200;
/** Every resolved conflict looks like a delete against an edit, so beyond this size the scan keeps only their keys. */
const MAX_DELETES_BYTES = 8 * 2 ** 20;

const changesSchema = z.object({
  results: z.array(
    z.object({ id: z.string(), changes: z.array(z.object({ rev: z.string() })), deleted: z.boolean().optional() }),
  ),
  last_seq: z.union([z.string(), z.number()]),
  pending: z.number().nullish(),
});
type Change = z.output<typeof changesSchema>['results'][number];

const revisionsSchema = z.object({ results: z.array(z.unknown()) });
const winnersSchema = z.object({ rows: z.array(z.unknown()) });

/** The conflict's base, and the one that it would have with each deleted leaf. */
function basesOf({ key, siblings, deletedLeaves = [] }: StoredConflict) {
  const choices: (readonly unknown[])[] = [siblings, ...deletedLeaves.map(({ leaf }) => [...siblings, leaf])];
  const revs = new Set(choices.flatMap((leaves) => nearestCommonAncestor(leaves.filter(isRevision)) ?? []));
  return [...revs].map((rev) => ({ id: key, rev }));
}

const bytesOf = (conflict: StoredConflict): number => Buffer.byteLength(JSON.stringify(conflict));

async function fetchConflicts(
  read: ReadDatabase,
  rows: readonly Change[],
  needsBase: (conflict: StoredConflict) => boolean,
): Promise<readonly StoredConflict[]> {
  const docs = rows.flatMap(({ id, changes }) => changes.map(({ rev }) => ({ id, rev })));
  const leaves = await read('_bulk_get?revs=true', revisionsSchema, { docs });

  const branched = findCouchDbConflicts([leaves.value]);
  const wanted = branched.filter(needsBase).flatMap(basesOf);
  const keys = branched.filter(isLiveConflict).map(({ key }) => key);
  const [bases, winners] = await Promise.all([
    wanted.length > 0 ? read('_bulk_get?revs=false', revisionsSchema, { docs: wanted }) : undefined,
    keys.length > 0 ? read('_all_docs', winnersSchema, { keys }) : undefined,
  ]);

  const notes = [...leaves.notes, ...(bases?.notes ?? [])].slice(0, 1);
  return findCouchDbConflicts([rows, leaves.value, bases?.value, winners?.value], notes);
}

export interface ScanOptions {
  /** `pending` is the number of documents still to read, if the server says so. */
  readonly onProgress?: (progress: { documents: number; pending: number; conflicts: number }) => void;
  readonly pageSize?: number;
  readonly maxConflicts?: number;
}

/** If it fails before it has found a conflict, it rejects with LabError. After that, the result is `unfinished`. */
export async function scanDatabase(read: ReadDatabase, options: ScanOptions = {}): Promise<ConflictExport> {
  const { onProgress, pageSize = PAGE_SIZE, maxConflicts = MAX_CONFLICTS } = options;
  const found = new Map<string, StoredConflict>();
  const deletes = new Map<string, StoredConflict | undefined>();
  let documents = 0;
  let size = 0;
  let deletesSize = 0;
  let batchSize = DOCUMENTS_PER_REQUEST;

  const keep = (conflict: StoredConflict) => {
    size += bytesOf(conflict);
    if (found.size >= maxConflicts || size > MAX_DATA_MIB * 2 ** 20)
      throw new LabError(
        'bad-data',
        `Its limit is ${countOf(maxConflicts, 'conflict')} or ${MAX_DATA_MIB} MiB. Resolve these, and scan again.`,
      );
    found.set(conflict.key, conflict);
  };

  const keepDelete = (conflict: StoredConflict) => {
    deletesSize += bytesOf(conflict);
    deletes.set(conflict.key, deletesSize <= MAX_DELETES_BYTES ? conflict : undefined);
  };
  const needsBase = (conflict: StoredConflict) => isLiveConflict(conflict) || deletesSize <= MAX_DELETES_BYTES;

  /** Returns the number of rows that it has read. That is 0 if it had to halve the batch. */
  const readBatch = async (rows: readonly Change[]): Promise<number> => {
    try {
      const branched = await fetchConflicts(read, rows, needsBase);
      branched.filter(mayHideDelete).forEach(keepDelete);
      branched.filter(isLiveConflict).forEach(keep);
      return rows.length;
    } catch (thrown) {
      if (!(thrown instanceof ResponseTooLarge) || rows.length === 1) throw thrown;
      batchSize = Math.ceil(rows.length / 2);
      return 0;
    }
  };

  /** Returns where the next page begins, or undefined at the end. */
  const readPage = async (since: string): Promise<string | undefined> => {
    const query = `style=all_docs&limit=${pageSize}&seq_interval=${pageSize}&since=${encodeURIComponent(since)}`;
    const { results, last_seq: next, pending } = (await read(`_changes?${query}`, changesSchema)).value;
    // A document that is written during the scan appears again.
    for (const { id } of results) {
      found.delete(id);
      deletes.delete(id);
    }

    const branched = results.filter(
      ({ id, changes, deleted }) => changes.length > 1 && !deleted && !isDesignDocument(id),
    );
    let done = 0;
    while (done < branched.length) done += await readBatch(branched.slice(done, done + batchSize));

    documents += results.length;
    onProgress?.({ documents, pending: pending ?? 0, conflicts: found.size });
    const isLast = typeof pending === 'number' ? pending === 0 && results.length < pageSize : results.length === 0;
    if (isLast) return undefined;
    if (String(next) === since) throw new LabError('no-database', 'The database’s changes feed does not advance.');
    return String(next);
  };

  let unfinished: string | undefined;
  try {
    let since: string | undefined = '0';
    while (since !== undefined) since = await readPage(since);
  } catch (thrown) {
    if (!(thrown instanceof LabError) || found.size === 0) throw thrown;
    unfinished = `The scan is unfinished, so the database may have more conflicts. ${thrown.message}`;
  }
  return {
    format: COUCHDB_FORMAT,
    conflicts: [...found.values()],
    isScanned: true,
    unfinished,
    deletes: { keys: [...deletes.keys()], documents: [...deletes.values()].filter((one) => one !== undefined) },
  };
}
