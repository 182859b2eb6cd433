// Loads the work that several features read. Lessons and pages wait for it, but the laboratory does not.

import { storedProgress } from './course-progress';
import { storedLessonDraft } from './lesson-draft';
import { storedProblems } from './solved-problems';

const DOCUMENTS = [storedProgress, storedProblems, storedLessonDraft];

/** Never rejects. */
export const loadWork = (): Promise<unknown> => Promise.all(DOCUMENTS.map((each) => each.load()));

/** Settles like `loading`, but resolves only when the work has loaded too. */
export async function withWork<T>(loading: Promise<T>): Promise<T> {
  const [result] = await Promise.all([loading, loadWork()]);
  return result;
}
