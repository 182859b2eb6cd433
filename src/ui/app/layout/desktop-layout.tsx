// Desktop layout: the client panel, the stage (main diagram) and the inspector, above the timeline. Panels are
// resizable. In short windows the client panel takes the full height.

import { useIsFirstScreen } from '../../context/use-first-screen';
import { WelcomeCard } from '../../features/help/welcome-card';
import { InspectorPanel } from '../../features/inspector-panel/inspector-panel';
import { useUiStore } from '../../state/ui-store';
import { useBreakpoint } from '../../state/use-screen';
import { ClientColumn } from './client-column';
import { ResizablePanel } from './resizable-panel';
import { StagePanel, TimelineDiagram } from './stage-panel';
import { TimelineArea } from './timeline-area';

/** Projector mode saves its panel sizes separately, and its defaults leave more of the width to the diagram. */
export function DesktopLayout() {
  const projector = useUiStore((ui) => ui.projector);
  const isLow = !useBreakpoint('high');
  const key = `${projector ? 'projector' : 'desk'}${isLow ? '.low' : ''}`;
  const defaultSizes = projector ? { client: '18rem', inspector: '20rem' } : { client: '18.5rem', inspector: '24rem' };
  const isFirstScreen = useIsFirstScreen();
  const hasInspector = useUiStore((ui) => ui.stage === 'ring');
  const storageKey = `ringside.${key}.sizes`;
  const client = (
    <ResizablePanel
      storageKey={storageKey}
      name="client"
      edge="right"
      label="Resize the client panel"
      defaultSize={defaultSizes.client}
      className="max-w-[32rem] min-w-[15rem]"
    >
      <ClientColumn />
    </ResizablePanel>
  );
  const inspector = hasInspector && (
    <ResizablePanel
      storageKey={storageKey}
      name="inspector"
      edge="left"
      label="Resize the inspector"
      defaultSize={defaultSizes.inspector}
      className="max-w-[44rem] min-w-[18rem]"
    >
      {isFirstScreen ? <WelcomeCard /> : <InspectorPanel />}
    </ResizablePanel>
  );
  // A new `key` remounts the panels, so that they read the sizes saved for that layout.
  const main = (
    <div key={key} className="flex h-full min-w-[360px] flex-1 flex-col">
      <div className="flex min-h-[280px] flex-1">
        {!isLow && client}
        <div className="min-w-[360px] flex-1">
          <StagePanel />
        </div>
        {inspector}
      </div>
      <TimelineArea>
        <ResizablePanel
          storageKey={storageKey}
          name="timeline"
          edge="top"
          label="Resize the timeline"
          defaultSize="22%"
          className="max-h-[60%] min-h-[5rem]"
        >
          <TimelineDiagram />
        </ResizablePanel>
      </TimelineArea>
    </div>
  );
  if (!isLow) return main;
  return (
    <div key={key} className="flex h-full">
      {client}
      {main}
    </div>
  );
}
