// Stores a student's work on an assigned problem: the current round, and the best answers of any round.
import { tryParseJson } from '../../../../base/text/json-text';
import {
  type AssignedProblem,
  mergeProblemWork,
  type ProblemWork,
  parseProblemWork,
  seedOfRound,
} from '../../../../course/assignments/assigned-problem';
import { readAttempt, writeAttempt } from '../../../state/work-store';

const keyOf = (assigned: AssignedProblem): string => {
  const { problem, version, numbers } = assigned.item;
  return `problem=${JSON.stringify([problem, version, numbers, seedOfRound(assigned, 0)])}`;
};

export const readProblemWork = async (assigned: AssignedProblem): Promise<ProblemWork> =>
  parseProblemWork(tryParseJson((await readAttempt(keyOf(assigned)))?.exercise ?? '{}'));

/** Merges work from this page or a submission into the stored work, and returns the result. */
export async function addProblemWork(assigned: AssignedProblem, given: unknown): Promise<ProblemWork> {
  const work = mergeProblemWork(assigned, await readProblemWork(assigned), parseProblemWork(given));
  await writeAttempt(keyOf(assigned), { exercise: JSON.stringify(work), hints: 0, savedAtMs: Date.now() });
  return work;
}
