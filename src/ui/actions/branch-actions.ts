// Actions that branch a new run from the displayed one.
import { type LabTime, labTime } from '../../base/ids';
import { LabError, thrownMessage } from '../../base/lab-error';
import { truncateEnd } from '../../base/text/truncate';
import type { ObservableLab } from '../../lab/api/lab-api';
import type { Run } from '../../lab/runs/run-file';
import { withChunkRetry } from '../browser/chunk-retry';
import { toast } from '../browser/toast';
import { clockText } from '../format/numbers';
import { holdClock, playbackOf, startPlaying } from '../playback/store';
import { type OpenRunOptions, openRun } from '../state/open-run';
import { labOf, NOTHING_SAFE, shownRun, useRuns } from '../state/runs';
import { openDialog, useUiStore } from '../state/ui-store';

interface BranchOptions extends Pick<OpenRunOptions, 'name' | 'executor' | 'isUndo' | 'safeCommands'> {
  /** The index of the first command to leave out. By default, the branch ends at the displayed time. */
  readonly before?: number;
}

const MAX_NAMED_CHARACTERS = 48;
const CONTINUED = ' (continued)';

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

/** Continues in a branch that lacks the command at index `before`, and all later ones. Resolves to its lab, if it opened. */
export async function continueBefore(lab: ObservableLab, before: number): Promise<ObservableLab | undefined> {
  const { speed } = lab.status();
  // The name becomes the title of links and slides, so it does not quote the mistake.
  const parent = shownRun(useRuns.getState())?.name ?? 'My run';
  const name = parent.endsWith(CONTINUED) ? parent : parent + CONTINUED;
  const isPlaying = playbackOf(lab).state.clock.choice === 'playing';

  const release = holdClock(lab, 'opening'); // playing on would slow the replay down
  // It is saved at once, so that a new tab can offer it.
  const isOpen = await openBranch(lab, { before, name, isUndo: true, safeCommands: NOTHING_SAFE }).finally(release);
  const branch = isOpen ? labOf(useRuns.getState().shown) : undefined;
  if (!isPlaying || branch === undefined) return branch;

  // The branch opens paused. It now plays, or with Wait between actions, waits for the next action.
  playbackOf(branch).dispatch({ kind: 'SetSpeed', speed });
  playbackOf(branch).dispatch({ kind: 'Restore', saved: { speed, isPaused: true, isAutoPaused: true } });
  return branch;
}

async function openBranch(lab: ObservableLab, { before, ...options }: BranchOptions): Promise<boolean> {
  const { viewPosition } = useUiStore.getState();
  const shownAt = viewPosition === 'live' ? lab.now() : viewPosition.at;
  const at = before === undefined ? shownAt : momentBefore(lab, before);
  const { shown } = useRuns.getState();

  try {
    const [{ branchOf }, { commandText }] = await withChunkRetry(() =>
      Promise.all([import('../../lab/runs/branch'), import('../../lab/runs/command-text')]),
    );
    const whole = await branchOf(lab, at);
    const run: Run = { ...whole, commands: whole.commands.slice(0, before) };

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

/** In a paused lab, earlier commands can have the same time as the one at `index`. */
function momentBefore(lab: ObservableLab, index: number): LabTime {
  const log = lab.commandLog();
  return labTime(
    Math.max(log[index - 1]?.at ?? 0, (log[index]?.at ?? 0) - 1, lab.trace.eventAt(lab.trace.sessionStart)?.at ?? 0),
  );
}

function showBranchError(thrown: unknown): void {
  const isOver = thrown instanceof LabError && thrown.code === 'run-goes-on';
  const newCluster = { label: 'New cluster…', onClick: () => openDialog('new-cluster') };
  toast.error(thrownMessage(thrown), isOver ? { action: newCluster } : {});
}
