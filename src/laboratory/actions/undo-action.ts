// The actions Undo and Redo. rewind.ts, which loads on demand, does their work.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { showError } from '../browser/toast';
import { actionText } from '../playback/queue';
import { playbackOf } from '../playback/store';
import { finishImports } from '../state/importing';
import { labOf, useRuns } from '../state/runs';
import { notify, redoLabel, type UndoFollower } from './undo-choice';

export const loadRewind = () => withChunkRetry(() => import('./rewind'));

/** Each Undo replaces the lab, so one that is pressed meanwhile waits, and then acts on the new lab. */
let lastTurn: Promise<void> = Promise.resolve();

/** `mayAct` says why, if the user cannot act at present. */
export function undoActions(mayAct: () => boolean, loadFollower: (() => Promise<UndoFollower>) | undefined) {
  const inTurn = (work: (lab: ObservableLab) => Promise<void>): Promise<void> => {
    const { shown } = useRuns.getState();
    lastTurn = lastTurn
      .then(() => {
        const lab = labOf(shown);
        return lab !== undefined && useRuns.getState().shown === shown && mayAct() ? work(lab) : undefined;
      })
      .catch(showError);
    return lastTurn;
  };

  const undo = async (lab: ObservableLab, isConfirmed: boolean): Promise<void> => {
    const dropped = playbackOf(lab).dropLastQueued();
    if (dropped !== undefined) return notify(`Undone: ${actionText(dropped)}`, 'It had not been sent yet.');

    await finishImports(lab);
    const confirm = () => void inTurn((current) => undo(current, true));
    await (await loadRewind()).undo(lab, isConfirmed ? undefined : confirm, await loadFollower?.());
  };

  return {
    undoLastAction: () => inTurn((lab) => undo(lab, false)),
    redoLastAction: () =>
      inTurn(async (lab) => {
        if (redoLabel(lab) === undefined) notify('There is nothing to redo.');
        else await (await loadRewind()).redo(lab, await loadFollower?.());
      }),
  };
}
