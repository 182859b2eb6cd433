// Actions that branch a new run from the displayed one.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { truncateEnd } from '#base/text/truncate.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { toast } from '../browser/toast';
import { clockText } from '../format/numbers';
import { playbackOf, startPlaying } from '../playback/store';
import { type OpenRunOptions, openRun } from '../state/open-run';
import { labOf, useRuns } from '../state/runs';
import { makeChoice, openDialog, useUiStore } from '../state/ui-store';

const MAX_NAMED_CHARACTERS = 48;

export const branchActions = (lab: ObservableLab) => ({
  branchHere: async () => void (await openBranch(lab, {})),
  /** Branches the run onto the in-process executor and resumes it there. The trace is the same as on Web Workers. */
  async continueAsSimulation() {
    const { speed } = lab.status();
    playbackOf(lab).dispatch({ kind: 'Pause' });
    if (await openBranch(lab, { name: 'Simulation', executor: 'in-process' }))
      startPlaying(labOf(useRuns.getState().shown), speed);
  },
});

export async function openBranch(
  lab: ObservableLab,
  options: Pick<OpenRunOptions, 'name' | 'executor'>,
): Promise<boolean> {
  const { viewPosition } = useUiStore.getState();
  const at = viewPosition === 'live' ? lab.now() : viewPosition.at;
  const { shown } = useRuns.getState();
  makeChoice(); // the branch goes on in the view on display

  try {
    const { branchOf } = await withChunkRetry(() => import('#simulator/lab/runs/branch.ts'));
    const run = await branchOf(lab, at);

    // People remember what they did, and not when.
    const landmark = run.commands.at(-1);
    const action = landmark && truncateEnd(commandText(landmark.command), MAX_NAMED_CHARACTERS);
    const name = action ? `Branch after: ${action}` : `Branch at ${clockText(at)}`;

    return await openRun(run, { name, ...options, fork: { run: shown, at } });
  } catch (thrown) {
    showBranchError(thrown);
    return false;
  }
}

function showBranchError(thrown: unknown): void {
  const isOver = thrown instanceof LabError && thrown.code === 'run-goes-on';
  const newCluster = { label: 'New cluster…', onClick: () => openDialog('new-cluster') };
  toast.error(thrownMessage(thrown), isOver ? { action: newCluster } : {});
}
