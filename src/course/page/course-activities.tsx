// What the page and an embed do for an open lesson or exercise, outside the laboratory's screen.

import { useShallow } from 'zustand/shallow';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { type Activities, type EmbeddedContent, useRoute } from '#laboratory/context/products.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import type { RoutedLink } from '#laboratory/state/routes.ts';
import { hasUsedOwnCluster, useRuns } from '#laboratory/state/runs.ts';
import { ReplayProgress } from '#laboratory/top-bar/replay-progress.tsx';
import { noteLessonStep, rejoinLiveClass } from './course-links';
import { isLessonFinished, stepRoute } from './session/active-lesson';
import { activeExercise, activeLesson, leaveLesson, returnToLesson } from './session/commands';
import { lessonOf, type Session, shownExerciseOf, shownLessonOf } from './session/session';
import { useSession } from './session/store';
import { onSwitchInOtherTab } from './state/enrolments';
import { leaveStudentsWork } from './student-switch';

export const COURSE_ACTIVITIES: Activities = {
  start,
  onLeave: closeFinishedLesson,
  useStartingPage,
  useKeepsPage: () => useSession(shownLessonOf) !== undefined, // a lesson replaces its run at every move
  useEmbedPlace: () => useSession(useShallow(lessonPlaceOf)),
  embeddedContent,
  useName: () => useSession(({ activity }) => (activity.is === 'laboratory' ? undefined : activity.is)),
};

function start(): () => void {
  rejoinLiveClass();
  onSwitchInOtherTab(leaveStudentsWork);
  return useSession.subscribe(noteLessonStep);
}

/** An unfinished lesson stays open in the background. */
function closeFinishedLesson(): void {
  const active = activeLesson();
  if (active !== undefined && isLessonFinished(active)) leaveLesson();
}

function lessonPlaceOf(session: Session) {
  const lesson = lessonOf(session);
  return lesson && { hash: stepRoute(lesson), step: lesson.step };
}

/** An exercise gets a new run on each restart. */
function embeddedContent(): EmbeddedContent {
  const lesson = activeLesson();
  return { run: activeExercise()?.run, beside: lesson?.beside, show: lesson && returnToLesson };
}

function useStartingPage(pending: RoutedLink | undefined) {
  const isExercise = useSession((session) => shownExerciseOf(session) !== undefined);
  const awaitsExercise = pending?.name === 'exercise' && !isExercise;
  const starting = useScreen((screen) => screen.starting) ?? (awaitsExercise ? 'exercise' : undefined);
  return starting && <StartingPage key={starting} what={starting} />;
}

/** Hides the user's own cluster, so that the first clicks cannot go to it. */
function StartingPage({ what }: { readonly what: 'lesson' | 'exercise' }) {
  const hasOwnCluster = useRuns(hasUsedOwnCluster);
  const isOnPage = useRoute().is === 'page';
  if (what === 'exercise' && isOnPage) return null;

  return (
    <NoticePage title={`Starting the ${what}`} actions={<ReplayProgress />}>
      <p>
        The {what} has a cluster of its own. {hasOwnCluster && 'Yours is not changed.'}
      </p>
    </NoticePage>
  );
}
