// The parsed built-in lessons, in a separate module so that they can be loaded lazily.

import { UNLISTED_LESSONS } from '#course/content/lessons/chapter-names.ts';
import { LESSONS } from '#course/content/lessons/index.ts';
import { validateLesson } from '#course/lessons/lesson.ts';

/** The lessons that the course offers. */
export const BUILT_IN_LESSONS = LESSONS.map((written) => validateLesson(written)).filter(
  ({ name }) => !UNLISTED_LESSONS.includes(name),
);
