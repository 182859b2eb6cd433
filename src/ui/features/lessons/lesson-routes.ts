// Hash routes for lessons: `#lessons` is the course, `#lesson=read-repair` starts a lesson, `#lesson=read-repair/3` opens
// its third step, `#chapter=5` and `#chapter=5/3` do so for a chapter, and `#handout=read-repair` is its printable handout.

import { useSyncExternalStore } from 'react';
import { LabError } from '../../../base/lab-error';
import { CHAPTER_NAMES } from '../../../course/content/lessons/chapter-names';
import { currentLessonName } from '../../../course/content/lessons/former-names';
import { startLesson } from '../../state/lesson-player';
import { loadLessonSource } from './lesson-catalogue';

export const COURSE_ROUTE = '#lessons';
export const BUILDER_ROUTE = '#assign';
export const GRADING_ROUTE = '#grade';
export const CLUSTER_ROUTE = '#cluster';
export const lessonRoute = (name: string): string => `#lesson=${name}`;
export const chapterRoute = (number: number): string => `#chapter=${number}`;
export const DEMO_ROUTE = lessonRoute('demo');
export const handoutRoute = (name: string): string => `#handout=${name}`;

/** The top-level page selected by the URL hash. */
export type Route =
  | { readonly is: 'cluster' | 'course' | 'builder' | 'grading' }
  | { readonly is: 'assignment' | 'coding'; readonly hash: string }
  | { readonly is: 'handout'; readonly lesson: string };

function parseRoute(hash: string): Route {
  if (hash === BUILDER_ROUTE) return { is: 'builder' };
  if (hash === GRADING_ROUTE) return { is: 'grading' };
  if (hash.startsWith('#assignment')) return { is: 'assignment', hash };
  if (hash.startsWith('#code=')) return { is: 'coding', hash };
  const handout = /^#handout=([\w-]+)$/.exec(hash)?.[1];
  if (handout !== undefined) return { is: 'handout', lesson: currentLessonName(handout) };
  return { is: hash === COURSE_ROUTE ? 'course' : 'cluster' };
}

function subscribeToHashChange(listener: () => void): () => void {
  window.addEventListener('hashchange', listener);
  return () => window.removeEventListener('hashchange', listener);
}

export const useRoute = (): Route =>
  parseRoute(useSyncExternalStore(subscribeToHashChange, () => window.location.hash));

interface LinkedLesson {
  readonly name: string;
  /** Zero-based. */
  readonly step: number | undefined;
}

export function parseLessonRoute(hash: string): LinkedLesson | undefined {
  const [, kind, id, step] = /^#(lesson|chapter)=([\w-]+)(?:\/(\d+))?$/.exec(hash) ?? [];
  if (id === undefined) return undefined;
  const name = kind === 'chapter' ? (CHAPTER_NAMES[Number(id) - 1] ?? `chapter ${id}`) : currentLessonName(id);
  return { name, step: step === undefined ? undefined : Number(step) - 1 };
}

/** Resolves to false if the user navigates elsewhere first. Rejects with a LabError. */
export async function startBuiltInLesson({ name, step }: LinkedLesson): Promise<boolean> {
  const address = window.location.hash;
  const text = await loadLessonSource(name);
  if (window.location.hash !== address) return false;
  if (text === undefined)
    throw new LabError('no-such-lesson', `There is no lesson “${name}”. Choose one from the course.`);
  const hash = lessonRoute(name);
  return startLesson(text, { step, hash, autoplay: hash === DEMO_ROUTE });
}
