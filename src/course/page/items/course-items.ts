// Describes the course's lessons, exercises and problems in one form, with the learner's progress in each.

import { countOf } from '#base/text/count-of.ts';
import type { Chapter } from '../../content/lessons/chapters';
import { pathThrough } from '../../content/lessons/exercise-path';
import { offeredExerciseName } from '../../content/lessons/former-names';
import type { Lesson } from '../../lessons/lesson';
import { PROBLEM_KINDS } from '../../problems/kinds';
import type { ProblemKind } from '../../problems/problem';
import { addressFields } from '../../problems/problem-address';
import type { Progress } from '../state/course-progress';
import { lessonRoute, problemRoute } from '../state/routes';
import { solvedCount } from '../state/solved-problems';
import { BUILT_IN_LESSONS } from './built-in-lessons';
import { type EXERCISE_LINKS, exerciseLinks } from './exercise-links';

export interface CourseItem {
  readonly kind: 'Lesson' | 'Exercise' | 'Coding' | 'Problem';
  readonly name: string;
  readonly href: string;
  readonly title: string;
  readonly about: string;
  readonly isDone: boolean;
  /** The learner's result, such as `2 solved`. */
  readonly result?: string | undefined;
  /** The lesson whose handout can be printed. */
  readonly lesson?: Lesson;
}

export const lessonsNamed = (names: readonly string[]): readonly Lesson[] =>
  names.flatMap((name) => BUILT_IN_LESSONS.filter((lesson) => lesson.name === name));

export function lessonItem(lesson: Lesson, { lessons: done }: Progress): CourseItem {
  const { name, title, about, after } = lesson;
  const missing = lessonsNamed(after.filter((each) => !done.includes(each))).map((each) => each.title);

  return {
    kind: 'Lesson',
    name,
    href: lessonRoute(name),
    title,
    about: missing.length === 0 ? about : `${about} Builds on: ${missing.join(', ')}`,
    isDone: done.includes(name),
    lesson,
  };
}

export function exerciseItem(exercise: (typeof EXERCISE_LINKS)[number], { exercises }: Progress): CourseItem {
  const { name, href, title, line, par } = exercise;
  const isDone = Object.keys(exercises).some((solved) => offeredExerciseName(solved) === name);
  if (par === undefined) return { kind: 'Coding', name, href, title, about: `${line}, in JavaScript`, isDone };

  return {
    kind: 'Exercise',
    name,
    href,
    title,
    about: `${line} (target: ${countOf(par, 'command')})`,
    isDone,
    // An earlier form has another target, so its number of commands is not shown.
    result: exercises[name] === undefined ? undefined : `your best: ${exercises[name]}`,
  };
}

/** A problem that was solved as a chapter's task counts too. */
export function problemItem(kind: ProblemKind, { tasks }: Progress): CourseItem {
  const { name, title } = kind;
  const practised = solvedCount(name);
  const inChapters = BUILT_IN_LESSONS.filter(
    (lesson) => tasks[lesson.name] === 'solved' && lesson.steps.some(({ problem }) => problem?.kind === name),
  );
  const solved = practised + inChapters.length;

  return {
    kind: 'Problem',
    name,
    href: problemRoute(name, addressFields(kind, { seed: practised + 1 })),
    title,
    about: 'A short answer, with new numbers each time',
    isDone: solved > 0,
    result: solved > 0 ? `${solved} solved` : undefined,
  };
}

/** Returns the chapter's optional work, in the order in which to do it. */
export function itemsAfter(chapter: Chapter, progress: Progress): readonly CourseItem[] {
  const problems = PROBLEM_KINDS.filter((kind) => kind.chapter === chapter.name);
  const path = pathThrough(chapter).flatMap(({ kind, name }) =>
    kind === 'lesson'
      ? lessonsNamed([name]).map((lesson) => lessonItem(lesson, progress))
      : exerciseLinks([name]).map((exercise) => exerciseItem(exercise, progress)),
  );

  // Coding needs JavaScript, so it must not stand in the way of a learner who skips it.
  return [
    ...problems.map((kind) => problemItem(kind, progress)),
    ...path.filter(({ kind }) => kind !== 'Coding'),
    ...path.filter(({ kind }) => kind === 'Coding'),
  ];
}
