// Layout of a finished lesson on a desktop or tablet. Its text heads the side column, or on a tablet the page.

import { SmallNetwork } from '#laboratory/layout/lab-layout.tsx';
import { NarratedStage } from '#laboratory/layout/narrated-stage.tsx';
import { StagePanel } from '#laboratory/layout/stage-panel.tsx';
import { HistoryBanner } from '#laboratory/player/history-banner.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { SideColumn } from '#laboratory/side-column/side-column.tsx';
import { CourseCard } from './course-card';

export function PracticeLayout() {
  const hasColumn = useScreen(({ size }) => size === 'desk');
  const hasSmallNetwork = useShows('small-ring');
  const side = <SideColumn />;
  const heightAboveForm = hasSmallNetwork ? 'max-h-[46%]' : 'max-h-[55%]';

  return (
    <div className={`flex h-full ${hasColumn ? '' : 'flex-col'}`}>
      <div
        className={
          hasColumn ? 'flex w-[21rem] shrink-0 flex-col overflow-y-auto border-r border-line bg-panel' : 'contents'
        }
      >
        <CourseCard className={hasColumn ? `course-column ${heightAboveForm}` : 'max-h-[40%]'} />
        {hasColumn && (
          <div className={`flex-1 border-t border-line ${hasSmallNetwork ? 'min-h-36 basis-72' : 'min-h-72 basis-0'}`}>
            {side}
          </div>
        )}
        {hasSmallNetwork && <SmallNetwork canShrink />}
      </div>
      <div className="flex min-h-0 min-w-0 flex-1">
        <NarratedStage below={<HistoryBanner />}>
          <StagePanel />
        </NarratedStage>
        {!hasColumn && <div className="w-72 shrink-0 border-l border-line">{side}</div>}
      </div>
    </div>
  );
}
