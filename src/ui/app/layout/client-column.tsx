// The column with the client panel. While the main area shows a view other than the ring, the ring and the selected
// item's details move into this column, below the form, which stays in place.
import { ClientPanel } from '../../features/client-panel/client-panel';
import { SelectionCards } from '../../features/inspector-panel/inspector-panel';
import { useUiStore } from '../../state/ui-store';
import { useIsLowProjector } from '../../state/use-screen';
import { RingDiagram } from '../../views/ring/ring-diagram';

export function ClientColumn() {
  const isBesideOtherView = useUiStore((ui) => ui.stage !== 'ring');
  const isCramped = useIsLowProjector(); // the ring would push the node list off the screen
  return (
    <div className="flex h-full flex-col">
      <div className="min-h-0 flex-1">
        <ClientPanel>{isBesideOtherView && <SelectionCards />}</ClientPanel>
      </div>
      {isBesideOtherView && !isCramped && (
        <section aria-label="Ring" className="h-[min(18rem,30%)] shrink-0 border-t border-line [container-type:size]">
          <RingDiagram />
        </section>
      )}
    </div>
  );
}
