// The page for an open lab: top bar, banners, responsive layout, dialogs, shortcuts and screen-reader announcements.

import { useEffect, useId, useInsertionEffect, useState } from 'react';
import { useShallow } from 'zustand/shallow';
import { STAGE_NAMES } from '#base/view-names.ts';
import { ArrivalFromLesson } from '#course/page/lessons/arrival-from-lesson.tsx';
import { chapterOf } from '#course/page/lessons/chapter-progress.tsx';
import { isLessonFinished } from '#course/page/session/active-lesson.ts';
import { shownExerciseOf, shownLessonOf } from '#course/page/session/session.ts';
import { useSession } from '#course/page/session/store.ts';
import { useTeaching } from '#course/page/state/teaching.ts';
import { onHashChange } from '../browser/address';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { usePageTitle } from '../browser/use-page-title';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { ErrorBoundary } from '../components/error-boundary';
import { useLab, useViewSelector } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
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
import { StatusBanner } from '../top-bar/status-banner';
import { TopBar } from '../top-bar/top-bar';
import { AccessibleNodeList } from '../views/network/nodes/accessible-node-list';
import { LazyDialogs } from './lazy-dialogs';

const RunStrip = prefetchedComponent(async () => (await import('../top-bar/run-strip')).RunStrip);
const LessonBar = prefetchedComponent(async () => (await import('#course/page/layout/lesson-bar.tsx')).LessonBar);
const StoryAnnouncer = prefetchedComponent(async () => (await import('../story/story-announcer')).StoryAnnouncer);
const LessonLayout = prefetchedComponent(
  async () => (await import('#course/page/layout/lesson-layout.tsx')).LessonLayout,
);
const PracticeLayout = prefetchedComponent(
  async () => (await import('#course/page/layout/practice-layout.tsx')).PracticeLayout,
);
const ExerciseLayout = prefetchedComponent(
  async () => (await import('#course/page/layout/exercise-layout.tsx')).ExerciseLayout,
);
const ClassBar = lazyComponent(async () => (await import('#course/page/live-class/class-bar.tsx')).ClassBar);

export function LabPage() {
  useRemovePlaceholder();
  usePageTitle(useLabTitle());
  useShortcuts();
  useDialogRoute();
  useEndFirstScreenOnAction();
  const layoutId = useId();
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
      <ErrorBoundary name="The list of nodes" look="bar">
        <AccessibleNodeList />
      </ErrorBoundary>
      <ErrorBoundary name="The top bar" look="bar">
        {shows['top-bar'] && <TopBar screen={size} />}
        {shows['lesson-bar'] && <LessonBar isCompared={Boolean(guide?.beside.length)} />}
        {shows['run-strip'] && <RunStrip />}
        <StatusBanner canShare />
      </ErrorBoundary>
      <ErrorBoundary name="The class bar" look="bar">
        {isTeaching && <ClassBar />}
      </ErrorBoundary>
      <main className="min-h-0 flex-1" tabIndex={-1}>
        <ArrivalFromLesson />
        {/* The id keeps this block in the accessibility tree. Without one, Orca leaves the focus for any tab that appears. */}
        <div id={layoutId} className="h-full">
          {layout === 'ring-only' && <StagePanel only="ring" />}
          {guide !== undefined && <LessonLayout lesson={guide} />}
          {layout === 'practice' && <PracticeLayout />}
          {layout === 'exercise' && <ExerciseLayout />}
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
  const lesson = useSession(shownLessonOf);
  const exercise = useSession((session) => shownExerciseOf(session)?.task.exercise.title);
  const run = useRuns((runs) => shownRun(runs)?.name);
  const stage = useNarration((story) => story.stage);

  if (lesson !== undefined) {
    const chapter = chapterOf(lesson);
    const name = chapter === undefined ? lesson.story.title : `Chapter ${chapter.number}: ${chapter.problem}`;
    return isLessonFinished(lesson) ? name : `${name} (step ${lesson.step + 1})`;
  }
  if (exercise !== undefined) return `Exercise: ${exercise}`;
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
