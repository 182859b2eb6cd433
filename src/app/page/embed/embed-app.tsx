// The root component of an embed. It loads the lesson, exercise or run when the embed first becomes visible.

import { ExternalLink } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { startBuiltInLesson } from '#course/page/lessons/lesson-catalogue.ts';
import { stepRoute } from '#course/page/session/active-lesson.ts';
import { startLesson } from '#course/page/session/commands.ts';
import { lessonOf, shownLessonOf } from '#course/page/session/session.ts';
import { useSession } from '#course/page/session/store.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { reloadedStep, setEmbedPlace } from '#laboratory/browser/redeploy.ts';
import { useRemovePlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { ChunkError } from '#laboratory/components/chunk-error.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { LabProvider } from '#laboratory/context/lab-context.tsx';
import { type Page, PageContext } from '#laboratory/context/page-context.tsx';
import { LinkedRunPage } from '#laboratory/layout/title-frame.tsx';
import { useAppearance } from '#laboratory/page/use-appearance.ts';
import { stopAwaitingRun, useAwaitsLinkedRun } from '#laboratory/playback/rerun-playback.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { openSharedRun } from '#laboratory/sharing/shared-view-state.ts';
import { isCompareRoute, parseLessonRoute } from '#laboratory/state/routes.ts';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { ReplayProgress } from '#laboratory/top-bar/replay-progress.tsx';
import { decodeLessonLink, decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { UNAVAILABLE } from './embed-dialogs';
import { EmbedPage } from './embed-page';
import { useIsVisible } from './visibility';

const Toaster = prefetchedComponent(async () => (await import('#laboratory/components/toaster.tsx')).Toaster);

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
    Promise.all([import('#course/grading/task.ts'), import('#course/page/exercises/open-exercise.ts')]),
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
