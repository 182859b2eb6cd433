// An embed's compact layout: a caption, the diagram beside one side panel, and a control bar. Where the diagram needs
// the full width, the visitor switches between it and the panel. Spacing overrides are in embed.css.

import { EllipsisVertical, Eye } from 'lucide-react';
import { type ReactNode, useEffect } from 'react';
import { Announcer } from '../app/announcer';
import { trackFocus } from '../app/keyboard/focus';
import { useShortcuts } from '../app/keyboard/use-shortcuts';
import { CourseCard } from '../app/layout/course-card';
import { LessonLayout } from '../app/layout/lesson-layout';
import { StagePanel, StageSection } from '../app/layout/stage-panel';
import { StatusBanner } from '../app/top-bar/status-banner';
import { useSize } from '../browser/use-size';
import { Button } from '../components/button';
import { ErrorBoundary } from '../components/error-boundary';
import { IconButton } from '../components/icon-button';
import { Menu } from '../components/menu';
import { ClusterActionMenuItem, MenuItem } from '../components/menu-item';
import { SegmentedControl } from '../components/segmented-control';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { chapterOf } from '../features/course/lessons/chapter-progress';
import { LabClock } from '../features/laboratory/playback/lab-clock';
import { PlaybackControls } from '../features/laboratory/playback/playback-controls';
import { SpeedControl } from '../features/laboratory/playback/speed-control';
import { SettingsChip } from '../features/laboratory/settings/settings-chip';
import { SideColumn, SideTabs } from '../features/laboratory/side-column/side-column';
import { useScreen, useShows } from '../session/use-screen';
import { autoPause, autoResume } from '../state/auto-pause';
import { shownRun, useRuns } from '../state/runs';
import { openDialog, type PhoneTab, STAGE_NAMES, STAGES, showTab, useUiStore } from '../state/ui-store';
import { AccessibleNodeList } from '../views/ring/nodes/accessible-node-list';
import { TimelineDiagram } from '../views/timeline/timeline-diagram';
import { EmbedDialogs } from './embed-dialogs';
import { RunCaption } from './run-caption';
import { useIsVisible } from './visibility';

const MIN_SPLIT_WIDTH_PX = 600;

const PANELS = [
  { value: 'client', label: 'Client' },
  { value: 'inspect', label: 'Story' },
  { value: 'timeline', label: 'Timeline' },
] as const;

const showPanel = (phoneTab: PhoneTab): void => useUiStore.getState().choose({ phoneTab });

export function EmbedPage({ link }: { readonly link: ReactNode }) {
  useShortcuts();
  useEffect(trackFocus, []);
  usePauseOffScreen();

  const [frame, size] = useSize<HTMLDivElement>();
  const run = useRuns(shownRun);
  const inCourse = useShows('course-card');
  const isWide = (size?.width ?? window.innerWidth) >= MIN_SPLIT_WIDTH_PX;
  const stage = useUiStore((ui) => ui.stage);
  const isSplit = isWide && (stage === 'ring' || inCourse);
  const defaultPanel = inCourse ? 'client' : 'inspect';
  const panel = useUiStore(({ phoneTab }) => (isSplit && phoneTab === 'ring' ? defaultPanel : phoneTab));
  const lesson = useScreen(({ guide }) => guide);

  return (
    <div ref={frame} className="embed">
      <AccessibleNodeList />
      <StatusBanner />
      <main className="flex min-h-0 flex-1 flex-col" tabIndex={-1}>
        {lesson !== undefined ? (
          <LessonLayout lesson={lesson} captionClass="embed-caption" />
        ) : (
          <>
            {inCourse ? <CourseCard className="embed-caption" /> : run && <RunCaption run={run} />}
            <div className="flex min-h-0 flex-1">
              {(isSplit || panel === 'ring') && (inCourse ? <StagePanel /> : <StageSection stage={stage} />)}
              {panel !== 'ring' && (
                <div className="embed-panel">
                  <ErrorBoundary name="The side panel" resetKey={panel}>
                    {panel === 'client' && <SideColumn />}
                    {panel === 'inspect' && <SideTabs />}
                    {panel === 'timeline' && <TimelineDiagram />}
                  </ErrorBoundary>
                </div>
              )}
            </div>
          </>
        )}
      </main>
      <footer className="embed-bar">
        {lesson !== undefined ? (
          chapterOf(lesson) === undefined && <SettingsChip /> // a chapter introduces the settings one at a time
        ) : (
          <>
            <EmbedControls />
            <SegmentedControl<PhoneTab>
              label="Panel"
              value={panel}
              options={isSplit ? PANELS : [{ value: 'ring', label: STAGE_NAMES[stage] }, ...PANELS]}
              onChange={showPanel}
              small={!isWide}
            />
          </>
        )}
        {link}
      </footer>
      <EmbedDialogs />
      {lesson === undefined && <Announcer />}
    </div>
  );
}

/** Pauses playback while the embed is hidden, and resumes it afterwards if it was playing. */
function usePauseOffScreen(): void {
  const lab = useLab();
  const { togglePlay } = useActions();
  const isVisible = useIsVisible();
  useEffect(() => {
    if (isVisible) return undefined;
    let paused: 'cluster' | 'replay' | undefined;
    const pausePlayback = (): void => {
      const { viewPosition } = useUiStore.getState();
      if (viewPosition === 'live' && lab.status().transport === 'playing') {
        paused = 'cluster';
        autoPause(lab);
      } else if (viewPosition !== 'live' && viewPosition.playing === true) {
        paused = 'replay';
        void togglePlay();
      }
    };
    pausePlayback();
    // Pause again if playback starts while hidden, as it does when loading finishes or the demo advances.
    const stops = [lab.on('status', pausePlayback), useUiStore.subscribe(pausePlayback)];
    return () => {
      for (const stop of stops) stop();
      if (paused === 'cluster') autoResume(lab);
      else if (paused === 'replay') void togglePlay();
    };
  }, [isVisible, lab, togglePlay]);
}

function EmbedControls() {
  const { backToNow } = useActions();
  const live = useViewSelector((shown) => shown.live);
  return (
    <div className="flex flex-1 items-center gap-2">
      <PlaybackControls compact />
      <SpeedControl compact />
      <LabClock compact />
      <ViewMenu />
      {live && <CompactClusterMenu />}
      {!live && (
        <Button title="Actions are disabled while you view the past" onClick={backToNow}>
          Back to now
        </Button>
      )}
    </div>
  );
}

function ViewMenu() {
  const shown = useUiStore((ui) => ui.stage);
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
