// The root component of an embed. It loads the lesson, exercise or run when the embed first becomes visible.

import { ExternalLink } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { decodeLessonLink, decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { LinkedRunPage } from '../app/layout/title-frame';
import { ReplayProgress } from '../app/top-bar/replay-progress';
import { useAppearance } from '../app/use-appearance';
import { pageUrl } from '../browser/address';
import { withChunkRetry } from '../browser/chunk-retry';
import { prefetchedComponent } from '../browser/lazy-component';
import { reloadedStep, setEmbedPlace } from '../browser/redeploy';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { ChunkError } from '../components/chunk-error';
import { ErrorBoundary } from '../components/error-boundary';
import { NoticePage } from '../components/notice-page';
import { LabProvider } from '../context/lab-context';
import { type Page, PageContext } from '../context/page-context';
import { startBuiltInLesson } from '../features/course/lessons/lesson-catalogue';
import { openSharedRun } from '../features/laboratory/sharing/shared-view-state';
import { stopAwaitingRun, useAwaitsLinkedRun } from '../playback/rerun-playback';
import { stepRoute } from '../session/active-lesson';
import { startLesson } from '../session/commands';
import { lessonOf, shownLessonOf } from '../session/session';
import { useSession } from '../session/store';
import { useScreen } from '../session/use-screen';
import { isCompareRoute, parseLessonRoute } from '../state/routes';
import { shownRun, useRuns } from '../state/runs';
import { UNAVAILABLE } from './embed-dialogs';
import { EmbedPage } from './embed-page';
import { useIsVisible } from './visibility';

const Toaster = prefetchedComponent(async () => (await import('../components/toaster')).Toaster);

const PAGE: Page = {
  watching: false,
  replacing: false,
  create: () => Promise.reject(new Error(UNAVAILABLE)),
  runAsSimulation: () => Promise.reject(new Error(UNAVAILABLE)),
  takeOver: undefined,
};

export function EmbedApp({ hash }: { readonly hash: string }) {
  useRemovePlaceholder();
  const theme = useAppearance();
  const { error, comparison } = useOpenEmbedContent(hash);
  const run = useRuns(shownRun);
  const isLoading = useScreen(({ starting }) => starting === 'lesson');
  const isLesson = useSession(shownLessonOf) !== undefined; // its page outlasts its runs, and so keeps the focus
  const awaitsRun = useAwaitsLinkedRun();
  const isOpen = run !== undefined && !isLoading;
  const link = <FullPageLink hash={hash} />;

  return (
    <PageContext value={PAGE}>
      <ErrorBoundary name="This embed" look="page">
        {awaitsRun && <LinkedRunPage />}
        {!awaitsRun && !isOpen && (comparison ?? <StartingNotice error={error} link={link} />)}
        {!awaitsRun && isOpen && (
          <LabProvider key={isLesson ? 'lesson' : run.id} lab={run.lab}>
            <EmbedPage link={link} />
          </LabProvider>
        )}
      </ErrorBoundary>
      <ErrorBoundary name="The notifications" look="dialog">
        <Toaster theme={theme} />
      </ErrorBoundary>
      <ChunkError />
    </PageContext>
  );
}

function StartingNotice({ error, link }: { readonly error: string | undefined; readonly link: ReactNode }) {
  return (
    <NoticePage title={error === undefined ? 'Starting the cluster' : 'This embed could not start'} actions={link}>
      {error === undefined ? <p>It runs in your browser.</p> : <p role="alert">{error}</p>}
      <ReplayProgress />
    </NoticePage>
  );
}

/** Opens the content as a run, or returns it if it is a comparison. `error` says why that failed. */
function useOpenEmbedContent(hash: string) {
  const isVisible = useIsVisible();
  const hasStarted = useRef(useRuns.getState().runs.length > 0); // the app mounts again after an exception
  const [error, setError] = useState<string>();
  const [comparison, setComparison] = useState<ReactNode>();

  useEffect(() => {
    if (!isVisible || hasStarted.current) return;
    hasStarted.current = true;
    const onEnded = (isShown: boolean) =>
      setError(isShown ? undefined : 'It was cancelled. Reload the page to try again.');
    const opened = isCompareRoute(hash) ? loadComparison(hash).then(setComparison) : openContent(hash).then(onEnded);
    opened.catch((thrown: unknown) => setError(thrownMessage(thrown))).finally(stopAwaitingRun);
  }, [isVisible, hash]);
  return { error, comparison };
}

async function loadComparison(hash: string): Promise<ReactNode> {
  const { embedComparison } = await withChunkRetry(() => import('./embedded-comparison'));
  return embedComparison(hash, <FullPageLink hash={hash} />);
}

/** A link that opens the embedded content in the full app, in a new tab. A lesson opens at its current step. */
function FullPageLink({ hash }: { readonly hash: string }) {
  const lesson = useSession(lessonOf);
  const route = lesson === undefined ? hash : stepRoute(lesson);
  const step = lesson?.step;
  useEffect(() => setEmbedPlace({ hash: route, step }), [route, step]);
  return (
    <a
      href={pageUrl(route)}
      target="_blank"
      rel="noopener"
      className="flex h-8 shrink-0 items-center gap-1 rounded-sm font-medium text-accent hover:underline"
    >
      Open in Ringside <ExternalLink aria-hidden size="0.875rem" />
    </a>
  );
}

/** Opens the lesson, exercise or run that `hash` links to. Rejects with a LabError if it cannot be embedded. */
async function openContent(hash: string): Promise<boolean> {
  const builtIn = parseLessonRoute(hash);
  if (builtIn !== undefined) return startBuiltInLesson(builtIn);
  const lesson = decodeLessonLink(hash);
  if (lesson !== undefined) return startLesson(lesson, { hash, step: reloadedStep() });
  const run = decodeRunLink(hash);
  if (run !== undefined) return openSharedRun(run);
  const [{ parseTaskLink }, { openExercise }] = await withChunkRetry(() =>
    Promise.all([import('#course/grading/task.ts'), import('../features/course/exercises/open-exercise')]),
  );
  const task = parseTaskLink(hash);
  if (task === undefined)
    throw new LabError(
      'bad-link',
      'The URL does not specify a lesson, exercise or run. Copy the code from Share → Embed.',
    );
  if (task.assignment !== undefined)
    throw new LabError(
      'bad-link',
      'This exercise is part of an assignment, so it cannot be embedded: an embed does not save work.',
    );
  return openExercise(task);
}
