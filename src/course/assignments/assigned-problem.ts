// A student's variants of an assigned problem, and how many tries and how much feedback the teacher allows.
import { textDigest } from '#base/sha256.ts';
import { getProblemVersion } from '../problems/kinds/index';
import type { Problem } from '../problems/problem';
import { problemFrom } from '../problems/problem-address';
import type { Assignment, ProblemItem } from './assignment';
import { normalizeStudentId } from './student-id';

export const MAX_ANSWER_CHARACTERS = 500;

export interface AssignedProblem {
  readonly assignment: Pick<Assignment, 'id'>;
  readonly item: ProblemItem;
  readonly studentId: string;
}

/** `round` counts the tries from 0. */
export function seedOfRound({ assignment, item, studentId }: AssignedProblem, round: number): number {
  const hash = textDigest(`${assignment.id}/${normalizeStudentId(studentId)}/${item.name}/${round}`);
  return Number.parseInt(hash.slice(0, 12), 16);
}

export const problemOfSeed = (item: ProblemItem, seed: number): Problem =>
  problemFrom(getProblemVersion(item.problem, item.version), { ...item, seed });

export const problemOfRound = (assigned: AssignedProblem, round: number): Problem =>
  problemOfSeed(assigned.item, seedOfRound(assigned, round));

export const allowedTries = ({ tries, numbers }: ProblemItem): number =>
  tries ?? (numbers === undefined ? Number.POSITIVE_INFINITY : 1);

export const withholdsAnswers = (item: ProblemItem): boolean =>
  item.answers === undefined ? allowedTries(item) === 1 : item.answers === 'withheld';

/** A student with several tries needs the points to decide whether to try again. */
export const withholdsPoints = (item: ProblemItem): boolean => withholdsAnswers(item) && allowedTries(item) === 1;

/** The teacher's numbers are the same in every try, so their answers wait until no try could gain from them. */
export const showsAnswersAfter = (item: ProblemItem, round: number, bestScore: number): boolean =>
  !withholdsAnswers(item) && (item.numbers === undefined || round + 1 >= allowedTries(item) || bestScore === 1);

export function problemNote(item: ProblemItem): string {
  const notes = [
    item.numbers === undefined ? 'New numbers for each student and try' : Object.values(item.numbers).join(' · '),
  ];

  if (item.parts !== undefined) notes.push(`parts: ${item.parts.join(', ')}`);
  if (item.anyOrder) notes.push('any order');
  notes.push(allowedTries(item) === 1 ? 'partial credit' : 'the best try counts, with partial credit');
  if (withholdsAnswers(item))
    notes.push(withholdsPoints(item) ? 'students see no points' : 'students see only their points');

  return notes.join('; ');
}
