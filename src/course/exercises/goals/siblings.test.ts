// @module-tag long
import { expect, it } from 'vitest';
import { getExercise } from '../../content/exercises';
import { checkGoalWithSeed } from '../../grading/attempt';
import { workOf } from '../../grading/testing/solutions';
import { get, put } from '../commands';

it('feedback gives a time after ten minutes as the page’s clock shows it', () => {
  const work = workOf(getExercise('two-truths'), [
    [1000, put('phone', 'cart:alice', 'pen', 'n1')],
    [1000, put('laptop', 'cart:alice', 'ink', 'n4')],
    [600_000, get('tablet', 'cart:alice')],
  ]);
  expect(checkGoalWithSeed(work, 1).says).toMatch(/^At 0:10:\d\d\.\d{3} tablet read the siblings/);
});
