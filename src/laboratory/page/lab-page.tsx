// The page for an open lab: top bar, banners, responsive layout, dialogs, shortcuts and screen-reader announcements.

import { useEffect, useId, useInsertionEffect, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { STAGE_NAMES } from '#base/view-names.ts';
import { onHashChange } from '../browser/address';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { usePageTitle } from '../browser/use-page-title';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { ErrorBoundary } from '../components/error-boundary';
import { useLab, useViewSelector } from '../context/lab-context';
import { useScreenSlots } from '../context/screen-slots';
import { useNarration } from '../context/use-narration';
import { useGuidance } from '../guidance/guidance';
import { useShortcuts } from '../keyboard/use-shortcuts';
import { LabLayout } from '../layout/lab-layout';
import { Narration } from '../layout/narrated-stage';
import { SmallLayout } from '../layout/small-layout';
import { StagePanel } from '../layout/stage-panel';
import { PlainPlayer } from '../player/player';
import { useScreen } from '../screen/use-screen';
import { historyOf, useUndoState } from '../state/action-history';
import { MAIN_RUN, shownRun, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { dialogFromUrl } from '../state/view-history';
import { useWhatIf } from '../state/what-if';
import { StatusBanner } from '../top-bar/status-banner';
import { TopBar } from '../top-bar/top-bar';
import { AccessibleNodeList } from '../views/network/nodes/accessible-node-list';
import { LazyDialogs } from './lazy-dialogs';

const PlainRunStrip = prefetchedComponent(async () => (await import('../top-bar/run-strip')).RunStrip);
const StoryAnnouncer = prefetchedComponent(async () => (await import('../story/story-announcer')).StoryAnnouncer);
const WhatIfPanel = lazyComponent(async () => (await import('../what-if')).WhatIfPanel);

export function LabPage() {
  useRemovePlaceholder();
  usePageTitle(useLabTitle());
  useShortcuts();
  useDialogRoute();
  useEndFirstScreenOnAction();
  const layoutId = useId();
  const lab = useLab();
  const [shownSince] = useState(() => lab.now());
  const { layout, size, hasLargeType } = useScreen(
    useShallow(({ layout, size, hasLargeType }) => ({ layout, size, hasLargeType })),
  );
  const shows = useScreen(useShallow((screen) => screen.shows));
  const { Layout, GuideBar, RunStrip = PlainRunStrip, Banner, Arrival } = useScreenSlots();
  const isSlotLayout = layout === 'lesson' || layout === 'practice' || layout === 'exercise';
  // Without a side column, the panel is a sheet over the bottom of the page.
  const hasWhatIfSheet = useWhatIf((state) => state.isPanelOpen) && shows['story-tab'];
  useLargeType(hasLargeType);

  return (
    <div className={`flex h-full flex-col ${shows['other-ending'] ? 'other-ending-page' : ''}`}>
      <ErrorBoundary name="The list of nodes" look="bar">
        <AccessibleNodeList />
      </ErrorBoundary>
      <ErrorBoundary name="The top bar" look="bar">
        {shows['top-bar'] && <TopBar screen={size} />}
        {shows['lesson-bar'] && GuideBar && <GuideBar />}
        {shows['run-strip'] && <RunStrip />}
        <StatusBanner canShare />
      </ErrorBoundary>
      {Banner && <Banner />}
      <ErrorBoundary name="What if" look="bar">
        {hasWhatIfSheet && <WhatIfPanel isSheet />}
      </ErrorBoundary>
      <main className="min-h-0 flex-1" tabIndex={-1}>
        {Arrival && <Arrival />}
        {/* The id keeps this block in the accessibility tree. Without one, Orca leaves the focus for any tab that appears. */}
        <div id={layoutId} className="h-full">
          {layout === 'ring-only' && <StagePanel only="ring" />}
          {isSlotLayout && Layout && <Layout />}
          {layout === 'small' && <SmallLayout />}
          {layout === 'laboratory' && <LabLayout />}
        </div>
      </main>
      <ErrorBoundary name="The player" look="bar">
        {shows['plain-player'] && <PlainPlayer />}
      </ErrorBoundary>
      <LazyDialogs />
      <ErrorBoundary name="The narration" look="bar">
        {shows.narration && <Narration />}
        <StoryAnnouncer since={shownSince} />
      </ErrorBoundary>
    </div>
  );
}

/** Undefined for the ring of the user's own cluster, which is the home page. */
function useLabTitle(): string | undefined {
  const title = useGuidance((guidance) => guidance.title);
  const run = useRuns((runs) => shownRun(runs)?.name);
  const stage = useNarration((story) => story.stage);

  if (title !== undefined) return title;
  if (run !== undefined) return `${STAGE_NAMES[stage]}: ${run}`;
  return stage === 'ring' ? undefined : STAGE_NAMES[stage];
}

/** While enabled, sets `data-presents` on the document, which switches the CSS to larger type. */
function useLargeType(enabled: boolean): void {
  useInsertionEffect(() => {
    if (!enabled) return undefined;
    const { dataset } = document.documentElement;
    dataset.presents = '';
    return () => {
      delete dataset.presents;
    };
  }, [enabled]);
}

/** Opens the dialog that the URL names, such as `#placement`. */
function useDialogRoute(): void {
  useEffect(() => {
    const openRoutedDialog = (): void => {
      const dialog = dialogFromUrl();
      if (dialog !== undefined) useUiStore.getState().choose({ dialog });
    };
    openRoutedDialog();
    return onHashChange(openRoutedDialog);
  }, []);
}

/** Ends the simplified screen of a first visit when the user acts. */
function useEndFirstScreenOnAction(): void {
  const isMainRun = useRuns(({ shown }) => shown === MAIN_RUN);
  const lab = useLab();
  const hasFault = useUndoState(() => historyOf(lab).actions.some(({ from }) => from < lab.commandLog().length));
  const hasActed = useViewSelector(
    ({ view: { requests, ring } }) => requests.recent.size > 0 || ring.change !== undefined || hasFault,
  );
  useEffect(() => {
    if (isMainRun && hasActed) useUiStore.getState().choose({ promptDismissed: true });
  }, [isMainRun, hasActed]);
}
