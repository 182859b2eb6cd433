// A student's tries at an assigned problem, as stored and handed in, and their marks. No stored score is trusted.
import { z } from 'zod';
import { LabError } from '#base/lab-error.ts';
import { followThroughText, type Marking, markAnswers } from '../problems/marking';
import type { Problem } from '../problems/problem';
import { problemOptionsSchema } from '../problems/problem-options';
import {
  type AssignedProblem,
  allowedTries,
  MAX_ANSWER_CHARACTERS,
  problemOfSeed,
  seedOfRound,
} from './assigned-problem';
import { MAX_TRIES, type ProblemItem } from './assignment';
import { normalizeStudentId } from './student-id';

const trySchema = z.object({
  round: z.int().min(0),
  seed: z.int(),
  /** Absent until the student commits. */
  answers: z.array(z.string().max(MAX_ANSWER_CHARACTERS)).max(100).optional(),
  /** The item's `parts` when the answers were given. */
  parts: problemOptionsSchema.shape.parts,
  /** The student id under which the answers were given, if it has changed since. */
  formerId: z.string().max(200).optional(),
});

/** The current try with the first ones before it, and the best try. A damaged one counts as none. */
export const problemWorkSchema = z.object({
  attempt: trySchema
    .extend({ earlier: z.array(trySchema).max(MAX_TRIES).optional() })
    .optional()
    .catch(undefined),
  solution: trySchema.optional().catch(undefined),
});

export type ProblemTry = z.output<typeof trySchema>;
export type ProblemWork = z.output<typeof problemWorkSchema>;

export const parseProblemWork = (given: unknown): ProblemWork => problemWorkSchema.safeParse(given).data ?? {};

export interface MarkedTry {
  readonly round: number;
  readonly formerId: string | undefined;
  readonly problem: Problem;
  /** The answers, by part (untrusted text). */
  readonly typed: readonly string[];
  readonly marking: Marking;
  /** Why the try earns nothing, whatever its answers. */
  readonly rejection: string | undefined;
}

export interface ProblemGrade {
  /** From 0 to 1. */
  readonly score: number;
  /** Why the score is less than 1. */
  readonly reason: string;
  /** May exceed the number of `tries`, because not every try is recorded. */
  readonly tryCount: number;
  /** Infinite if there is no limit. */
  readonly allowedTries: number;
  readonly tries: readonly MarkedTry[];
  readonly counted: MarkedTry | undefined;
}

/** Marks the work on one item, as read from a submission. */
export function gradeProblem(assigned: AssignedProblem, given: unknown): ProblemGrade {
  const work = parseProblemWork(given);
  const tries = committedTries(work).map((each) => markTry(assigned, each));
  const tryCount = Math.max(work.attempt?.round ?? 0, ...tries.map(({ round }) => round + 1));
  const counted = bestOf(tries);
  const history = { tryCount, allowedTries: allowedTries(assigned.item), tries, counted };

  if (counted === undefined) {
    const reason =
      tries[0]?.rejection ?? ((work.attempt ?? work.solution) ? 'Not answered.' : 'The answer is damaged.');
    return { score: 0, reason, ...history };
  }

  const { score, parts } = counted.marking;
  const mistakes = parts.flatMap(({ feedback }, i) =>
    feedback === undefined
      ? []
      : `${counted.problem.parts[i]?.label}: ${followThroughText(counted.problem, counted.marking, i) ?? feedback}`,
  );
  return { score, reason: mistakes.join(' '), ...history };
}

/** Committed answers stay, so neither a second tab nor an older file allows another try with the same numbers. */
export function mergeProblemWork(assigned: AssignedProblem, stored: ProblemWork, added: ProblemWork): ProblemWork {
  const tries = committedTries(stored, added);
  const round = Math.max(...[stored.attempt, added.attempt, ...tries].map((each) => each?.round ?? -1));
  if (round === -1) return {};

  const current = tries.find((each) => each.round === round) ?? { round, seed: seedOfRound(assigned, round) };
  const earlier = tries.filter((each) => each !== current).slice(0, MAX_TRIES);
  const best = bestOf(tries.map((each) => markTry(assigned, each)));

  return {
    attempt: { ...current, ...(earlier.length > 0 && { earlier }) },
    solution: tries.find((each) => each.round === best?.round),
  };
}

/** Returns the work for the student's new id. Each try keeps its numbers, and names the id that they came from. */
export function withChangedId({ attempt, solution }: ProblemWork, from: string, to: string): ProblemWork {
  const relabel = ({ formerId = from, ...rest }: ProblemTry): ProblemTry =>
    normalizeStudentId(formerId) === normalizeStudentId(to) ? rest : { ...rest, formerId };

  return {
    attempt: attempt && { ...relabel(attempt), earlier: attempt.earlier?.map(relabel) },
    solution: solution && relabel(solution),
  };
}

/** Returns one try for each answered round, in order. Of several, the first work's counts. */
function committedTries(...works: readonly ProblemWork[]): ProblemTry[] {
  const byRound = new Map<number, ProblemTry>();

  for (const { solution, attempt } of works)
    for (const each of [solution, attempt, ...(attempt?.earlier ?? [])])
      if (each?.answers !== undefined && !byRound.has(each.round)) byRound.set(each.round, trySchema.parse(each));

  return [...byRound.values()].sort((a, b) => a.round - b.round);
}

const bestOf = (tries: readonly MarkedTry[]): MarkedTry | undefined =>
  tries.filter(({ rejection }) => rejection === undefined).sort((a, b) => b.marking.score - a.marking.score)[0];

function markTry(assigned: AssignedProblem, given: ProblemTry): MarkedTry {
  const { round, seed, formerId } = given;
  const problem = problemOfSeed(assigned.item, seed);
  const typed = answersByPart(assigned.item, problem, given);

  return {
    round,
    formerId,
    problem,
    typed,
    marking: markAnswers(problem, typed),
    rejection: rejectionOf(assigned, given),
  };
}

function rejectionOf(assigned: AssignedProblem, { round, seed, formerId }: ProblemTry): string | undefined {
  if (seed !== seedOfRound({ ...assigned, studentId: formerId ?? assigned.studentId }, round))
    return 'The answers were given under another student id.';

  const allowed = allowedTries(assigned.item);
  return round < allowed ? undefined : `This is try ${round + 1}, and the assignment allows ${allowed}.`;
}

/** Matches the answers to their parts even if the teacher has dropped a part since they were given. */
function answersByPart(
  item: ProblemItem,
  problem: Problem,
  { seed, parts, answers = [] }: ProblemTry,
): readonly string[] {
  if (parts?.join() === item.parts?.join()) return answers;

  try {
    const answered = problemOfSeed({ ...item, parts }, seed).parts.map(({ label }) => label);
    return problem.parts.map(({ label }) => answers[answered.indexOf(label)] ?? '');
  } catch (thrown) {
    if (thrown instanceof LabError) return []; // the try names parts that this problem does not have
    throw thrown;
  }
}
