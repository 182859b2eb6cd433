// Layout of an exercise or a finished lesson on a desktop or tablet: the task, the main diagram, and the panels that
// the task needs. The student can open the other panels.
import { useEffect, useState } from 'react';
import { Button } from '../../components/button';
import { SideBySide } from '../../features/branching/side-by-side';
import { ClientPanel } from '../../features/client-panel/client-panel';
import { InspectorPanel } from '../../features/inspector-panel/inspector-panel';
import { useShownExercise } from '../../state/exercise-state';
import { comparedRunIds, useRuns } from '../../state/runs';
import { useUiStore } from '../../state/ui-store';
import { useBreakpoint } from '../../state/use-screen';
import { RingDiagram } from '../../views/ring/ring-diagram';
import { TimelineDiagram } from '../../views/timeline/timeline-diagram';
import { CourseCard } from './course-card';
import { StagePanel } from './stage-panel';

const PANELS = { client: 'Client', timeline: 'Timeline', inspector: 'Inspector' };
type Panel = keyof typeof PANELS;

export function PracticeLayout() {
  const exercise = useShownExercise()?.task.exercise;
  const compared = useRuns((runs) => comparedRunIds(runs).length);
  const hasColumn = useBreakpoint('desk') && compared < 3;
  const [panels, setPanels] = useState<readonly Panel[]>(exercise?.show?.panels ?? ['client']);
  const drawer = useUiStore((ui) => ui.drawer);
  const stage = useUiStore((ui) => ui.stage);
  // Shortcuts and menus open a panel by setting `drawer`. This layout has no drawers, so show the panel instead.
  useEffect(() => {
    if (drawer === undefined) return;
    setPanels((open) => [...open, drawer]);
    useUiStore.getState().choose({ drawer: undefined });
  }, [drawer]);
  const hasInspector = panels.includes('inspector');
  const toggles = (
    <fieldset
      aria-label="Panels"
      className="flex shrink-0 items-center gap-1 border-y border-line bg-panel px-3.5 py-1.5"
    >
      <span className="mr-1 text-ink-2">Show</span>
      {(['client', 'timeline', 'inspector'] as const).map((panel) => (
        <Button
          key={panel}
          look="quiet"
          size="small"
          aria-pressed={panels.includes(panel)}
          onClick={() =>
            setPanels(panels.includes(panel) ? panels.filter((open) => open !== panel) : [...panels, panel])
          }
        >
          {PANELS[panel]}
        </Button>
      ))}
    </fieldset>
  );
  const inspector = hasInspector && (
    <div className={hasColumn ? 'min-h-72 flex-1 basis-0' : 'w-80 shrink-0 border-l border-line'}>
      <InspectorPanel />
    </div>
  );
  return (
    <div className={`flex h-full ${hasColumn ? '' : 'flex-col'}`}>
      <div
        className={
          hasColumn ? 'flex w-[22rem] shrink-0 flex-col overflow-y-auto border-r border-line bg-panel' : 'contents'
        }
      >
        <CourseCard className={hasColumn ? 'course-column' : 'max-h-[40%]'} />
        {toggles}
        {hasColumn && inspector}
        {hasColumn && !hasInspector && stage !== 'ring' && compared === 0 && (
          <section aria-label="Ring" className="max-h-88 min-h-52 flex-1 [container-type:size]">
            <RingDiagram />
          </section>
        )}
      </div>
      <div className="flex min-h-0 min-w-0 flex-1">
        <div className="flex min-w-0 flex-1 flex-col">
          <div className="flex min-h-0 flex-1">{compared > 0 ? <SideBySide /> : <StagePanel />}</div>
          {panels.includes('timeline') && compared === 0 && (
            <div className="h-44 max-h-[30%] shrink-0 border-t border-line">
              <TimelineDiagram />
            </div>
          )}
        </div>
        {panels.includes('client') && (
          <div className="w-72 shrink-0 border-l border-line">
            <ClientPanel />
          </div>
        )}
        {!hasColumn && inspector}
      </div>
    </div>
  );
}
