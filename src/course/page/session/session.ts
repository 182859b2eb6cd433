// What the page is doing. Only `step` changes a session.

import type { ActiveLesson, Phase } from './active-lesson';
import type { OpenExercise } from './open-exercise';

/** A time in a lesson step. `last-move` is where the effect of the learner's latest move begins. */
export type StepPoint = 'start' | 'last-move' | 'end';

/** A change of step or recording that is being prepared. A later change supersedes it. */
export interface StepChange {
  /** Results with another id are late, and are ignored. */
  readonly id: number;
  readonly step: number;
  readonly phase: Phase;
  readonly at: StepPoint;
  readonly story: ActiveLesson['story'];
  /** The attempts to restore if the cluster rejects the new move. */
  readonly rollback?: ActiveLesson['attempts'];
}

export interface LessonActivity {
  readonly is: 'lesson';
  readonly lesson: ActiveLesson;
  readonly change: StepChange | undefined;
  readonly isPresenting: boolean;
  /** Id of the branch in which the user is experimenting mid-lesson. */
  readonly experimentRun: string | undefined;
}

/** Opening an activity ends the previous one. An activity stays open while another run is displayed. */
export type Activity =
  | { readonly is: 'laboratory' }
  | LessonActivity
  | { readonly is: 'exercise'; readonly exercise: OpenExercise }
  | { readonly is: 'coding'; readonly runs: readonly string[] };

export interface Session {
  readonly activity: Activity;
  /** Id of the displayed run. Undefined for the main cluster. */
  readonly shown: string | undefined;
  /** Id of the load of a lesson or an exercise that will replace the activity. */
  readonly loading: number | undefined;
  /** Whether lessons play at half speed. */
  readonly isSlow: boolean;
  /** Id of the latest `StepChange` in any lesson. */
  readonly lastChange: number;
}

export const LABORATORY: Activity = { is: 'laboratory' };

export const INITIAL_SESSION: Session = {
  activity: LABORATORY,
  shown: undefined,
  loading: undefined,
  isSlow: false,
  lastChange: 0,
};

/** Returns the ids of the activity's runs. Closing the first one ends the activity. */
export function runsOf(activity: Activity): readonly string[] {
  switch (activity.is) {
    case 'laboratory':
      return [];
    case 'lesson':
      return [activity.lesson.run, ...activity.lesson.beside];
    case 'exercise':
      return [activity.exercise.run];
    case 'coding':
      return activity.runs;
  }
}

export const lessonOf = ({ activity }: Session): ActiveLesson | undefined =>
  activity.is === 'lesson' ? activity.lesson : undefined;

export const exerciseOf = ({ activity }: Session): OpenExercise | undefined =>
  activity.is === 'exercise' ? activity.exercise : undefined;

export const isPresentation = ({ activity }: Session): boolean => activity.is === 'lesson' && activity.isPresenting;

export const experimentRunOf = ({ activity }: Session): string | undefined =>
  activity.is === 'lesson' ? activity.experimentRun : undefined;

export function shownLessonOf(session: Session): ActiveLesson | undefined {
  const lesson = lessonOf(session);
  return lesson?.run === session.shown ? lesson : undefined;
}

export function shownExerciseOf(session: Session): OpenExercise | undefined {
  const exercise = exerciseOf(session);
  return exercise?.run === session.shown ? exercise : undefined;
}
