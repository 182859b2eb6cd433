// The numbered chapters, each with its optional work, or the results of a search among all of them.

import { type ReactNode, useState } from 'react';
import { paletteMatchScore } from '#laboratory/command-palette/palette-item.ts';
import { Input } from '#laboratory/components/fields.tsx';
import { Heading } from '#laboratory/components/heading.tsx';
import { CHAPTERS, type Chapter } from '../../content/lessons/chapters';
import { lessonKeywords } from '../../lessons/lesson-text';
import { PROBLEM_KINDS } from '../../problems/kinds';
import { BUILT_IN_LESSONS } from '../items/built-in-lessons';
import { type CourseItem, exerciseItem, lessonItem, lessonsNamed, problemItem } from '../items/course-items';
import { EXERCISE_LINKS } from '../items/exercise-links';
import { ChapterExtras } from '../lessons/chapter-extras';
import { type ChapterStatus, chapterStatus } from '../lessons/chapter-progress';
import { CourseList, HandoutLink } from '../lessons/course-list';
import { useProgress } from '../state/course-progress';
import { chapterRoute } from '../state/routes';
import { ChapterPicture } from './chapter-picture';

/** `children` are shown beside the search field. */
export function CoursePath({ next, children }: { readonly next: Chapter | undefined; readonly children: ReactNode }) {
  const [search, setSearch] = useState('');
  const progress = useProgress();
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
          <SearchResults name="Lessons" items={lessons.map((each) => lessonItem(each, progress))} />
          <SearchResults name="Exercises" items={exercises.map((each) => exerciseItem(each, progress))} />
          <SearchResults name="Practice problems" items={kinds.map((each) => problemItem(each, progress))} />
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
  const { name, number, problem } = chapter;
  const status = useProgress((progress) => chapterStatus(progress, name));
  const [lesson] = lessonsNamed([name]);
  if (lesson === undefined) return null;
  const { text, className } = STATUS_LOOKS[status];
  return (
    <li
      data-chapter={number}
      data-status={status}
      className={`grid items-start gap-x-7 gap-y-3 rounded-xl border bg-panel p-3 md:grid-cols-[3fr_2fr] ${isNext ? 'border-accent ring-2 ring-accent/15' : 'border-line'}`}
    >
      <div className="flex items-start gap-2">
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
      <ChapterExtras chapter={chapter} />
    </li>
  );
}

function SearchResults({ name, items }: { readonly name: string; readonly items: readonly CourseItem[] }) {
  if (items.length === 0) return null;
  return (
    <div>
      <Heading>{name}</Heading>
      <CourseList name={name} items={items} isDetailed />
    </div>
  );
}
