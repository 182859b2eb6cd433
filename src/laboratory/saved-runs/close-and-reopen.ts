// Closes runs without losing their commands, and opens them again.
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { serialiseRun } from '#simulator/lab/runs/run-file.ts';
import { loadSavedRun, type SavedRun } from '#simulator/lab/runs/saved-runs.ts';
import { saveJson } from '../browser/download';
import { ask } from '../browser/question-toast';
import { toast, withErrorToast } from '../browser/toast';
import { runFileName } from '../sharing/run-names-and-links';
import { openSharedRun } from '../sharing/shared-view-state';
import type { OpenRunOptions } from '../state/open-run';
import {
  checkRecords,
  closeRun,
  isSafeToClose,
  NOTHING_SAFE,
  type OpenRun,
  showRun,
  unsavedReason,
  useRuns,
} from '../state/runs';
import { resumableRun, saveNow } from './autosave';

const REOPEN_OFFER_MS = 15_000;

/** Closes the run, and offers to reopen it. Asks first if it has commands that could not be saved. */
export async function closeSafely(id: string): Promise<void> {
  const find = () => useRuns.getState().runs.find((each) => each.id === id);
  const close = (): void => {
    const run = find();
    if (run === undefined) return;
    offerReopen(run, `Closed “${run.name}”.`);
    closeRun(id);
  };

  await checkRecords();
  const closing = find();
  if (closing !== undefined) await saveNow(closing);

  const run = find();
  const reason = run && unsavedReason(run);
  if (run === undefined || reason === undefined) return close();

  const download = () => saveJson(serialiseRun(resumableRun(run)), runFileName(run.name));
  ask(`close ${id}`, `Close “${run.name}” without saving it?`, reason, [
    { label: 'Keep it open' },
    { label: 'Download file', choose: download },
    { label: 'Close anyway', choose: close },
  ]);
}

/** REQUIRES: the run is still open. */
export function offerReopen(closing: OpenRun, message: string): void {
  const run = resumableRun(closing);
  const { record, fork, lab } = closing;
  // A branch reopens without its parent.
  const safeCommands = fork !== undefined && record === undefined ? NOTHING_SAFE : closing.safeCommands;
  const isSaved = record !== undefined && isSafeToClose(closing);

  toast(message, {
    description: isSaved ? 'It is saved under Runs.' : undefined,
    duration: REOPEN_OFFER_MS,
    closeButton: true,
    action: {
      label: 'Reopen',
      onClick: () => void reopen(async () => run, { record, safeCommands, executor: lab.executor }),
    },
  });
}

/** An automatic record is continued. A run that the user saved stays as it is. */
export function openSavedRun({ id, about }: SavedRun): Promise<void> {
  const record = about?.isAutomatic ? { id, savedAt: about.savedAt } : undefined;
  return reopen(() => loadSavedRun(id), { record, ...(about && { name: about.name }) });
}

async function reopen(load: () => Promise<Run>, options: OpenRunOptions): Promise<void> {
  const open = useRuns.getState().runs.find(({ record }) => record !== undefined && record.id === options.record?.id);
  if (open !== undefined) return showRun(open.id);

  await withErrorToast(async () => openSharedRun(await load(), options));
}
