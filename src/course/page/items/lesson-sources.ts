// The JSON source of each built-in lesson, by name. A lesson is validated when it opens, so that the demo does not wait
// for the whole course.

import { DEMO, LESSONS } from '../../content/lessons';

export const LESSON_SOURCES: ReadonlyMap<string, string> = new Map(
  [DEMO, ...LESSONS].map((written) => [Object(written).name, JSON.stringify(written)]),
);

export { readAttempts } from '../session/lesson-work';
