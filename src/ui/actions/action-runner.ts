// Runs the user's actions on the cluster, each in its turn.
import type { ObservableLab } from '../../lab/api/lab-api';
import { showError } from '../browser/toast';
import type { Turn } from '../playback/playback';
import { playbackOf } from '../playback/store';
import { shownExerciseOf } from '../session/session';
import { useSession } from '../session/store';
import { useUiStore } from '../state/ui-store';

/**
 * Shows errors as toasts. Resolves to undefined if the action fails, or if it is skipped because the user is viewing
 * history. A string names a fault or another change. Without a `turn`, the action does not wait.
 */
export type ActionRunner = <T>(act: () => Promise<T>, turn?: Turn | string) => Promise<T | undefined>;

export const createActionRunner =
  (lab: ObservableLab, onViewingHistory: () => void): ActionRunner =>
  async (act, given = { kind: 'immediate', name: '' }) => {
    if (useUiStore.getState().viewPosition !== 'live') {
      onViewingHistory();
      return undefined;
    }

    const turn: Turn = typeof given === 'string' ? { kind: 'change', name: given } : given;
    const skipsRepair = shownExerciseOf(useSession.getState())?.task.exercise.actsBeforeRepair === true;
    const wasOpen = lab.status().phase === 'open';
    try {
      return await playbackOf(lab).act({ ...turn, skipsRepair }, act);
    } catch (thrown) {
      const closedMeanwhile = wasOpen && lab.status().phase === 'closed'; // then the error no longer matters
      if (!closedMeanwhile) showError(thrown);
      return undefined;
    }
  };
