// The parsed built-in lessons, in a separate module so that they can be loaded lazily.

import { DEMO, LESSONS } from '../../../../course/content/lessons/index';
import { validateLesson } from '../../../../course/lessons/lesson';

export const BUILT_IN_LESSONS = LESSONS.map((written) => validateLesson(written));
export const LESSON_SOURCES: ReadonlyMap<string, string> = new Map([
  [validateLesson(DEMO).name, JSON.stringify(DEMO)],
  ...BUILT_IN_LESSONS.map(({ name }, i) => [name, JSON.stringify(LESSONS[i])] as const),
]);

export { readAttempts } from '../../../session/lesson-work';
