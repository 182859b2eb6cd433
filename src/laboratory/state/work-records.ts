// The records of one document in the database `ringside-work`. A record that this release cannot read in full is never
// written to, because a newer release on the same site may need it. Work then goes on under a further key.
import { z } from 'zod';
import { lazyDatabase } from '../browser/lazy-database';
import { reportNewerDatabase, reportUnreadableRecords } from './unreadable-work';

export const DATABASE = 'ringside-work';
const VERSION = 1;
const STORES = ['documents', 'legacy'];

const connectToShared = lazyDatabase(DATABASE, VERSION, STORES);
const connectToFallback = lazyDatabase(`${DATABASE}-${VERSION}`, VERSION, STORES);

/** Once a newer release has upgraded the database, this release keeps its work in another one. */
export const connect = () =>
  connectToShared().catch((thrown: unknown) => {
    if (!(thrown instanceof DOMException && thrown.name === 'VersionError')) throw thrown;
    reportNewerDatabase(DATABASE);
    return connectToFallback();
  });

/** Whether parsing has kept every field. A schema drops those that it does not know, but may update a former name. */
export function isKeptIn(stored: unknown, parsed: unknown): boolean {
  if (stored === undefined) return true;
  if (typeof stored !== 'object' || stored === null) return typeof parsed === typeof stored;
  if (typeof parsed !== 'object' || parsed === null) return false;

  const renamed = Object.entries(parsed).filter(([name]) => !Object.hasOwn(stored, name));
  return Object.entries(stored).every(
    ([name, field]) =>
      isKeptIn(field, Reflect.get(parsed, name)) ||
      (!(name in parsed) && renamed.some(([, other]) => isKeptIn(field, other))),
  );
}

export interface DocumentRecord<T> {
  readonly value?: T | undefined;
  /** The legacy value that was last merged. Merging it again would bring back what the user has deleted since. */
  readonly legacy?: T | undefined;
  /** The ids of the latest changes, because one that was pending when its tab closed may have been saved after all. */
  readonly applied: readonly string[];
  /** Values that lost a conflict, in the order in which they are offered. */
  readonly displaced: readonly T[];
}

export interface RecordKind<T> {
  readonly name: string;
  readonly schema: z.ZodType<T>;
  /**
   * For a value that holds a file, which `schema` does not look into: loads a function that returns the part that this
   * release can open. It is called only if there is a record.
   */
  loadReader?(): Promise<(value: T) => T | undefined>;
}

/** The document's name, or for a further record its name and a number from 1. */
type Key = string | [string, number];

interface Entry {
  readonly key: Key;
  readonly stored: unknown;
}

type Combine<T> = (record: DocumentRecord<T>, later: DocumentRecord<T>) => DocumentRecord<T>;

interface Store {
  get(key: string): Promise<unknown>;
  getAll(range: IDBKeyRange): Promise<readonly unknown[]>;
  getAllKeys(range: IDBKeyRange): Promise<readonly IDBValidKey[]>;
}

export class WorkRecords<T> {
  private readonly kind: RecordKind<T>;
  private readonly combine: Combine<T>;
  private readonly schema: z.ZodType<DocumentRecord<T>>;
  private reader: ((value: T) => T | undefined) | undefined;
  /** What this tab last wrote. It counts as readable, or else each edit of a flawed file would take another key. */
  private written: DocumentRecord<T> | undefined;

  /** `combine` joins two records, once both can be read. */
  constructor(kind: RecordKind<T>, combine: Combine<T>) {
    const optional = kind.schema.optional().catch(undefined);

    this.kind = kind;
    this.combine = combine;
    this.schema = z.object({
      value: optional,
      legacy: optional,
      applied: z.array(z.string()).catch([]),
      displaced: z.array(kind.schema).catch([]),
    });
  }

  /** Resolves to undefined if there is no record, or storage is blocked. */
  async read(): Promise<DocumentRecord<T> | undefined> {
    try {
      const entries = await this.entriesIn((await connect()).transaction('documents').store);
      if (entries.length > 0) this.reader ??= await this.kind.loadReader?.();
      return this.select(entries).record;
    } catch {
      return undefined; // saving fails too, and reports it
    }
  }

  /** Reads and replaces the record in one transaction, so that no other tab can write in between. */
  async update(change: (stored: DocumentRecord<T> | undefined) => DocumentRecord<T>): Promise<DocumentRecord<T>> {
    this.reader ??= await this.kind.loadReader?.();
    const transaction = (await connect()).transaction('documents', 'readwrite', { durability: 'strict' });
    const { store } = transaction;

    const put = async (): Promise<DocumentRecord<T>> => {
      const { record, key, combined } = this.select(await this.entriesIn(store));
      const changed = change(record);
      const requests = [store.put(changed, key), ...combined.map((other) => store.delete(other))];
      transaction.commit(); // completes even if the page unloads now
      await Promise.all(requests);
      return changed;
    };
    const [record] = await Promise.all([put(), transaction.done]);
    this.written = record;
    return record;
  }

  private async entriesIn(store: Store): Promise<readonly Entry[]> {
    const { name } = this.kind;
    const range = IDBKeyRange.bound([name, 1], [name, Number.MAX_SAFE_INTEGER]);
    const [first, keys, further] = await Promise.all([store.get(name), store.getAllKeys(range), store.getAll(range)]);

    const entries = keys.map((key, i) => ({ key: key as Key, stored: further[i] }));
    return first === undefined ? entries : [{ key: name, stored: first }, ...entries];
  }

  /**
   * Returns the record to work on, the key to store it under, and the other keys whose records it includes. A new
   * record starts with whatever can be read of the latest one.
   */
  private select(entries: readonly Entry[]) {
    const { name } = this.kind;
    const readable: { key: Key; record: DocumentRecord<T> }[] = [];
    const unreadable: Entry[] = [];
    let readablePart: DocumentRecord<T> | undefined;
    for (const { key, stored } of entries) {
      readablePart = this.parse(stored);
      if (readablePart !== undefined && isKeptIn(stored, readablePart)) readable.push({ key, record: readablePart });
      else unreadable.push({ key, stored });
    }
    reportUnreadableRecords(name, unreadable);

    const [first, ...later] = readable;
    if (first === undefined) return { record: readablePart, key: keyAfter(entries.at(-1)?.key, name), combined: [] };

    const record = later.reduce((sum, each) => this.combine(sum, each.record), first.record);
    return { record, key: first.key, combined: later.map(({ key }) => key) };
  }

  private parse(stored: unknown): DocumentRecord<T> | undefined {
    const record = this.schema.safeParse(stored).data;
    if (record?.value === undefined || this.reader === undefined) return record;

    const isOwn = JSON.stringify(record.value) === JSON.stringify(this.written?.value);
    return isOwn ? record : { ...record, value: this.reader(record.value) };
  }
}

function keyAfter(last: Key | undefined, name: string): Key {
  if (last === undefined) return name;
  return [name, typeof last === 'string' ? 1 : last[1] + 1];
}
