// The page for an open lab: top bar, banners, responsive layout, dialogs, shortcuts and screen-reader announcements.

import { useEffect, useInsertionEffect, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { currentHash, onHashChange } from '../browser/address';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { useLab } from '../context/lab-context';
import { useEndFirstScreenOnAction } from '../context/use-first-screen';
import { PlainPlayer } from '../features/laboratory/playback/player';
import { useScreen } from '../session/use-screen';
import { parseDialogRoute } from '../state/routes';
import { useTeaching } from '../state/teaching';
import { useUiStore } from '../state/ui-store';
import { AccessibleNodeList } from '../views/ring/nodes/accessible-node-list';
import { useShortcuts } from './keyboard/use-shortcuts';
import { LabLayout, PhoneLayout } from './layout/lab-layout';
import { StagePanel } from './layout/stage-panel';
import { LazyDialogs } from './lazy-dialogs';
import { RunStrip } from './top-bar/run-strip';
import { StatusBanner } from './top-bar/status-banner';
import { TopBar } from './top-bar/top-bar';

const LessonBar = prefetchedComponent(async () => (await import('./top-bar/lesson-bar')).LessonBar);
const Announcer = prefetchedComponent(async () => (await import('./announcer')).Announcer);
const Narration = prefetchedComponent(async () => (await import('../features/laboratory/story/narration')).Narration);
const LessonLayout = prefetchedComponent(async () => (await import('./layout/lesson-layout')).LessonLayout);
const PracticeLayout = prefetchedComponent(async () => (await import('./layout/practice-layout')).PracticeLayout);
const ClassBar = lazyComponent(async () => (await import('../features/teaching/live-class/class-bar')).ClassBar);

export function LabPage() {
  useRemovePlaceholder();
  useShortcuts();
  useDialogRoute();
  useEndFirstScreenOnAction();
  const lab = useLab();
  const [shownSince] = useState(() => lab.now());
  const { layout, size, guide, hasLargeType } = useScreen(
    useShallow(({ layout, size, guide, hasLargeType }) => ({ layout, size, guide, hasLargeType })),
  );
  const shows = useScreen(useShallow((screen) => screen.shows));
  const { isTeaching } = useTeaching();
  useLargeType(hasLargeType);

  return (
    <div className="flex h-full flex-col">
      <AccessibleNodeList />
      {shows['top-bar'] && <TopBar screen={size} hasViews={shows['view-tabs']} />}
      {shows['lesson-bar'] && <LessonBar isCompared={Boolean(guide?.beside.length)} />}
      {shows['run-strip'] && <RunStrip />}
      <StatusBanner />
      {isTeaching && <ClassBar />}
      <main className="min-h-0 flex-1 outline-none" tabIndex={-1}>
        {layout === 'ring-only' && <StagePanel only="ring" />}
        {guide !== undefined && <LessonLayout lesson={guide} />}
        {layout === 'practice' && <PracticeLayout />}
        {layout === 'phone' && <PhoneLayout />}
        {layout === 'laboratory' && <LabLayout />}
      </main>
      {shows['plain-player'] && <PlainPlayer />}
      <LazyDialogs />
      {shows.narration && <Narration />}
      {shows.announcer && <Announcer since={shownSince} />}
    </div>
  );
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
      const dialog = parseDialogRoute(currentHash());
      if (dialog !== undefined) useUiStore.getState().choose({ dialog });
    };
    openRoutedDialog();
    return onHashChange(openRoutedDialog);
  }, []);
}
