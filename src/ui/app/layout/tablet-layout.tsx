// Tablet layout: the client panel and the inspector open as side drawers. On wide tablets the client panel stays open.

import { InspectorPanel } from '../../features/inspector-panel/inspector-panel';
import { useUiStore } from '../../state/ui-store';
import { useBreakpoint } from '../../state/use-screen';
import { ClientColumn } from './client-column';
import { StagePanel, TimelineDiagram } from './stage-panel';
import { TimelineArea } from './timeline-area';

export function TabletLayout() {
  const drawer = useUiStore((ui) => ui.drawer);
  const isWide = useBreakpoint('wide');
  const client = (
    <div className="w-72 shrink-0 border-r border-line">
      <ClientColumn />
    </div>
  );
  return (
    <div className="flex h-full">
      {isWide && client}
      <div className="flex min-w-0 flex-1 flex-col">
        <div className="flex min-h-0 flex-1">
          {!isWide && drawer === 'client' && client}
          <div className="min-w-0 flex-1">
            <StagePanel />
          </div>
          {drawer === 'inspector' && (
            <div className="w-80 shrink-0 border-l border-line">
              <InspectorPanel />
            </div>
          )}
        </div>
        <TimelineArea>
          <div className="h-44 max-h-[26%] shrink-0 border-t border-line">
            <TimelineDiagram />
          </div>
        </TimelineArea>
      </div>
    </div>
  );
}
