// Actions that branch a new run from the displayed time.

import { labTime } from '../../base/ids';
import { LabError, thrownMessage } from '../../base/lab-error';
import type { ObservableLab } from '../../lab/api/lab-api';
import type { branchOf } from '../../lab/runs/branch';
import { withChunkRetry } from '../browser/chunk-retry';
import { toast } from '../browser/toast';
import { clockText } from '../format/numbers';
import { describeSettingsDiff } from '../format/settings-summary';
import { labOf, type OpenRunOptions, openRun, useRuns } from '../state/runs';
import { openDialog, useUiStore } from '../state/ui-store';

/** A branch with different settings diverges at time zero. */
const BEGINNING = labTime(0);

type Changes = Parameters<typeof branchOf>[2];

export function branchActions(lab: ObservableLab) {
  const branch = async (changes: Changes, name?: string, options: OpenRunOptions = {}): Promise<boolean> => {
    const { viewPosition } = useUiStore.getState();
    const at = viewPosition === 'live' ? lab.now() : viewPosition.at;
    const { shown } = useRuns.getState();
    try {
      const { branchOf } = await withChunkRetry(() => import('../../lab/runs/branch'));
      const run = await branchOf(lab, at, changes);
      const settingsDiffer = describeSettingsDiff(lab.config, run.settings) !== '';
      return await openRun(run, {
        ...options,
        name: name ?? `from ${clockText(at)}`,
        fork: { run: shown, at: settingsDiffer ? BEGINNING : at },
      });
    } catch (thrown) {
      showBranchError(thrown);
      return false;
    }
  };
  return {
    branchHere: async () => void (await branch({})),
    /** Replays the same commands from the start to the displayed time, with changed settings. */
    branchWith: async (changes: Changes, name: string) => void (await branch(changes, name)),
    /** Branches in process from the present, and keeps playing. The trace is the same as on workers. */
    async continueAsSimulation() {
      const { speed } = lab.status();
      await lab.pause();
      if (!(await branch({}, 'Simulation', { executor: 'in-process' }))) return;
      const simulation = labOf(useRuns.getState().shown);
      await simulation?.speed(speed);
      await simulation?.play();
    },
  };
}

function showBranchError(thrown: unknown): void {
  const isOver = thrown instanceof LabError && thrown.code === 'run-goes-on';
  const newCluster = { label: 'New cluster…', onClick: () => openDialog('new-cluster') };
  toast.error(thrownMessage(thrown), isOver ? { action: newCluster } : {});
}
