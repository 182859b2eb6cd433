// Lists the lessons grouped by course section, followed by the exercises.

import { group } from 'd3';
import { Printer } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { CODING_EXERCISES } from '../../../course/content/coding';
import { EXERCISES } from '../../../course/content/exercises';
import type { Lesson } from '../../../course/lessons/lesson';
import { lessonKeywords } from '../../../course/lessons/lesson-text';
import { Input } from '../../components/fields';
import { Heading } from '../../components/heading';
import { countText } from '../../format/numbers';
import { useProgress } from '../../state/course-progress';
import { paletteMatchScore } from '../command-palette/palette-item';
import { handoutRoute, lessonRoute } from '../lessons/lesson-routes';

interface CoursePartsProps {
  readonly lessons: readonly Lesson[];
  readonly next: Lesson | undefined;
}

export function CourseParts({ lessons, next }: CoursePartsProps) {
  const done = useProgress((progress) => progress.lessons);
  const exercises = useProgress((progress) => progress.exercises);
  const [search, setSearch] = useState('');
  const foundLessons = lessons.filter((lesson) => paletteMatchScore(lesson.title, search, lessonKeywords(lesson)) > 0);
  const foundExercises = EXERCISES.filter(({ title, line }) => paletteMatchScore(title, search, [line]) > 0);
  const foundCoding = CODING_EXERCISES.filter(
    ({ title, line }) => paletteMatchScore(title, search, [line, 'coding']) > 0,
  );
  const prerequisitesText = ({ after }: Lesson): string => {
    const missing = lessons.filter(({ name }) => after.includes(name) && !done.includes(name));
    return missing.length === 0 ? '' : ` Builds on: ${missing.map(({ title }) => title).join(', ')}`;
  };
  return (
    <>
      <Input
        type="search"
        aria-label="Search the course"
        placeholder="Search: CAP, quorum, LSM…"
        value={search}
        onChange={setSearch}
        className="mt-8 h-9 max-w-sm"
      />
      <p role="status" className="mt-2 text-ink-2">
        {foundLessons.length + foundExercises.length + foundCoding.length === 0 && 'No matching lessons or exercises.'}
      </p>
      <div className="mt-4 gap-x-9 lg:columns-2">
        {[...group(foundLessons, ({ part }) => part)].map(([part, inPart]) => (
          <CourseSection key={part} name={part}>
            {inPart.map((lesson) => (
              <CourseRow
                key={lesson.name}
                href={lessonRoute(lesson.name)}
                title={lesson.title}
                about={lesson.about + prerequisitesText(lesson)}
                isDone={done.includes(lesson.name)}
                isNext={lesson === next}
                measure={`${lesson.minutes} min`}
              >
                <a
                  href={handoutRoute(lesson.name)}
                  title={`Handout of “${lesson.title}”, to print`}
                  aria-label={`Handout of “${lesson.title}”`}
                  className="rounded-sm p-0.5 text-ink-2 opacity-60 hover:opacity-100"
                >
                  <Printer aria-hidden size="0.875rem" />
                </a>
              </CourseRow>
            ))}
          </CourseSection>
        ))}
        {foundExercises.length > 0 && (
          <CourseSection name="Exercises">
            {foundExercises.map(({ name, title, line, par }) => (
              <CourseRow
                key={name}
                href={`#exercise=${name}`}
                title={title}
                about={line}
                isDone={exercises[name] !== undefined}
                measure={`target: ${countText(par, 'command')}${exercises[name] === undefined ? '' : ` · your best: ${exercises[name]}`}`}
              />
            ))}
          </CourseSection>
        )}
        {foundCoding.length > 0 && (
          <CourseSection name="Coding">
            {foundCoding.map(({ name, title, line }) => (
              <CourseRow
                key={name}
                href={`#code=${name}`}
                title={title}
                about={line}
                isDone={exercises[name] !== undefined}
                measure="JavaScript"
              />
            ))}
          </CourseSection>
        )}
      </div>
    </>
  );
}

function CourseSection({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  return (
    <section aria-label={name} className="mb-8 lg:break-inside-avoid">
      <Heading>{name}</Heading>
      <ol className="mt-2">{children}</ol>
    </section>
  );
}

interface CourseRowProps {
  readonly href: string;
  readonly title: string;
  readonly about: string;
  readonly isDone: boolean;
  readonly isNext?: boolean;
  /** A short note beside the row, such as the lesson's duration or the exercise's target command count. */
  readonly measure: string;
  readonly children?: ReactNode;
}

function CourseRow({ href, title, about, isDone, isNext = false, measure, children }: CourseRowProps) {
  return (
    <li className="flex items-start gap-2 border-t border-line py-2">
      <a href={href} className="group flex min-w-0 flex-1 items-start gap-4">
        <DoneMark isDone={isDone} isNext={isNext} />
        <span className="min-w-0 flex-1">
          <span className="block text-[0.875rem] group-hover:text-accent">{title}</span>
          <span className="block text-ink-2">{about}</span>
        </span>
      </a>
      {children}
      <span className="max-w-1/3 min-w-12 shrink-0 pt-0.5 text-right text-xs text-ink-2">{measure}</span>
    </li>
  );
}

function DoneMark({ isDone, isNext }: { readonly isDone: boolean; readonly isNext: boolean }) {
  const colour = isDone ? 'text-ok' : isNext ? 'text-accent' : 'text-line-strong';
  return (
    <svg
      role="img"
      aria-label={isDone ? 'done' : 'to do'}
      viewBox="0 0 16 16"
      className={`mt-0.5 size-3.5 shrink-0 ${colour}`}
    >
      <circle cx="8" cy="8" r="6.75" fill="none" stroke="currentColor" strokeWidth="2" />
      {isDone && <circle cx="8" cy="8" r="3" fill="currentColor" />}
    </svg>
  );
}
