// The command palette's items for the built-in lessons and exercises.

import { navigate } from '#laboratory/browser/address.ts';
import type { PaletteItem } from '#laboratory/context/products.ts';
import { EXERCISES } from '../content/exercises/index';
import { lessonKeywords } from '../lessons/lesson-text';
import { loadLessons } from './lessons/lesson-catalogue';
import { exerciseRoute, lessonRoute } from './state/routes';

export const loadLessonItems = async (): Promise<readonly PaletteItem[]> =>
  (await loadLessons()).map((lesson) => ({
    label: `Lesson: ${lesson.title}`,
    words: lessonKeywords(lesson),
    run: () => navigate(lessonRoute(lesson.name)),
  }));

export const EXERCISE_ITEMS: readonly PaletteItem[] = EXERCISES.map(({ name, title, line }) => ({
  label: `Exercise: ${title}`,
  words: [line],
  run: () => navigate(exerciseRoute(name)),
}));
