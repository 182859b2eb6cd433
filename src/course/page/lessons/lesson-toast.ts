// Answers an action on a cluster that a lesson controls, and offers a branch to experiment in.

import { HISTORY_TOAST } from '#laboratory/actions/actions.ts';
import { branchActions } from '#laboratory/actions/branch-actions.ts';
import { toast } from '#laboratory/browser/toast.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { branchFromLesson, shownLesson } from '../session/commands';

/** Returns whether a lesson is displayed. */
export function notifyIfLessonShown(lab: ObservableLab): boolean {
  if (shownLesson() === undefined) return false;

  toast('The lesson controls this cluster.', {
    id: HISTORY_TOAST,
    description: 'You can experiment from this step and return to it afterwards.',
    action: { label: 'Open the lab', onClick: () => void branchFromLesson(branchActions(lab).branchHere) },
  });
  return true;
}
