// The state of an open exercise, which has its own run next to the main cluster.

import type { LabTime } from '#base/ids.ts';
import type { GoalResult } from '../../exercises/exercise';
import type { StartedTask, StudentWork } from '../../grading/attempt';
import type { Grade } from '../../grading/grading';

/** The current verdict on the student's attempt. */
export type Check =
  | { readonly is: 'waiting' | 'failed'; readonly reason: string }
  /** `untouched` is the state before the student's first command. */
  | { readonly is: 'untouched' | 'missed'; readonly finding: GoalResult; readonly isRepairing?: boolean }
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
  /** The shortest solution so far. Unlike `check`, it outlasts an Undo. */
  readonly solution: Solution | undefined;
  /** Index of the alternative settings that the student just picked. Set only while the exercise restarts with them. */
  readonly pendingChoice: number | undefined;
  /** True until the exercise card first renders. */
  readonly isNew: boolean;
}

export type ExerciseChange = Partial<Pick<OpenExercise, 'hints' | 'check' | 'solution' | 'pendingChoice' | 'isNew'>>;
