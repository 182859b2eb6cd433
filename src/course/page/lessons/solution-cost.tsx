// Says what Show me costs in an assigned lesson, before the student presses it.
import { countOf } from '#base/text/count-of.ts';
import { type ActiveLesson, progressNameOf } from '../session/active-lesson';
import { currentAttempt } from '../session/lesson-attempt';
import { useProgress } from '../state/course-progress';
import { readEnrolments } from '../state/enrolments';

/** For the button's `aria-describedby`. */
export const SOLUTION_COST_ID = 'solution-cost';

export function SolutionCost({ lesson }: { readonly lesson: ActiveLesson }) {
  const name = progressNameOf(lesson) ?? '';
  const isEarned = useProgress(({ tasks }) => tasks[name] === 'solved');
  const points = readEnrolments().find(({ stakes }) => stakes?.[name])?.stakes?.[name];
  const { wasMet, wasShown } = currentAttempt(lesson);
  const isAtStake = !isEarned && lesson.story.steps[lesson.step]?.task?.isChecked !== false && (!wasMet || wasShown);

  return (
    <p id={SOLUTION_COST_ID} className="basis-full text-xs text-warn empty:hidden in-[.course-column]:order-last">
      {points !== undefined &&
        isAtStake &&
        `Show me and Skip cost ${countOf(points, 'point')} of your assignment, until you redo the lesson without them.`}
    </p>
  );
}
