// Says what Undo and Redo would do, or why they cannot.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { CommandRange, LabState } from '#simulator/lab/browser-session/lab-state.ts';
import { pendingHistory } from '#simulator/lab/browser-session/restore-history.ts';
import { toast } from '../browser/toast';
import { useGuidance } from '../guidance/guidance';
import { actionText, queuedActions } from '../playback/queue';
import { playbackOf } from '../playback/store';
import { actionBefore, classEndOf, isBefore, type PastAction, undoneAction } from '../state/action-history';
import { shownRun, useRuns } from '../state/runs';
import { ownLabOf } from '../state/what-if';

export const UNDO_TOAST = 'undo';
export const REWINDING = 'Undo is replaying the run. Try again when it has finished.';
export const DURING_CLASS = 'Undo is off during a live class, because it would erase the students’ writes.';

const NOTICE_MS = 4000;

/** Replaces the last notice about Undo, which may have had a description, a button and no time limit. */
export const notify = (text: string, description?: string): void =>
  toast(text, { id: UNDO_TOAST, description, action: undefined, duration: NOTICE_MS });

/** Keeps a product's own record of the actions in step with Undo and Redo. */
export interface UndoFollower {
  /** Rejects to prevent the Undo. The function is called once the Undo has succeeded, and returns a note for the user. */
  planUndo(present: LabState, action: CommandRange): Promise<(() => string | undefined) | undefined>;
  /** `state` is the `present` of the Undo that is taken back. */
  onRedo(state: LabState): void;
}

type UndoChoice = { readonly action: PastAction } | { readonly whyNot: string };

/**
 * Returns the action that Undo would take back, leaving queued ones aside. A lab that `isClosing` for an Undo has not
 * stopped. REQUIRES: the lab is displayed.
 */
export function chooseUndo(displayed: ObservableLab, isClosing = false): UndoChoice {
  const lab = ownLabOf(displayed);
  const { phase } = lab.status();
  const { activity, rest } = shownRun(useRuns.getState()) ?? {};
  if (useGuidance.getState().hasGuests) return { whyNot: DURING_CLASS };
  if (activity === 'lesson' || activity === 'coding') return { whyNot: 'This cluster has its own controls.' };
  if (rest !== undefined) return { whyNot: 'The run is still being replayed.' };
  if ((phase === 'closed' && !isClosing) || phase === 'failed')
    return { whyNot: 'The lab has stopped. Reload the page first.' };

  const action = actionBefore(lab);
  const { task } = useGuidance.getState();
  if (task !== undefined && (action === undefined || action.at < task.begins))
    return { whyNot: 'There is nothing to undo: this is the start of the exercise.' };
  if (action === undefined) return { whyNot: 'There is nothing to undo in this tab.' };

  const classEnd = classEndOf(lab);
  if (classEnd !== undefined && isBefore({ session: action.session, index: action.from }, classEnd))
    return { whyNot: 'Undo does not go back into a live class, because it would erase the students’ writes.' };

  const isBeforeReload = action.session < lab.view('cluster').session;
  if (isBeforeReload && !lab.trace.hasEarlierSessions && pendingHistory(lab) === undefined)
    return { whyNot: 'The last action was before the reload, and that history is not available.' };
  return { action };
}

/** The name of the last action that is still waiting for its turn. */
export function queuedActionText(lab: ObservableLab, { queue } = playbackOf(lab).state): string | undefined {
  const last = queuedActions(queue).at(-1);
  return last && actionText(last);
}

export function redoLabel(lab: ObservableLab): string | undefined {
  return useGuidance.getState().hasGuests ? undefined : undoneAction(ownLabOf(lab))?.action.label;
}
