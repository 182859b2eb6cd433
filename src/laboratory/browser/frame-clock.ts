// The page's only requestAnimationFrame loop, which tells subscribers the lab time to draw. During playback that time
// advances smoothly, but never past the lab's clock. Frames run at the display's rate only while something is moving;
// otherwise there is one per change. With reduced motion there are two per second.
import { useEffect, useEffectEvent } from 'react';
import { type LabTime, labTime } from '#base/ids.ts';
import type { Tempo } from '#simulator/lab/playback/lesson-tempo.ts';
import { useRethrow } from './use-rethrow';

/** Draws lab time `at`. Returns the lab time of the next frame it needs: `at` while animating, Infinity for none. */
type FrameListener = (at: LabTime) => number;

/** The playback state that drives the displayed time. */
interface FrameSource {
  /** 'live' follows the running lab, 'past' replays history starting at `from`, and 'still' stays at `now`. */
  readonly motion: 'live' | 'past' | 'still';
  /** Lab seconds per wall second. */
  readonly pace: number;
  /** Upper bound of the displayed time. */
  readonly now: LabTime;
  readonly from?: LabTime;
  /** A variable playback rate that overrides `pace`. */
  readonly tempo?: Tempo;
}

const STOPPED: FrameSource = { motion: 'still', pace: 0, now: labTime(0) };
// The display skips ahead if it lags the lab by more than this many wall-clock seconds.
const MAX_LAG_S = 0.3;
const FRAME_MS = 16;
/** The longest time between two frames while replaying history. Live playback draws whenever the lab updates. */
const REPLAY_STEP_MS = 50;
const REDUCED_STEP_MS = 500;

class FrameClock {
  private readonly listeners = new Set<FrameListener>();
  private motionQuery: MediaQueryList | undefined;
  private source: FrameSource = STOPPED;
  /** The interpolated lab time, as of wall-clock time `advancedMs`. */
  private displayUs = 0;
  private advancedMs = 0;
  /** The lab time on screen. It is updated from `displayUs` once per frame. */
  private shownUs = 0;
  private shownMs = Number.NEGATIVE_INFINITY;
  private handle: number | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  get reducedMotion(): MediaQueryList {
    this.motionQuery ??= matchMedia('(prefers-reduced-motion: reduce)');
    return this.motionQuery;
  }

  now(): LabTime {
    return labTime(Math.floor(this.shownUs));
  }

  /** Calls the listener immediately and on every frame. Returns an unsubscribe function. */
  subscribe(listener: FrameListener): () => void {
    this.listeners.add(listener);
    listener(this.now());
    this.requestFrame();
    return () => this.listeners.delete(listener);
  }

  /** Updates the playback state. Called only by the displayed lab's ViewSource. */
  setSource(source: FrameSource): void {
    this.advanceDisplayTime(); // advance under the old playback state first, or the display would skip new events
    const jumps = !isInterpolating(source) || source.now < this.displayUs || source.motion !== this.source.motion;
    this.source = source;
    const { from = source.now } = source;
    if (jumps || (source.motion === 'past' && from !== this.now())) {
      this.displayUs = from;
      this.shownUs = from;
    }
    this.requestFrame();
  }

  private requestFrame(inMs = 0): void {
    if (this.handle !== undefined || this.listeners.size === 0) return;
    clearTimeout(this.timer);
    const isReduced = this.reducedMotion.matches && isInterpolating(this.source);
    const waitMs = Math.max(inMs, isReduced ? this.shownMs + REDUCED_STEP_MS - performance.now() : 0);
    if (waitMs <= FRAME_MS) this.handle = requestAnimationFrame(this.frame);
    else if (Number.isFinite(waitMs)) this.timer = setTimeout(() => this.requestFrame(), waitMs - FRAME_MS / 2);
  }

  private readonly frame = (): void => {
    this.handle = undefined;
    this.advanceDisplayTime();
    this.shownUs = this.displayUs;
    this.shownMs = this.advancedMs;
    const at = this.now();
    const neededAt = Math.min(...[...this.listeners].map((listener) => listener(at)));
    if (isInterpolating(this.source)) this.requestFrame(this.wallMsUntilLabTime(neededAt));
  };

  private wallMsUntilLabTime(us: number): number {
    const { motion, now, pace, tempo } = this.source;
    if (tempo !== undefined) return tempo.after(this.displayUs, REPLAY_STEP_MS / 1000) >= us ? 0 : REPLAY_STEP_MS;
    const waitMs = us <= this.displayUs ? 0 : (us - this.displayUs) / pace / 1000;
    if (motion === 'past') return Math.min(waitMs, REPLAY_STEP_MS);
    if (this.displayUs >= now) return Number.POSITIVE_INFINITY; // the lab's next update requests a frame
    return this.reducedMotion.matches ? 0 : waitMs;
  }

  private advanceDisplayTime(): void {
    const { motion, now, pace, tempo } = this.source;
    const wallMs = performance.now();
    const elapsedS = (wallMs - this.advancedMs) / 1000;
    this.advancedMs = wallMs;
    if (!isInterpolating(this.source)) return;
    const farthestBehind = motion === 'past' ? 0 : now - MAX_LAG_S * pace * 1e6;
    const next = tempo?.after(this.displayUs, elapsedS) ?? this.displayUs + pace * elapsedS * 1e6;
    this.displayUs = Math.min(now, Math.max(next, farthestBehind));
  }
}

const isInterpolating = ({ motion, pace }: FrameSource): boolean => motion !== 'still' && Number.isFinite(pace);

export const frameClock = new FrameClock();

/**
 * Calls `draw` with the display time for each frame while mounted; drawing bypasses React. An exception goes to the
 * component's error boundary, and does not stop the other listeners.
 */
export function useFrame(draw: FrameListener): void {
  const rethrow = useRethrow();
  const latest = useEffectEvent((at: LabTime): number => {
    try {
      return draw(at);
    } catch (thrown) {
      rethrow(thrown);
      return Number.POSITIVE_INFINITY;
    }
  });
  useEffect(() => frameClock.subscribe((at) => latest(at)), []);
}
