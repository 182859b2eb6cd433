// The session's step function. It is pure: effects.ts performs what it returns.

import type { RouteChange } from '#laboratory/state/runs.ts';
import { saveExercise, stepExercise, withLoad } from './exercise-transition';
import { LessonTransition } from './lesson-transition';
import type { Effect, Input, InputOf, OpenedLesson, Transition } from './messages';
import {
  type Activity,
  exerciseOf,
  isPresentation,
  LABORATORY,
  type LessonActivity,
  runsOf,
  type Session,
} from './session';

export function step(session: Session, input: Input): Transition {
  const { activity } = session;
  const unchanged = { session, effects: [] };

  switch (input.kind) {
    case 'OpenLesson':
      return { session: withLoad(session, input.load), effects: [{ ...input, kind: 'LoadLesson' }] };
    case 'LessonOpened':
      return beginLesson({ ...session, loading: undefined }, input.lesson);
    case 'LeaveLesson':
      return activity.is === 'lesson' ? begin(session, LABORATORY) : unchanged;
    case 'ExerciseOpened':
      return beginExercise({ ...session, loading: undefined }, input);
    case 'OpenExercise':
    case 'RestartExercise':
    case 'ExerciseChanged':
    case 'CommandLogged':
      return stepExercise(session, input);
    case 'LoadEnded':
      return endLoad(session, input);
    case 'RouteChanged':
      return shouldWriteAddress(input) ? { session, effects: [{ kind: 'WriteAddress', hash: input.to }] } : unchanged;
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

function beginExercise(session: Session, { exercise, hasAttempt }: InputOf<'ExerciseOpened'>): Transition {
  // The student may have revealed a hint during a restart.
  const before = exerciseOf(session);
  const hints = Math.max(exercise.hints, before?.task.link === exercise.task.link ? before.hints : 0);
  const begun = begin(session, { is: 'exercise', exercise: { ...exercise, hints } });

  // Saving an exercise that opened without an attempt could overwrite a stored one that failed to parse.
  return hasAttempt ? { ...begun, effects: [...begun.effects, ...saveExercise(begun.session)] } : begun;
}

function endLoad(session: Session, { load, result }: InputOf<'LoadEnded'>): Transition {
  const effects: Effect[] = [{ kind: 'SettleLoad', load, result }];
  return { session: load === session.loading ? withLoad(session, undefined) : session, effects };
}

/** Ends an activity or an experiment whose run has been closed. A coding exercise lasts as long as it has runs. */
function followRuns(session: Session, open: readonly string[], coding: readonly string[]): Transition {
  const { activity } = session;
  const isOpen = (run: string | undefined): boolean => run !== undefined && open.includes(run);

  if (!isOpen(runsOf(activity)[0])) {
    const ended = begin(session, coding.length > 0 ? { is: 'coding', runs: coding } : LABORATORY);
    const wasRestarting = exerciseOf(session)?.pendingChoice !== undefined;
    return wasRestarting ? { ...ended, effects: [{ kind: 'CancelRestart' }] } : ended;
  }
  if (activity.is === 'lesson' && !isOpen(activity.experimentRun))
    return update(session, { ...activity, experimentRun: undefined });
  return { session, effects: [] };
}

/**
 * Keeps the address pointing to the displayed run. An address other than the previous route belongs to another page, or
 * to a link that is still opening.
 */
function shouldWriteAddress({ cause, from, to, address }: RouteChange): boolean {
  switch (cause) {
    case 'shown':
      return to !== '' || address === from;
    case 'moved':
      return address === from;
    case 'link-failed':
      return true;
  }
}
