// Keeps every branch or opened run that has commands or a name of its own, or has lost its parent, among the saved runs.
import { addTime, labTime } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { buildThumbnail } from '#simulator/lab/runs/run-thumbnail.ts';
import { type AutosaveRecord, autosaveRun } from '#simulator/lab/runs/saved-runs.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { setUnsaved } from '../browser/unsaved-work';
import { keysOf, viewsOf } from '../sharing/view-log';
import { requestPersistence } from '../state/persistent-storage';
import {
  changeRun,
  checkRecords,
  hasUnsavedCommands,
  isRecordMissing,
  labOf,
  lastKeyOf,
  NOTHING_SAFE,
  type OpenRun,
  unsavedReason,
  useRuns,
} from '../state/runs';

/** After a save, the next one waits this many times as long as it took, so that a busy run spends little on saving. */
const REST_FACTOR = 2;
const MAX_REST_MS = 2000;

/** Returns the run as it is now. Unlike `captureRun`, this leaves the clock alone, so the result has no trace hash. */
export function snapshotRun({ source, name, lab, rest }: OpenRun): Run {
  if (rest !== undefined) return source;

  const commands = [...lab.commandLog()];
  const until = labTime(Math.max(lab.now(), addTime(commands.at(-1)?.at ?? labTime(0), 1)));
  const views = viewsOf(lab);
  const keys = keysOf(lab);
  const recorded = { ...(views.length > 1 && { views }), ...(keys && { keys }) };
  const shown = views.length > 1 || keys !== undefined ? { ...source.shown, ...recorded } : source.shown;
  return { ...source, name, shown, commands, until, trace: undefined };
}

/** Returns a snapshot that opens where the work stopped: at its end, in its last view, on its last key. */
export function resumableRun(open: OpenRun): Run {
  const run = snapshotRun(open);
  const { views, keys } = run.shown ?? {};
  const key = keys?.at(-1)?.key ?? lastKeyOf(run);
  const { stage, figure } = viewsOf(open.lab).at(-1) ?? {};
  return { ...run, shown: { key, stage, figure, views, keys } };
}

export const hasOwnCommands = (run: OpenRun): boolean => run.record !== undefined || hasUnsavedCommands(run);

/** The record of each run's latest save. Saves run one at a time, because each updates the record of the one before. */
const saves = new WeakMap<OpenRun['lab'], Promise<AutosaveRecord | undefined>>();

/** Saves the run if it has commands of its own. It may close as soon as this returns. Never rejects. */
export function saveNow(open: OpenRun): Promise<AutosaveRecord | undefined> {
  const previous = saves.get(open.lab) ?? Promise.resolve(open.record);
  if (!open.isAutosaved || !hasOwnCommands(open)) return previous;
  if (isRecordMissing(open) && !hasUnsavedCommands(open)) return previous; // only new work undoes a deletion

  requestPersistence();
  const run = resumableRun(open);
  const sketch = buildThumbnail(open.lab);
  const saving = previous.then(async (record) => {
    try {
      const saved = await autosaveRun(run, sketch, record);
      changeRun(open.id, { record: saved, saveError: undefined, safeCommands: run.commands.length });
      return saved;
    } catch (thrown) {
      changeRun(open.id, { saveError: thrownMessage(thrown) });
      return record;
    }
  });
  saves.set(open.lab, saving);
  return saving;
}

/** Saves the open runs from now on. */
export function startAutosave(): void {
  const requestSave = new WeakMap<OpenRun['lab'], () => void>();
  const follow = (runs: readonly OpenRun[], before: readonly OpenRun[]): void => {
    for (const run of runs) {
      if (run.isAutosaved && !requestSave.has(run.lab)) requestSave.set(run.lab, watchRun(run));

      const was = before.find(({ id }) => id === run.id);
      if (run.isAutosaved && was !== undefined && (was.name !== run.name || hasLostParent(run, was, before))) {
        changeRun(run.id, { safeCommands: NOTHING_SAFE });
        requestSave.get(run.lab)?.();
      }
      if (was === undefined && run.record !== undefined) void checkRecords();
    }
    for (const run of before) if (!runs.some(({ id }) => id === run.id) && hasUnsavedCommands(run)) void saveNow(run);

    setUnsaved(
      'runs',
      useRuns.getState().runs.some((run) => unsavedReason(run) !== undefined),
    );
  };

  follow(useRuns.getState().runs, []);
  useRuns.subscribe((now, before) => follow(now.runs, before.runs));
  window.addEventListener('focus', () => void checkRecords());
  onPageHidden(() => {
    for (const run of useRuns.getState().runs) if (hasUnsavedCommands(run)) void saveNow(run);
  });
}

/** Whether a branch without a record has just become the only copy of its parent's commands. */
function hasLostParent({ fork, record }: OpenRun, was: OpenRun, before: readonly OpenRun[]): boolean {
  if (record !== undefined || was.fork === undefined) return false;
  return fork === undefined || (labOf(fork.run) === undefined && before.some(({ id }) => id === fork.run));
}

/** A run that ended at its last command would reopen with that request still waiting. */
const answersUser = (event: LabEvent): boolean => event.kind === 'RequestAnswered' && !isLoadRequest(event.request);

/** Saves the run after each command and each response. Returns a function that requests another save. */
function watchRun({ id, lab, safeCommands }: OpenRun): () => void {
  let commands = safeCommands;
  let isDue = false;
  let isSaving = false;

  const requestSave = async (): Promise<void> => {
    isDue = true;
    if (isSaving) return;

    isSaving = true;
    while (isDue) {
      isDue = false;
      const run = useRuns.getState().runs.find((each) => each.id === id);
      if (run === undefined) return;

      const startMs = performance.now();
      await saveNow(run);
      await new Promise((resolve) =>
        setTimeout(resolve, Math.min(MAX_REST_MS, REST_FACTOR * (performance.now() - startMs))),
      );
    }
    isSaving = false;
  };

  const onUpdate = (events: readonly LabEvent[] = []): void => {
    const { length } = lab.commandLog();
    if (length > commands || events.some(answersUser)) void requestSave();
    commands = length;
  };
  lab.on('events', onUpdate);
  lab.on('status', () => onUpdate());
  onUpdate();
  return () => void requestSave();
}
