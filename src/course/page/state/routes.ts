// The course's addresses: how each is written and parsed. The content of a link to an exercise, an assignment or a
// teacher's own lesson is decoded by its own layer.

import { backRouteOf } from '#laboratory/state/routes.ts';
import { hasLinkParameter } from '#simulator/lab/runs/link-parameter.ts';
import { CHAPTER_NAMES } from '../../content/lessons/chapter-names';
import { currentLessonName } from '../../content/lessons/former-names';

export const COURSE_ROUTE = '#lessons';
export const BUILDER_ROUTE = '#assign';
export const GRADING_ROUTE = '#grade';
export const lessonRoute = (name: string): string => `#lesson=${name}`;
export const chapterRoute = (number: number): string => `#chapter=${number}`;
export const DEMO_ROUTE = lessonRoute('demo');
export const handoutRoute = (name: string): string => `#handout=${name}`;
export const exerciseRoute = (name: string): string => `#exercise=${name}`;
export const codingRoute = (name: string): string => `#code=${name}`;
export const problemRoute = (kind: string, fields: Readonly<Record<string, string>>): string =>
  `#${new URLSearchParams({ problem: kind, ...fields })}`;
/** The address of an assignment that the student has started in this browser. */
export const assignmentRoute = (id: string): string => `#assignment/${id}`;
export const designTaskRoute = (assignmentId: string, item: string): string =>
  `${assignmentRoute(assignmentId)}/${item}`;

/** The id of the lesson editor's dialog, which has no address. */
export const LESSON_EDITOR = 'course/lesson-editor';

/** Returns the address of the problem, assignment or other lesson to which a lesson returns. */
export function parseBackRoute(hash: string): { readonly hash: string; readonly to: string } | undefined {
  const back = backRouteOf(hash) ?? '';
  const to = /^#(problem|assignment|lesson)[=/]/.exec(back)?.[1];
  return to === undefined ? undefined : { hash: back, to };
}

export type CoursePageRoute =
  | { readonly is: 'course' | 'builder' | 'grading' }
  | { readonly is: 'assignment' | 'coding' | 'problem'; readonly hash: string }
  | { readonly is: 'handout'; readonly lesson: string };

export function parsePageRoute(hash: string): CoursePageRoute | undefined {
  if (hash === COURSE_ROUTE) return { is: 'course' };
  if (hash === BUILDER_ROUTE) return { is: 'builder' };
  if (hash === GRADING_ROUTE) return { is: 'grading' };
  if (hash.startsWith('#assignment')) return { is: 'assignment', hash };
  if (hash.startsWith(codingRoute(''))) return { is: 'coding', hash };
  if (hash.startsWith('#problem=')) return { is: 'problem', hash };

  const handout = /^#handout=([\w-]+)$/.exec(hash)?.[1];
  return handout === undefined ? undefined : { is: 'handout', lesson: currentLessonName(handout) };
}

export interface LinkedLesson {
  readonly name: string;
  /** Zero-based. */
  readonly step: number | undefined;
}

export type CourseLinkRoute =
  | { readonly is: 'lesson'; readonly lesson: LinkedLesson }
  | { readonly is: 'exercise' | 'own-lesson' }
  /** A teacher's link to a live class. */
  | { readonly is: 'teacher'; readonly key: string };

export function parseLinkRoute(hash: string): CourseLinkRoute | undefined {
  const key = /^#teach=(.*)/.exec(hash)?.[1];
  if (key !== undefined) return { is: 'teacher', key };

  const lesson = parseLessonRoute(hash);
  if (lesson !== undefined) return { is: 'lesson', lesson };

  if (/[#&]exercise=/.test(hash)) return { is: 'exercise' };
  return hasLinkParameter('own-lesson', hash) ? { is: 'own-lesson' } : undefined;
}

/** `#lesson=read-repair/3` and `#chapter=5/3` name a third step. */
export function parseLessonRoute(hash: string): LinkedLesson | undefined {
  const [, kind, id, step] = /^#(lesson|chapter)=([\w-]+)(?:\/(\d+))?$/.exec(hash) ?? [];
  if (id === undefined) return undefined;
  const name = kind === 'chapter' ? (CHAPTER_NAMES[Number(id) - 1] ?? `chapter ${id}`) : currentLessonName(id);
  return { name, step: step === undefined ? undefined : Number(step) - 1 };
}
