// The page for an open lab: top bar, banners, responsive layout, dialogs, shortcuts and screen-reader announcements.

import { useEffect, useInsertionEffect, useState } from 'react';
import { currentHash, onHashChange } from '../browser/address';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { useLab } from '../context/lab-context';
import { useEndFirstScreenOnAction } from '../context/use-first-screen';
import { PlainPlayer } from '../features/playback/player';
import { useIsExercise } from '../state/exercise-state';
import { useGuidedLesson, useLessonPlayer, useShownLesson } from '../state/lesson-player';
import { parseDialogRoute } from '../state/routes';
import { comparedRunIds, useRuns } from '../state/runs';
import { useTeaching } from '../state/teaching';
import { useUiStore } from '../state/ui-store';
import { useScreen } from '../state/use-screen';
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
const Narration = prefetchedComponent(async () => (await import('../features/story/narration')).Narration);
const LessonLayout = prefetchedComponent(async () => (await import('./layout/lesson-layout')).LessonLayout);
const PracticeLayout = prefetchedComponent(async () => (await import('./layout/practice-layout')).PracticeLayout);
const ComparisonLayout = prefetchedComponent(async () => (await import('./layout/comparison-layout')).ComparisonLayout);
const ClassBar = lazyComponent(async () => (await import('../features/live-class/class-bar')).ClassBar);

export function LabPage() {
  useRemovePlaceholder();
  useShortcuts();
  useDialogRoute();
  useEndFirstScreenOnAction();
  const lab = useLab();
  const [shownSince] = useState(() => lab.now());
  const screen = useScreen();
  const compares = useRuns((runs) => comparedRunIds(runs).length > 0);
  const lesson = useShownLesson();
  const isPresenting = useLessonPlayer((player) => player.isPresenting) && lesson !== undefined;
  useLargeType(isPresenting);
  const { isTeaching, hidesStudentText } = useTeaching();
  // The teacher can hide what students typed. Only the ring is free of that text, and so are lessons, which run their
  // own cluster.
  const isRingOnly = hidesStudentText && lesson === undefined;
  const guided = useGuidedLesson();
  const isPractice = (useIsExercise() || lesson !== undefined) && guided === undefined && screen !== 'phone';
  const isLab = guided === undefined && !isPractice && !isRingOnly;
  return (
    <div className="flex h-full flex-col">
      <AccessibleNodeList />
      {guided === undefined && <TopBar screen={screen} hasViews={!compares && !isRingOnly} />}
      {guided !== undefined && !isPresenting && <LessonBar isCompared={compares} />}
      {!isPresenting && <RunStrip />}
      <StatusBanner />
      {isTeaching && <ClassBar />}
      <main className="min-h-0 flex-1 outline-none" tabIndex={-1}>
        {isRingOnly && <StagePanel only="ring" />}
        {guided !== undefined && <LessonLayout lesson={guided} />}
        {isPractice && !isRingOnly && <PracticeLayout />}
        {isLab && compares && <ComparisonLayout />}
        {isLab && !compares && (screen === 'phone' ? <PhoneLayout /> : <LabLayout />)}
      </main>
      {(isRingOnly || (isLab && compares)) && <PlainPlayer />}
      <LazyDialogs />
      {!compares && <Narration />}
      {!isRingOnly && guided === undefined && <Announcer since={shownSince} />}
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
