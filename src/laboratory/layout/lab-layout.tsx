// The laboratory: the side column, the stage above the player, and in the Overview the mechanisms.

import { prefetchedComponent } from '../browser/lazy-component';
import { useLab } from '../context/lab-context';
import { GuaranteeSlot } from '../guarantees/guarantee-slot';
import { useReplay } from '../playback/rerun-playback';
import { useShows } from '../screen/use-screen';
import { SideColumn } from '../side-column/side-column';
import { useIsRestoring } from '../state/restoring';
import { useUiStore } from '../state/ui-store';
import { NetworkDiagram } from '../views/network-diagram';
import { MechanismsColumn } from '../views/overview';
import { NarratedStage } from './narrated-stage';
import { ResizablePanel, useSizesKey } from './resizable-panel';
import { StagePanel } from './stage-panel';

export const HistoryBanner = prefetchedComponent(async () => (await import('../player/history-banner')).HistoryBanner);

export function LabLayout() {
  const storageKey = useSizesKey();
  const isRestoring = useIsRestoring(useLab());
  const hasSmallNetwork = useShows('small-ring') && !isRestoring;
  const hasTitle = useReplay() === 'title';
  const isFolded = useUiStore((ui) => ui.isSideFolded);
  return (
    // A new `key` remounts the panel, so that it reads the width saved for that layout.
    <div key={storageKey} className="flex h-full">
      {!hasTitle && !isFolded && (
        <ResizablePanel storageKey={storageKey}>
          <SideColumn>
            <HistoryBanner />
            {hasSmallNetwork && <SmallNetwork />}
          </SideColumn>
        </ResizablePanel>
      )}
      <div className="flex min-w-[360px] flex-1">
        <NarratedStage below={isFolded && <HistoryBanner />}>
          <StagePanel />
        </NarratedStage>
      </div>
      {!hasTitle && <MechanismsColumn />}
    </div>
  );
}

/** The network beside another view, below the guarantees. It gives up height before the story does. */
export function SmallNetwork({ canShrink = false }: { readonly canShrink?: boolean }) {
  return (
    <div
      className={`flex h-[min(16rem,34vh)] flex-col border-t border-line ${canShrink ? 'min-h-44' : 'min-h-28 shrink-[100]'}`}
    >
      <div className="flex shrink-0 px-2.5 pt-1.5">
        <GuaranteeSlot />
      </div>
      <section aria-label="Ring" className="min-h-0 flex-1 [container-type:size]">
        <NetworkDiagram compact />
      </section>
    </div>
  );
}
