// Shows the page of the course that the address names. Each page loads on first use, together with the student's work.

import { assertUnreachable } from '#base/assert.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { LoadingPage } from '#laboratory/components/loading-page.tsx';
import { LazyDialogs } from '#laboratory/page/lazy-dialogs.tsx';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { useOwner } from './state/enrolments';
import { withWork } from './state/load-work';
import type { CoursePageRoute } from './state/routes';

const lazyPage: typeof lazyComponent = (load) => lazyComponent(() => withWork(load()), <LoadingPage />);

const CoursePage = lazyPage(async () => (await import('./overview/course-page')).CoursePage);
const CodingPage = lazyPage(async () => (await import('./coding/coding-page')).CodingPage);
const AssignmentPage = lazyPage(async () => (await import('./assignments/assignment-page')).AssignmentPage);
const BuilderPage = lazyPage(async () => (await import('./assignments/builder-page')).loadBuilderPage());
const GradingPage = lazyPage(async () => (await import('./gradebook/grading-page')).GradingPage);
const ProblemPage = lazyPage(async () => (await import('./problems/problem-page')).ProblemPage);
const HandoutPage = lazyPage(async () => (await import('./overview/handout-page')).HandoutPage);

export function RoutedCoursePage({ route }: { readonly route: CoursePageRoute }) {
  const owner = useOwner();
  const isLessonStarting = useScreen(({ starting }) => starting === 'lesson');

  switch (route.is) {
    case 'course':
      return isLessonStarting ? null : <CoursePage />;
    case 'coding':
      return <CodingPage hash={route.hash} dialogs={<LazyDialogs />} />;
    case 'assignment':
      return <AssignmentPage key={route.hash} hash={route.hash} />;
    case 'problem':
      return <ProblemPage key={route.hash + owner} hash={route.hash} />;
    case 'builder':
      return <BuilderPage />;
    case 'grading':
      return <GradingPage />;
    case 'handout':
      return <HandoutPage name={route.lesson} />;
    default:
      return assertUnreachable(route);
  }
}
