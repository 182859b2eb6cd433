// What the course adds to the laboratory's screen. A first visit needs little of it, so most parts load later.

import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { lazyComponent, prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import type { ScreenSlots } from '#laboratory/context/screen-slots.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { CourseCard } from './layout/course-card';
import { ArrivalFromLesson } from './lessons/arrival-from-lesson';
import { leavePresentation, lessonShortcutHandler } from './lessons/lesson-shortcuts';
import { notifyIfLessonShown } from './lessons/lesson-toast';
import { shownLessonOf } from './session/session';
import { useSession } from './session/store';
import { useTeaching } from './state/teaching';

const LessonLayout = prefetchedComponent(async () => (await import('./layout/lesson-layout')).LessonLayout);
const PracticeLayout = prefetchedComponent(async () => (await import('./layout/practice-layout')).PracticeLayout);
const ExerciseLayout = prefetchedComponent(async () => (await import('./layout/exercise-layout')).ExerciseLayout);
const ClassBar = lazyComponent(async () => (await import('./live-class/class-bar')).ClassBar);

export const COURSE_SLOTS: ScreenSlots = {
  Layout: CourseLayout,
  GuideBar: prefetchedComponent(async () => (await import('./layout/lesson-bar')).LessonBar),
  RunStrip: prefetchedComponent(async () => (await import('./layout/course-run-strip')).CourseRunStrip),
  Banner: ClassBanner,
  Arrival: ArrivalFromLesson,
  Card: CourseCard,
  FaultControls: prefetchedComponent(async () => (await import('./exercises/fault-controls')).FaultControls),
  DiskShares: lazyComponent(async () => (await import('./lessons/disk-shares')).DiskShares),
  ShareDialog: prefetchedComponent(async () => (await import('./lessons/share-shown-lesson')).ShareShownLesson),
  shortcutHandler: lessonShortcutHandler,
  onEscape: leavePresentation,
  explainPast: notifyIfLessonShown,
  loadUndoFollower: async () => (await withChunkRetry(() => import('./state/draft-undo'))).DRAFT_FOLLOWER,
};

function CourseLayout() {
  const layout = useScreen((screen) => screen.layout);
  const lesson = useSession(shownLessonOf);

  if (layout === 'exercise') return <ExerciseLayout />;
  if (layout === 'practice') return <PracticeLayout />;
  return lesson && <LessonLayout lesson={lesson} />;
}

function ClassBanner() {
  const { isTeaching } = useTeaching();

  return (
    <ErrorBoundary name="The class bar" look="bar">
      {isTeaching && <ClassBar />}
    </ErrorBoundary>
  );
}
