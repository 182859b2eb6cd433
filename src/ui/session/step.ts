// The session's step function. It is pure: effects.ts performs what it returns.

import { LessonTransition } from './lesson-transition';
import type { Effect, Input, OpenedLesson, Transition } from './messages';
import { type Activity, isPresentation, LABORATORY, type LessonActivity, runsOf, type Session } from './session';

export function step(session: Session, input: Input): Transition {
  const { activity } = session;
  const unchanged = { session, effects: [] };

  switch (input.kind) {
    case 'LessonOpened':
      return beginLesson(session, input.lesson);
    case 'LeaveLesson':
      return activity.is === 'lesson' ? begin(session, LABORATORY) : unchanged;
    case 'ExerciseOpened':
      return begin(session, { is: 'exercise', exercise: input.exercise });
    case 'ExerciseChanged':
      if (activity.is !== 'exercise' || activity.exercise.run !== input.run) return unchanged;
      return update(session, { is: 'exercise', exercise: { ...activity.exercise, ...input.change } });
    case 'RunsChanged':
      return followRuns({ ...session, shown: input.shown }, input.open, input.coding);
    default:
      return activity.is === 'lesson' ? new LessonTransition(session, activity).handle(input) : unchanged;
  }
}

const update = (session: Session, activity: Activity): Transition => ({
  session: { ...session, activity },
  effects: [],
});

/** Ends the current activity and begins another. */
const begin = (session: Session, activity: Activity): Transition => ({
  session: { ...session, activity },
  effects: cleanUp(session.activity),
});

function cleanUp(activity: Activity): readonly Effect[] {
  if (activity.is !== 'lesson') return [];

  return [
    { kind: 'CancelReplay' },
    { kind: 'StopNarrator' },
    { kind: 'CloseRuns', runs: runsOf(activity).concat(activity.experimentRun ?? []) },
  ];
}

function beginLesson(session: Session, opened: OpenedLesson): Transition {
  const { ask, task, problem } = opened.story.steps[opened.step] ?? {};
  const phase = (ask ?? task ?? problem) === undefined ? 'playing' : 'asking';
  const activity: LessonActivity = {
    is: 'lesson',
    lesson: { ...opened, phase, answers: new Map(), isLoading: false },
    change: undefined,
    isPresenting: isPresentation(session),
    experimentRun: undefined,
  };

  const started = new LessonTransition(session, activity).start();
  return { ...started, effects: [...cleanUp(session.activity), ...started.effects] };
}

/** Ends an activity or an experiment whose run has been closed. A coding exercise lasts as long as it has runs. */
function followRuns(session: Session, open: readonly string[], coding: readonly string[]): Transition {
  const { activity } = session;
  const isOpen = (run: string | undefined): boolean => run !== undefined && open.includes(run);

  if (!isOpen(runsOf(activity)[0]))
    return begin(session, coding.length > 0 ? { is: 'coding', runs: coding } : LABORATORY);
  if (activity.is === 'lesson' && !isOpen(activity.experimentRun))
    return update(session, { ...activity, experimentRun: undefined });
  return { session, effects: [] };
}
