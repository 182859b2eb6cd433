// The learner's progress through the chapters of the core course.

import { CHAPTERS, type Chapter } from '../../content/lessons/chapters';
import { type Progress, useProgress } from '../state/course-progress';

/** `done` is a lesson that was finished before it had a task. */
export type ChapterStatus = 'solved' | 'skipped' | 'done' | 'to do';

export const chapterStatus = ({ tasks, lessons }: Progress, name: string): ChapterStatus =>
  tasks[name] ?? (lessons.includes(name) ? 'done' : 'to do');

const COLOURS: Readonly<Record<ChapterStatus, string>> = {
  solved: 'bg-ok',
  skipped: 'bg-warn',
  done: 'bg-ink-2',
  'to do': 'bg-line',
};

export function ChapterProgress({ current }: { readonly current: Chapter }) {
  const progress = useProgress();
  return (
    <div aria-hidden className="flex w-44 shrink-0 gap-0.5 max-lg:hidden">
      {CHAPTERS.map(({ name, number, problem }) => {
        const status = chapterStatus(progress, name);
        const colour = name === current.name && status === 'to do' ? 'bg-accent' : COLOURS[status];
        return (
          <span
            key={name}
            title={`${number}. ${problem}: ${status}`}
            className={`h-1.5 flex-1 rounded-full ${colour}`}
          />
        );
      })}
    </div>
  );
}
