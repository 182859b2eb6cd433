// The final lesson card: the takeaway, and either an experiment to try or a review and links to further work.

import { ChevronLeft } from 'lucide-react';
import { Announced } from '#laboratory/announcer/announced.tsx';
import { navigate } from '#laboratory/browser/address.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { type ActiveLesson, endsInLaboratory, isBuiltInLesson, parentChapterOf } from '../session/active-lesson';
import { goToPreviousStep, leaveToOrigin } from '../session/commands';
import { readEnrolments } from '../state/enrolments';
import { assignmentRoute, COURSE_ROUTE, DEMO_ROUTE, lessonRoute, parseBackRoute } from '../state/routes';
import { ClosingNotes } from './closing-notes';
import { lessonAfter, useLessons } from './lesson-catalogue';
import { LessonFooter } from './lesson-footer';

const ChapterLinks = lazyComponent(async () => (await import('../items/chapter-links')).ChapterLinks);
const LessonSummary = lazyComponent(async () => (await import('./lesson-summary')).LessonSummary);

export function LessonEnd({ lesson }: { readonly lesson: ActiveLesson }) {
  const hasLinks = useShows('course-links');
  const { story } = lesson;
  const { takeaway, ...references } = story;
  const isFurther = parentChapterOf(lesson) !== undefined;
  const next = lessonAfter(lesson, useLessons() ?? []);
  const back = parseBackRoute(lesson.hash);
  const assignment = readEnrolments().find(({ lessons }) => isBuiltInLesson(lesson) && lessons.includes(story.name));

  return (
    <>
      {endsInLaboratory(lesson) ? (
        <>
          <Announced kind="text">
            <ClosingNotes summary={{ takeaway }} />
          </Announced>
          <p className="mt-1.5 leading-snug">
            <strong className="font-semibold">Try it:</strong> {story.try}{' '}
            <span className="text-ink-2">
              You now control {story.beside.length > 0 ? `the cluster “${story.here ?? story.title}”` : 'this cluster'}.
            </span>
          </p>
          <ClosingNotes summary={references} />
        </>
      ) : (
        <LessonSummary lesson={lesson} />
      )}
      <LessonFooter>
        {isFurther && hasLinks && (assignment ?? back) === undefined && (
          <ChapterLinks kind="Lesson" name={story.name} />
        )}
        <IconButton icon={ChevronLeft} framed label="Back to the last step" onClick={goToPreviousStep} />
        {assignment !== undefined && (
          <Button onClick={() => navigate(assignmentRoute(assignment.id))}>Back to the assignment</Button>
        )}
        {back !== undefined && (
          <Button look="primary" onClick={leaveToOrigin}>
            Continue
          </Button>
        )}
        {hasLinks && lesson.hash !== DEMO_ROUTE && (
          <Button onClick={() => navigate(COURSE_ROUTE)}>Back to the course</Button>
        )}
        {next !== undefined && hasLinks && !isFurther && (
          <Button look="primary" title={next.title} onClick={() => navigate(lessonRoute(next.name))}>
            {lesson.hash === DEMO_ROUTE ? 'Start the course' : 'Next chapter'}
          </Button>
        )}
      </LessonFooter>
    </>
  );
}
