// An embed's layout. The narrated stage fills the frame, and the side column opens beside it, or in its place where the
// diagram needs the full width. Spacing overrides are in embed.css.

import { EllipsisVertical, Eye, RotateCcw } from 'lucide-react';
import { type ReactNode, useEffect, useSyncExternalStore } from 'react';
import { STAGE_NAMES, STAGES } from '#base/view-names.ts';
import { trackFocus } from '../app/keyboard/focus';
import { useShortcuts } from '../app/keyboard/use-shortcuts';
import { CourseCard } from '../app/layout/course-card';
import { LessonLayout } from '../app/layout/lesson-layout';
import { NarratedStage } from '../app/layout/narrated-stage';
import { StagePanel } from '../app/layout/stage-panel';
import { StatusBanner } from '../app/top-bar/status-banner';
import { Button } from '../components/button';
import { IconButton } from '../components/icon-button';
import { Menu } from '../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../components/menu-item';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { chapterOf } from '../features/course/lessons/chapter-progress';
import { HistoryBanner } from '../features/laboratory/playback/history-banner';
import { SettingsChip } from '../features/laboratory/settings/settings-chip';
import { SideColumn } from '../features/laboratory/side-column/side-column';
import { StoryAnnouncer } from '../features/laboratory/story/story-announcer';
import { useTakeOverTitle } from '../playback/rerun-playback';
import { useHeldClock } from '../playback/store';
import { useScreen, useShows } from '../session/use-screen';
import { shownRun, useRuns } from '../state/runs';
import { openDialog, type PhoneTab, showTab, useUiStore } from '../state/ui-store';
import { AccessibleNodeList } from '../views/network/nodes/accessible-node-list';
import { EmbedDialogs } from './embed-dialogs';
import { RunCaption } from './run-caption';
import { useIsVisible } from './visibility';

const MIN_SPLIT_WIDTH_PX = 600;

const showPanel = (phoneTab: PhoneTab): void => useUiStore.getState().choose({ phoneTab });

export function EmbedPage({ link }: { readonly link: ReactNode }) {
  useShortcuts();
  useEffect(trackFocus, []);
  useHeldClock(useLab(), 'hidden-embed', !useIsVisible());

  const lesson = useScreen(({ guide }) => guide);

  return (
    <div className="embed">
      <AccessibleNodeList />
      <StatusBanner />
      <main className="flex min-h-0 flex-1 flex-col" tabIndex={-1}>
        {lesson === undefined ? (
          <EmbeddedRun link={link} />
        ) : (
          <LessonLayout lesson={lesson} captionClass="embed-caption" />
        )}
      </main>
      {lesson !== undefined && (
        <footer className="embed-bar">
          {chapterOf(lesson) === undefined && <SettingsChip /> /* a chapter introduces the settings one at a time */}
          {link}
        </footer>
      )}
      <EmbedDialogs />
      <StoryAnnouncer />
    </div>
  );
}

function EmbeddedRun({ link }: { readonly link: ReactNode }) {
  const run = useRuns(shownRun);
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
      {inCourse ? <CourseCard className="embed-caption" /> : run && <RunCaption run={run} hasPanel={hasPanel} />}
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
