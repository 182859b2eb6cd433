// The session's inputs as event handlers, and its state for code outside React.

import { navigate } from '#laboratory/browser/address.ts';
import { closeRun } from '#laboratory/state/runs.ts';
import { parseBackRoute } from '../state/routes';
import type { Attempt } from './active-lesson';
import { awaitLoad } from './loads';
import type { LessonRequest } from './messages';
import type { ExerciseChange } from './open-exercise';
import { exerciseOf, lessonOf, shownLessonOf } from './session';
import { dispatch, useSession } from './store';

export const activeLesson = () => lessonOf(useSession.getState());
export const shownLesson = () => shownLessonOf(useSession.getState());
export const activeExercise = () => exerciseOf(useSession.getState());

/** Opens a lesson from its JSON source. Resolves and rejects like `openRun`. */
export const startLesson = (text: string, options: Omit<LessonRequest, 'text'> = {}): Promise<boolean> =>
  awaitLoad((load) => dispatch({ kind: 'OpenLesson', load, text, ...options }));

export const continueLesson = (): void => dispatch({ kind: 'Continue' });
export const goToPreviousStep = (): void => dispatch({ kind: 'Previous' });
export const replayStep = (): void => dispatch({ kind: 'ReplayStep' });
export const toggleSlowPlayback = (): void => dispatch({ kind: 'ToggleSlow' });
export const setAutoplay = (isOn: boolean): void => dispatch({ kind: 'SetAutoplay', isOn });
export const setPresenting = (isOn: boolean): void => dispatch({ kind: 'SetPresenting', isOn });

export const selectAnswer = (choice: number): void => dispatch({ kind: 'Answer', choice });
export const showSolution = (): void => dispatch({ kind: 'ShowSolution' });

/** Records the learner's work on the current step. */
export const setAttempt = (attempt: Attempt): void => dispatch({ kind: 'SetAttempt', attempt });

/** Records that the attempt meets the current step's goal. */
export const completeTask = (attempt: Attempt): void => dispatch({ kind: 'CompleteTask', attempt });

/** Reruns the current step's task with the attempt's moves, and plays the effect of the latest one. */
export const runAttempt = (attempt: Attempt): void => dispatch({ kind: 'RunAttempt', attempt });

/** Calls `branch` to fork the lesson's run at the displayed time, then plays the fork for the user to experiment in. */
export async function branchFromLesson(branch: () => Promise<void>): Promise<void> {
  if (shownLesson() === undefined) return;

  await branch();
  dispatch({ kind: 'Branched' });
}

/** Shows the lesson again at its current step and closes the experiment branch. */
export const returnToLesson = (): void => dispatch({ kind: 'ReturnToLesson' });

/** Closes the lesson's runs and returns to the main cluster. */
export const leaveLesson = (): void => dispatch({ kind: 'LeaveLesson' });

/** A lesson or an exercise stays open behind other pages, and the next student must not continue it. */
export function closeActivity(): void {
  const exercise = activeExercise();
  if (exercise === undefined) leaveLesson();
  else closeRun(exercise.run);
}

/** Leaves the lesson, and returns to the page that opened it. */
export function leaveToOrigin(): void {
  const back = parseBackRoute(activeLesson()?.hash ?? '');
  leaveLesson();
  if (back !== undefined) navigate(back.hash);
}

/** Updates the active exercise, but only if `run` is still its run id. */
export const changeExercise = (run: string, change: ExerciseChange): void =>
  dispatch({ kind: 'ExerciseChanged', run, change });
