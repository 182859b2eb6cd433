// Moves the playhead through history while it is playing.

import type { LabTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { frameClock } from '../browser/frame-clock';
import { type PlaybackSegment, useUiStore, type ViewPosition } from '../state/ui-store';
import { neighbour } from './caption';
import type { PlaybackRunner } from './effects';
import { isReplaying, type Playback } from './playback';

/** How often the view updates during replay. */
const REFRESH_INTERVAL_MS = 100;

/** Plays history from `from`. It stops at the end of the `stretch`, or else continues into the present. */
export function playHistory(from: LabTime, stretch?: PlaybackSegment): void {
  useUiStore.getState().goTo({ at: from, playing: true, ...(stretch && { stretch }) });
}

/** Plays history from the playhead, or pauses it at the displayed time. */
export function setReplay(isPlaying: boolean): void {
  const { viewPosition, goTo } = useUiStore.getState();
  if (viewPosition === 'live') return;

  const segment = playbackSegmentOf(viewPosition);
  goTo(isPlaying ? { ...segment, at: viewPosition.at, playing: true } : { ...segment, at: frameClock.now() });
}

/** Advances the playhead whenever it is playing. Returns a function that stops doing so. */
export function driveReplay(lab: ObservableLab, playback: PlaybackRunner): () => void {
  let stopTimer: (() => void) | undefined;
  const update = (): void => {
    if (isReplaying(useUiStore.getState().viewPosition)) stopTimer ??= startTimer(() => advance(lab, playback.state));
    else {
      stopTimer?.();
      stopTimer = undefined;
    }
  };

  update();
  const unsubscribe = useUiStore.subscribe(update);
  return () => {
    unsubscribe();
    stopTimer?.();
  };
}

function startTimer(run: () => void): () => void {
  const offFrames = frameClock.subscribe(() => Number.POSITIVE_INFINITY); // keeps it running even with no diagram mounted
  const timer = setInterval(run, REFRESH_INTERVAL_MS);
  return () => {
    clearInterval(timer);
    offFrames();
  };
}

function advance(lab: ObservableLab, { pictureWait, story, caption }: Playback): void {
  if (pictureWait?.isHolding) return;

  const at = frameClock.now();
  const { viewPosition, goTo } = useUiStore.getState();
  const { stretch } = playbackSegmentOf(viewPosition);
  const hasMoreCaptions = neighbour(story?.beats ?? [], caption.current, 1) !== undefined; // the last instant can have several

  if (stretch !== undefined && at >= stretch.to) goTo({ at: stretch.to });
  else if (at >= lab.now() && !hasMoreCaptions) goTo('live');
  else goTo({ ...playbackSegmentOf(viewPosition), at, playing: true });
}

const playbackSegmentOf = (position: ViewPosition): { readonly stretch?: PlaybackSegment } =>
  position === 'live' || position.stretch === undefined ? {} : { stretch: position.stretch };
