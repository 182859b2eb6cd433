// Stores a student's work on an assigned problem: the current round, and the best answers of any round.
import { z } from 'zod';
import { tryParseJson } from '../../../base/text/json-text';
import {
  type AssignedProblem,
  gradeProblem,
  problemAttemptSchema,
  seedOfRound,
} from '../../../course/assignments/assigned-problem';
import { readAttempt, writeAttempt } from '../../state/work-store';

const workSchema = z.object({ attempt: problemAttemptSchema.optional(), solution: problemAttemptSchema.optional() });

export type ProblemWork = z.output<typeof workSchema>;

const keyOf = (assigned: AssignedProblem): string => {
  const { problem, version, numbers } = assigned.item;
  return `problem=${JSON.stringify([problem, version, numbers, seedOfRound(assigned, 0)])}`;
};

export const readProblemWork = async (assigned: AssignedProblem): Promise<ProblemWork> =>
  workSchema.safeParse(tryParseJson((await readAttempt(keyOf(assigned)))?.exercise ?? '{}')).data ?? {};

/**
 * Merges work from this page or a submission into the stored work, and returns the result. Answers that were committed
 * in a round stay, so neither a second tab nor an older file allows another try with the same numbers.
 */
export async function addProblemWork(assigned: AssignedProblem, given: unknown): Promise<ProblemWork> {
  const [stored, added] = [await readProblemWork(assigned), workSchema.safeParse(given).data ?? {}];
  const progress = ({ attempt }: ProblemWork): number =>
    attempt === undefined ? -1 : 2 * attempt.round + Number(attempt.answers !== undefined);
  const { attempt } = progress(added) > progress(stored) ? added : stored;
  const [solution] = [stored.solution, added.solution, attempt]
    .filter((one) => one?.answers !== undefined)
    .sort((a, b) => gradeProblem(assigned, b).score - gradeProblem(assigned, a).score);
  const work = { attempt, solution };
  await writeAttempt(keyOf(assigned), { exercise: JSON.stringify(work), hints: 0, savedAtMs: Date.now() });
  return work;
}
