// Keeps students’ work and drafts in IndexedDB, with a copy in memory that the page reads synchronously.
// localStorage is not safe for them: Moodle empties it whenever the login changes.
//
// A tab never writes its copy over the record. It saves each change as the values before and after, which are merged
// with the stored value in one transaction. What an earlier release stored is such a change too, once in a visit.
import { z } from 'zod';
import { create } from 'zustand';
import { hexOf } from '#base/bytes.ts';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { IS_EMBED } from '../browser/embedding';
import { readStored, writeStored } from '../browser/local-storage';
import { ask } from '../browser/question-toast';
import { createRecordStore } from '../browser/record-store';
import { toast } from '../browser/toast';
import { setUnsaved } from '../browser/unsaved-work';
import { requestPersistence } from './persistent-storage';
import { connect, DATABASE, type DocumentRecord, isKeptIn, type RecordKind, WorkRecords } from './work-records';

/** The localStorage entries in which earlier releases keep a document. */
const LEGACY_KEYS: Readonly<Record<string, readonly string[]>> = {
  progress: ['ringside.progress'],
  enrolments: ['ringside.assignments'],
  problems: ['ringside.problems'],
  'assignment-draft': ['ringside.assignment-draft'],
  'lesson-draft': ['ringside.lesson-draft'],
  'merge-function': ['ringside-merge-function', 'ringside-merge-options'],
  conflict: ['ringside.conflict', 'ringside.conflict-replaced'],
};

const HAS_STORAGE = !IS_EMBED && typeof window !== 'undefined';
const SAVE_FAILED =
  'Your work could not be saved, because this browser’s storage is full or blocked. Save it as a file before you close the tab.';
const NOT_SAVED_YET = 'Your latest work is not saved yet. Keep this tab open until this message disappears.';

const MAX_CHANGES = 50;
/** The most versions that a record keeps from conflicting changes in other tabs. */
const MAX_DISPLACED = 50;

const legacyCopies = createRecordStore(connect, 'legacy', z.unknown());

type Saveable = Pick<WorkDocument<unknown>, 'refresh'>;

/** The documents whose last save failed. */
export const useFailedSaves = create<readonly Saveable[]>()(() => []);

function reportSave(work: Saveable, hasFailed: boolean): void {
  const before = useFailedSaves.getState();
  if (before.includes(work) === hasFailed) return;

  const failed = hasFailed ? [...before, work] : before.filter((other) => other !== work);
  useFailedSaves.setState(failed, true);
  setUnsaved(DATABASE, failed.length > 0);
  if (hasFailed) toast.error(SAVE_FAILED, { id: DATABASE });
  if (failed.length === 0) toast.dismiss(DATABASE);
}

export const randomId = (): string => hexOf(crypto.getRandomValues(new Uint8Array(6)));

export const isEqual = (one: unknown, other: unknown): boolean =>
  one === other || JSON.stringify(one) === JSON.stringify(other);

/** Returns a legacy entry, from its copy if localStorage was emptied. The entry is left as it is. */
async function readLegacyEntry(key: string): Promise<unknown> {
  const entry = readStored(key, z.unknown());
  const copy = await legacyCopies.read(key);
  if (entry === undefined || isEqual(entry, copy)) return copy;

  return legacyCopies.update(key, () => entry).catch(() => entry); // the next start tries again
}

/** Copies what earlier releases wrote, including the documents that this visit will not open. Never rejects. */
export async function copyLegacyWork(): Promise<void> {
  const keys = Object.values(LEGACY_KEYS).flat();
  await Promise.all(keys.filter((key) => readStored(key, z.unknown()) !== undefined).map(readLegacyEntry));
}

export interface DocumentKind<T> extends RecordKind<T> {
  readonly empty: T;
  /**
   * Applies the change from `base` to `changed` to the stored value. Returns undefined if they conflict: `changed` then
   * wins, and the stored value is kept for `offerDisplaced`.
   */
  merge(stored: T, changed: T, base: T): T | undefined;
  /** Combines the legacy entries, if there are several. */
  fromLegacy?(entries: readonly unknown[]): unknown;
  /** Reads an earlier release's value, if it is not in localStorage. It is called once in a visit. Never rejects. */
  readLegacy?(): Promise<unknown>;
  /** Replaces `readLegacy` in an heir's document. It is called at every sync, because the inherited work can change. */
  readInherited?(): Promise<T | undefined>;
  /** If set, a tab keeps showing its own value once it has loaded. */
  readonly isPerTab?: boolean;
  /** Whether the value is the user's own work, for which the page asks for persistent storage. Default: it is. */
  isOwnWork?(value: T): boolean;
}

interface Change<T> {
  readonly id: string;
  readonly base: T;
  readonly value: T;
  /** A value to add to the displaced ones. */
  readonly kept?: T | undefined;
  /** A value to remove from them. */
  readonly dropped?: T | undefined;
}

const leftSchema = z.array(z.looseObject({ id: z.unknown() }));

const NO_RECORD = { applied: [], displaced: [] };

export class WorkDocument<T> {
  /** The value in this tab, which is `empty` until it has loaded. Change it with `set`. */
  readonly useValue;
  private readonly kind: DocumentKind<T>;
  private readonly records;
  private readonly changeSchema: z.ZodType<Change<T>>;
  /** The localStorage entry for the changes of a closing page, which cannot wait for a transaction. */
  private readonly pendingKey: string;
  /** The localStorage entry whose `storage` event notifies the other tabs of a save. */
  private readonly savedKey: string;
  /** The latest valid value of this tab, as the schema normalises it. */
  private base: T;
  private record: DocumentRecord<T> = NO_RECORD;
  private pending: readonly Change<T>[] = [];
  /** The pending changes that are in a transaction. */
  private saving: readonly Change<T>[] = [];
  /** The pending changes that are in localStorage. */
  private left: readonly Change<T>[] = [];
  /** Whether pending changes did not fit into localStorage, and the page says so. */
  private isWarning = false;
  private lastSync = Promise.resolve();
  private isSyncQueued = false;
  private loading: Promise<void> | undefined;
  private hasLoaded = false;
  /** The legacy or inherited value, until it is saved in the record. */
  private legacy: T | undefined;
  /** The record's displaced values, after the pending changes. */
  private displaced: readonly T[] = [];
  /** The latest change, if it came from `set`. */
  private lastEdit: Change<T> | undefined;
  /** What to call the document when offering a displaced value. */
  private label: string | undefined;
  /** The id of the notification that offers it. */
  private question: string | undefined;

  constructor(kind: DocumentKind<T>) {
    const { schema, empty, name } = kind;
    const optional = schema.optional().catch(undefined);

    this.kind = kind;
    this.base = empty;
    this.useValue = create<T>()(() => empty);
    this.records = new WorkRecords(kind, (record, later) => this.combined(record, later));
    this.changeSchema = z.object({ id: z.string(), base: schema, value: schema, kept: optional, dropped: optional });
    this.pendingKey = `ringside.pending/${name}`;
    this.savedKey = `ringside.saved/${name}`;
  }

  get value(): T {
    return this.useValue.getState();
  }

  /** Resolves when the stored value is in memory, or storage has failed. Never rejects. */
  load(): Promise<void> {
    this.loading ??= this.start();
    return this.loading;
  }

  /** Saves what is pending, and resolves to the value with the changes of all tabs. Never rejects. */
  async refresh(): Promise<T> {
    await (this.loading === undefined ? this.load() : this.sync());
    return this.value;
  }

  /** Merges in a value from elsewhere, such as a file. If the two conflict, the present one is displaced. */
  async add(given: T): Promise<void> {
    const { empty, merge, schema } = this.kind;
    const value = schema.safeParse(given).data ?? empty; // an invalid value would make the record unreadable
    if (isEqual(value, empty) || isEqual(value, this.base)) return;

    this.change({ id: randomId(), base: empty, value }, merge(this.base, value, empty) ?? value);
    await this.lastSync;
  }

  /** Whether `offerDisplaced` has anything to offer. */
  get hasOtherVersions(): boolean {
    return this.displaced.length > 0;
  }

  /** Shows the value at once, and saves it if it is valid: one mistyped number must not make a draft unreadable. */
  set(shown: T): void {
    const value = this.kind.schema.safeParse(shown).data;
    if (value === undefined || isEqual(value, this.base)) {
      this.useValue.setState(shown, true);
      return;
    }

    // Changes that have not left this tab's memory are joined, so that typing does not queue one for each key.
    const last = this.pending.at(-1);
    const isWaiting = last !== undefined && !this.saving.includes(last) && !this.left.includes(last);
    const joins = isWaiting && last === this.lastEdit && last.value === this.base;
    if (joins) this.pending = this.pending.slice(0, -1);

    this.lastEdit = { id: randomId(), base: joins ? last.base : this.base, value };
    this.change(this.lastEdit, value, shown);
  }

  /** From now on, asks which version to keep after a conflict. `label` completes "Your …"; undefined stops asking. */
  offerDisplaced(label: string | undefined): void {
    this.label = label;
    if (this.question !== undefined) toast.dismiss(this.question);
    const [other, ...more] = this.displaced;
    if (label === undefined || other === undefined) return;

    const choose = (value: T, kept?: T): void =>
      this.change({ id: randomId(), base: this.base, value, kept, dropped: other }, value);
    const count = more.length === 0 ? 'two' : more.length + 2;
    this.question = randomId();
    ask(this.question, `Your ${label} has ${count} versions`, 'It was also changed in another tab, visit or file.', [
      { label: 'Decide later' },
      { label: 'Show the other', choose: () => choose(other, this.base) },
      { label: 'Delete the other', choose: () => choose(this.base) },
    ]);
  }

  private change(change: Change<T>, result: T, shown = result): void {
    this.pending = [...this.pending, change].slice(-MAX_CHANGES);
    this.base = result;
    if (HAS_STORAGE) window.addEventListener('beforeunload', this.askIfUnsaved);
    if (this.kind.isOwnWork?.(result) ?? true) requestPersistence();
    void this.refresh();
    this.useValue.setState(shown, true);
  }

  private start(): Promise<void> {
    if (!HAS_STORAGE) return Promise.resolve();

    const keys = [this.savedKey, this.pendingKey];
    window.addEventListener('storage', ({ key, newValue }) => {
      if (newValue !== null && keys.includes(key ?? '')) void this.sync();
    });
    onPageHidden(() => this.leavePending());
    return this.sync();
  }

  /** Copies the pending changes to localStorage, because the page may close before their transaction ends. */
  private leavePending(): void {
    if (this.pending.length === 0) return;

    this.left = this.pending;
    this.setWarning(!this.replaceLeftChanges(this.pending, this.pending));
    void this.sync();
  }

  /** Listens while changes are pending. When the page is hidden, it is too late to keep it open. */
  private readonly askIfUnsaved = (event: Event): void => {
    this.leavePending();
    if (this.isWarning) event.preventDefault();
  };

  private setWarning(isWarning: boolean): void {
    if (isWarning === this.isWarning) return;

    this.isWarning = isWarning;
    if (isWarning) toast.error(NOT_SAVED_YET, { id: this.pendingKey, duration: Number.POSITIVE_INFINITY });
    else toast.dismiss(this.pendingKey);
  }

  /** Returns the changes that hidden or closed tabs have left in localStorage, apart from those of a newer release. */
  private leftChanges(): readonly Change<T>[] {
    return (readStored(this.pendingKey, leftSchema) ?? []).flatMap((left) => {
      const change = this.changeSchema.safeParse(left).data;
      return change !== undefined && isKeptIn(left, change) ? [change] : [];
    });
  }

  /** Returns false if localStorage is full or blocked. */
  private replaceLeftChanges(removed: readonly Change<T>[], added: readonly Change<T>[]): boolean {
    const left = readStored(this.pendingKey, leftSchema) ?? [];
    const changes = [...left.filter(({ id }) => !removed.some((each) => each.id === id)), ...added];
    return writeStored(this.pendingKey, changes.length === 0 ? undefined : changes.slice(-MAX_CHANGES));
  }

  /** Saves the pending changes and shows those of other tabs. Calls run one at a time. */
  private sync(): Promise<void> {
    if (!HAS_STORAGE || this.isSyncQueued) return this.lastSync;

    this.isSyncQueued = true;
    this.lastSync = this.lastSync.then(async () => {
      this.isSyncQueued = false; // a later notification may be of a save that these reads miss
      const [stored = this.record, legacy] = await Promise.all([this.records.read(), this.readLegacy()]);
      const changes = [...this.leftChanges(), ...this.pending];
      const update = (record: DocumentRecord<T> = NO_RECORD): DocumentRecord<T> =>
        this.withChanges(this.withLegacy(record, legacy), changes);

      this.record = stored;
      const isDue = changes.length > 0 || update(stored) !== stored;
      const isSaved = !isDue || (await this.save(changes, update));
      reportSave(this, !isSaved && changes.length > 0);
      if (!isSaved || this.pending.length === 0) this.setWarning(false); // a failed save has its own message
      if (this.pending.length === 0) window.removeEventListener('beforeunload', this.askIfUnsaved);
      this.legacy = isSaved ? undefined : legacy;
      this.show(this.withChanges(this.withLegacy(this.record, legacy), [...this.leftChanges(), ...this.pending]));
    });
    return this.lastSync;
  }

  /** Resolves to false after a failure. The changes stay pending, and the next sync tries again. */
  private async save(changes: readonly Change<T>[], update: (record?: DocumentRecord<T>) => DocumentRecord<T>) {
    this.saving = changes;
    try {
      this.record = await this.records.update(update);
      this.pending = this.pending.filter((change) => !changes.includes(change));
      this.replaceLeftChanges(changes, []);
      writeStored(this.savedKey, randomId());
      for (const failed of useFailedSaves.getState()) if (failed !== this) void failed.refresh(); // there is room again
      return true;
    } catch {
      return false;
    } finally {
      this.saving = [];
    }
  }

  private show({ value, displaced }: DocumentRecord<T>): void {
    if (!isEqual(displaced, this.displaced)) {
      this.displaced = displaced;
      this.offerDisplaced(this.label);
    }

    const follows = !this.hasLoaded || !this.kind.isPerTab;
    this.hasLoaded = true;
    if (!follows || value === undefined || isEqual(value, this.base)) return;

    this.base = value;
    this.useValue.setState(value, true);
  }

  private async readLegacy(): Promise<T | undefined> {
    const { name, schema, readInherited, readLegacy, fromLegacy = ([only]) => only } = this.kind;
    if (readInherited !== undefined) return schema.optional().safeParse(await readInherited()).data;
    if (this.hasLoaded) return this.legacy;
    if (readLegacy !== undefined) return schema.optional().safeParse(await readLegacy()).data;

    const entries = await Promise.all((LEGACY_KEYS[name] ?? []).map(readLegacyEntry));
    return entries.some((entry) => entry !== undefined) ? schema.safeParse(fromLegacy(entries)).data : undefined;
  }

  private withLegacy(record: DocumentRecord<T>, legacy: T | undefined): DocumentRecord<T> {
    if (legacy === undefined || isEqual(legacy, record.legacy)) return record;
    return { ...this.merged(record, legacy, record.legacy ?? this.kind.empty), legacy };
  }

  private withChanges(before: DocumentRecord<T>, changes: readonly Change<T>[]): DocumentRecord<T> {
    let record = before;
    for (const { id, value, base, kept, dropped } of changes) {
      if (record.applied.includes(id)) continue;

      const merged = isEqual(value, base) ? record : this.merged(record, value, base);
      const others = merged.displaced.filter((other) => !isEqual(other, dropped) && !isEqual(other, kept));
      const displaced = kept === undefined ? others : [...others, kept];
      record = { ...merged, displaced, applied: [...record.applied, id].slice(-MAX_CHANGES) };
    }
    return record;
  }

  /** Adds the work that was saved separately while `record` could not be read. */
  private combined(record: DocumentRecord<T>, later: DocumentRecord<T>): DocumentRecord<T> {
    const merged = later.value === undefined ? record : this.merged(record, later.value, this.kind.empty);
    return {
      ...merged,
      applied: [...record.applied, ...later.applied].slice(-MAX_CHANGES),
      displaced: [...merged.displaced, ...later.displaced].slice(0, MAX_DISPLACED),
    };
  }

  private merged(record: DocumentRecord<T>, changed: T, base: T): DocumentRecord<T> {
    const { value: stored, displaced } = record;
    if (stored === undefined || isEqual(stored, changed)) return { ...record, value: changed };

    const value = this.kind.merge(stored, changed, base);
    if (value !== undefined) return { ...record, value };

    const others = displaced.filter((other) => !isEqual(other, stored) && !isEqual(other, changed));
    return { ...record, value: changed, displaced: [stored, ...others].slice(0, MAX_DISPLACED) };
  }
}
