// The parsed built-in lessons, in a separate module so that they can be loaded lazily.

import { LESSONS } from '../../content/lessons';
import { UNLISTED_LESSONS } from '../../content/lessons/chapter-names';
import { validateLesson } from '../../lessons/lesson';

/** The lessons that the course offers. */
export const BUILT_IN_LESSONS = LESSONS.map((written) => validateLesson(written)).filter(
  ({ name }) => !UNLISTED_LESSONS.includes(name),
);
