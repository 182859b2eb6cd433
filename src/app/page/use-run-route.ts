// Displays the run that the address names: the main cluster, or what a product's link opens.

import { useEffect, useState } from 'react';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import type { Stage } from '#base/view-names.ts';
import { currentHash, onEntryChange, onHashChange } from '#laboratory/browser/address.ts';
import { firstPaint } from '#laboratory/browser/lazy-component.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { type Activities, type Product, useActivities, useProducts } from '#laboratory/context/products.ts';
import { stopAwaitingRun } from '#laboratory/playback/rerun-playback.ts';
import { endAwaitingShownRun } from '#laboratory/state/restoring.ts';
import {
  CLUSTER_ROUTE,
  isRunRoute,
  linkOf,
  parseRoute,
  type Route,
  type RoutedLink,
} from '#laboratory/state/routes.ts';
import {
  MAIN_RUN,
  ownRun,
  restoreRunUrl,
  shownRun,
  showRun,
  useRuns,
  waitUntilNoRunOpening,
} from '#laboratory/state/runs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { recordViewHistory, withoutHistoryEntry } from '#laboratory/state/view-history.ts';
import { readMainPlayback } from '#laboratory/state/workspace-record.ts';

/** The workspace is restored only once, even if the app mounts again after an exception. */
let resumed: Promise<void> | undefined;

/** Returns the address's link until it has opened, or has failed to. */
export function useRunRoute(): RoutedLink | undefined {
  const products = useProducts();
  const activities = useActivities();
  const [pending, setPending] = useState<RoutedLink>();

  useEffect(() => {
    const currentRoute = (): Route => parseRoute(currentHash(), products);
    let navigation = new AbortController();
    const openCurrentUrl = (route: Route): void => {
      navigation.abort();
      navigation = new AbortController();
      const latest = navigation;
      const hash = currentHash();
      // `hashchange` fires in a later task, and a link that finished loading before it would cover the next page.
      const stopWatching = onEntryChange(() => currentHash() !== hash && latest.abort());
      setPending(linkOf(route));
      void openLinkOrRestoreUrl(route, hash, latest.signal).then(() => {
        stopWatching();
        stopAwaitingRun();
        if (latest === navigation) setPending(undefined);
      });
    };
    const onNavigation = (previousHash: string): void => {
      stopAwaitingRun();
      withoutHistoryEntry(() => showPlainRoute(currentRoute(), parseRoute(previousHash, products), activities));
      openCurrentUrl(currentRoute()); // returning to a run may have changed the address
    };

    const first = currentRoute();
    if (first.is === 'stage') useUiStore.getState().choose({ stage: first.stage });
    // A shared run is restored with the commands given since it was opened, so its link must not open it a second time.
    const { signal } = navigation;
    resumed ??= resumeWorkspace(products);
    if (!isRunRoute(currentHash()) || readMainPlayback() === undefined) openCurrentUrl(first);
    else void resumed.then(() => signal.aborted || openCurrentUrl(currentRoute()));

    const stopListening = onHashChange(onNavigation);
    const stopRecording = recordViewHistory();
    return () => {
      stopListening();
      stopRecording();
    };
  }, [products, activities]);
  return pending;
}

/** Returns to the user's own run and shows a view, if the navigation from `previous` to `route` asks for that. */
function showPlainRoute(route: Route, previous: Route, activities: Activities): void {
  const hash = currentHash();
  const wasRun = linkOf(previous) !== undefined || (previous.is === 'page' && previous.page.hasRun === true);
  const leavesRun = wasRun || (shownRun(useRuns.getState())?.route ?? '') !== '';

  let stage: Stage | undefined;
  if (route.is === 'stage') stage = route.stage;
  else if (hash === '' && previous.is === 'stage') stage = 'ring';

  if (stage !== undefined || hash === CLUSTER_ROUTE || (hash === '' && leavesRun)) returnToOwnRun(activities);
  if (stage !== undefined) useUiStore.getState().choose({ stage, phoneTab: 'ring' });
}

/** Shows the live view of the user's own run. */
function returnToOwnRun(activities: Activities): void {
  const { dialog, choose, goTo } = useUiStore.getState();
  activities.onLeave();
  const id = ownRun(useRuns.getState())?.id ?? MAIN_RUN;
  if (useRuns.getState().shown !== id) {
    showRun(id);
    goTo('live');
  }
  choose({ dialog }); // switching runs closed the dialog, so reopen it
}

/** Never rejects: if the chunk fails to load, the cluster runs without the rest of the workspace. */
async function resumeWorkspace(products: readonly Product[]): Promise<void> {
  if (readMainPlayback() === undefined) await firstPaint;
  const workspace = await import('./workspace').catch(() => undefined);
  await workspace?.resumeWorkspace(products);
  endAwaitingShownRun();
}

/** Each error has its own toast, because one that is closing would take a new text with it. */
let failedLinks = 0;

/** Opens the link. If that fails or is cancelled, resets the URL. The next navigation aborts `signal`, and closes the error. */
async function openLinkOrRestoreUrl(route: Route, hash: string, signal: AbortSignal): Promise<void> {
  try {
    if (await openLink(route, hash, signal)) return;
  } catch (thrown) {
    if (signal.aborted) return;
    const id = `link ${++failedLinks}`;
    toast.error(thrownMessage(thrown), { id, duration: Number.POSITIVE_INFINITY, closeButton: true });
    signal.addEventListener('abort', () => toast.dismiss(id));
  }
  await waitUntilNoRunOpening();
  if (!signal.aborted && currentHash() === hash) restoreRunUrl();
}

const MAX_QUOTED_CHARACTERS = 60;

/** Resolves to false if the user cancels loading the linked run. Rejects with a LabError. */
async function openLink(route: Route, hash: string, signal: AbortSignal): Promise<boolean> {
  if (route.is !== 'unknown') return (await linkOf(route)?.open(signal)) ?? true;

  const quoted = hash.length > MAX_QUOTED_CHARACTERS ? `${hash.slice(0, MAX_QUOTED_CHARACTERS)}…` : hash;
  throw new LabError('bad-link', `The address “${quoted}” was not understood. Copy the whole link again.`);
}
