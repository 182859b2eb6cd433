// The final lesson card, which suggests an experiment to try on the lesson's cluster.

import { ChevronLeft } from 'lucide-react';
import { IS_EMBED } from '../../browser/embedding';
import { Button } from '../../components/button';
import { IconButton } from '../../components/icon-button';
import { assignmentRoute, readEnrolments } from '../../state/enrolments';
import { type ActiveLesson, goToPreviousStep, isBuiltInLesson } from '../../state/lesson-player';
import { ClosingNotes } from './closing-notes';
import { lessonAfter, useLessons } from './lesson-catalogue';
import { LessonFooter } from './lesson-footer';
import { COURSE_ROUTE, lessonRoute } from './lesson-routes';

export function LessonEnd({ lesson }: { readonly lesson: ActiveLesson }) {
  const { story } = lesson;
  const next = lessonAfter(lesson, useLessons() ?? []);
  const assignment = readEnrolments().find(({ lessons }) => isBuiltInLesson(lesson) && lessons.includes(story.name));
  return (
    <>
      <ClosingNotes summary={story} />
      <p className="mt-1.5 leading-snug">
        <strong className="font-semibold">Try it:</strong> {story.try}{' '}
        <span className="text-ink-2">You now control this cluster.</span>
      </p>
      <LessonFooter>
        <IconButton icon={ChevronLeft} framed label="Back to the last step" onClick={goToPreviousStep} />
        {assignment !== undefined && (
          <Button onClick={() => window.location.assign(assignmentRoute(assignment.id))}>Back to the assignment</Button>
        )}
        {!IS_EMBED && <Button onClick={() => window.location.assign(COURSE_ROUTE)}>All lessons</Button>}
        {next !== undefined && !IS_EMBED && (
          <Button look="primary" title={next.title} onClick={() => window.location.assign(lessonRoute(next.name))}>
            Next lesson
          </Button>
        )}
      </LessonFooter>
    </>
  );
}
