// The part of the step function that opens, restarts and saves an exercise.

import type { Effect, ExerciseInput, InputOf, Transition } from './messages';
import type { ExerciseChange } from './open-exercise';
import { exerciseOf, type Session } from './session';

export function stepExercise(session: Session, input: ExerciseInput): Transition {
  if (input.kind === 'OpenExercise') return openExercise(session, input);
  if (input.kind === 'RestartExercise') return restartExercise(session, input);
  if (exerciseOf(session)?.run !== input.run) return { session, effects: [] };
  if (input.kind === 'CommandLogged') return { session, effects: saveExercise(session) };

  const changed = withExerciseChange(session, input.change);
  return { session: changed, effects: input.change.hints === undefined ? [] : saveExercise(changed) };
}

/** Returns to the exercise if it is open, and saves it so that the new history entry has the attempt. */
function openExercise(session: Session, { load, task }: InputOf<'OpenExercise'>): Transition {
  const open = exerciseOf(session);
  if (open?.task.link !== task.link)
    return { session: withLoad(session, load), effects: [{ kind: 'LoadExercise', load, task }] };

  return {
    session,
    effects: [
      { kind: 'ShowRun', run: open.run },
      ...saveExercise(session),
      { kind: 'SettleLoad', load, result: { isShown: true } },
    ],
  };
}

function restartExercise(session: Session, { load, choice, variant }: InputOf<'RestartExercise'>): Transition {
  const open = exerciseOf(session);
  if (open === undefined) return { session, effects: [{ kind: 'SettleLoad', load, result: { isShown: false } }] };

  return {
    session: { ...withExerciseChange(session, { pendingChoice: choice, check: undefined }), loading: load },
    effects: [{ kind: 'LoadExercise', load, task: open.task, restart: { choice, variant, hints: open.hints } }],
  };
}

/** Sets the current load, which ends any restart. */
export const withLoad = (session: Session, loading: number | undefined): Session => ({
  ...withExerciseChange(session, { pendingChoice: undefined }),
  loading,
});

function withExerciseChange(session: Session, change: ExerciseChange): Session {
  const exercise = exerciseOf(session);
  return exercise === undefined
    ? session
    : { ...session, activity: { is: 'exercise', exercise: { ...exercise, ...change } } };
}

export function saveExercise(session: Session): readonly Effect[] {
  const exercise = exerciseOf(session);
  return exercise === undefined ? [] : [{ kind: 'SaveExercise', exercise }];
}
