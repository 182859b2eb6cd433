// The inputs and effects of the session's step function. All are plain data.

import type { LabTime } from '#base/ids.ts';
import type { RouteChange } from '#laboratory/state/runs.ts';
import type { ViewPosition } from '#laboratory/state/ui-store.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { Task } from '../../grading/task';
import type { NarratedStep } from '../../lessons/narrate-lesson';
import type { Move } from '../../lessons/task-schema';
import type { Scene } from '../state/lesson-scene';
import type { ActiveLesson, Attempt } from './active-lesson';
import type { ExerciseChange, OpenExercise } from './open-exercise';
import type { Session } from './session';

/** Ignored unless the lesson is displayed. */
export type LearnerAction =
  | { kind: 'Continue' | 'Previous' | 'ReplayStep' | 'ToggleSlow' | 'ShowSolution' }
  | { kind: 'Answer'; choice: number }
  | { kind: 'RunAttempt'; attempt: Attempt };

/** The result of an effect that prepares the `StepChange` with the id `change`. */
export type ChangeResult =
  | { kind: 'Narrated'; change: number; story: ActiveLesson['story']; hasNavigated: boolean }
  | { kind: 'Ready'; change: number; run: string }
  | { kind: 'Cancelled'; change: number }
  | { kind: 'Failed'; change: number; message: string };

export type LessonInput =
  | LearnerAction
  | ChangeResult
  | { kind: 'SetAttempt' | 'CompleteTask'; attempt: Attempt }
  | { kind: 'SetAutoplay' | 'SetPresenting'; isOn: boolean }
  | { kind: 'ReturnToLesson' | 'Branched' }
  | { kind: 'PlayheadMoved'; position: ViewPosition }
  | { kind: 'StepComputed'; run: string; step: number; from: LabTime }
  | { kind: 'EndComputed' | 'TraceVerified'; run: string };

export type OpenedLesson = Omit<ActiveLesson, 'phase' | 'answers' | 'isLoading'>;

export interface LessonRequest {
  /** The lesson file. */
  readonly text: string;
  readonly step?: number | undefined;
  readonly hash?: string;
  readonly autoplay?: boolean;
  /** Work to resume. */
  readonly attempts?: ActiveLesson['attempts'] | undefined;
}

export type LoadResult = { isShown: boolean } | { error: unknown };

export type ExerciseInput =
  | { kind: 'OpenExercise'; load: number; task: Task }
  | { kind: 'RestartExercise'; load: number; choice: number; variant: number }
  | { kind: 'ExerciseChanged'; run: string; change: ExerciseChange }
  | { kind: 'CommandLogged'; run: string };

/** An input that starts a load gives it a new id, `load`. Every id gets exactly one `SettleLoad`. */
export type Input =
  | LessonInput
  | ExerciseInput
  | ({ kind: 'OpenLesson'; load: number } & LessonRequest)
  | { kind: 'LoadEnded'; load: number; result: LoadResult }
  | ({ kind: 'RouteChanged' } & RouteChange)
  | { kind: 'LessonOpened'; lesson: OpenedLesson }
  | { kind: 'LeaveLesson' }
  | { kind: 'ExerciseOpened'; exercise: OpenExercise; hasAttempt: boolean }
  | { kind: 'RunsChanged'; shown: Session['shown']; open: readonly string[]; coding: readonly string[] };

export type Effect =
  /** Cancels any other load or replay. Results in `LessonOpened` if it succeeds, and then always in `LoadEnded`. */
  | ({ kind: 'LoadLesson'; load: number } & LessonRequest)
  /** Likewise, with `ExerciseOpened`. Replays the saved attempt, unless it is a restart. */
  | { kind: 'LoadExercise'; load: number; task: Task; restart?: Pick<OpenExercise, 'choice' | 'variant' | 'hints'> }
  | { kind: 'SettleLoad'; load: number; result: LoadResult }
  | { kind: 'SaveExercise'; exercise: OpenExercise }
  /** Reruns a task with these moves. Results in `Narrated` or `Failed`. */
  | { kind: 'Narrate'; change: number; lesson: ActiveLesson; step: number; moves: readonly Move[] }
  | { kind: 'StopNarrator' }
  /** Displays a recording in place of the lesson's run. Results in `Ready`, `Cancelled` or `Failed`. */
  | { kind: 'Replay'; change: number; recording: Run; at: LabTime; name: string; route: string }
  /** A cancelled replay is never displayed. */
  | { kind: 'CancelReplay' | 'CancelRestart' }
  /** Runs the lesson's clusters up to `to`. Results in `done`. */
  | { kind: 'Advance'; lesson: ActiveLesson; to: LabTime; done: LessonInput }
  /** Warns if the run differs from its recording. Results in `TraceVerified`. */
  | { kind: 'VerifyTrace'; lesson: ActiveLesson }
  | { kind: 'Seek'; position: ViewPosition }
  /** Seeks only if the runs have already passed `at`. */
  | { kind: 'Skip'; runs: readonly string[]; at: LabTime }
  | { kind: 'Animate'; run: string; from: LabTime; to: LabTime; slowness: number; captions: NarratedStep['captions'] }
  | { kind: 'ShowScene'; scene: Scene; step: NarratedStep }
  | { kind: 'ShowRun' | 'PlayRun'; run: string }
  /** From the user's first command on, the run is saved as a branch is. */
  | { kind: 'KeepRun'; run: string; keepsAddress: boolean }
  | { kind: 'CloseRuns'; runs: readonly string[] }
  /** Changes the address that reopens a run. Results in `RouteChanged` if the run is displayed. */
  | { kind: 'SetAddress'; run: string; route: string }
  | { kind: 'WriteAddress'; hash: string }
  | { kind: 'SaveAttempts' | 'SaveCompletion'; lesson: ActiveLesson }
  | { kind: 'SaveTask'; name: string; result: 'solved' | 'skipped' }
  | { kind: 'SavePrediction'; name: string; step: number; isCorrect: boolean }
  | { kind: 'ShowError'; message: string };

export type InputOf<Kind> = Extract<Input, { kind: Kind }>;
export type EffectOf<Kind> = Extract<Effect, { kind: Kind }>;
export type Dispatch = (input: Input) => void;

export interface Transition {
  readonly session: Session;
  /** To be performed in order, once `session` is current. */
  readonly effects: readonly Effect[];
}
