// The learner's moves in a lesson's task. Each move reruns the step's scene with all the moves so far.

import { toast } from '#laboratory/browser/toast.ts';
import { MAX_MOVES, type Move } from '../../lessons/task-schema';
import type { ActiveLesson, Attempt } from './active-lesson';
import { runAttempt, shownLesson } from './commands';

const NO_ATTEMPT: Attempt = { moves: [], wasMet: false, wasShown: false };

export const currentAttempt = ({ attempts, step }: ActiveLesson): Attempt => attempts.get(step) ?? NO_ATTEMPT;

/** Adds a move and plays its effect. A new setting replaces the previous move if that changed the same setting. */
export function makeMove(move: Move): void {
  const active = shownLesson();
  const task = active?.story.steps[active.step]?.task;
  if (active === undefined || task === undefined) return;
  const isAction = task.controls.some(({ name, isAction }) => isAction && Object.hasOwn(move, name));
  const attempt = currentAttempt(active);
  // One action solves this step, so a second click while it loads is impatience. It would only restart the wait.
  if (isAction && active.isLoading && task.solution.length === 1) return;
  const isReplaced = (earlier: Move) => !isAction && Object.keys(earlier).every((name) => Object.hasOwn(move, name));
  const moves = [...attempt.moves.filter((earlier) => !isReplaced(earlier)), move];
  if (moves.length > MAX_MOVES) toast(`An attempt can have at most ${MAX_MOVES} actions. Choose “Start over”.`);
  else runAttempt({ ...attempt, moves });
}

export function startOver(): void {
  const active = shownLesson();
  if (active !== undefined) runAttempt({ ...currentAttempt(active), moves: [] });
}
