// The side column: the client form above the story and the event log.

import { Tabs } from 'radix-ui';
import type { ReactNode } from 'react';
import { lazyComponent, prefetchedComponent } from '../browser/lazy-component';
import { ClientTabs } from '../client-panel/client-tabs';
import { RequestForm } from '../client-panel/request-form';
import { ErrorBoundary } from '../components/error-boundary';
import { useLab } from '../context/lab-context';
import { WelcomeCard } from '../help/welcome-card';
import { useShows } from '../screen/use-screen';
import { noticeSlotRef, storyRef } from '../state/notice-area';
import { useIsRestoring } from '../state/restoring';
import { parseSideTab, SIDE_TABS, type SideTab, useUiStore } from '../state/ui-store';
import { useWhatIf } from '../state/what-if';

const MessageCard = prefetchedComponent(async () => (await import('./message-card')).MessageCard);
const NodeCard = prefetchedComponent(async () => (await import('./node-card')).NodeCard);
const EventsTab = prefetchedComponent(async () => (await import('./events-tab')).EventsTab);
const StoryList = prefetchedComponent(async () => (await import('../story/story-list')).StoryList);
const WhatIfPanel = lazyComponent(async () => (await import('../what-if')).WhatIfPanel);

const LABELS: Readonly<Record<SideTab, string>> = { story: 'Story', events: 'Events' };

/** `children` stay in view at the bottom of the column. */
export function SideColumn({ children }: { readonly children?: ReactNode }) {
  const hasWelcome = useShows('welcome');
  const isInTab = useShows('story-tab');
  const hasWhatIf = useWhatIf((state) => state.isPanelOpen) && !isInTab;
  const hasForm = useShows('client-form') && !hasWhatIf;
  const isFormFolded = !useShows('open-form') && hasForm;
  const isFormWanted = useUiStore((ui) => ui.phoneTab === 'client');
  const form = (
    <ErrorBoundary name="The client form" look="bar">
      <ClientTabs>
        <RequestForm />
      </ClientTabs>
    </ErrorBoundary>
  );

  return (
    <div className="flex h-full flex-col bg-panel">
      <ErrorBoundary name="The side column">
        <div className="flex min-h-0 flex-auto flex-col overflow-y-auto">
          {hasWhatIf && <WhatIfPanel />}
          {isFormFolded ? (
            <details open={isFormWanted} className="shrink-0 overflow-hidden">
              <summary className="cursor-pointer content-center px-3.5 py-1.5 text-ink-2 -outline-offset-2 hover:text-ink">
                Send your own request
              </summary>
              {form}
            </details>
          ) : (
            hasForm && form
          )}
          <div ref={storyRef} className="flex flex-1 flex-col border-t border-line">
            {hasWelcome ? <WelcomeCard /> : <SideTabs />}
          </div>
        </div>
        <NoticeSlot />
        {children}
      </ErrorBoundary>
    </div>
  );
}

/** Holds the stage's notices, which take their room from the story above. */
export const NoticeSlot = () => (
  <div
    ref={noticeSlotRef}
    className="sticky bottom-0 max-h-1/2 shrink-0 overflow-y-auto bg-panel low:max-h-2/5 *:m-1.5 small:text-xs small:*:m-1"
  />
);

export function SideTabs() {
  const isRestoring = useIsRestoring(useLab());
  const tab = useUiStore((ui) => ui.sideTab);
  const choose = useUiStore((ui) => ui.choose);
  const hasCards = useShows('column-cards');
  return (
    <Tabs.Root
      value={tab}
      activationMode="manual" // a closing dialog returns the focus to a tab, which must not undo its choice
      onValueChange={(value) => choose({ sideTab: parseSideTab(value) ?? tab })}
      className="flex h-full flex-1 flex-col bg-panel"
    >
      {hasCards && <SelectionCards />}
      <div className="flex shrink-0 items-center gap-3 pt-1.5 pr-3.5 pl-2.5 low:pt-0">
        <Tabs.List aria-label="Side column" className="flex flex-1 gap-0.5">
          {SIDE_TABS.map((value) => (
            <Tabs.Trigger
              key={value}
              value={value}
              className="rounded-md px-2 py-1 text-ink-2 hover:text-ink data-[state=active]:font-semibold data-[state=active]:text-ink"
            >
              {LABELS[value]}
            </Tabs.Trigger>
          ))}
        </Tabs.List>
      </div>
      <Tabs.Content
        value="story"
        tabIndex={-1}
        className="flex min-h-28 flex-1 flex-col low:min-h-9 low:*:min-h-0 data-[state=inactive]:hidden"
      >
        <ErrorBoundary name="The story">{!isRestoring && <StoryList />}</ErrorBoundary>
      </Tabs.Content>
      <Tabs.Content value="events" tabIndex={-1} className="flex min-h-64 flex-1 flex-col data-[state=inactive]:hidden">
        <ErrorBoundary name="The event log">
          <EventsTab />
        </ErrorBoundary>
      </Tabs.Content>
    </Tabs.Root>
  );
}

/** Details of the selected message and node, where there is no room to float them beside the selection. */
export function SelectionCards() {
  const hasNodeCard = useShows('node-details');
  const selection = useUiStore((ui) => `${ui.selectedMessage} ${ui.selectedNode}`);
  return (
    <ErrorBoundary name="The details panel" look="bar" resetKey={selection}>
      <MessageCard />
      {hasNodeCard && <NodeCard />}
    </ErrorBoundary>
  );
}
