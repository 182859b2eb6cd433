// Layout of an exercise on a desktop or tablet. As in a chapter's task, the text is beside the picture and the controls
// are below it. The story gets the room that the text leaves.

import { ErrorBoundary } from '../../components/error-boundary';
import { FaultControls } from '../../features/course/exercises/fault-controls';
import { ClientTabs } from '../../features/laboratory/client-panel/client-tabs';
import { RequestForm } from '../../features/laboratory/client-panel/request-form';
import { HistoryBanner } from '../../features/laboratory/playback/history-banner';
import { NoticeSlot, SideTabs } from '../../features/laboratory/side-column/side-column';
import { useShows } from '../../session/use-screen';
import { storyRef } from '../../state/notice-area';
import { CourseCard } from './course-card';
import { NarratedStage } from './narrated-stage';
import { StagePanel } from './stage-panel';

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
