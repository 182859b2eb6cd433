// Checks across many seeds that each reference solution passes and each near miss fails.
// @module-tag nightly
import { beforeAll, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { EXERCISES } from '../content/exercises/index';
import { checkGoalWithSeed, type StudentWork } from './attempt';
import { prepareGrading } from './grading';
import { REFERENCE_ATTEMPTS, workOf } from './testing/solutions';

beforeAll(prepareGrading);

const SEEDS = sweep({ whole: 100, sample: 1 }, 1);
const NEARLY = sweep({ whole: 20, sample: 1 }, 1);

const heldOn = (work: StudentWork, seeds: readonly number[]): number =>
  seeds.filter((seed) => checkGoalWithSeed(work, seed).holds).length;

it.each(EXERCISES)(
  '$name: the reference solution passes on at least 95 % of seeds, and an almost correct attempt on none',
  (exercise) => {
    const tried = REFERENCE_ATTEMPTS[exercise.name];
    if (tried === undefined) throw new Error(`nobody has tried ${exercise.name}`);
    const solved = heldOn(workOf(exercise, tried.solution, tried.choice), SEEDS);
    expect(solved / SEEDS.length).toBeGreaterThanOrEqual(0.95);
    expect(heldOn(workOf(exercise, tried.nearMiss, tried.nearMissChoice), NEARLY)).toBe(0);
  },
);
