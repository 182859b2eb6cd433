// Stores a student's work on an assigned problem: the current try, the earlier ones and the best.
import { z } from 'zod';
import { type AssignedProblem, seedOfRound } from '../../assignments/assigned-problem';
import {
  mergeProblemWork,
  type ProblemWork,
  parseProblemWork,
  problemWorkSchema,
} from '../../assignments/problem-tries';
import { assignedDocument, documentName, type Owned, readLegacyAnswer, typedKind } from '../state/work-store';

export type OwnedProblem = AssignedProblem & Owned;

const keyOf = (assigned: AssignedProblem): string => {
  const { problem, version, numbers, parts = [] } = assigned.item;
  return `problem=${JSON.stringify([problem, version, numbers, seedOfRound(assigned, 0), ...parts])}`;
};

export const triesDocument = (assigned: OwnedProblem) =>
  assignedDocument<ProblemWork>(assigned, {
    name: documentName('problem', keyOf(assigned)),
    schema: problemWorkSchema,
    empty: {},
    merge: (stored, changed) => mergeProblemWork(assigned, stored, changed),
    readLegacy: () => readLegacyAnswer(keyOf(assigned)),
  });

/** Holds what the student has typed in a try, before they commit it. */
export const answersDocument = (assigned: OwnedProblem, round: number) =>
  assignedDocument(
    assigned,
    typedKind(documentName('answers', `${keyOf(assigned)} ${round}`), z.array(z.string()).readonly()),
  );

/** Merges work from the problem's page or a submission into the stored work. */
export const addProblemWork = (assigned: OwnedProblem, given: unknown): Promise<void> =>
  triesDocument(assigned).add(mergeProblemWork(assigned, {}, parseProblemWork(given)));
