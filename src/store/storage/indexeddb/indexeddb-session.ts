// One connection to a node's database. Converts failures to LabErrors, and acknowledges a commit only on its
// transaction's `complete` event.
import { unwrap } from 'idb';
import type { LabError } from '#base/lab-error.ts';
import {
  assertChunkSizes,
  type DiskSession,
  type DiskWrite,
  FILE_STORES,
  type FileStore,
  type StoredFile,
  standaloneBytes,
} from '../disk/disk';
import type { NodeDatabase, ReadTransaction } from './database';
import { diskError, isQuotaError, toDiskError } from './disk-errors';

const STORES = ['meta', ...FILE_STORES] as const;

export class IndexedDbSession implements DiskSession {
  /** Why the session ended; undefined while it is open. */
  private ended: LabError | undefined;
  /** The latest read transaction, kept for reuse. A commit discards it, so that later reads see the new data. */
  private readTransaction: ReadTransaction | undefined;

  constructor(
    private readonly database: NodeDatabase,
    private readonly durability: IDBTransactionDurability,
    /** Called once, when the session is over. */
    private readonly onEnd: () => void,
  ) {}

  readMeta(name: string): Promise<Uint8Array | undefined> {
    return this.runIfOpen(() => this.withReadTransaction((transaction) => transaction.objectStore('meta').get(name)));
  }

  readChunks(store: FileStore, file: number, first: number, last: number): Promise<Uint8Array[]> {
    return this.runIfOpen(() =>
      this.withReadTransaction((transaction) => requestChunks(transaction, store, file, first, last)),
    );
  }

  async listFiles(store: FileStore): Promise<StoredFile[]> {
    const files: StoredFile[] = [];
    const keys = this.runIfOpen(() =>
      this.withReadTransaction((transaction) => transaction.objectStore(store).getAllKeys()),
    );
    for (const [file, chunk] of await keys) {
      const last = files.at(-1);
      if (last?.file !== file) files.push({ file, chunks: 1, nextChunk: chunk + 1 });
      else Object.assign(last, { chunks: last.chunks + 1, nextChunk: chunk + 1 });
    }
    return files;
  }

  async commit(writes: readonly DiskWrite[]): Promise<void> {
    assertChunkSizes(writes);
    await this.runIfOpen(async () => {
      this.readTransaction = undefined;
      try {
        await commitTransaction(unwrap(this.database), writes, this.durability);
      } catch (thrown) {
        if (isQuotaError(thrown)) this.runEmptyTransaction();
        throw thrown;
      }
    });
  }

  async close(): Promise<void> {
    this.end(diskError('disk-closed'));
  }

  /** Ends the session. Only the first reason is kept. Transactions in flight still complete or abort. */
  end(reason: LabError): void {
    if (this.ended) return;
    this.ended = reason;
    this.database.close();
    this.onEnd();
  }

  // After a quota error, Firefox allows only deletes in the next transaction. An empty transaction lifts that limit.
  private runEmptyTransaction(): void {
    if (!this.ended) this.database.transaction(STORES, 'readwrite').done.catch(() => undefined);
  }

  // Back-to-back reads reuse one transaction, because opening one costs more than reading a chunk.
  private withReadTransaction<T>(request: (transaction: ReadTransaction) => Promise<T>): Promise<T> {
    if (this.readTransaction) {
      try {
        return request(this.readTransaction);
      } catch (thrown) {
        if (!isInactiveTransactionError(thrown)) throw thrown;
      }
    }
    this.readTransaction = this.database.transaction(STORES);
    this.readTransaction.done.catch(() => undefined);
    return request(this.readTransaction);
  }

  private async runIfOpen<T>(run: () => Promise<T>): Promise<T> {
    if (this.ended) throw this.ended;
    try {
      return await run();
    } catch (thrown) {
      throw this.ended ?? toDiskError(thrown);
    }
  }
}

// Most reads need one chunk, for which `get` is cheaper than `getAll`.
function requestChunks(
  transaction: ReadTransaction,
  store: FileStore,
  file: number,
  first: number,
  last: number,
): Promise<Uint8Array[]> {
  const chunks = transaction.objectStore(store);
  if (last > first) return chunks.getAll(IDBKeyRange.bound([file, first], [file, last]));
  return chunks.get([file, first]).then((only) => (only === undefined ? [] : [only]));
}

// Commits the writes in one transaction. Uses IndexedDB directly, because the `idb` library's per-request promises and
// listeners double the cost of a small transaction.
function commitTransaction(
  database: IDBDatabase,
  writes: readonly DiskWrite[],
  durability: IDBTransactionDurability,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(STORES, 'readwrite', { durability });
    try {
      const requests = writes.map((write) => requestWrite(transaction, write));
      transaction.oncomplete = () => resolve();
      // Check the requests too, because a quota error is sometimes reported only on a request, not on the transaction.
      transaction.onabort = () => {
        const errors = requests.map((request) => (request.readyState === 'done' ? request.error : null));
        reject(
          errors.find(isQuotaError) ??
            transaction.error ??
            new DOMException('The transaction was aborted.', 'AbortError'),
        );
      };
      transaction.commit();
    } catch (thrown) {
      transaction.abort();
      throw thrown;
    }
  });
}

function requestWrite(transaction: IDBTransaction, write: DiskWrite): IDBRequest {
  if (write.kind === 'PutMeta') return transaction.objectStore('meta').put(standaloneBytes(write.value), write.name);
  const store = transaction.objectStore(write.store);
  // An array sorts after every number, so this range includes the file's last chunk.
  if (write.kind === 'DeleteFile') return store.delete(IDBKeyRange.bound([write.file], [write.file, []]));
  return store.put(standaloneBytes(write.value), [write.file, write.chunk]);
}

/** Whether a request failed because its transaction has ended or is about to auto-commit. */
const isInactiveTransactionError = (thrown: unknown): boolean =>
  thrown instanceof DOMException && ['InvalidStateError', 'TransactionInactiveError'].includes(thrown.name);
