// In earlier releases, the Undo of a write went on in a branch, which a new tab offered. Offers that branch a last time.
import { z } from 'zod';
import { listSavedRuns } from '../../../../lab/runs/saved-runs';
import { readStored, writeStored } from '../../../browser/local-storage';
import { toast } from '../../../browser/toast';
import { shownRun, useRuns, waitFor } from '../../../state/runs';
import { openSavedRun } from './close-and-reopen';

const STORAGE_KEY = 'ringside.undo-branch';

/** Never rejects. */
export async function offerEarlierUndoBranch(): Promise<void> {
  const id = readStored(STORAGE_KEY, z.int().nullable());
  if (id === undefined || id === null) return;

  const saved = (await listSavedRuns().catch(() => [])).find((each) => each.id === id);
  await waitFor(useRuns, () => useRuns.getState().mainLab);
  const runs = useRuns.getState();
  if (saved === undefined || (runs.opening ?? shownRun(runs)) !== undefined) return;

  writeStored(STORAGE_KEY, null);
  toast('After an Undo, you last worked in a branch.', {
    description: 'This is your cluster, which still has the write that you undid. The branch stays under Runs.',
    duration: Number.POSITIVE_INFINITY,
    closeButton: true,
    action: { label: 'Reopen the branch', onClick: () => void openSavedRun(saved) },
  });
}
