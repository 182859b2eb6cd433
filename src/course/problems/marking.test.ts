// Answers that follow from an earlier mistake.
import { expect, it } from 'vitest';
import { getProblemKind } from './kinds/index';
import { followThroughText, markAnswers } from './marking';
import { problemFrom } from './problem-address';

it.each([
  ['1', 'With your R = 1, it would be 8. With R = 2, it is 7.'],
  ['2', undefined],
  ['0', undefined],
])('after the answer R = %s, the part on reads says %s', (r, text) => {
  const problem = problemFrom(getProblemKind('quorum-sizes'), { seed: 1, numbers: { n: '9', quorum: 'W = 8' } });
  const marking = markAnswers(problem, [r, '1', '8']);
  expect([0, 1, 2].map((part) => followThroughText(problem, marking, part))).toEqual([undefined, text, undefined]);
});
