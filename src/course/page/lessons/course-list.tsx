// A list of links to lessons, exercises and problems, each ticked once it is done.

import { Printer } from 'lucide-react';
import type { Lesson } from '../../lessons/lesson';
import type { CourseItem } from '../items/course-items';
import { handoutRoute } from '../state/routes';

interface CourseListProps {
  readonly name: string;
  readonly items: readonly CourseItem[];
  /** Whether each description is a second line rather than a tooltip. */
  readonly isDetailed?: boolean;
}

export function CourseList({ name, items, isDetailed = false }: CourseListProps) {
  return (
    <ul aria-label={name}>
      {items.map((item) => (
        <CourseRow key={item.href} item={item} isDetailed={isDetailed} />
      ))}
    </ul>
  );
}

export const HandoutLink = ({ lesson: { name, title } }: { readonly lesson: Lesson }) => (
  <a
    href={handoutRoute(name)}
    title={`Handout of “${title}”, to print`}
    aria-label={`Handout of “${title}”`}
    className="rounded-sm p-1.5 text-ink-2 hover:text-ink"
  >
    <Printer aria-hidden size="0.875rem" />
  </a>
);

function CourseRow({ item, isDetailed }: { readonly item: CourseItem; readonly isDetailed: boolean }) {
  const { kind, href, title, about, isDone, result, lesson } = item;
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
          <span className="block group-hover:text-accent">
            <span className="text-ink-2">{kind}:</span> {title}
          </span>
          {isDetailed && <span className="block text-ink-2">{about}</span>}
        </span>
      </a>
      {result !== undefined && <span className="shrink-0 pt-1 text-xs text-ink-2">{result}</span>}
      {lesson !== undefined && <HandoutLink lesson={lesson} />}
    </li>
  );
}
