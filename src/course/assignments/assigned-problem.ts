// A student's variants of an assigned problem, and the score of their answers. Nothing stored is trusted as a score.
import { z } from 'zod';
import { hexOf, utf8 } from '../../base/bytes';
import { sha256Of } from '../../base/sha256';
import { getProblemVersion } from '../problems/kinds/index';
import { markAnswers } from '../problems/marking';
import type { Problem } from '../problems/problem';
import { type Assignment, normalizeStudentId, type ProblemItem } from './assignment';

export const MAX_ANSWER_CHARACTERS = 500;

/** `round` counts the student's requests for new numbers. `answers` is absent until they commit. */
export const problemAttemptSchema = z.object({
  round: z.int().min(0),
  seed: z.int(),
  answers: z.array(z.string().max(MAX_ANSWER_CHARACTERS)).max(100).optional(),
});

export type ProblemAttempt = z.output<typeof problemAttemptSchema>;

export interface AssignedProblem {
  readonly assignment: Pick<Assignment, 'id'>;
  readonly item: ProblemItem;
  readonly studentId: string;
}

export function seedOfRound({ assignment, item, studentId }: AssignedProblem, round: number): number {
  const hash = sha256Of(utf8(`${assignment.id}/${normalizeStudentId(studentId)}/${item.name}/${round}`));
  return Number.parseInt(hexOf(hash).slice(0, 12), 16);
}

export function problemOfRound(assigned: AssignedProblem, round: number): Problem {
  const { problem, version, numbers } = assigned.item;
  const kind = getProblemVersion(problem, version);
  return numbers === undefined ? kind.generated(seedOfRound(assigned, round)) : kind.fromTexts(numbers);
}

/** Returns a score from 0 to 1 for an attempt as read from a submission, and the reason if it is less than 1. */
export function gradeProblem(
  assigned: AssignedProblem,
  given: unknown,
): { readonly score: number; readonly reason: string } {
  const attempt = problemAttemptSchema.safeParse(given).data;
  if (attempt === undefined) return { score: 0, reason: 'The answer is damaged.' };
  if (attempt.answers === undefined) return { score: 0, reason: 'Not answered.' };
  if (attempt.seed !== seedOfRound(assigned, attempt.round))
    return { score: 0, reason: 'The answers were given under another student id.' };
  const problem = problemOfRound(assigned, attempt.round);
  const { score, mistake } = markAnswers(problem, attempt.answers);
  return { score, reason: mistake === undefined ? '' : `${problem.parts[mistake.part]?.label}: ${mistake.text}` };
}

/** The current round, and the best answers of any round. */
const workSchema = z.object({ attempt: problemAttemptSchema.optional(), solution: problemAttemptSchema.optional() });

export type ProblemWork = z.output<typeof workSchema>;

/** Damaged work counts as none. */
export const parseProblemWork = (given: unknown): ProblemWork => workSchema.safeParse(given).data ?? {};

/** Committed answers stay, so neither a second tab nor an older file allows another try with the same numbers. */
export function mergeProblemWork(assigned: AssignedProblem, stored: ProblemWork, added: ProblemWork): ProblemWork {
  const progress = ({ attempt }: ProblemWork): number =>
    attempt === undefined ? -1 : 2 * attempt.round + Number(attempt.answers !== undefined);
  const { attempt } = progress(added) > progress(stored) ? added : stored;
  const [solution] = [stored.solution, added.solution, attempt]
    .filter((one) => one?.answers !== undefined)
    .sort((a, b) => gradeProblem(assigned, b).score - gradeProblem(assigned, a).score);
  return { attempt, solution };
}
