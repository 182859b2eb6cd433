// The final lesson card: the takeaway, and either an experiment to try or a review and links to further work.

import { ChevronLeft } from 'lucide-react';
import { IS_EMBED } from '../../browser/embedding';
import { Button } from '../../components/button';
import { IconButton } from '../../components/icon-button';
import { useActions } from '../../context/lab-context';
import { assignmentRoute, readEnrolments } from '../../state/enrolments';
import {
  type ActiveLesson,
  branchFromLesson,
  endsInLaboratory,
  goToPreviousStep,
  isBuiltInLesson,
} from '../../state/lesson-player';
import { exerciseLinks } from '../course/exercise-links';
import { chapterOf } from './chapter-progress';
import { ClosingNotes } from './closing-notes';
import { lessonAfter, useLessons } from './lesson-catalogue';
import { LessonFooter } from './lesson-footer';
import { COURSE_ROUTE, DEMO_ROUTE, lessonRoute } from './lesson-routes';
import { Review } from './review';

export function LessonEnd({ lesson }: { readonly lesson: ActiveLesson }) {
  const { story } = lesson;
  const next = lessonAfter(lesson, useLessons() ?? []);
  const assignment = readEnrolments().find(({ lessons }) => isBuiltInLesson(lesson) && lessons.includes(story.name));
  return (
    <>
      {endsInLaboratory(lesson) ? (
        <>
          <ClosingNotes summary={story} />
          <p className="mt-1.5 leading-snug">
            <strong className="font-semibold">Try it:</strong> {story.try}{' '}
            <span className="text-ink-2">You now control this cluster.</span>
          </p>
        </>
      ) : (
        <Summary lesson={lesson} />
      )}
      <LessonFooter>
        <IconButton icon={ChevronLeft} framed label="Back to the last step" onClick={goToPreviousStep} />
        {assignment !== undefined && (
          <Button onClick={() => window.location.assign(assignmentRoute(assignment.id))}>Back to the assignment</Button>
        )}
        {!IS_EMBED && <Button onClick={() => window.location.assign(COURSE_ROUTE)}>All lessons</Button>}
        {next !== undefined && !IS_EMBED && (
          <Button look="primary" title={next.title} onClick={() => window.location.assign(lessonRoute(next.name))}>
            {lesson.hash === DEMO_ROUTE ? 'Start the course' : chapterOf(lesson) ? 'Next chapter' : 'Next lesson'}
          </Button>
        )}
      </LessonFooter>
    </>
  );
}

function Summary({ lesson }: { readonly lesson: ActiveLesson }) {
  const { takeaway, ...story } = lesson.story;
  const { branchHere } = useActions();
  const exercises = IS_EMBED ? [] : exerciseLinks(chapterOf(lesson)?.exercises ?? []).slice(0, 3);
  return (
    <div>
      <p className="mt-3 text-[0.9375rem] leading-snug in-[.course-column]:text-[1.0625rem]">{takeaway}</p>
      {isBuiltInLesson(lesson) && !IS_EMBED && <Review except={story.name} />}
      <div className="mt-3 flex flex-col items-start gap-1.5 text-ink-2">
        {exercises.map(({ href, title }) => (
          <a key={href} href={href} className="underline decoration-line-strong underline-offset-2 hover:text-ink">
            Exercise: {title}
          </a>
        ))}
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
