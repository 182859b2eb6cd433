// The numbered chapters, each with its exercises and further topics, or the results of a search among all of them.

import { Printer } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { CHAPTERS, type Chapter } from '../../../../course/content/lessons/chapters';
import type { Lesson } from '../../../../course/lessons/lesson';
import { lessonKeywords } from '../../../../course/lessons/lesson-text';
import { PROBLEM_KINDS } from '../../../../course/problems/kinds/index';
import type { ProblemKind } from '../../../../course/problems/problem';
import { Input } from '../../../components/fields';
import { Heading } from '../../../components/heading';
import { countText } from '../../../format/numbers';
import { useProgress } from '../../../state/course-progress';
import { chapterRoute, handoutRoute, lessonRoute, problemRoute } from '../../../state/routes';
import { paletteMatchScore } from '../../laboratory/command-palette/palette-item';
import { BUILT_IN_LESSONS } from '../lessons/built-in-lessons';
import { type ChapterStatus, chapterStatus } from '../lessons/chapter-progress';
import { EXERCISE_LINKS, exerciseLinks } from '../lessons/exercise-links';
import { solvedCount } from '../problems/solved-problems';
import { ChapterPicture } from './chapter-picture';

const lessonsNamed = (names: readonly string[]): readonly Lesson[] =>
  names.flatMap((name) => BUILT_IN_LESSONS.filter((lesson) => lesson.name === name));

/** `children` are shown beside the search field. */
export function CoursePath({ next, children }: { readonly next: Chapter | undefined; readonly children: ReactNode }) {
  const [search, setSearch] = useState('');
  const isSearching = search.trim() !== '';
  const lessons = BUILT_IN_LESSONS.filter(
    (lesson) => paletteMatchScore(lesson.title, search, lessonKeywords(lesson)) > 0,
  );
  const exercises = EXERCISE_LINKS.filter(
    ({ title, line, par }) => paletteMatchScore(title, search, par === undefined ? [line, 'coding'] : [line]) > 0,
  );
  const kinds = PROBLEM_KINDS.filter(
    ({ title, examples }) => paletteMatchScore(title, search, ['practice problem', ...Object.keys(examples)]) > 0,
  );
  return (
    <>
      <div className="mt-5 flex flex-wrap items-center justify-between gap-3">
        {children}
        <Input
          type="search"
          aria-label="Search the course"
          placeholder="Search: CAP, quorum, LSM…"
          value={search}
          onChange={setSearch}
          className="h-9 max-w-64"
        />
      </div>
      <p role="status" className="mt-2 text-ink-2">
        {lessons.length + exercises.length + kinds.length === 0 && 'No matching lessons or exercises.'}
      </p>
      {isSearching ? (
        <div className="mt-4 grid gap-x-9 gap-y-5 md:grid-cols-2">
          <LessonList name="Lessons" lessons={lessons} isDetailed />
          <ExerciseList exercises={exercises} isDetailed />
          <ProblemList kinds={kinds} />
        </div>
      ) : (
        <ol aria-label="Chapters" className="mt-4 space-y-3">
          {CHAPTERS.map((chapter) => (
            <ChapterCard key={chapter.name} chapter={chapter} isNext={chapter === next} />
          ))}
        </ol>
      )}
    </>
  );
}

const STATUS_LOOKS: Readonly<Record<ChapterStatus, { readonly text: string; readonly className: string }>> = {
  solved: { text: 'Task solved', className: 'border-ok bg-ok-soft text-ok' },
  skipped: { text: 'Task skipped', className: 'border-warn bg-warn-soft text-warn' },
  done: { text: 'Done; task not tried', className: 'border-ink-2 text-ink-2' },
  'to do': { text: '', className: 'border-line-strong text-ink-2' },
};

function ChapterCard({ chapter, isNext }: { readonly chapter: Chapter; readonly isNext: boolean }) {
  const { name, number, problem, exercises, topics } = chapter;
  const status = useProgress((progress) => chapterStatus(progress, name));
  const [lesson] = lessonsNamed([name]);
  if (lesson === undefined) return null;
  const { text, className } = STATUS_LOOKS[status];
  return (
    <li
      data-chapter={number}
      data-status={status}
      className={`grid items-start gap-x-7 gap-y-3 rounded-xl border bg-panel p-3 sm:grid-cols-2 lg:grid-cols-[2fr_1fr_1fr] ${isNext ? 'border-accent ring-2 ring-accent/15' : 'border-line'}`}
    >
      <div className="flex items-start gap-2 sm:max-lg:col-span-2">
        <a href={chapterRoute(number)} className="group flex min-w-0 flex-1 items-center gap-3 sm:gap-4">
          <ChapterPicture name={name} />
          <span className="min-w-0">
            <strong className="block text-base leading-snug font-semibold group-hover:text-accent sm:text-lg">
              {number}. {problem}
            </strong>
            <span className="block text-ink-2">
              {lesson.title} · {lesson.minutes} min
            </span>
            {text !== '' && (
              <span className={`mt-1 inline-block rounded-full border px-2 text-xs font-medium ${className}`}>
                {text}
              </span>
            )}
          </span>
        </a>
        <HandoutLink lesson={lesson} />
      </div>
      <div className="space-y-3 empty:hidden">
        <ProblemList kinds={PROBLEM_KINDS.filter((kind) => kind.chapter === name)} />
        <ExerciseList exercises={exerciseLinks(exercises)} />
      </div>
      <LessonList name="Further topics" lessons={lessonsNamed(topics)} />
    </li>
  );
}

const HandoutLink = ({ lesson: { name, title } }: { readonly lesson: Lesson }) => (
  <a
    href={handoutRoute(name)}
    title={`Handout of “${title}”, to print`}
    aria-label={`Handout of “${title}”`}
    className="rounded-sm p-1.5 text-ink-2 opacity-60 hover:opacity-100"
  >
    <Printer aria-hidden size="0.875rem" />
  </a>
);

interface LessonListProps {
  readonly name: string;
  readonly lessons: readonly Lesson[];
  readonly isDetailed?: boolean;
}

function LessonList({ name, lessons, isDetailed = false }: LessonListProps) {
  const done = useProgress((progress) => progress.lessons);
  const aboutText = ({ about, after }: Lesson): string => {
    const missing = lessonsNamed(after.filter((each) => !done.includes(each))).map(({ title }) => title);
    return missing.length === 0 ? about : `${about} Builds on: ${missing.join(', ')}`;
  };
  return (
    <CourseList name={name} isEmpty={lessons.length === 0}>
      {lessons.map((lesson) => (
        <CourseRow
          key={lesson.name}
          href={lessonRoute(lesson.name)}
          title={lesson.title}
          about={aboutText(lesson)}
          isDone={done.includes(lesson.name)}
          isDetailed={isDetailed}
        >
          <HandoutLink lesson={lesson} />
        </CourseRow>
      ))}
    </CourseList>
  );
}

function ExerciseList({
  exercises,
  isDetailed = false,
}: {
  readonly exercises: typeof EXERCISE_LINKS;
  readonly isDetailed?: boolean;
}) {
  const best = useProgress((progress) => progress.exercises);
  return (
    <CourseList name="Exercises" isEmpty={exercises.length === 0}>
      {exercises.map(({ name, href, title, line, par }) => (
        <CourseRow
          key={name}
          href={href}
          title={title}
          about={par === undefined ? line : `${line} (target: ${countText(par, 'command')})`}
          isDone={best[name] !== undefined}
          isDetailed={isDetailed}
        >
          <span className="shrink-0 pt-1 text-xs text-ink-2">
            {par === undefined ? 'JavaScript' : best[name] !== undefined && `your best: ${best[name]}`}
          </span>
        </CourseRow>
      ))}
    </CourseList>
  );
}

function ProblemList({ kinds }: { readonly kinds: readonly ProblemKind[] }) {
  return (
    <CourseList name="Practice problems" isEmpty={kinds.length === 0}>
      {kinds.map(({ name, title }) => {
        const solved = solvedCount(name);
        return (
          <CourseRow
            key={name}
            href={problemRoute(name, { seed: String(solved + 1) })}
            title={title}
            about="A short answer, with new numbers each time"
            isDone={solved > 0}
            isDetailed={false}
          >
            <span className="shrink-0 pt-1 text-xs text-ink-2">{solved > 0 && `${solved} solved`}</span>
          </CourseRow>
        );
      })}
    </CourseList>
  );
}

function CourseList({
  name,
  isEmpty,
  children,
}: {
  readonly name: string;
  readonly isEmpty: boolean;
  readonly children: ReactNode;
}) {
  if (isEmpty) return null;
  return (
    <div>
      <Heading>{name}</Heading>
      <ul aria-label={name} className="mt-1">
        {children}
      </ul>
    </div>
  );
}

interface CourseRowProps {
  readonly href: string;
  readonly title: string;
  /** A tooltip, or a second line if `isDetailed`. */
  readonly about: string;
  readonly isDone: boolean;
  readonly isDetailed: boolean;
  readonly children: ReactNode;
}

function CourseRow({ href, title, about, isDone, isDetailed, children }: CourseRowProps) {
  return (
    <li className="flex items-start gap-2">
      <a
        href={href}
        title={isDetailed ? undefined : about}
        className="group flex min-w-0 flex-1 items-start gap-2 py-1"
      >
        <svg
          role="img"
          aria-label={isDone ? 'done' : 'to do'}
          viewBox="0 0 16 16"
          className={`mt-0.5 size-3.5 shrink-0 ${isDone ? 'text-ok' : 'text-line-strong'}`}
        >
          <circle cx="8" cy="8" r="6.75" fill="none" stroke="currentColor" strokeWidth="2" />
          {isDone && <circle cx="8" cy="8" r="3" fill="currentColor" />}
        </svg>
        <span className="min-w-0 flex-1">
          <span className="block group-hover:text-accent">{title}</span>
          {isDetailed && <span className="block text-ink-2">{about}</span>}
        </span>
      </a>
      {children}
    </li>
  );
}
