// Phone layout: one panel at a time, selected from a bottom tab bar. A lesson or exercise stays visible on every tab.

import { CircleDot, Database, GanttChart, PanelRight } from 'lucide-react';
import { Tabs } from 'radix-ui';
import { useViewSelector } from '../../context/lab-context';
import { ClientPanel } from '../../features/client-panel/client-panel';
import { InspectorPanel } from '../../features/inspector-panel/inspector-panel';
import { HistoryBanner } from '../../features/playback/history-banner';
import { useUiStore } from '../../state/ui-store';
import { CourseCard } from './course-card';
import { StagePanel, TimelineDiagram } from './stage-panel';

const TABS = [
  { value: 'ring', label: 'Ring', icon: CircleDot, panel: StagePanel },
  { value: 'client', label: 'Client', icon: Database, panel: ClientPanel },
  { value: 'inspect', label: 'Inspect', icon: PanelRight, panel: InspectorPanel },
  { value: 'timeline', label: 'Timeline', icon: GanttChart, panel: TimelineDiagram },
] as const;

export function PhoneLayout() {
  const tab = useUiStore((ui) => ui.phoneTab);
  const isRing = useUiStore((ui) => ui.stage === 'ring');
  const choose = useUiStore((ui) => ui.choose);
  const selectTab = (value: string) => {
    const chosen = TABS.find((each) => each.value === value);
    if (chosen !== undefined) choose({ phoneTab: chosen.value });
  };
  const showsHistoryBanner = useViewSelector(({ live }) => !live) && tab !== 'ring'; // that tab has its own banner
  return (
    <Tabs.Root value={tab} onValueChange={selectTab} className="flex h-full flex-col">
      <CourseCard className={`border-b border-line ${tab === 'ring' ? 'max-h-[45%]' : 'max-h-[35%]'}`} />
      {showsHistoryBanner && <HistoryBanner />}
      <div className={`min-h-0 flex-1 ${showsHistoryBanner ? 'pt-3' : ''}`}>
        {TABS.map(({ value, panel: Panel }) => (
          <Tabs.Content key={value} value={value} className="h-full">
            <Panel />
          </Tabs.Content>
        ))}
      </div>
      <Tabs.List
        aria-label="Page sections"
        className="grid shrink-0 grid-cols-4 border-t border-line pb-[env(safe-area-inset-bottom)]"
      >
        {TABS.map(({ value, label, icon: Icon }) => (
          <Tabs.Trigger
            key={value}
            value={value}
            className="flex h-14 flex-col items-center justify-center gap-0.5 text-xs [@media(max-height:560px)]:h-11 [@media(max-height:560px)]:flex-row [@media(max-height:560px)]:gap-2 text-ink-2 -outline-offset-2 data-[state=active]:font-medium data-[state=active]:text-accent"
          >
            <Icon aria-hidden size="1.125rem" strokeWidth={1.75} />
            {value === 'ring' && !isRing ? 'View' : label}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
    </Tabs.Root>
  );
}
