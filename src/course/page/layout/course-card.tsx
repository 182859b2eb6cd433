// The card of the displayed lesson or exercise. Each layout decides where it goes and how tall it may grow.

import { lazyComponent, prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { shownExerciseOf, shownLessonOf } from '../session/session';
import { useSession } from '../session/store';

const LessonCard = prefetchedComponent(async () => (await import('../lessons/lesson-card')).LessonCard);
const ExerciseCard = lazyComponent(async () => (await import('../exercises/exercise-card')).ExerciseCard);

export function CourseCard({ className }: { readonly className: string }) {
  const lesson = useSession(shownLessonOf);
  const exercise = useSession(shownExerciseOf);
  if (lesson === undefined && exercise === undefined) return null;
  return (
    <div className={`@container flex shrink-0 flex-col bg-panel ${className}`}>
      <ErrorBoundary name={lesson === undefined ? 'The exercise' : 'The lesson'} resetKey={lesson?.step}>
        {lesson === undefined ? <ExerciseCard /> : <LessonCard lesson={lesson} />}
      </ErrorBoundary>
    </div>
  );
}
