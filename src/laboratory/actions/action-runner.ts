// Runs the user's actions on the cluster, each in its turn.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { isRepairPending, MAX_REPAIR_US } from '#simulator/trace/facts/pending-repair.ts';
import { isCancellation } from '../browser/chunk-retry';
import { showError, toast } from '../browser/toast';
import { type Task, useGuidance } from '../guidance/guidance';
import type { Turn } from '../playback/playback';
import { playbackOf } from '../playback/store';
import { asOneAction, noteBeginning, useUndoState } from '../state/action-history';
import { isOpeningOtherRun, useRuns } from '../state/runs';
import { makeChoice, useUiStore } from '../state/ui-store';
import { REWINDING } from './undo-choice';

/**
 * Shows errors as toasts. Resolves to undefined if the action fails, or if it is skipped because the user is viewing
 * history or opening another run. A string names a fault or another change. Without a `turn`, the action does not wait.
 */
export type ActionRunner = <T>(act: () => Promise<T>, turn?: Turn | string) => Promise<T | undefined>;

/** Whether the user can change the cluster at present. If not, says why. */
export function mayAct(onViewingHistory: () => void): boolean {
  if (useUiStore.getState().viewPosition !== 'live') onViewingHistory();
  else if (useUndoState.getState().isRewinding) toast(REWINDING, { id: 'opening' });
  else if (isOpeningOtherRun(useRuns.getState()))
    toast('A run is opening. Try again when it is displayed.', { id: 'opening' });
  else return true;
  return false;
}

/** Calls `act` in its turn, and records its commands as one action for Undo. Rejects like `PlaybackRunner.act`. */
export function actInTurn<T>(lab: ObservableLab, turn: Turn, act: () => Promise<T>): Promise<T> {
  const isNamedByCommand = turn.kind === 'request' || turn.name === '';
  const start = () => (isNamedByCommand ? act() : asOneAction(lab, turn.name, act));
  return playbackOf(lab).act(turn, () => noteBeginning(lab, start()));
}

export const createActionRunner =
  (lab: ObservableLab, onViewingHistory: () => void): ActionRunner =>
  async (act, given = { kind: 'immediate', name: '' }) => {
    if (!mayAct(onViewingHistory)) return undefined;
    makeChoice(); // a shared run goes on in the view on display

    const turn: Turn = typeof given === 'string' ? { kind: 'change', name: given } : given;
    const { task } = useGuidance.getState();
    const skipsRepair = task?.actsBeforeRepair === true;
    const start = async () => {
      const marginUs = task === undefined || turn.kind === 'immediate' ? 0 : replayMarginUs(lab, task);
      if (marginUs > 0) await lab.runFor(marginUs / 1000);
      return act();
    };

    const wasOpen = lab.status().phase === 'open';
    try {
      return await actInTurn(lab, { ...turn, skipsRepair }, start);
    } catch (thrown) {
      const closedMeanwhile = wasOpen && lab.status().phase === 'closed'; // then the error no longer matters
      if (!closedMeanwhile && !isCancellation(thrown) && !useUndoState.getState().isRewinding) showError(thrown);
      return undefined;
    }
  };

const REQUEST_MARGIN_US = 500_000;

/**
 * A task's commands are replayed at their times with other message delays, where a request or a repair can take longer.
 * Returns the lab time to skip so that the next command follows them there too, unless the user means to race.
 */
function replayMarginUs(lab: ObservableLab, { begins, actsBeforeRepair }: Task): number {
  if (playbackOf(lab).state.clock.choice !== 'playing') return 0;

  const followsRepair = !actsBeforeRepair && !isRepairPending(lab.trace.latest(), lab.now());
  const last = lab.commandLog().at(-1);
  if (last === undefined || last.at < begins) return 0;

  const { kind } = last.command;
  if (kind === 'Request') return last.at + REQUEST_MARGIN_US - lab.now();
  return followsRepair && ['Heal', 'Start', 'ResumeNode'].includes(kind) ? last.at + MAX_REPAIR_US - lab.now() : 0;
}
