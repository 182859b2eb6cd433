// The end of a lesson that stays on its last picture: the takeaway, a review question and links to further work.

import { CircleCheck } from 'lucide-react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { GlossaryText } from '#laboratory/components/glossary-text.tsx';
import { useActions } from '#laboratory/context/lab-context.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { experimentRoute } from '#laboratory/state/routes.ts';
import { EXPERIMENTS } from '#simulator/analysis/comparison/experiments.ts';
import { CHAPTERS, type Chapter } from '../../content/lessons/chapters';
import type { ActiveLesson } from '../session/active-lesson';
import { chapterOf } from '../session/active-lesson';
import { branchFromLesson } from '../session/commands';
import { useProgress } from '../state/course-progress';
import { ChapterExtras } from './chapter-extras';
import { ClosingNotes } from './closing-notes';
import { Review } from './review';

export function LessonSummary({ lesson }: { readonly lesson: ActiveLesson }) {
  const hasLinks = useShows('course-links');
  const { takeaway, ...story } = lesson.story;
  const { branchHere } = useActions();
  const chapter = chapterOf(lesson);

  return (
    <div>
      <Announced kind="text" lead="This is the end of the lesson.">
        {chapter?.number === CHAPTERS.length && <CourseCompletion />}
        <p className="mt-3 text-[0.9375rem] leading-snug in-[.course-column]:text-[1.0625rem]">
          <GlossaryText text={takeaway ?? ''} />
        </p>
      </Announced>
      {story.try !== undefined && (
        <p className="mt-3 leading-snug">
          <strong className="font-semibold">Try it in the laboratory:</strong> {story.try}
        </p>
      )}
      {chapter !== undefined && hasLinks && <Review except={story.name} />}
      {chapter !== undefined && hasLinks && (
        <div className="mt-3 empty:hidden">
          <ChapterExtras chapter={chapter} />
        </div>
      )}
      <div className="mt-3 flex flex-col items-start gap-1.5 text-ink-2">
        {chapter !== undefined && hasLinks && <ExperimentLink chapter={chapter} />}
        <Button look="link" onClick={() => void branchFromLesson(branchHere)}>
          Open this cluster in the full laboratory
        </Button>
        {(story.differences ?? story.reading) !== undefined && (
          <details>
            <summary className="cursor-pointer hover:text-ink">Other systems and further reading</summary>
            <ClosingNotes summary={story} />
          </details>
        )}
      </div>
    </div>
  );
}

function CourseCompletion() {
  const doneCount = useProgress(({ lessons }) => CHAPTERS.filter(({ name }) => lessons.includes(name)).length);

  return (
    <div className="mt-3 flex items-center gap-3 rounded-lg border border-ok bg-ok-soft px-3 py-2">
      <CircleCheck aria-hidden size="1.75rem" className="shrink-0 text-ok" />
      <p>
        <strong className="block text-base font-semibold text-ok">
          {doneCount === CHAPTERS.length ? 'You have completed the course' : 'This is the end of the course'}
        </strong>{' '}
        {doneCount} of {CHAPTERS.length} chapters done
      </p>
    </div>
  );
}

/** Links a chapter to the ready comparison that measures its trade-off. */
function ExperimentLink({ chapter: { experiment } }: { readonly chapter: Chapter }) {
  if (experiment === undefined) return null;
  return (
    <a
      href={experimentRoute(experiment)}
      className="underline decoration-line-strong underline-offset-2 hover:text-ink"
    >
      Experiment: {EXPERIMENTS.get(experiment)?.title}
    </a>
  );
}
