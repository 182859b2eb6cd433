// Back, play/pause, next and step buttons. They move through history, or advance the cluster in the live view.
import { ChevronDown, Pause, Play, SkipBack, SkipForward, StepForward } from 'lucide-react';
import { ignoreDoubleClick } from '../../browser/single-click';
import { Button } from '../../components/button';

import { Menu } from '../../components/menu';
import { MenuItem } from '../../components/menu-item';
import { useActions, useViewSelector } from '../../context/lab-context';
import { usePage } from '../../context/page-context';
import { truncateMiddle } from '../../format/truncate';
import type { StepMode } from '../../state/step-modes';
import { useUiStore } from '../../state/ui-store';

export function PlaybackControls({ compact }: { readonly compact: boolean }) {
  const labPlays = useViewSelector((_, { transport, phase }) => transport === 'playing' && phase === 'open');
  const open = useViewSelector((_, { phase }) => phase === 'open');
  const isEmpty = useViewSelector(({ view }) => view.counts.events === 0);
  const position = useUiStore((ui) => ui.viewPosition);
  const { togglePlay, step, nextBeat, previousBeat } = useActions();
  const { watching } = usePage();
  const inHistory = position !== 'live';
  const playing = inHistory ? position.playing === true : labPlays;
  const off = !inHistory && (watching || !open);
  const stepLabel = useStepLabel();

  return (
    <fieldset aria-label="Playback controls" className="flex items-center gap-1">
      <Button
        disabled={isEmpty}
        onClick={() => void previousBeat()}
        title="Previous beat of the story (PgUp)"
        aria-label="Back"
        size={compact ? 'square' : 'narrow'}
      >
        {compact ? <SkipBack aria-hidden size="0.875rem" /> : 'Back'}
      </Button>
      <Button
        look="primary"
        disabled={off}
        onClick={ignoreDoubleClick(() => void togglePlay())}
        title={`${playing ? 'Pause' : inHistory ? 'Replay from here' : 'Play'} (Space)`}
        aria-label={playing ? 'Pause' : 'Play'}
        size={compact ? 'square' : 'normal'}
        className={compact ? '' : 'min-w-19'}
      >
        {playing ? <Pause aria-hidden size="0.875rem" /> : <Play aria-hidden size="0.875rem" />}
        {!compact && (playing ? 'Pause' : 'Play')}
      </Button>
      <Button
        disabled={off}
        onClick={() => void nextBeat()}
        title="Next beat of the story (PgDn)"
        aria-label="Next"
        size={compact ? 'square' : 'narrow'}
      >
        {compact ? <SkipForward aria-hidden size="0.875rem" /> : 'Next'}
      </Button>
      <div className="flex items-center">
        {!compact && (
          <Button
            disabled={off}
            onClick={() => void step()}
            title={`Forward one ${stepLabel} (→)`}
            aria-label="Step"
            size="square"
            className="rounded-r-none"
          >
            <StepForward aria-hidden size="0.875rem" />
          </Button>
        )}
        <StepMenu isAttached={!compact} canStep={!off} />
      </div>
    </fieldset>
  );
}

function useStepLabel(): string {
  const stride = useUiStore((ui) => ui.stride);
  const key = useUiStore((ui) => ui.selectedKey);
  return stride === 'key' ? `event on ${key === undefined ? 'the selected key' : truncateMiddle(key, 20)}` : stride;
}

function StepMenu({ isAttached, canStep }: { readonly isAttached: boolean; readonly canStep: boolean }) {
  const { step, back } = useActions();
  const stepLabel = useStepLabel();
  const stride = useUiStore((ui) => ui.stride);
  const key = useUiStore((ui) => ui.selectedKey);
  const choose = useUiStore((ui) => ui.choose);
  const waits = useUiStore((ui) => ui.waitsBetweenActions);
  const items: readonly (readonly [StepMode, string])[] = [
    ['event', 'Each event'],
    ['message', 'Each delivered or lost message'],
    ['key', key === undefined ? 'Each event on the selected key' : `Each event on ${truncateMiddle(key, 24)}`],
    ['decision', 'Each decision, such as a response or a suspicion'],
    ['fault', 'Each fault'],
  ];
  return (
    <Menu
      align="start"
      trigger={
        <Button
          aria-label="Advance by"
          size="narrow"
          className={isAttached ? 'rounded-l-none border-l-0 px-1' : 'px-1'}
        >
          <ChevronDown aria-hidden size="0.875rem" />
        </Button>
      }
    >
      <MenuItem checked={waits} onSelect={() => choose({ waitsBetweenActions: !waits })}>
        Wait between actions
      </MenuItem>
      {items.map(([value, label]) => (
        <MenuItem
          key={value}
          checked={stride === value}
          disabled={value === 'key' && key === undefined}
          onSelect={() => choose({ stride: value })}
        >
          {label}
        </MenuItem>
      ))}
      <MenuItem disabled={!canStep} onSelect={() => void step()}>
        Forward one {stepLabel}
      </MenuItem>
      <MenuItem onSelect={() => void back()}>Back one {stepLabel}</MenuItem>
    </Menu>
  );
}
