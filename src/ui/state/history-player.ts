// Replays history from the playhead. The lab is paused meanwhile, and resumes on return to the live view.
import { labTime } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { frameClock } from '../browser/frame-clock';
import { autoPause, autoResume } from './auto-pause';
import { useStoryStore } from './story-store';
import { type PlaybackSegment, useUiStore, type ViewPosition } from './ui-store';

/** How often the view updates during replay. */
const REFRESH_INTERVAL_MS = 100;

export class HistoryPlayer {
  private timer: ReturnType<typeof setInterval> | undefined;
  private offFrames: () => void = () => {};

  constructor(private readonly lab: ObservableLab) {}

  /** Starts following the playhead. Returns a cleanup function. */
  connect(): () => void {
    const stop = useUiStore.subscribe((now, before) => {
      if (now.viewPosition !== before.viewPosition) this.onPositionChange(now.viewPosition, before.viewPosition);
    });
    const { viewPosition } = useUiStore.getState();
    if (viewPosition !== 'live' && viewPosition.playing === true) this.startTimer(); // resume a replay interrupted by navigation
    return () => {
      stop();
      this.stopTimer();
    };
  }

  play(): void {
    const { viewPosition, goTo } = useUiStore.getState();
    if (viewPosition !== 'live') goTo({ ...playbackSegmentOf(viewPosition), at: viewPosition.at, playing: true });
  }

  /** Pauses the replay at the displayed time. */
  pause(): void {
    const { viewPosition, goTo } = useUiStore.getState();
    if (viewPosition !== 'live') goTo({ ...playbackSegmentOf(viewPosition), at: frameClock.now() });
  }

  backToNow(): void {
    const { viewPosition, goTo } = useUiStore.getState();
    if (viewPosition === 'live') return;
    goTo('live');
    autoResume(this.lab);
  }

  private onPositionChange(now: ViewPosition, before: ViewPosition): void {
    if (before === 'live') autoPause(this.lab);
    if (now !== 'live' && now.playing === true) this.startTimer();
    else this.stopTimer();
  }

  private startTimer(): void {
    if (this.timer !== undefined) return;
    this.offFrames = frameClock.subscribe(() => Number.POSITIVE_INFINITY); // keep the frame clock running even with no diagram mounted
    this.timer = setInterval(() => this.advance(), REFRESH_INTERVAL_MS);
  }

  private stopTimer(): void {
    clearInterval(this.timer);
    this.timer = undefined;
    this.offFrames();
    this.offFrames = () => {};
  }

  private advance(): void {
    const at = frameClock.now();
    const { viewPosition, goTo } = useUiStore.getState();
    const { stretch } = playbackSegmentOf(viewPosition);
    const hasMoreCaptions = useStoryStore.getState().navigator?.neighbour(1) !== undefined; // the last instant can have several

    if (stretch !== undefined && at >= stretch.to) goTo({ at: stretch.to });
    else if (at >= this.lab.now() && !hasMoreCaptions) this.backToNow();
    else goTo({ ...playbackSegmentOf(viewPosition), at: labTime(at), playing: true });
  }
}

const playbackSegmentOf = (position: ViewPosition): { readonly stretch?: PlaybackSegment } =>
  position === 'live' || position.stretch === undefined ? {} : { stretch: position.stretch };
