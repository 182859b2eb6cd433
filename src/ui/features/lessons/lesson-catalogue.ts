// Loads the built-in lessons on first use.
import { useEffect, useState } from 'react';
import type { Lesson } from '../../../course/lessons/lesson';
import { reportUnlessCancelled, withChunkRetry } from '../../browser/chunk-retry';
import { type ActiveLesson, isBuiltInLesson } from '../../state/lesson-player';

/** Returns the lessons in course order. */
export const loadLessons = async (): Promise<readonly Lesson[]> =>
  (await withChunkRetry(() => import('./built-in-lessons'))).BUILT_IN_LESSONS;

/** Returns the next lesson, or undefined if `active` is last or not part of the course. */
export function lessonAfter(active: ActiveLesson, lessons: readonly Lesson[]): Lesson | undefined {
  const index = lessons.findIndex(({ name }) => isBuiltInLesson(active) && name === active.story.name);
  return index === -1 ? undefined : lessons[index + 1];
}

/** Returns a lesson's JSON source, or undefined for an unknown name. */
export const loadLessonSource = async (name: string): Promise<string | undefined> =>
  (await withChunkRetry(() => import('./built-in-lessons'))).LESSON_SOURCES.get(name);

/** Returns undefined while the lessons load, and an empty list if loading fails. */
export function useLessons(): readonly Lesson[] | undefined {
  const [lessons, setLessons] = useState<readonly Lesson[]>();
  useEffect(() => {
    loadLessons().then(setLessons, (thrown: unknown) => {
      setLessons([]);
      reportUnlessCancelled(thrown);
    });
  }, []);
  return lessons;
}
