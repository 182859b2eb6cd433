// What a step's controls and diagram know, and its text depends on.

import { create } from 'zustand';
import { announce } from '#laboratory/announcer/announcer.ts';
import type { NarratedControl, NarratedTask } from '../../lessons/narrate-task';
import { controlValue, type Move } from '../../lessons/task-schema';
import type { ActiveLesson } from '../session/active-lesson';

interface StageState {
  /** Settings that the learner has changed since the run of this task, which any move replaces. */
  readonly edits?: { readonly of: NarratedTask; readonly draft: Move } | undefined;
  /** The text of the lesson whose plot of all designs is complete. */
  readonly plotted?: string | undefined;
}

export const useStageState = create<StageState>()(() => ({}));

export const useDraft = (task: NarratedTask | undefined): Move | undefined =>
  useStageState(({ edits }) => (edits?.of === task ? edits?.draft : undefined));

/** Returns the verdict on the run, unless it is still playing or the controls now show other settings. */
export function useVerdict({ phase, isLoading }: ActiveLesson, task: NarratedTask | undefined) {
  const draft = useDraft(task) ?? {};
  const isChanged = task?.controls.some(
    (control) =>
      controlValue(control, [...task.moves, draft]).toString() !== controlValue(control, task.moves).toString(),
  );
  return phase === 'finished' && !isLoading && !isChanged ? task?.verdict : undefined;
}

/** Whether the run has met the goal, so that continuing it could only undo that. Settings can still change. */
export const isLocked = ({ isAction, type }: NarratedControl, { verdict }: NarratedTask): boolean =>
  (isAction || type === 'node') && verdict?.isMet === true;

/** Tells a screen reader that a button has worked, because the verdict waits for the animation. */
export const confirmAction = (label: string): void => announce(`Running: ${label}.`, 'verdict');
