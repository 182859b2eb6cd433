// The parsed built-in lessons, in a separate module so that they can be loaded lazily.

import { UNLISTED_LESSONS } from '../../../../course/content/lessons/chapter-names';
import { DEMO, LESSONS } from '../../../../course/content/lessons/index';
import { validateLesson } from '../../../../course/lessons/lesson';

const ALL_LESSONS = LESSONS.map((written) => validateLesson(written));

/** The lessons that the course offers. */
export const BUILT_IN_LESSONS = ALL_LESSONS.filter(({ name }) => !UNLISTED_LESSONS.includes(name));
export const LESSON_SOURCES: ReadonlyMap<string, string> = new Map([
  [validateLesson(DEMO).name, JSON.stringify(DEMO)],
  ...ALL_LESSONS.map(({ name }, i) => [name, JSON.stringify(LESSONS[i])] as const),
]);

export { readAttempts } from '../../../session/lesson-work';
