// Leads from an exercise, a problem or a further lesson to the next item of its chapter, and back to that chapter.

import { CHAPTERS } from '../../content/lessons/chapters';
import { offeredExerciseName } from '../../content/lessons/former-names';
import { useProgress } from '../state/course-progress';
import { chapterRoute } from '../state/routes';
import { type CourseItem, itemsAfter } from './course-items';

const LINK_CLASS = 'rounded-sm py-1 underline underline-offset-2';

/** A teacher's own item belongs to no chapter, and has no links. */
export function ChapterLinks({ kind, name }: Pick<CourseItem, 'kind' | 'name'>) {
  const progress = useProgress();
  const isOwn = (item: CourseItem) => item.kind === kind && item.name === offeredExerciseName(name);
  const chapter = CHAPTERS.find((each) => itemsAfter(each, progress).some(isOwn));
  if (chapter === undefined) return null;

  const items = itemsAfter(chapter, progress);
  const next = items.slice(items.findIndex(isOwn) + 1).find(({ isDone }) => !isDone);
  const following = CHAPTERS[chapter.number];
  const onward = next
    ? { href: next.href, text: `Next${next.kind === 'Exercise' ? ' exercise' : ''}: ${next.title}` }
    : following && { href: chapterRoute(following.number), text: `Continue with chapter ${following.number}` };

  return (
    <p className="flex basis-full flex-wrap gap-x-4 small:order-first">
      {onward !== undefined && (
        <a href={onward.href} className={`${LINK_CLASS} font-semibold text-accent`}>
          {onward.text}
        </a>
      )}
      <a href={chapterRoute(chapter.number)} className={`${LINK_CLASS} text-ink-2 hover:text-ink`}>
        Back to chapter {chapter.number}
      </a>
    </p>
  );
}
