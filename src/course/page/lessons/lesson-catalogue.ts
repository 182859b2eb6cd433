// Loads the built-in lessons on first use.

import { useEffect, useState } from 'react';
import { LabError } from '#base/lab-error.ts';
import { currentHash } from '#laboratory/browser/address.ts';
import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { firstPaint } from '#laboratory/browser/lazy-component.ts';
import { CHAPTER_NAMES } from '../../content/lessons/chapter-names';
import { CHAPTERS } from '../../content/lessons/chapters';
import type { Lesson } from '../../lessons/lesson';
import { type ActiveLesson, isBuiltInLesson } from '../session/active-lesson';
import { startLesson } from '../session/commands';
import { preloadLesson } from '../session/preloaded-lesson';
import { withWork } from '../state/load-work';
import { DEMO_ROUTE, type LinkedLesson, lessonRoute } from '../state/routes';

/** Returns the lessons in course order. */
export const loadLessons = async (): Promise<readonly Lesson[]> =>
  (await withChunkRetry(() => import('../items/built-in-lessons'))).BUILT_IN_LESSONS;

/** Returns the next chapter after a chapter or the demo, otherwise the next lesson on the course page, if any. */
export function lessonAfter(active: ActiveLesson, lessons: readonly Lesson[]): Lesson | undefined {
  const path: readonly string[] = ['demo', ...CHAPTER_NAMES];
  const names = path.includes(active.story.name) ? path : CHAPTERS.flatMap(({ name, topics }) => [name, ...topics]);
  const index = isBuiltInLesson(active) ? names.indexOf(active.story.name) : -1;
  return index === -1 ? undefined : lessons.find(({ name }) => name === names[index + 1]);
}

/** Returns a lesson's JSON source, or undefined for an unknown name. */
export const loadLessonSource = async (name: string): Promise<string | undefined> =>
  (await withChunkRetry(() => import('../items/lesson-sources'))).LESSON_SOURCES.get(name);

/** Resolves to false if the user navigates elsewhere first. Rejects with a LabError. */
export async function startBuiltInLesson({ name, step }: LinkedLesson): Promise<boolean> {
  const address = currentHash();
  const { LESSON_SOURCES, readAttempts } = await withChunkRetry(() => withWork(import('../items/lesson-sources')));
  const text = LESSON_SOURCES.get(name);
  if (currentHash() !== address) return false;
  if (text === undefined)
    throw new LabError('no-such-lesson', `There is no lesson “${name}”. Choose one from the course.`);
  const hash = lessonRoute(name);
  // An address with a step, as after a reload, resumes the work. Any other starts afresh.
  const attempts = step === undefined ? undefined : readAttempts({ hash, text });
  return startLesson(text, { step, hash, attempts, autoplay: hash === DEMO_ROUTE });
}

/** Keeps the demo ready to play until the returned function is called. The work begins when the page has been painted. */
export function preloadDemo(): () => void {
  let isWanted = true;
  let release: (() => void) | undefined;

  const preload = async (): Promise<void> => {
    await firstPaint;
    const text = (await withWork(import('../items/lesson-sources'))).LESSON_SOURCES.get('demo');
    if (isWanted && text !== undefined) release = preloadLesson(text);
  };
  preload().catch(() => undefined); // a failed download is retried and reported when the demo is opened

  return () => {
    isWanted = false;
    release?.();
  };
}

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
