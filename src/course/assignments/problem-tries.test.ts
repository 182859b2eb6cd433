import { expect, it } from 'vitest';
import { answerKey } from '../problems/marking';
import {
  type AssignedProblem,
  problemOfRound,
  seedOfRound,
  showsAnswersAfter,
  withholdsPoints,
} from './assigned-problem';
import type { ProblemItem } from './assignment';
import { gradeProblem, mergeProblemWork, type ProblemWork, withChangedId } from './problem-tries';

const ITEM: ProblemItem = { kind: 'problem', name: 'a', points: 1, problem: 'quorum-sizes', version: 2 };
const numbers = { n: '5', quorum: 'W = 2' };
const WRONG = ['99', '99', '99'];

const assignedTo = (studentId: string, changes: Partial<ProblemItem> = {}): AssignedProblem => ({
  assignment: { id: 'week-3' },
  item: { ...ITEM, ...changes },
  studentId,
});
const ann = assignedTo('a1');

const answer = (
  assigned: AssignedProblem,
  work: ProblemWork,
  round: number,
  answers = answerKey(problemOfRound(assigned, round)),
) => mergeProblemWork(assigned, work, { attempt: { round, seed: seedOfRound(assigned, round), answers } });

it('the best of the allowed tries counts, also if the teacher lowers the limit afterwards', () => {
  const partly = answerKey(problemOfRound(ann, 0)).with(2, '99');
  const work = answer(ann, answer(ann, answer(ann, {}, 0, partly), 1), 2, WRONG);

  expect(gradeProblem(ann, work)).toMatchObject({ score: 1, tryCount: 3, counted: { round: 1 } });
  expect(gradeProblem(assignedTo('a1', { tries: 1 }), work)).toMatchObject({
    score: 2 / 3,
    counted: { typed: partly },
  });
});

it('a submission records the first 20 tries, the best and the last', () => {
  let work: ProblemWork = {};
  for (let round = 0; round < 25; round++) work = answer(ann, work, round, round === 22 ? undefined : WRONG);

  expect(gradeProblem(ann, work)).toMatchObject({ score: 1, tryCount: 25, tries: { length: 22 } });
});

it('a changed id keeps the try with its numbers and points, and names the former id until it is changed back', () => {
  const moved = withChangedId(withChangedId(answer(ann, {}, 0), 'a1', 'x'), 'x', 'a2');

  expect(gradeProblem(assignedTo('a2'), moved)).toMatchObject({ score: 1, tries: [{ formerId: 'a1' }] });
  expect(gradeProblem(ann, withChangedId(moved, 'a2', ' A1'))).toMatchObject({
    score: 1,
    tries: [{ formerId: undefined }],
  });
});

it('a changed id gives no second try', () => {
  const moved = withChangedId(answer(ann, {}, 0, WRONG), 'a1', 'a2');
  expect(gradeProblem(assignedTo('a2'), answer(assignedTo('a2'), moved, 0)).score).toBe(0);
});

it('answers stay with their parts if the teacher drops one after they were given', () => {
  const work = answer(assignedTo('a1', { numbers }), {}, 0, ['9', '1', '3']);
  const dropped = assignedTo('a1', { numbers, parts: ['reads', 'writes'] });

  expect(gradeProblem(dropped, work).score).toBe(1);
  expect(gradeProblem(dropped, { solution: { ...work.solution, parts: ['unknown'] } }).score).toBe(0);
});

it.each<[Partial<ProblemItem>, number, string]>([
  [{}, 0, 'answers'],
  [{ tries: 1 }, 0, 'nothing'],
  [{ numbers }, 0, 'nothing'],
  [{ numbers, answers: 'shown' }, 0, 'answers'],
  [{ numbers, tries: 2 }, 0, 'points'],
  [{ numbers, tries: 2 }, 1, 'answers'],
  [{ tries: 2, answers: 'withheld' }, 1, 'points'],
])('with %j, a mistake in round %i shows %s', (changes, round, shown) => {
  const item = { ...ITEM, ...changes };
  expect([showsAnswersAfter(item, round, 0), withholdsPoints(item)]).toEqual([
    shown === 'answers',
    shown === 'nothing',
  ]);
});
