// Rejects an assignment unless a known solution solves each of its exercises.

import { labTime } from '#base/ids.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { loggedCommandSchema } from '#simulator/lab/runs/command-schema.ts';
import { countDesigns, designsToTry, MAX_TRIED_DESIGNS, validateDesignTask } from '../design/design-task';
import { judgeDesign } from '../design/judge-design';
import type { StudentWork } from '../grading/attempt';
import { GRADED_SEEDS, prepareGrading } from '../grading/grading';
import { referenceAttempt, solvabilityProblem } from '../grading/solvability';
import { requireTask } from '../grading/task';
import { type Assignment, type DesignItem, studentTaskLink, type TaskItem } from './assignment';
import { itemTitle, kindOf } from './item-kinds';

const SAMPLED_VARIANTS = 20;

/** Returns the reference or recorded solution, translated to this student's variant. */
export function knownSolutionFor(assignment: Assignment, item: TaskItem, studentId: string): StudentWork {
  const task = requireTask(studentTaskLink(assignment, item, studentId));
  if (item.kind === 'exercise') return referenceAttempt(task);
  if (item.solution === undefined) throw new LabError('bad-assignment', 'It has no recorded solution.');
  const commands = item.solution.commands.map((command) => loggedCommandSchema.parse(command));
  return {
    task,
    choice: 0,
    variant: 1,
    commands: task.personal?.translate(commands) ?? commands,
    until: labTime(item.solution.until),
  };
}

/**
 * Rejects with LabError `bad-assignment` if an exercise or a design task is unsolvable. Skips unmodified built-in
 * exercises, which the test suite covers.
 */
export async function verifyAssignment(assignment: Assignment): Promise<void> {
  const replays = {
    commands: (item: TaskItem) => findItemProblem(assignment, item),
    designs: findDesignProblem,
  };

  for (const item of assignment.items) {
    const problem = await kindOf(item).verify?.(item, replays);
    if (problem !== undefined)
      throw new LabError('bad-assignment', `“${itemTitle(item)}” cannot be assigned. ${problem}`);
  }
}

async function findDesignProblem({ task, solution }: DesignItem): Promise<string | undefined> {
  const designs = designsToTry(task, validateDesignTask(task));
  for (const choices of solution === undefined ? designs : [solution, ...designs])
    if ((await judgeDesign(task, choices)).isPassed) return undefined;

  const tried = countDesigns(task) > MAX_TRIED_DESIGNS ? `a sample of ${designs.length}` : `its ${designs.length}`;
  return `None of ${tried} designs meets every limit. Relax a limit, or allow other settings.`;
}

async function findItemProblem(assignment: Assignment, item: TaskItem): Promise<string | undefined> {
  await prepareGrading();
  try {
    for (let i = 0; i < SAMPLED_VARIANTS; i++) {
      const solution = knownSolutionFor(assignment, item, `sample-${i}`);
      const problem = solvabilityProblem(solution, i === 0 ? GRADED_SEEDS : 1);
      if (problem !== undefined || solution.task.personal === undefined) return problem;
    }
    return undefined;
  } catch (thrown) {
    return thrownMessage(thrown);
  }
}
