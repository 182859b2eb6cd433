// The column with the client panel. While the main area shows a view other than the ring, the ring and the selected
// item's details move into this column.
import { ClientPanel } from '../../features/client-panel/client-panel';
import { SelectionCards } from '../../features/inspector-panel/inspector-panel';
import { useUiStore } from '../../state/ui-store';
import { RingDiagram } from '../../views/ring/ring-diagram';

export function ClientColumn() {
  const hasRing = useUiStore((ui) => ui.stage !== 'ring');
  return (
    <div className="flex h-full flex-col">
      {hasRing && (
        <section aria-label="Ring" className="h-[min(18rem,34%)] shrink-0 border-b border-line [container-type:size]">
          <RingDiagram />
        </section>
      )}
      <div className="min-h-0 flex-1">
        <ClientPanel>{hasRing && <SelectionCards />}</ClientPanel>
      </div>
    </div>
  );
}
