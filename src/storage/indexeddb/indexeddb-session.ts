// One open connection to a node's database: requests in, Faults out, acknowledgements only on a transaction's `complete`.
import { unwrap } from 'idb';
import { assert } from '../../base/assert';
import type { Fault } from '../../base/fault';
import {
  type DiskSession,
  type DiskWrite,
  FILE_STORES,
  type FileStore,
  MAX_CHUNK_BYTES,
  ownBytes,
  type StoredFile,
} from '../disk';
import type { NodeDatabase, NodeReading } from './database';
import { diskTrouble, isQuotaError, troubleOf } from './disk-trouble';

const STORES = ['meta', ...FILE_STORES] as const;

export class IndexedDbSession implements DiskSession {
  /** Why the session is over. It stays over. */
  private ended: Fault | undefined;
  /** The last transaction that reads. It sees nothing of a commit that began after it. */
  private reading: NodeReading | undefined;

  constructor(
    private readonly database: NodeDatabase,
    private readonly durability: IDBTransactionDurability,
    /** Called once, when the session is over. */
    private readonly onEnd: () => void,
  ) {}

  readMeta(name: string): Promise<Uint8Array | undefined> {
    return this.request(() => this.read((reading) => reading.objectStore('meta').get(name)));
  }

  readChunks(store: FileStore, file: number, first: number, last: number): Promise<Uint8Array[]> {
    return this.request(() => this.read((reading) => requestChunks(reading, store, file, first, last)));
  }

  async listFiles(store: FileStore): Promise<StoredFile[]> {
    const files: StoredFile[] = [];
    const keys = this.request(() => this.read((reading) => reading.objectStore(store).getAllKeys()));
    for (const [file, chunk] of await keys) {
      const last = files.at(-1);
      if (last?.file !== file) files.push({ file, chunks: 1, nextChunk: chunk + 1 });
      else Object.assign(last, { chunks: last.chunks + 1, nextChunk: chunk + 1 });
    }
    return files;
  }

  async commit(writes: readonly DiskWrite[]): Promise<void> {
    for (const write of writes) {
      assert(write.kind === 'DeleteFile' || write.value.length <= MAX_CHUNK_BYTES, 'a chunk fits the disk');
    }
    await this.request(async () => {
      this.reading = undefined;
      try {
        await transact(unwrap(this.database), writes, this.durability);
      } catch (thrown) {
        if (isQuotaError(thrown)) this.spendTransaction();
        throw thrown;
      }
    });
  }

  async close(): Promise<void> {
    this.end(diskTrouble('disk-closed'));
  }

  /** Ends the session for this reason; the first reason counts. Transactions in flight still complete or abort. */
  end(reason: Fault): void {
    if (this.ended) return;
    this.ended = reason;
    this.database.close();
    this.onEnd();
  }

  // After one that had no room Firefox allows the next transaction only to delete. An empty one takes that upon itself.
  private spendTransaction(): void {
    if (!this.ended) this.database.transaction(STORES, 'readwrite').done.catch(() => undefined);
  }

  // Who reads on as soon as an answer comes does so in the same transaction: to open one takes longer than to read a chunk.
  private read<T>(request: (reading: NodeReading) => Promise<T>): Promise<T> {
    if (this.reading) {
      try {
        return request(this.reading);
      } catch (thrown) {
        if (!isOver(thrown)) throw thrown;
      }
    }
    this.reading = this.database.transaction(STORES);
    this.reading.done.catch(() => undefined);
    return request(this.reading);
  }

  private async request<T>(run: () => Promise<T>): Promise<T> {
    if (this.ended) throw this.ended;
    try {
      return await run();
    } catch (thrown) {
      throw this.ended ?? troubleOf(thrown);
    }
  }
}

// One chunk is what most gets want, and for one value `get` has less to do than `getAll`.
function requestChunks(
  reading: NodeReading,
  store: FileStore,
  file: number,
  first: number,
  last: number,
): Promise<Uint8Array[]> {
  const chunks = reading.objectStore(store);
  if (last > first) return chunks.getAll(IDBKeyRange.bound([file, first], [file, last]));
  return chunks.get([file, first]).then((only) => (only === undefined ? [] : [only]));
}

// Without idb's wrappers: a promise and two listeners for each request cost a small transaction as much as its requests.
function transact(
  database: IDBDatabase,
  writes: readonly DiskWrite[],
  durability: IDBTransactionDurability,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const transaction = database.transaction(STORES, 'readwrite', { durability });
    try {
      const requests = writes.map((write) => requestWrite(transaction, write));
      transaction.oncomplete = () => resolve();
      // That there was no room, sometimes only a request tells.
      transaction.onabort = () => {
        const errors = requests.map((request) => (request.readyState === 'done' ? request.error : null));
        reject(errors.find(isQuotaError) ?? transaction.error ?? new DOMException('It was aborted.', 'AbortError'));
      };
      transaction.commit();
    } catch (thrown) {
      transaction.abort();
      throw thrown;
    }
  });
}

function requestWrite(transaction: IDBTransaction, write: DiskWrite): IDBRequest {
  if (write.kind === 'PutMeta') return transaction.objectStore('meta').put(ownBytes(write.value), write.name);
  const store = transaction.objectStore(write.store);
  // An array sorts after every number, so this range ends behind the file's last chunk.
  if (write.kind === 'DeleteFile') return store.delete(IDBKeyRange.bound([write.file], [write.file, []]));
  return store.put(ownBytes(write.value), [write.file, write.chunk]);
}

/** What a request throws when its transaction has ended, or will by itself. */
const isOver = (thrown: unknown): boolean =>
  thrown instanceof DOMException && ['InvalidStateError', 'TransactionInactiveError'].includes(thrown.name);
