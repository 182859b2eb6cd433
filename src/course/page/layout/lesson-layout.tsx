// Layout of a lesson step at any screen size: the text, the diagram and the panels that the step asks for. The text is
// beside the diagram in a wide window and above it otherwise. In a low window, as at 200 % zoom, the text and its
// controls are in a column that scrolls above Next, so that the diagram keeps the full height. If it is narrow too, the whole step scrolls.

import { useEffect, useRef } from 'react';
import { parseStage } from '#base/view-names.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { ClientTabs } from '#laboratory/client-panel/client-tabs.tsx';
import { RequestForm } from '#laboratory/client-panel/request-form.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { SegmentedControl } from '#laboratory/components/segmented-control.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { EventsTab } from '#laboratory/side-column/events-tab.tsx';
import { SelectionCards } from '#laboratory/side-column/side-column.tsx';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { SelectedRequest } from '#laboratory/story/request-line.tsx';
import { StoryList } from '#laboratory/story/story-list.tsx';
import { NetworkDiagram } from '#laboratory/views/network-diagram.tsx';
import { StageView } from '#laboratory/views/stage-view.tsx';
import { CaptionAnnouncer, LessonCaption } from '../lessons/lesson-caption';
import { LessonStage } from '../lessons/lesson-stage';
import { RequestHistory } from '../lessons/request-history';
import { isTapControl } from '../lessons/tap-targets';
import { type ActiveLesson, currentScene, isLessonFinished, visibleComparisonRuns } from '../session/active-lesson';
import { LESSON_STAGE_NAMES, type Scene } from '../state/lesson-scene';
import { CourseCard } from './course-card';

const MIN_COLUMN_WIDTH_PX = 1000;
const MIN_SPLIT_WIDTH_PX = 600;
const MIN_STACKED_HEIGHT_PX = 440;
const MIN_LOW_RING_WIDTH_PX = 800;
const NODE_STAGES = ['ring', 'gossip', 'system'];
/** On a phone, these diagrams would have to scroll. */
const TALL_STAGES = ['merkle', 'storage', 'versions'];
/** A ring with named tokens and its nodes' cards do not fit a window that is low and not wide, so it scrolls. */
const TALL_RING = 'overflow-y-auto *:has-data-token:min-h-120';

interface LessonLayoutProps {
  readonly lesson: ActiveLesson;
  /** CSS classes for the step's text. Only embeds set this, and they always show the text above the diagram. */
  readonly captionClass?: string;
}

export function LessonLayout({ lesson, captionClass }: LessonLayoutProps) {
  const [frame, size] = useSize<HTMLDivElement>();
  const width = size?.width ?? window.innerWidth;
  const scene = currentScene(lesson);
  const { steps } = lesson.story;
  const { ask, task, problem, captions = [] } = steps[lesson.step] ?? {};
  const beside = visibleComparisonRuns(lesson);
  const isCompared = beside.length > 0;
  const isNarrow = width < MIN_SPLIT_WIDTH_PX;
  const mayMoveText = problem === undefined && captionClass === undefined;
  const isLow = mayMoveText && (size?.height ?? window.innerHeight) < MIN_STACKED_HEIGHT_PX;
  const hasColumn = isLow ? !isNarrow : mayMoveText && width >= MIN_COLUMN_WIDTH_PX && beside.length < 2;
  const scrollsWhole = isLow && isNarrow;
  const scrollsRing = isLow && hasColumn && scene.stage === 'ring' && width < MIN_LOW_RING_WIDTH_PX;

  const column = useFocusKeptInView(isLow);

  // A node must keep its place, so a diagram of nodes leaves room for the captions of its other steps.
  const alike = steps.filter(
    (step, i) =>
      i === lesson.step ||
      (hasColumn && NODE_STAGES.includes(scene.stage) && (step.show?.stage ?? 'ring') === scene.stage),
  );
  // On a phone, a checked task on the hash ring needs the captions' room for the ring. Its feedback says what happened.
  const isRingTask = isNarrow && task?.isChecked && scene.stage === 'ring' && !scene.hide?.includes('ranges');
  // A task has no captions until the first move.
  const hasCaptions =
    !lesson.autoplay &&
    !isRingTask &&
    alike.some((step) => step.captions?.length || (step.task && !step.show?.hide?.includes('caption')));
  const needsCaptionRoom = (isNarrow || isLow) && lesson.phase !== 'playing' && TALL_STAGES.includes(scene.stage);

  const hasSecondView = scene.tab !== undefined || needsMessages(scene);
  // Side-by-side clusters each list their own requests, which leaves no room for other panels.
  const hasPanels =
    problem === undefined &&
    !isCompared &&
    (hasSecondView ||
      needsNodeCards(scene) ||
      scene.panels.some((panel) => !/timeline|transfers|clocks|nodes/.test(panel)));
  const hasDetails = hasPanels && (hasSecondView || scene.panels.some((panel) => /client|nodes/.test(panel)));
  const showsDetails = useUiStore(({ phoneTab }) => isNarrow && hasDetails && phoneTab !== 'ring');
  const isBelowText = hasColumn && !hasSecondView; // a second view gets its own column

  // On a phone, a version graph, a tree or an engine needs the height of the controls once they have been used.
  const isTall = ['storage', 'merkle-build'].includes(scene.stage) || (scene.stage === 'versions' && !hasCaptions);
  const needsHeight = isNarrow && isTall && task?.isChecked === false;

  // Feedback must not move the diagram while the learner is tapping it.
  const isFixed = task && (!task.isChecked || scene.stage === 'ring' || task.controls.some(isTapControl));
  const hasLongText = (ask ?? task) !== undefined || (isLessonFinished(lesson) && lesson.story.try !== undefined);
  const fixedHeight = task?.controls.every(isTapControl) ? 'h-[42%]' : 'h-[46%]';
  const longHeight = scene.stage === 'keys' ? 'max-h-[62%]' : 'max-h-[55%]'; // the boxes of keys can be low
  const cardHeight = isFixed && isNarrow && !needsHeight ? fixedHeight : hasLongText ? longHeight : 'max-h-[45%]';
  const roomyClass = hasColumn ? 'course-column' : `${cardHeight} border-b border-line`;
  const lowClass = hasColumn ? 'low-lesson max-h-full' : 'low-lesson';
  const cardClass = captionClass ?? (isLow ? lowClass : roomyClass);
  const roomyWidth = useShows('mechanisms') ? 'w-[18rem]' : 'w-[24rem] in-data-presents:w-[20rem]';
  const columnWidth = isLow ? 'w-[min(45%,24rem)]' : roomyWidth;
  const panels = hasPanels && (
    <ErrorBoundary name="The side panel" resetKey={lesson.step}>
      <LessonPanels scene={scene} hasRing={!isNarrow} />
    </ErrorBoundary>
  );

  return (
    <div
      ref={frame}
      className={`flex h-full min-h-0 flex-1 ${hasColumn ? '' : 'flex-col'} ${scrollsWhole ? 'scroll-py-2 overflow-y-auto' : ''}`}
    >
      {/* Its effect runs before the card's, so that a step's last caption precedes the explanation. */}
      <CaptionAnnouncer lesson={lesson} captions={captions} />
      <div
        ref={column}
        className={
          hasColumn
            ? `flex ${columnWidth} shrink-0 scroll-py-2 flex-col overflow-y-auto border-r border-line bg-panel`
            : 'contents'
        }
      >
        <CourseCard className={problem === undefined ? cardClass : 'h-full'} />
        {isBelowText && panels}
      </div>
      <div className={`flex min-w-0 flex-1 ${scrollsWhole ? 'min-h-112' : 'min-h-0'} ${scrollsRing ? TALL_RING : ''}`}>
        {!showsDetails && problem === undefined && (
          <div
            className={`relative flex min-w-0 flex-1 flex-col bg-stage ${hasColumn && !isCompared && !isLow ? 'lesson-picture' : ''}`}
          >
            <ErrorBoundary name="The diagram" resetKey={lesson.step}>
              <LessonStage lesson={lesson} scene={scene} isNarrow={isNarrow} />
              {hasCaptions && <LessonCaption captions={captions} collapses={needsCaptionRoom} />}
            </ErrorBoundary>
          </div>
        )}
        {!isBelowText && hasPanels && (showsDetails || !isNarrow) && (
          <div
            className={`flex flex-col overflow-y-auto bg-panel ${isNarrow ? 'min-w-0 flex-1' : `border-l border-line ${hasDetails ? 'w-[min(45%,26rem)]' : 'w-[30%]'} *:first:border-t-0`}`}
          >
            {panels}
          </div>
        )}
      </div>
      {isNarrow && hasDetails && (
        <div className="shrink-0 border-t border-line p-1 text-center">
          <SegmentedControl
            label="Panel"
            value={showsDetails ? 'inspect' : 'ring'}
            options={[
              { value: 'ring', label: LESSON_STAGE_NAMES[scene.stage] },
              { value: 'inspect', label: 'Inspect' },
            ]}
            onChange={(phoneTab) => useUiStore.getState().choose({ phoneTab })}
          />
        </div>
      )}
    </div>
  );
}

/**
 * Feedback, tips and new buttons make the lesson's card taller, which must not push the focused control out of a low
 * window. Returns a ref for the element whose first child is the card.
 */
function useFocusKeptInView(isEnabled: boolean) {
  const column = useRef<HTMLDivElement>(null);

  useEffect(() => {
    const card = column.current?.firstElementChild;
    if (!isEnabled || !card) return undefined;

    const resizes = new ResizeObserver(() =>
      document.querySelector(':focus-visible')?.scrollIntoView({ block: 'nearest' }),
    );
    resizes.observe(card);
    return () => resizes.disconnect();
  }, [isEnabled]);

  return column;
}

/** The `nodes` panel gives the ring's cards their buttons. Beside another view, it brings a ring of its own. */
const needsNodeCards = ({ panels, stage }: Scene): boolean => panels.includes('nodes') && stage !== 'ring';

/** The `timeline` panel shows the Messages view, unless the step has that already. */
const needsMessages = ({ panels, stage }: Scene): boolean => panels.includes('timeline') && stage !== 'messages';

function LessonPanels({ scene, hasRing }: { readonly scene: Scene; readonly hasRing: boolean }) {
  const { panels, tab } = scene;
  const view = parseStage(tab);

  return (
    <>
      {panels.includes('history') && (
        <div className="shrink-0 border-t border-line">
          <RequestHistory limit={panels.length === 1 ? 3 : 1} />
        </div>
      )}
      {panels.includes('ring') && hasRing && !needsNodeCards(scene) && (
        <section aria-label="Ring" className="max-h-74 min-h-44 flex-1 border-t border-line [container-type:size]">
          <NetworkDiagram compact />
        </section>
      )}
      {panels.includes('client') && (
        <>
          <ClientTabs>
            <RequestForm />
          </ClientTabs>
          <StoryList requestsOnly />
        </>
      )}
      {needsNodeCards(scene) && (
        <div className="h-100 shrink-0 border-t border-line bg-stage">
          <NetworkDiagram />
        </div>
      )}
      {needsMessages(scene) && (
        <div className="flex min-h-80 flex-1 flex-col border-t border-line bg-stage" data-second-view="messages">
          <StageView stage="messages" />
        </div>
      )}
      {tab !== undefined && (
        <div
          className="flex min-h-64 flex-1 basis-0 flex-col overflow-auto border-t border-line"
          data-second-view={tab}
        >
          {!panels.includes('client') && <SelectedRequest />}
          <SelectionCards />
          <div className="flex shrink-0 grow flex-col">
            {view === undefined ? <EventsTab /> : <StageView stage={view} />}
          </div>
        </div>
      )}
    </>
  );
}
