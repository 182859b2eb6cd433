// An embed's layout. The narrated stage fills the frame, and the side column opens beside it, or in its place where the
// diagram needs the full width. Spacing overrides are in embed.css.

import { EllipsisVertical, Eye, RotateCcw } from 'lucide-react';
import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { STAGE_NAMES, STAGES } from '#base/view-names.ts';
import { EmbeddedLesson, EmbeddedLessonBar } from '#course/page/layout/embedded-lesson.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { IconButton } from '#laboratory/components/icon-button.tsx';
import { Menu } from '#laboratory/components/menu.tsx';
import { ClusterActionMenuItem, MenuItem } from '#laboratory/components/menu-item.tsx';
import { useActions, useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { useScreenSlots } from '#laboratory/context/screen-slots.ts';
import { useNarration } from '#laboratory/context/use-narration.ts';
import { trackFocus } from '#laboratory/keyboard/focus.ts';
import { useShortcuts } from '#laboratory/keyboard/use-shortcuts.ts';
import { NarratedStage } from '#laboratory/layout/narrated-stage.tsx';
import { StagePanel } from '#laboratory/layout/stage-panel.tsx';
import { useTakeOverTitle } from '#laboratory/playback/rerun-playback.ts';
import { useHeldClock } from '#laboratory/playback/store.ts';
import { HistoryBanner } from '#laboratory/player/history-banner.tsx';
import { useScreen, useShows } from '#laboratory/screen/use-screen.ts';
import { SideColumn } from '#laboratory/side-column/side-column.tsx';
import { shownRun, useRuns } from '#laboratory/state/runs.ts';
import { openDialog, type PhoneTab, showTab, useUiStore } from '#laboratory/state/ui-store.ts';
import { StoryAnnouncer } from '#laboratory/story/story-announcer.tsx';
import { StatusBanner } from '#laboratory/top-bar/status-banner.tsx';
import { AccessibleNodeList } from '#laboratory/views/network/nodes/accessible-node-list.tsx';
import { EmbedDialogs } from './embed-dialogs';
import { RunCaption } from './run-caption';
import { useIsVisible } from './visibility';

const MIN_SPLIT_WIDTH_PX = 600;

const showPanel = (phoneTab: PhoneTab): void => useUiStore.getState().choose({ phoneTab });

export function EmbedPage({ link }: { readonly link: ReactNode }) {
  useShortcuts();
  useEffect(trackFocus, []);
  useHeldClock(useLab(), 'hidden-embed', !useIsVisible());

  const isGuided = useScreen(({ guide }) => guide !== undefined);

  return (
    <div className="embed">
      <AccessibleNodeList />
      <StatusBanner />
      <main className="flex min-h-0 flex-1 flex-col" tabIndex={-1}>
        {!isGuided && <EmbeddedRun link={link} />}
        {isGuided && <EmbeddedLesson />}
      </main>
      {isGuided && <EmbeddedLessonBar link={link} />}
      <EmbedDialogs />
      <StoryAnnouncer />
    </div>
  );
}

function EmbeddedRun({ link }: { readonly link: ReactNode }) {
  const run = useRuns(shownRun);
  const { Card } = useScreenSlots();
  const inCourse = useShows('course-card');
  const isWide = useSyncExternalStore(onResize, () => window.innerWidth >= MIN_SPLIT_WIDTH_PX);
  const isSplit = useUiStore(({ stage }) => isWide && (stage === 'ring' || inCourse));
  const isChosen = useUiStore(({ phoneTab }) => phoneTab !== 'ring');
  const isPinned = inCourse && isWide; // an exercise needs its form
  const hasPanel = isChosen || isPinned;

  const controls = (
    <div className="flex flex-wrap items-center gap-x-1.5">
      {(hasPanel || inCourse) && <ViewMenu />}
      {(hasPanel || inCourse) && <CompactClusterMenu />}
      {!inCourse && <RecordingControls hasPanel={hasPanel} />}
      {!isPinned && (
        <Button size="small" aria-pressed={hasPanel} onClick={() => showPanel(hasPanel ? 'ring' : 'inspect')}>
          {inCourse ? 'Client' : 'Story'}
        </Button>
      )}
      {link}
    </div>
  );

  return (
    <>
      {inCourse && Card ? <Card className="embed-caption" /> : run && <RunCaption run={run} hasPanel={hasPanel} />}
      <NarratedStage controls={controls}>
        {(isSplit || !hasPanel) && <StagePanel />}
        {hasPanel && (
          <div className="embed-panel">
            <SideColumn>
              <HistoryBanner />
            </SideColumn>
          </div>
        )}
      </NarratedStage>
    </>
  );
}

function onResize(listener: () => void): () => void {
  window.addEventListener('resize', listener);
  return () => window.removeEventListener('resize', listener);
}

function RecordingControls({ hasPanel }: { readonly hasPanel: boolean }) {
  const { playFromStart, takeOver } = useActions();
  const takeOverTitle = useTakeOverTitle();
  const live = useViewSelector((shown) => shown.live);
  const hasForm = useShows('client-form');
  const openForm = () => void takeOver().then(() => showPanel('client'));

  return (
    <>
      <IconButton icon={RotateCcw} label="Play from the beginning" small onClick={() => void playFromStart()} />
      {!(live && hasPanel && hasForm) && (
        <Button size="small" look={live ? 'primary' : 'plain'} title={takeOverTitle} onClick={openForm}>
          Take over
        </Button>
      )}
    </>
  );
}

function ViewMenu() {
  const shown = useNarration((story) => story.stage);
  return (
    <Menu trigger={<IconButton icon={Eye} label="Choose a view" framed />} align="start">
      {STAGES.map((stage) => (
        <MenuItem key={stage} checked={stage === shown} onSelect={() => showTab(stage)}>
          {STAGE_NAMES[stage]}
        </MenuItem>
      ))}
    </Menu>
  );
}

function CompactClusterMenu() {
  const { loadSamples, healAll } = useActions();
  const areSettingsHidden = !useShows('settings');
  return (
    <Menu trigger={<IconButton icon={EllipsisVertical} label="Cluster menu" framed />} align="start">
      <ClusterActionMenuItem onSelect={() => void loadSamples()}>Load sample data</ClusterActionMenuItem>
      <ClusterActionMenuItem onSelect={() => openDialog('cut')} hint="c">
        Cut a link…
      </ClusterActionMenuItem>
      <ClusterActionMenuItem onSelect={() => openDialog('partition')} hint="p">
        Make a partition…
      </ClusterActionMenuItem>
      <ClusterActionMenuItem onSelect={() => void healAll()}>Heal every link</ClusterActionMenuItem>
      <ClusterActionMenuItem onSelect={() => openDialog('add-node')}>Add a node…</ClusterActionMenuItem>
      <MenuItem disabled={areSettingsHidden} onSelect={() => openDialog('settings')}>
        All settings
      </MenuItem>
    </Menu>
  );
}
