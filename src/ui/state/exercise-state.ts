// State of the active exercise. Only one exercise is open at a time, in its own run next to the main cluster.
import { create } from 'zustand';
import type { LabTime } from '../../base/ids';
import type { Action, GoalResult, PagePart } from '../../course/exercises/exercise';
import type { StartedTask, StudentWork } from '../../course/grading/attempt';
import type { Grade } from '../../course/grading/grading';
import { useRuns } from './runs';

/** The result of the most recent check of the student's solution. */
export type Check =
  /** The check is waiting for this request, and is repeated when the request completes. */
  | { readonly is: 'waiting'; readonly op: string; readonly key: string }
  | { readonly is: 'missed'; readonly finding: GoalResult; readonly work: StudentWork }
  | { readonly is: 'grading'; readonly finding: GoalResult; readonly tried: number }
  | { readonly is: 'graded'; readonly finding: GoalResult; readonly grade: Grade; readonly work: StudentWork };

export interface Solution {
  readonly work: StudentWork;
  readonly grade: Grade;
}

export interface OpenExercise extends StartedTask {
  /** Id of the exercise's run. */
  readonly run: string;
  /** Lab time at which the setup ends and the student's commands start. */
  readonly begins: LabTime;
  /** Number of hints revealed. */
  readonly hints: number;
  readonly check: Check | undefined;
  /** The best solution saved before this attempt was opened. */
  readonly solution: Solution | undefined;
  /** Index of the alternative settings that the student just picked. Set only while the exercise restarts with them. */
  readonly pendingChoice: number | undefined;
  /** True until the exercise card first renders. */
  readonly isNew: boolean;
}

interface ExerciseState {
  readonly open: OpenExercise | undefined;
  /** The student's name (untrusted text), kept until the page closes. */
  readonly student: string;
}

export const useExercise = create<ExerciseState>()(() => ({ open: undefined, student: '' }));

/** Returns the active exercise if its run is displayed. */
export function useShownExercise(): OpenExercise | undefined {
  const shown = useRuns((runs) => runs.shown);
  const open = useExercise((state) => state.open);
  return open?.run === shown ? open : undefined;
}

export const useIsExercise = (): boolean => useShownExercise() !== undefined;

/** Whether the page shows this part. An exercise leaves out those that it does not need. */
export const useShowsPart = (part: PagePart): boolean =>
  useShownExercise()?.task.exercise.needs?.includes(part) ?? true;

/** Whether the user may take this action. An exercise leaves out the controls of those that it forbids. */
export const useAllows = (action: Action): boolean =>
  useShownExercise()?.task.exercise.actions.includes(action) ?? true;

/** Whether the assignment link hides the cluster's settings. */
export const useAreSettingsHidden = (): boolean => useShownExercise()?.task.hides.includes('settings') === true;

/** Updates the active exercise, but only if `run` is still its run id. */
export const changeExercise = (
  run: string,
  change: Partial<Pick<OpenExercise, 'hints' | 'check' | 'pendingChoice' | 'isNew'>>,
): void => useExercise.setState(({ open }) => ({ open: open?.run === run ? { ...open, ...change } : open }));
