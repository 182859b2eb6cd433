// Turns a problem into a lesson, in which a real cluster plays its answer.
import { truncateMiddle } from '#base/text/truncate.ts';
import { unbroken } from '../problems/answers';
import type { Problem, ProblemKind } from '../problems/problem';
import { LESSON_FORMAT, LESSON_VERSION } from './lesson-schema';

const MAX_SAY_CHARACTERS = 400;

export const demonstrationOf = ({ name, title }: ProblemKind, { config, steps }: Problem) => ({
  format: LESSON_FORMAT,
  version: LESSON_VERSION,
  name: `problem-${name}`,
  title,
  about: 'A cluster with the numbers of the problem plays its answer.',
  part: 'Practice',
  minutes: 1,
  config,
  steps: steps.map((step) => ({ ...step, say: truncateMiddle(unbroken(step.say), MAX_SAY_CHARACTERS) })),
});
