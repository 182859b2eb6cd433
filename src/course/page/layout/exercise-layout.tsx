// Layout of an exercise on a desktop or tablet. As in a chapter's task, the text is beside the picture and the controls
// are below it. The story gets the room that the text leaves.

import { ClientTabs } from '#laboratory/client-panel/client-tabs.tsx';
import { RequestForm } from '#laboratory/client-panel/request-form.tsx';
import { ErrorBoundary } from '#laboratory/components/error-boundary.tsx';
import { NarratedStage } from '#laboratory/layout/narrated-stage.tsx';
import { StagePanel } from '#laboratory/layout/stage-panel.tsx';
import { HistoryBanner } from '#laboratory/player/history-banner.tsx';
import { useShows } from '#laboratory/screen/use-screen.ts';
import { NoticeSlot, SideTabs } from '#laboratory/side-column/side-column.tsx';
import { storyRef } from '#laboratory/state/notice-area.ts';
import { FaultControls } from '../exercises/fault-controls';
import { CourseCard } from './course-card';

export function ExerciseLayout() {
  const hasFaults = useShows('fault-controls');

  const controls = (
    <ErrorBoundary name="The exercise’s controls" look="bar">
      <div className="max-h-[45%] shrink-0 overflow-y-auto border-t border-line bg-panel empty:hidden">
        {hasFaults && <FaultControls />}
        <ClientTabs isRow>
          <RequestForm isRow />
        </ClientTabs>
      </div>
      <HistoryBanner />
    </ErrorBoundary>
  );

  return (
    <div className="flex h-full">
      <div className="flex w-[min(24rem,36%)] shrink-0 flex-col overflow-y-auto border-r border-line bg-panel 2xl:w-[30rem]">
        <CourseCard className="course-column max-h-full 2xl:text-base" />
        <div ref={storyRef} className="flex min-h-36 flex-1 flex-col border-t border-line">
          <SideTabs />
        </div>
        <NoticeSlot />
      </div>
      <NarratedStage below={controls}>
        <StagePanel />
      </NarratedStage>
    </div>
  );
}
