// The root component of an embed. It opens the address's link when the embed first becomes visible.

import { ExternalLink } from 'lucide-react';
import { type ReactNode, useEffect, useRef, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { setEmbedPlace } from '#laboratory/browser/redeploy.ts';
import { useRemovePlaceholder } from '#laboratory/browser/use-remove-shell.ts';
import { ChunkError } from '#laboratory/components/chunk-error.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { NoticePage } from '#laboratory/components/notice-page.tsx';
import { LabProvider } from '#laboratory/context/lab-context.tsx';
import { type Page, PageContext } from '#laboratory/context/page-context.tsx';
import { useActivities, useProducts } from '#laboratory/context/products.ts';
import { LinkedRunPage } from '#laboratory/layout/title-frame.tsx';
import { COMPARE_PAGE } from '#laboratory/page/laboratory-product.tsx';
import { useAppearance } from '#laboratory/page/use-appearance.ts';
import { stopAwaitingRun, useAwaitsLinkedRun } from '#laboratory/playback/rerun-playback.ts';
import { linkOf, parseRoute, type Route } from '#laboratory/state/routes.ts';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { ReplayProgress } from '#laboratory/top-bar/replay-progress.tsx';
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
  const activities = useActivities();
  const isLoading = activities.useStartingPage(undefined) !== undefined;
  const keepsPage = activities.useKeepsPage();
  const awaitsRun = useAwaitsLinkedRun();
  const isOpen = run !== undefined && !isLoading;
  const link = <FullPageLink hash={hash} />;

  return (
    <PageContext value={PAGE}>
      <ErrorBoundary name="This embed" look="page">
        {awaitsRun && <LinkedRunPage />}
        {!awaitsRun && !isOpen && (comparison ?? <StartingNotice error={error} link={link} />)}
        {!awaitsRun && isOpen && (
          <LabProvider key={keepsPage ? 'activity' : run.id} lab={run.lab}>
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
  const products = useProducts();
  const isVisible = useIsVisible();
  const hasStarted = useRef(useRuns.getState().runs.length > 0); // the app mounts again after an exception
  const [error, setError] = useState<string>();
  const [comparison, setComparison] = useState<ReactNode>();

  useEffect(() => {
    if (!isVisible || hasStarted.current) return;
    hasStarted.current = true;
    const onEnded = (isShown: boolean) =>
      setError(isShown ? undefined : 'It was cancelled. Reload the page to try again.');
    const route = parseRoute(hash, products);
    const isComparison = route.is === 'page' && route.page === COMPARE_PAGE;
    const opened = isComparison ? loadComparison(hash).then(setComparison) : openContent(route).then(onEnded);
    opened.catch((thrown: unknown) => setError(thrownMessage(thrown))).finally(stopAwaitingRun);
  }, [isVisible, hash, products]);
  return { error, comparison };
}

async function loadComparison(hash: string): Promise<ReactNode> {
  const { embedComparison } = await withChunkRetry(() => import('./embedded-comparison'));
  return embedComparison(hash, <FullPageLink hash={hash} />);
}

/** A link that opens the embedded content in the full app, in a new tab. An activity opens at its current step. */
function FullPageLink({ hash }: { readonly hash: string }) {
  const activities = useActivities();
  const { hash: route = hash, step } = activities.useEmbedPlace() ?? {};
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

/** Opens the route's link. Rejects with a LabError if it cannot be embedded. */
async function openContent(route: Route): Promise<boolean> {
  const embed = linkOf(route)?.embed;
  if (embed === undefined)
    throw new LabError(
      'bad-link',
      'The URL does not specify a lesson, exercise or run. Copy the code from Share → Embed.',
    );
  return await embed();
}
