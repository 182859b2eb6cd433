// Root component. Chooses the page from the route and the lab's state: starting, open, locked by another tab, or failed
// to start.

import { useEffect } from 'react';
import { shownExerciseOf, shownLessonOf } from '#course/page/session/session.ts';
import { useSession } from '#course/page/session/store.ts';
import { onSwitchInOtherTab, useOwner } from '#course/page/state/enrolments.ts';
import { withWork } from '#course/page/state/load-work.ts';
import { leaveStudentsWork } from '#course/page/state/student-switch.ts';
import { useTeaching } from '#course/page/state/teaching.ts';
import { currentHash, onHashChange, replaceHash } from '#laboratory/browser/address.ts';
import { reportUnlessCancelled, withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { lazyComponent, prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { hasPlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { Button } from '#laboratory/components/button.tsx';
import { ChunkError } from '#laboratory/components/chunk-error.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { LoadingPage } from '#laboratory/components/loading-page.tsx';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { LabProvider } from '#laboratory/context/lab-context.tsx';
import { PageContext } from '#laboratory/context/page-context.tsx';
import { DropHandler } from '#laboratory/file-import/drop-handler.tsx';
import { trackFocus } from '#laboratory/keyboard/focus.ts';
import { LinkedRunPage } from '#laboratory/layout/title-frame.tsx';
import { LabPage } from '#laboratory/page/lab-page.tsx';
import { LazyDialogs } from '#laboratory/page/lazy-dialogs.tsx';
import { useAppearance } from '#laboratory/page/use-appearance.ts';
import { useAwaitsLinkedRun } from '#laboratory/playback/rerun-playback.ts';
import { useHeldClock } from '#laboratory/playback/store.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { parseTeacherRoute, useRoute } from '#laboratory/state/routes.ts';
import { hasUsedOwnCluster, labOf, useRuns } from '#laboratory/state/runs.ts';
import { ReplayProgress } from '#laboratory/top-bar/replay-progress.tsx';
import { usePageState } from './use-page-state';
import { useRunRoute } from './use-run-route';

const lazyPage: typeof lazyComponent = (load) => lazyComponent(() => withWork(load()), <LoadingPage />);

const PageToaster = prefetchedComponent(async () => (await import('#laboratory/page/page-toaster.tsx')).PageToaster);
const CoursePage = lazyPage(async () => (await import('#course/page/overview/course-page.tsx')).CoursePage);
const CodingPage = lazyPage(async () => (await import('#course/page/coding/coding-page.tsx')).CodingPage);
const AssignmentPage = lazyPage(
  async () => (await import('#course/page/assignments/assignment-page.tsx')).AssignmentPage,
);
const BuilderPage = lazyPage(async () => (await import('#course/page/assignments/builder-page.tsx')).loadBuilderPage());
const GradingPage = lazyPage(async () => (await import('#course/page/gradebook/grading-page.tsx')).GradingPage);
const ProblemPage = lazyPage(async () => (await import('#course/page/problems/problem-page.tsx')).ProblemPage);
const ConflictPage = lazyPage(async () => (await import('#debugger/page/conflict-page.tsx')).loadConflictPage());
const ComparePage = lazyPage(async () => (await import('#laboratory/compare/compare-page.tsx')).ComparePage);
const HandoutPage = lazyPage(async () => (await import('#course/page/overview/handout-page.tsx')).HandoutPage);

export function App() {
  const theme = useAppearance();
  const { state, page, watch, takeOver, runInMemory, retry } = usePageState();
  const awaitsExercise = useRunRoute();
  useLiveClass();
  useEffect(trackFocus, []);
  useEffect(() => onSwitchInOtherTab(leaveStudentsWork), []);

  const owner = useOwner();
  const route = useRoute();
  const hash = currentHash(); // `useRoute` renders again when it changes
  const isExercise = useSession((session) => shownExerciseOf(session) !== undefined);
  const starting = useScreen((screen) => screen.starting) ?? (awaitsExercise && !isExercise ? 'exercise' : undefined);
  const isLesson = useSession(shownLessonOf) !== undefined;
  const awaitsRun = useAwaitsLinkedRun();
  const isCluster = route.is === 'cluster' && starting === undefined && !awaitsRun;

  const lab = useRuns(({ shown }) => labOf(shown));
  const rewinds = useRuns((runs) => runs.rewinds);

  // The user's cluster is hidden while an activity starts, and playing on would slow that start down.
  const mainLab = useRuns((runs) => runs.mainLab);
  useHeldClock(mainLab, 'opening', starting !== undefined);

  return (
    <PageContext value={page}>
      <ErrorBoundary name="This page" look="page" resetKey={hash}>
        {awaitsRun && <LinkedRunPage />}
        {starting === 'lesson' && <StartingPage what="lesson" />}
        {starting === 'exercise' && route.is === 'cluster' && <StartingPage what="exercise" />}
        {route.is === 'course' && starting !== 'lesson' && <CoursePage />}
        {route.is === 'coding' && <CodingPage hash={route.hash} dialogs={<LazyDialogs />} />}
        {route.is === 'assignment' && <AssignmentPage key={route.hash} hash={route.hash} />}
        {route.is === 'problem' && <ProblemPage key={route.hash + owner} hash={route.hash} />}
        {route.is === 'builder' && <BuilderPage />}
        {route.is === 'grading' && <GradingPage />}
        {route.is === 'debug-conflict' && <ConflictPage />}
        {route.is === 'compare' && <ComparePage replayProgress={<ReplayProgress />} />}
        {route.is === 'handout' && <HandoutPage name={route.lesson} />}
        {isCluster && state.is === 'open' && lab !== undefined && (
          // A lesson replaces its run at every move. The page stays mounted, so that the control keeps the focus.
          <LabProvider key={isLesson ? 'lesson' : `${state.generation} ${rewinds}`} lab={lab}>
            <LabPage />
          </LabProvider>
        )}
        {isCluster && state.is === 'starting' && !hasPlaceholder() && <LoadingPage />}
        {isCluster && state.is === 'opening' && <RunLoadingPage />}
        {isCluster && state.is === 'taken' && <OtherTabPage busy={state.busy} onWatch={watch} onTakeOver={takeOver} />}
        {isCluster && state.is === 'waiting' && <SleepingTabPage />}
        {isCluster && state.is === 'refused' && (
          <StartupErrorPage code={state.code} message={state.message} onRunInMemory={runInMemory} onRetry={retry} />
        )}
      </ErrorBoundary>
      <ErrorBoundary name="The notifications" look="dialog">
        <PageToaster theme={theme} hasStage={isCluster} />
      </ErrorBoundary>
      <ChunkError />
      <DropHandler />
    </PageContext>
  );
}

/** Hides the user's own cluster, so that the first clicks cannot go to it. */
function StartingPage({ what }: { readonly what: 'lesson' | 'exercise' }) {
  const hasOwnCluster = useRuns(hasUsedOwnCluster);
  return (
    <NoticePage title={`Starting the ${what}`} actions={<ReplayProgress />}>
      <p>
        The {what} has a cluster of its own. {hasOwnCluster && 'Yours is not changed.'}
      </p>
    </NoticePage>
  );
}

/** Shown while a run is being replayed and no other cluster is open. */
function RunLoadingPage() {
  return (
    <NoticePage title="Loading a run" actions={<ReplayProgress />}>
      <p>The run is replayed from the beginning in a separate cluster.</p>
    </NoticePage>
  );
}

interface OtherTabPageProps {
  readonly busy: boolean;
  readonly onWatch: () => void;
  readonly onTakeOver: () => void;
}

/** Two tabs writing the same cluster would corrupt its disks, so this tab can only watch or take over. */
function OtherTabPage({ busy, onWatch, onTakeOver }: OtherTabPageProps) {
  return (
    <NoticePage
      title="This cluster runs in another tab"
      actions={
        <>
          <Button look="primary" disabled={busy} onClick={onWatch}>
            Watch
          </Button>
          <Button disabled={busy} onClick={onTakeOver}>
            Take over
          </Button>
        </>
      }
    >
      <p>Watch shows a read-only view of the other tab’s cluster.</p>
      <p>Take over stops the cluster in the other tab and resumes it here from its disks.</p>
      <p>If you close the other tab, the cluster resumes here automatically.</p>
    </NoticePage>
  );
}

function SleepingTabPage() {
  return (
    <NoticePage title="Waiting for the other tab">
      <p className="text-ink" role="alert">
        The other tab is asleep, and still has the cluster’s disks open. Switch to that tab to wake it, or close it.
      </p>
      <p>The cluster then resumes here automatically, with its data.</p>
    </NoticePage>
  );
}

interface StartupErrorPageProps {
  readonly code: string;
  readonly message: string;
  readonly onRunInMemory: () => void;
  readonly onRetry: () => void;
}

function StartupErrorPage({ code, message, onRunInMemory, onRetry }: StartupErrorPageProps) {
  return (
    <NoticePage
      title="The lab could not start in Web Workers"
      actions={
        <>
          <Button look="primary" onClick={onRunInMemory}>
            Run as Simulation
          </Button>
          <Button onClick={onRetry}>Try again</Button>
        </>
      }
    >
      <p className="text-ink" role="alert">
        {message}
      </p>
      <p>
        You can still run a Simulation: the same protocol and storage engine, in one thread with in-memory disks. It
        starts empty and is lost on reload. Your saved cluster and its data are not changed.
      </p>
      <p className="font-mono text-xs">{code}</p>
    </NoticePage>
  );
}

function openLiveClass(key?: string): void {
  withChunkRetry(() => import('#course/page/live-class/class-session.ts')).then(
    (session) => session.connectToClass(key),
    reportUnlessCancelled,
  );
}

function openTeacherLink(): boolean {
  const key = parseTeacherRoute(currentHash());
  if (key === undefined) return false;
  replaceHash(''); // hide the teacher's key: the screen may be projected
  openLiveClass(key);
  return true;
}

/** Opens the live class of a teacher link (`#teach=KEY`), or rejoins this tab's class after a reload. */
function useLiveClass(): void {
  useEffect(() => {
    if (!openTeacherLink() && useTeaching.getState().isTeaching) openLiveClass();
    return onHashChange(openTeacherLink);
  }, []);
}
