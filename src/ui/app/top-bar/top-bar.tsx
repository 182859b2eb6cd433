// The top bar: logo, cluster settings and menu, playback controls and appearance.
import { CircleHelp, Hourglass, PanelLeft, PanelRight } from 'lucide-react';
import { prefetchedComponent } from '../../browser/lazy-component';
import { Button } from '../../components/button';
import { IconButton } from '../../components/icon-button';
import { Logo } from '../../components/logo';
import { SegmentedControl } from '../../components/segmented-control';
import { useLab } from '../../context/lab-context';
import { useIsFirstScreen } from '../../context/use-first-screen';
import { COURSE_ROUTE } from '../../features/lessons/lesson-routes';
import { LabClock } from '../../features/playback/lab-clock';
import { PlaybackControls } from '../../features/playback/playback-controls';
import { SpeedControl } from '../../features/playback/speed-control';
import { SettingsChip } from '../../features/settings/settings-chip';
import { useAreSettingsHidden, useShownExercise } from '../../state/exercise-state';
import { useInCourse } from '../../state/runs';
import { openDialog, useUiStore } from '../../state/ui-store';
import { type Screen, useBreakpoint } from '../../state/use-screen';
import { AppearanceMenu } from './appearance-menu';
import { ClusterMenu } from './cluster-menu';

const QuorumSteppers = prefetchedComponent(
  async () => (await import('../../features/request-quorum/quorum-steppers')).QuorumSteppers,
);

export function TopBar({ screen }: { readonly screen: Screen }) {
  const hasClient = useBreakpoint('wide');
  const isFirstScreen = useIsFirstScreen();
  const showsExecutor = useUiStore((ui) => ui.showsExecutor);
  const isDesk = screen === 'desk';
  // A small projector gets the tablet's drawers, but the audience still needs the settings.
  const isSmallProjector = useUiStore((ui) => ui.projector) && hasClient && !isDesk;
  const isOneLine = isDesk || isSmallProjector; // the settings summary is truncated to fit
  const isCompact = screen === 'phone' || isSmallProjector;
  const hasSteppers = useHasSteppers(screen);
  const crowdedClass = showsExecutor ? '@max-[94rem]:sr-only' : '@max-[82rem]:sr-only';
  return (
    <header
      className={`@container flex min-h-13 shrink-0 ${isOneLine ? '' : 'flex-wrap'} items-center ${isOneLine ? 'gap-x-2' : 'gap-x-3'} gap-y-1.5 border-b border-line bg-bg px-4 py-1.5 max-sm:gap-x-2 max-sm:px-3`}
    >
      <h1 className={screen === 'phone' ? 'sr-only' : ''}>
        <Logo nameClass={isOneLine && !isFirstScreen ? crowdedClass : ''} />
      </h1>
      {screen === 'tablet' && !hasClient && <DrawerButton drawer="client" />}
      {(isOneLine || hasSteppers) && (
        <div className={`flex min-w-0 items-center gap-1 ${isOneLine ? '' : 'order-last basis-full justify-center'}`}>
          <SettingsChip hasSteppers={hasSteppers} />
          {hasSteppers && <QuorumSteppers />}
        </div>
      )}
      {isOneLine && <ClusterMenu />}
      {isDesk && !isFirstScreen && <Button onClick={() => window.location.assign(COURSE_ROUTE)}>Lessons</Button>}
      <div
        className={`flex ${isOneLine ? 'shrink-0 grow' : 'flex-1 flex-wrap'} items-center justify-center gap-x-2 gap-y-1 max-sm:justify-start max-sm:gap-x-1`}
      >
        <PlaybackControls compact={screen === 'phone'} />
        {isOneLine && !isFirstScreen && <WaitSwitch />}
        <SpeedControl compact={isCompact} />
        <LabClock compact={isCompact} />
      </div>
      {isDesk && showsExecutor && (
        <span className="@max-[84rem]:hidden">
          <ExecutorSwitch />
        </span>
      )}
      {isDesk && !isFirstScreen && <Button onClick={() => openDialog('share')}>Share</Button>}
      {isOneLine ? <AppearanceMenu /> : <ClusterMenu compact />}
      {!isCompact && <IconButton icon={CircleHelp} label="Help (?)" framed onClick={() => openDialog('help')} />}
      {screen === 'tablet' && <DrawerButton drawer="inspector" />}
    </header>
  );
}

/** On small screens the steppers take a line of their own, so they appear only with the client form. */
function useHasSteppers(screen: Screen): boolean {
  const isAllowed = useShownExercise()?.task.exercise.actions.includes('quorum') ?? true;
  const areSettingsHidden = useAreSettingsHidden();
  const isFirstScreen = useIsFirstScreen();
  const hasClient = useBreakpoint('wide');
  const isFormOpen = useUiStore((ui) => (screen === 'phone' ? ui.phoneTab : ui.drawer) === 'client');
  return isAllowed && !areSettingsHidden && !isFirstScreen && (hasClient || isFormOpen);
}

function WaitSwitch() {
  const waits = useUiStore((ui) => ui.waitsBetweenActions);
  return (
    <Button
      size="narrow"
      aria-label="Wait between actions"
      aria-pressed={waits}
      title="Stops the clock after each action, so that no repair happens while you talk"
      className="aria-pressed:border-accent aria-pressed:bg-accent-soft! aria-pressed:text-accent"
      onClick={() => useUiStore.getState().choose({ waitsBetweenActions: !waits })}
    >
      <Hourglass aria-hidden size="0.875rem" /> Wait
    </Button>
  );
}

function DrawerButton({ drawer }: { readonly drawer: 'client' | 'inspector' }) {
  const open = useUiStore((ui) => ui.drawer) === drawer;
  const choose = useUiStore((ui) => ui.choose);
  if (useInCourse()) return null; // lessons and exercises have their own panel buttons
  return (
    <IconButton
      icon={drawer === 'client' ? PanelLeft : PanelRight}
      label={drawer === 'client' ? 'Client and nodes' : 'Inspector'}
      framed
      aria-expanded={open}
      onClick={() => choose({ drawer: open ? undefined : drawer })}
    />
  );
}

const OPTIONS = [
  { value: 'workers', label: 'Workers', title: 'One Web Worker per node, disks in IndexedDB' },
  { value: 'in-process', label: 'Simulation', title: 'All nodes in one thread, disks in memory' },
] as const;

/** Chooses Web Workers or the in-process simulation. A switch creates a new cluster, so a dialog confirms it. */
function ExecutorSwitch() {
  const lab = useLab();
  return (
    <SegmentedControl
      label="Executor"
      value={lab.executor}
      options={OPTIONS}
      onChange={() => openDialog('switch-executor')}
    />
  );
}
