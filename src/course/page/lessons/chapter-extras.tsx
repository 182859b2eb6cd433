// A chapter's optional work: the first item that is not done, and the others folded.

import { Heading } from '#laboratory/components/heading.tsx';
import type { Chapter } from '../../content/lessons/chapters';
import { itemsAfter } from '../items/course-items';
import { useProgress } from '../state/course-progress';
import { CourseList } from './course-list';

export function ChapterExtras({ chapter }: { readonly chapter: Chapter }) {
  const items = itemsAfter(chapter, useProgress());
  if (items.length === 0) return null;

  const next = items.find(({ isDone }) => !isDone);
  const others = items.filter((item) => item !== next);
  const doneCount = others.filter(({ isDone }) => isDone).length;

  return (
    <div>
      <Heading>{next === undefined ? 'Optional work' : 'Optional next step'}</Heading>
      {next !== undefined && <CourseList name="Next step" items={[next]} />}
      {others.length > 0 && (
        <details>
          <summary className="cursor-pointer content-center py-1 text-ink-2 hover:text-ink">
            {next === undefined ? 'All done' : `${others.length} more`}
            {next !== undefined && doneCount > 0 && `, ${doneCount} done`}
          </summary>
          <CourseList name="More on this chapter" items={others} />
        </details>
      )}
    </div>
  );
}
