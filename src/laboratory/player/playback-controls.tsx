// Back, play/pause and next buttons. They move through history, or advance the cluster in the live view.
import { Pause, Play, SkipBack, SkipForward } from 'lucide-react';
import { ignoreDoubleClick } from '../browser/single-click';
import { Button } from '../components/button';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { usePage } from '../context/page-context';
import { useNarration } from '../context/use-narration';
import { isRunning, modeOf } from '../playback/clock';
import { usePlayback } from '../playback/store';
import { useUiStore } from '../state/ui-store';

/** History can always move on. The live lab can only while it is open and this tab controls it. */
function useCanAdvance(): boolean {
  const open = useViewSelector((_, { phase }) => phase === 'open');
  const { watching } = usePage();
  return useUiStore((ui) => ui.viewPosition !== 'live') || (open && !watching);
}

interface PlaybackControlsProps {
  readonly compact: boolean;
  /** Back and Next move by captions, so they wait until the narration has loaded. Without one, they move by events. */
  readonly isNarrated?: boolean;
}

export function PlaybackControls({ compact, isNarrated = false }: PlaybackControlsProps) {
  const isLoading = useNarration((story) => isNarrated && !story.isNarrated);
  // The press that reaches this button has already woken a resting lab.
  const isRunningOrResting = usePlayback(useLab(), ({ clock }) => isRunning(clock) || modeOf(clock) === 'rest');
  const labPlays = useViewSelector((_, { phase }) => phase === 'open') && isRunningOrResting;
  const isEmpty = useViewSelector(({ view }) => view.counts.events === 0);
  const position = useUiStore((ui) => ui.viewPosition);
  const { togglePlay, nextBeat, previousBeat } = useActions();
  const inHistory = position !== 'live';
  const playing = inHistory ? position.playing === true : labPlays;
  const off = !useCanAdvance();

  return (
    <fieldset aria-label="Playback controls" className="flex items-center gap-1">
      <Button
        disabled={isEmpty || isLoading}
        onClick={() => void previousBeat()}
        title="Previous caption (PgUp)"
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
        disabled={off || isLoading}
        onClick={() => void nextBeat()}
        title="Next caption (PgDn)"
        aria-label="Next"
        size={compact ? 'square' : 'narrow'}
      >
        {compact ? <SkipForward aria-hidden size="0.875rem" /> : 'Next'}
      </Button>
    </fieldset>
  );
}
