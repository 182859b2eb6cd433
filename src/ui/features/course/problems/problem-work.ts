// Stores a student's work on an assigned problem: the current try, the earlier ones and the best.
import { tryParseJson } from '../../../../base/text/json-text';
import { type AssignedProblem, seedOfRound } from '../../../../course/assignments/assigned-problem';
import { mergeProblemWork, type ProblemWork, parseProblemWork } from '../../../../course/assignments/problem-tries';
import { readAttempt, writeAttempt } from '../../../state/work-store';

const keyOf = (assigned: AssignedProblem): string => {
  const { problem, version, numbers, parts = [] } = assigned.item;
  return `problem=${JSON.stringify([problem, version, numbers, seedOfRound(assigned, 0), ...parts])}`;
};

export const readProblemWork = async (assigned: AssignedProblem): Promise<ProblemWork> =>
  parseProblemWork(tryParseJson((await readAttempt(keyOf(assigned)))?.exercise ?? '{}'));

/** Merges work from this page or a submission into the stored work, and returns the result. */
export async function addProblemWork(assigned: AssignedProblem, given: unknown): Promise<ProblemWork> {
  const work = mergeProblemWork(assigned, await readProblemWork(assigned), parseProblemWork(given));
  await writeAttempt(keyOf(assigned), { exercise: JSON.stringify(work), hints: 0, savedAtMs: Date.now() });
  return work;
}
