// Stores the user's saved runs, as run file text, in an IndexedDB database separate from all clusters. Each call opens
// and closes the database so that tabs never block each other.
import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb';
import { z } from 'zod';
import type { ErrorCode } from '#base/error-code.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { realClock } from '../../cluster/wall-clock';
import { parseRun, type Run, serialiseRun } from './run-file';
import { type ThumbnailData, thumbnailSchema } from './run-thumbnail';

const DATABASE = 'ringside-runs';
const VERSION = 1;

interface RunsSchema extends DBSchema {
  /** Metadata for the list of runs. */
  about: { key: number; value: unknown };
  text: { key: number; value: string };
}

const aboutSchema = z.object({
  name: z.string(),
  /** When the run was saved, in ms since 1970. */
  savedAt: z.number(),
  /** The run's end, in µs of lab time. */
  until: z.number().min(0),
  /** Thumbnail data; undefined if missing or corrupt. */
  sketch: thumbnailSchema.optional().catch(undefined),
  /** Set if the page saved the run by itself. Only such a record is ever updated. */
  isAutomatic: z.boolean().optional(),
  /** Set for the state from before an Undo. Only such a record is ever deleted to make room. */
  isBeforeUndo: z.boolean().optional(),
});

export interface SavedRun {
  readonly id: number;
  /** Undefined if the metadata is corrupt. The run itself may still be intact. */
  readonly about: z.output<typeof aboutSchema> | undefined;
}

/** Lists saved runs, newest first. All functions in this module reject with a LabError that suggests a remedy. */
export const listSavedRuns = (): Promise<readonly SavedRun[]> =>
  withRunsDatabase(async (runs) => {
    const stored = runs.transaction('about').store;
    const [ids, all] = await Promise.all([stored.getAllKeys(), stored.getAll()]);
    const saved = ids.map((id, i) => ({ id, about: aboutSchema.safeParse(all[i]).data })).reverse();
    const savedAt = ({ about }: SavedRun): number => about?.savedAt ?? Number.MAX_SAFE_INTEGER;
    return saved.sort((a, b) => savedAt(b) - savedAt(a));
  });

export const saveRun = (run: Run, sketch: ThumbnailData): Promise<void> =>
  withRunsDatabase(async (runs) => {
    const saving = runs.transaction(['about', 'text'], 'readwrite', { durability: 'strict' });
    await Promise.all([addRun(saving, run, sketch), saving.done]);
  });

const MAX_BEFORE_UNDO = 10;

/** Saves the state from before an Undo. Beyond MAX_BEFORE_UNDO of those, the oldest are deleted. */
export const saveRunBeforeUndo = (run: Run, sketch: ThumbnailData): Promise<void> =>
  withRunsDatabase(async (runs) => {
    const saving = runs.transaction(['about', 'text'], 'readwrite', { durability: 'strict' });
    const abouts = saving.objectStore('about');

    const writeRun = async (): Promise<void> => {
      await addRun(saving, run, sketch, { isBeforeUndo: true });
      const [ids, all] = await Promise.all([abouts.getAllKeys(), abouts.getAll()]);
      const states = ids.filter((_, i) => aboutSchema.safeParse(all[i]).data?.isBeforeUndo);
      for (const id of states.slice(0, -MAX_BEFORE_UNDO))
        await Promise.all([abouts.delete(id), saving.objectStore('text').delete(id)]);
    };
    await Promise.all([writeRun(), saving.done]);
  });

type RunsTransaction = IDBPTransaction<RunsSchema, ('about' | 'text')[], 'readwrite'>;

async function addRun(saving: RunsTransaction, run: Run, sketch: ThumbnailData, marks = {}): Promise<void> {
  const about = { name: run.name ?? '', savedAt: realClock.epochMs(), until: sketch.until, sketch, ...marks };
  const id = await saving.objectStore('about').add(about);
  await saving.objectStore('text').add(serialiseRun(run), id);
}

/** One version of an automatic record. Once it has been changed, by another tab for example, it is not overwritten. */
export interface AutosaveRecord {
  readonly id: number;
  readonly savedAt: number;
}

/** Updates the automatic record `last`, or else adds one. It deletes none: if storage is full, it rejects with `no-room`. */
export const autosaveRun = (run: Run, sketch: ThumbnailData, last?: AutosaveRecord): Promise<AutosaveRecord> =>
  withRunsDatabase(async (runs) => {
    const text = serialiseRun(run);
    const saving = runs.transaction(['about', 'text'], 'readwrite', { durability: 'strict' });
    const abouts = saving.objectStore('about');

    const writeRun = async (): Promise<AutosaveRecord> => {
      const stored = last && aboutSchema.safeParse(await abouts.get(last.id)).data;
      const own = stored?.isAutomatic && stored.savedAt === last?.savedAt ? last : undefined;

      const savedAt = Math.max(realClock.epochMs(), (own?.savedAt ?? 0) + 1);
      const about = { name: run.name ?? '', savedAt, until: sketch.until, sketch, isAutomatic: true };
      const id = await abouts.put(about, own?.id);
      await saving.objectStore('text').put(text, id);
      return { id, savedAt };
    };
    const [record] = await Promise.all([writeRun(), saving.done]);
    return record;
  });

/** A run that the user has named here is theirs, so an automatic record becomes an ordinary one. */
export const renameSavedRun = (id: number, name: string): Promise<void> =>
  withRunsDatabase(async (runs) => {
    const saving = runs.transaction('about', 'readwrite', { durability: 'strict' });
    const rename = async (): Promise<void> => {
      const about: unknown = await saving.store.get(id);
      if (typeof about === 'object')
        await saving.store.put({ ...about, name, isAutomatic: false, isBeforeUndo: false }, id);
    };
    await Promise.all([rename(), saving.done]);
  });

/** Returns the run file's text without validating it. */
export const savedRunText = (id: number): Promise<string> =>
  withRunsDatabase(async (runs) => {
    const text = await runs.get('text', id);
    if (text === undefined) throw new LabError('gone', 'This run is no longer here: another tab has deleted it.');
    return text;
  });

/** Rejects with LabError `bad-run` if the saved run is corrupt. */
export const loadSavedRun = async (id: number): Promise<Run> => parseRun(await savedRunText(id));

/** Returns a function that undoes the deletion. */
export const deleteSavedRun = (id: number): Promise<() => Promise<void>> =>
  withRunsDatabase(async (runs) => {
    const [about, text] = await Promise.all([runs.get('about', id), runs.get('text', id)]);
    const deleting = runs.transaction(['about', 'text'], 'readwrite');
    await Promise.all([
      deleting.objectStore('about').delete(id),
      deleting.objectStore('text').delete(id),
      deleting.done,
    ]);
    return () =>
      withRunsDatabase(async (again) => {
        const saving = again.transaction(['about', 'text'], 'readwrite', { durability: 'strict' });
        await Promise.all([
          saving.objectStore('about').put(about, id),
          ...(text === undefined ? [] : [saving.objectStore('text').put(text, id)]),
          saving.done,
        ]);
      });
  });

async function withRunsDatabase<Result>(act: (runs: IDBPDatabase<RunsSchema>) => Promise<Result>): Promise<Result> {
  let runs: IDBPDatabase<RunsSchema> | undefined;
  try {
    runs = await openDB<RunsSchema>(DATABASE, VERSION, {
      upgrade(database) {
        database.createObjectStore('about', { autoIncrement: true });
        database.createObjectStore('text');
      },
    });
    return await act(runs);
  } catch (thrown) {
    throw thrown instanceof LabError ? thrown : storageError(thrown);
  } finally {
    runs?.close();
  }
}

function storageError(thrown: unknown): LabError {
  const name = thrown instanceof Error || thrown instanceof DOMException ? thrown.name : '';
  const error = (code: ErrorCode, message: string): LabError => new LabError(code, message, { cause: thrown });
  if (name === 'QuotaExceededError')
    return error(
      'no-room',
      'This browser has no room left for the run: download it as a file, or delete runs that you no longer need.',
    );
  if (name === 'VersionError')
    return error(
      'newer-runs',
      'The runs in this browser were saved by a newer version of Ringside. Reload the page to update.',
    );
  return error(
    'no-saved-runs',
    `This browser cannot save runs (${thrownMessage(thrown)}). Download them as files instead.`,
  );
}
