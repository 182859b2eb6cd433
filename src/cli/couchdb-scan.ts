// Finds every conflict of a CouchDB database, with its leaves and base. It holds one page of changes at a time.
import { z } from 'zod';
import { isRevision, nearestCommonAncestor } from '../base/couchdb-revision';
import { LabError } from '../base/lab-error';
import { countOf } from '../base/text/count-of';
import { COUCHDB_FORMAT, findCouchDbConflicts, isDesignDocument } from '../interop/data/couchdb';
import { MAX_DATA_MIB, type StoredConflict } from '../interop/data/data-file';
import { type ConflictExport, isLiveConflict, MAX_CONFLICTS } from '../interop/data/database-export';
import type { ReadDatabase } from './couchdb-client';

const PAGE_SIZE = 5000;
const DOCUMENTS_PER_REQUEST = 200;

const changesSchema = z.object({
  results: z.array(
    z.object({ id: z.string(), changes: z.array(z.object({ rev: z.string() })), deleted: z.boolean().optional() }),
  ),
  last_seq: z.union([z.string(), z.number()]),
  pending: z.number().nullish(),
});
type Change = z.output<typeof changesSchema>['results'][number];

const revisionsSchema = z.object({ results: z.array(z.unknown()) });

/** The conflict's base, and the one that it would have with each deleted leaf. */
function basesOf({ key, siblings, deletedLeaves = [] }: StoredConflict) {
  const choices: (readonly unknown[])[] = [siblings, ...deletedLeaves.map(({ leaf }) => [...siblings, leaf])];
  const revs = new Set(choices.flatMap((leaves) => nearestCommonAncestor(leaves.filter(isRevision)) ?? []));
  return [...revs].map((rev) => ({ id: key, rev }));
}

async function fetchConflicts(read: ReadDatabase, rows: readonly Change[]): Promise<readonly StoredConflict[]> {
  const docs = rows.flatMap(({ id, changes }) => changes.map(({ rev }) => ({ id, rev })));
  const leaves = await read('_bulk_get?revs=true', revisionsSchema, { docs });

  const wanted = findCouchDbConflicts([leaves]).filter(isLiveConflict).flatMap(basesOf);
  const bases = wanted.length > 0 ? await read('_bulk_get?revs=false', revisionsSchema, { docs: wanted }) : [];
  return findCouchDbConflicts([rows, leaves, bases]).filter(isLiveConflict);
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
  let documents = 0;
  let size = 0;

  const keep = (conflict: StoredConflict) => {
    size += Buffer.byteLength(JSON.stringify(conflict));
    if (found.size >= maxConflicts || size > MAX_DATA_MIB * 2 ** 20)
      throw new LabError(
        'bad-data',
        `Its limit is ${countOf(maxConflicts, 'conflict')} or ${MAX_DATA_MIB} MiB. Resolve these, and scan again.`,
      );
    found.set(conflict.key, conflict);
  };

  /** Returns where the next page begins, or undefined at the end. */
  const readPage = async (since: string): Promise<string | undefined> => {
    const query = `style=all_docs&limit=${pageSize}&seq_interval=${pageSize}&since=${encodeURIComponent(since)}`;
    const { results, last_seq: next, pending } = await read(`_changes?${query}`, changesSchema);
    // A document that is written during the scan appears again.
    for (const { id } of results) found.delete(id);

    const branched = results.filter(
      ({ id, changes, deleted }) => changes.length > 1 && !deleted && !isDesignDocument(id),
    );
    for (let i = 0; i < branched.length; i += DOCUMENTS_PER_REQUEST)
      for (const conflict of await fetchConflicts(read, branched.slice(i, i + DOCUMENTS_PER_REQUEST))) keep(conflict);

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
  return { format: COUCHDB_FORMAT, conflicts: [...found.values()], unfinished };
}
