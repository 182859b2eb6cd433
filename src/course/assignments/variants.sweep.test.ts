// Every variant is solvable, and a solution does not solve another student's variant.
import { expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { EXERCISES } from '../content/exercises/index';
import { checkGoalWithSeed, type StudentWork } from '../grading/attempt';
import { GRADED_SEEDS } from '../grading/grading';
import { assignmentOf, exerciseItem } from './testing/simulated-students';
import { knownSolutionFor } from './verify-assignment';

function isAccepted(copy: StudentWork, seed: number): boolean {
  try {
    return checkGoalWithSeed(copy, seed).holds;
  } catch (thrown) {
    expect(String(thrown)).toMatch(/no node|order/); // the copied solution does not fit this variant's cluster or setup
    return false;
  }
}

it.each(EXERCISES.filter(({ variation }) => variation !== undefined))(
  'variants of $name are solvable, and at least 95 % of them reject another student’s solution',
  { tags: 'long' },
  ({ name }) => {
    const item = exerciseItem(name);
    const solutionOf = (id: number) => knownSolutionFor(assignmentOf(item), item, `s${id}`);
    const seedOf = (id: number): number => 1 + (id % GRADED_SEEDS);
    const ids = sweep({ whole: 200, sample: 4 }, 1);
    expect(
      ids.map((id) => ({ id, ...checkGoalWithSeed(solutionOf(id), seedOf(id)) })).filter(({ holds }) => !holds),
    ).toEqual([]);
    const accepted = ids.filter((id) => isAccepted({ ...solutionOf(id), task: solutionOf(id + 1).task }, seedOf(id)));
    expect(accepted.length / ids.length).toBeLessThanOrEqual(0.05);
  },
);
