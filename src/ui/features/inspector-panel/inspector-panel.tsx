// The right panel: selection cards and inspector tabs. They share one scroll area, so that no card is clipped.
import { Tabs } from 'radix-ui';
import { prefetchedComponent } from '../../browser/lazy-component';
import { INSPECTOR_TABS, type InspectorTab, parseInspectorTab, STAGE_NAMES, useUiStore } from '../../state/ui-store';
import { StageView } from '../../views/stage-view';

const MessageCard = prefetchedComponent(async () => (await import('./selection-cards/message-card')).MessageCard);
const NodeCard = prefetchedComponent(async () => (await import('./selection-cards/node-card')).NodeCard);
const RequestCard = prefetchedComponent(async () => (await import('./selection-cards/request-card')).RequestCard);
const LoadTab = prefetchedComponent(async () => (await import('../load/load-tab')).LoadTab);
const EventsTab = prefetchedComponent(async () => (await import('./events-tab/events-tab')).EventsTab);

const StoryTab = prefetchedComponent(async () => (await import('../story/story-tab')).StoryTab);

const LABELS: Readonly<Record<InspectorTab, string>> = {
  ...STAGE_NAMES,
  story: 'Story',
  events: 'Events',
  load: 'Load',
};
const VIEW_TABS = ['versions', 'gossip', 'merkle', 'storage'] as const;

export function InspectorPanel() {
  const tab = useUiStore((ui) => ui.inspectorTab);
  const choose = useUiStore((ui) => ui.choose);
  const selectTab = (value: string) => {
    const inspectorTab = parseInspectorTab(value);
    if (inspectorTab !== undefined) choose({ inspectorTab });
  };
  return (
    <Tabs.Root value={tab} onValueChange={selectTab} className="flex h-full flex-col bg-panel">
      <Tabs.List aria-label="Inspector" className="flex shrink-0 flex-wrap justify-between px-1.5 pt-2.5 pb-1">
        {INSPECTOR_TABS.map((value) => (
          <Tabs.Trigger
            key={value}
            value={value}
            className="rounded-md px-1 py-1 text-ink-2 hover:text-ink data-[state=active]:bg-raised data-[state=active]:font-medium data-[state=active]:text-ink"
          >
            {LABELS[value]}
          </Tabs.Trigger>
        ))}
      </Tabs.List>
      <div className="flex min-h-0 flex-1 flex-col overflow-auto">
        <SelectionCards />
        {tab !== 'storage' && <NodeCard />}
        {VIEW_TABS.map((view) => (
          <Tabs.Content key={view} value={view} className="flex shrink-0 grow flex-col">
            <StageView stage={view} />
          </Tabs.Content>
        ))}
        <Tabs.Content value="story" className="flex min-h-40 flex-1 flex-col">
          <StoryTab />
        </Tabs.Content>
        <Tabs.Content value="events" className="flex min-h-72 flex-1 flex-col">
          <EventsTab />
        </Tabs.Content>
        <Tabs.Content value="load" className="flex-1">
          <LoadTab />
        </Tabs.Content>
      </div>
    </Tabs.Root>
  );
}

export function SelectionCards() {
  return (
    <>
      <RequestCard />
      <MessageCard />
    </>
  );
}
