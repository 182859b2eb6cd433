// After the Undo of a write, the user works in a branch. A new tab opens the cluster, which still has that write, so it
// offers the branch.
import { z } from 'zod';
import { listSavedRuns } from '../../../../lab/runs/saved-runs';
import { readStored, writeStored } from '../../../browser/local-storage';
import { toast } from '../../../browser/toast';
import { ownRun, type Runs, shownRun, useRuns, waitFor } from '../../../state/runs';
import { openSavedRun } from './close-and-reopen';

const STORAGE_KEY = 'ringside.undo-branch';
const OFFER_TOAST = 'undo-branch';

/** The id of the saved run, or null once the user has gone on elsewhere. */
const storedSchema = z.int().nullable();

const savedBranch = (runs: Runs): number | undefined => (ownRun(runs)?.isUndo ? ownRun(runs)?.record?.id : undefined);

/** Remembers the branch in which the user works, from now on. */
export function rememberUndoBranch(): void {
  useRuns.subscribe((now, before) => {
    const id = savedBranch(now);
    if (id !== savedBranch(before)) writeStored(STORAGE_KEY, id ?? null);
  });
}

/** The offer stands until the user takes it, or acts in the cluster. Never rejects. */
export async function offerUndoBranch(): Promise<void> {
  const id = readStored(STORAGE_KEY, storedSchema);
  if (id === undefined || id === null) return;

  const saved = (await listSavedRuns().catch(() => [])).find((each) => each.id === id);
  const mainLab = await waitFor(useRuns, () => useRuns.getState().mainLab);
  const runs = useRuns.getState();
  if (saved === undefined || (runs.opening ?? shownRun(runs)) !== undefined) return;

  toast('After an Undo, you last worked in a branch.', {
    id: OFFER_TOAST,
    description: 'This is your cluster, which still has the write that you undid.',
    duration: Number.POSITIVE_INFINITY,
    closeButton: true,
    action: { label: 'Reopen the branch', onClick: () => void openSavedRun(saved, { isUndo: true }) },
  });

  const commands = mainLab.commandLog().length;
  const unsubscribe = mainLab.on('events', () => {
    if (mainLab.commandLog().length === commands) return;

    unsubscribe();
    toast.dismiss(OFFER_TOAST);
    if (savedBranch(useRuns.getState()) === undefined) writeStored(STORAGE_KEY, null);
  });
}
