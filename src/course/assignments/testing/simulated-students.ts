// Assignments and submissions for tests and the grading benchmark.

import { addTime } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { findCodingExercise } from '../../content/coding/index';
import type { StudentWork } from '../../grading/attempt';
import { resultFileText } from '../../grading/result-file';
import { answerKey } from '../../problems/marking';
import { problemOfRound, seedOfRound } from '../assigned-problem';
import { type Assignment, emptyAssignment, type Item, itemKey, type TaskItem } from '../assignment';
import { type Answer, pickAnswerFields } from '../item-work';
import { submissionText } from '../submission';
import { knownSolutionFor } from '../verify-assignment';

export const exerciseItem = (name: string, changes: object = {}): TaskItem => ({
  kind: 'exercise',
  name,
  points: 2,
  ...changes,
});

export const assignmentOf = (...items: Item[]): Assignment => ({
  ...emptyAssignment('week-3'),
  title: 'Quorums',
  items,
});

/** Returns a result file that claims a perfect score, with each command delayed a little as a person would. */
export function resultWithJitter(work: StudentWork, seed: string): string {
  const random = randomStream(1, seed);
  let delayUs = 0;
  const commands = work.commands.map(({ at, command }) => {
    delayUs += random.integer(1, 200_000);
    return { at: addTime(at, delayUs), command };
  });
  return resultFileText(
    seed,
    { ...work, commands, until: addTime(work.until, delayUs) },
    { held: 40, tried: 40, miss: undefined },
  );
}

/**
 * Returns a submission that solves every item. `timing` seeds the command delays: pass another student's id to imitate
 * a submission copied from that student.
 */
export function solvedSubmission(assignment: Assignment, name: string, id: string, timing = id): string {
  const solve = (item: Item): Answer => {
    if (item.kind === 'lesson' || item.kind === 'own-lesson') return { task: 'solved' };
    if (item.kind === 'design') return { choices: item.solution };
    if (item.kind === 'problem') {
      const assigned = { assignment, item, studentId: id };
      const answers = answerKey(problemOfRound(assigned, 0));
      return { round: 0, seed: seedOfRound(assigned, 0), answers, parts: item.parts };
    }
    if (item.kind === 'code') return { source: findCodingExercise(item.name)?.solution };
    return pickAnswerFields(JSON.parse(resultWithJitter(knownSolutionFor(assignment, item, id), timing)));
  };
  const work = Object.fromEntries(assignment.items.map((item) => [itemKey(item), { solution: solve(item) }]));
  return submissionText(assignment, { name, id }, work, 1000);
}
