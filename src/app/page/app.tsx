// Root component. Chooses the page from the route and the lab's state: starting, open, locked by another tab, or failed
// to start.

import { useEffect } from 'react';
import { currentHash } from '#laboratory/browser/address.ts';
import { prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { hasPlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { Button } from '#laboratory/components/button.tsx';
import { ChunkError } from '#laboratory/components/chunk-error.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { LoadingPage } from '#laboratory/components/loading-page.tsx';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { LabProvider } from '#laboratory/context/lab-context.tsx';
import { PageContext } from '#laboratory/context/page-context.tsx';
import { useActivities, useRoute } from '#laboratory/context/products.ts';
import { DropHandler } from '#laboratory/file-import/drop-handler.tsx';
import { trackFocus } from '#laboratory/keyboard/focus.ts';
import { LinkedRunPage } from '#laboratory/layout/title-frame.tsx';
import { LabPage } from '#laboratory/page/lab-page.tsx';
import { useAppearance } from '#laboratory/page/use-appearance.ts';
import { useAwaitsLinkedRun } from '#laboratory/playback/rerun-playback.ts';
import { useHeldClock } from '#laboratory/playback/store.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { useDisplayedLab } from '#laboratory/state/what-if.ts';
import { ReplayProgress } from '#laboratory/top-bar/replay-progress.tsx';
import { usePageState } from './use-page-state';
import { useRunRoute } from './use-run-route';

const PageToaster = prefetchedComponent(async () => (await import('#laboratory/page/page-toaster.tsx')).PageToaster);

export function App() {
  const theme = useAppearance();
  const { state, page, watch, takeOver, runInMemory, retry } = usePageState();
  const activities = useActivities();
  useEffect(() => activities.start(), [activities]); // first, because opening a link may change the address
  const pendingLink = useRunRoute();
  useEffect(trackFocus, []);

  const route = useRoute();
  const hash = currentHash(); // `useRoute` renders again when it changes
  const startingPage = activities.useStartingPage(pendingLink);
  const keepsPage = activities.useKeepsPage();
  const awaitsRun = useAwaitsLinkedRun();
  const isCluster = route.is !== 'page' && startingPage === undefined && !awaitsRun;

  const lab = useDisplayedLab();
  const rewinds = useRuns((runs) => runs.rewinds);

  // The user's cluster is hidden while an activity starts, and playing on would slow that start down.
  const mainLab = useRuns((runs) => runs.mainLab);
  useHeldClock(mainLab, 'opening', startingPage !== undefined);

  return (
    <PageContext value={page}>
      <ErrorBoundary name="This page" look="page" resetKey={hash}>
        {awaitsRun && <LinkedRunPage />}
        {startingPage}
        {route.is === 'page' && route.page.render()}
        {isCluster && state.is === 'open' && lab !== undefined && (
          <LabProvider key={keepsPage ? 'activity' : `${state.generation} ${rewinds}`} lab={lab}>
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
