// Verifies that a task is solvable, and not trivially so, by replaying a known solution.
import { addTime, usFromMs } from '#base/ids.ts';
import { FIND_THE_LIAR } from '../content/exercises/clock-skew';
import { type ReferenceSolution, SOLUTIONS } from '../content/exercises/solutions';
import { forbiddenReason } from '../exercises/allowed-actions';
import { kill, scheduleSteps } from '../exercises/commands';
import { buildSetupRun, checkAttemptLimits, checkGoalWithSeed, type StudentWork } from './attempt';
import { canStillPass, gradeAcrossSeeds } from './grading';
import type { Task } from './task';

/** Builds an attempt that runs the solution's steps after the setup, with the student's node and key names. */
export function workFromSteps(
  task: Task,
  { solution, choice = 0, waitMs = task.exercise.takesMs ?? 1000 }: ReferenceSolution,
): StudentWork {
  const started = { task, choice, variant: 1 };
  const { commands: setup, until: begins } = buildSetupRun(started);
  const commands = scheduleSteps(solution, begins, setup.filter(({ command }) => command.kind === 'Request').length);
  return {
    ...started,
    commands: task.personal?.translate(commands) ?? commands,
    until: addTime(commands.at(-1)?.at ?? begins, usFromMs(waitMs)),
  };
}

/** REQUIRES: the task is a built-in exercise. */
export function referenceAttempt(task: Task): StudentWork {
  const { name } = task.exercise;
  if (name !== FIND_THE_LIAR.name) return workFromSteps(task, SOLUTIONS[name] ?? { solution: [] });
  // This exercise has no fixed solution: kill the nodes whose clocks its setup skewed.
  const solution = buildSetupRun({ task, choice: 0, variant: 1 }).commands.flatMap(({ command }) =>
    command.kind === 'SetClock' && command.offsetMs !== 0 ? [[1000, kill(command.node)] as const] : [],
  );
  return workFromSteps(task, { solution });
}

/**
 * Returns why `solution` does not show that its task is solvable and non-trivial, or undefined if it does. If the
 * solution passes on the first `seeds` seeds, the remaining seeds are skipped.
 */
export function solvabilityProblem(solution: StudentWork, seeds: number): string | undefined {
  const [forbidden] = solution.commands.flatMap(
    ({ command }) => forbiddenReason(solution.task.exercise.actions, command) ?? [],
  );
  if (forbidden !== undefined) return `Its solution needs an action that is not allowed. ${forbidden}`;
  const limit = checkAttemptLimits(solution);
  if (limit !== undefined) return limit.says;
  for (const now of gradeAcrossSeeds(solution)) {
    if (!canStillPass(now))
      return `Its solution does not reach the goal with these settings. ${now.miss?.finding.says}`;
    if (now.held === seeds && now.tried === seeds) break;
  }
  return checkGoalWithSeed({ ...solution, choice: 0, commands: [] }, 1).holds
    ? 'Its goal is already met before the student does anything.'
    : undefined;
}
