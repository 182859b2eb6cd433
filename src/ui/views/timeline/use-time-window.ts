// The timeline's visible window. It follows lab time until the user pans it, and resumes on `follow()`.
import { useCallback, useMemo, useRef, useState } from 'react';
import {
  easedLength,
  panWindow,
  revealTime,
  type TimeWindow,
  windowFollowingByPage,
  windowFollowingNow,
  windowLengthAtPace,
  zoomWindow,
} from './timeline-scale';

export interface TimeWindowControl {
  readonly follows: boolean;
  /** Returns the current window. The same object is returned until the window changes. */
  current(): TimeWindow;
  /** Moves the window on by one animation frame, if it is following playback. */
  advance(now: number, lab: { readonly pace: number; readonly busy: boolean }, skipEasing: boolean): void;
  /** Zooms around the time `at`, or around the current time if the lab is playing and the window is following it. */
  zoom(factor: number, at: number, lab: { readonly now: number; readonly playing: boolean }): void;
  move(byUs: number): void;
  reveal(time: number): void;
  /** Fits an interval into the window with a small margin. */
  fit(from: number, to: number): void;
  follow(): void;
}

export const DEFAULT_WINDOW_US = 8_000_000;
const STEPPING_LENGTH_US = 150_000;
const MIN_FITTED_US = 50_000;

/** Returns the desired window length. While paused, it changes only to zoom in on a pending request. */
function targetLength({ pace, busy }: { readonly pace: number; readonly busy: boolean }, before: number): number {
  if (pace > 0) return windowLengthAtPace(pace);
  return busy ? Math.min(before, STEPPING_LENGTH_US) : before;
}

export function useTimeWindow(): TimeWindowControl {
  const [follows, setFollows] = useState(true);
  const state = useRef({
    window: windowFollowingNow(0, DEFAULT_WINDOW_US),
    length: DEFAULT_WINDOW_US,
    chosen: false,
    wanted: DEFAULT_WINDOW_US,
    follows: true,
  });

  const stopFollowing = useCallback((window: TimeWindow) => {
    state.current.window = window;
    state.current.follows = false;
    setFollows(false);
  }, []);

  const controls = useMemo(
    (): Omit<TimeWindowControl, 'follows'> => ({
      current: () => state.current.window,
      advance: (now, lab, skipEasing) => {
        const s = state.current;
        if (!s.follows) return;
        // After a large jump in time, zoom back out to at least the default window length.
        if (now - s.window.to > s.length) s.wanted = Math.max(s.wanted, DEFAULT_WINDOW_US);
        if (!s.chosen) s.wanted = targetLength(lab, s.wanted);
        s.length = skipEasing ? s.wanted : easedLength(s.length, s.wanted);
        const next = lab.pace > 0 ? windowFollowingByPage(s.window, now, s.length) : windowFollowingNow(now, s.length);
        if (next.from !== s.window.from || next.to !== s.window.to) s.window = next;
      },
      zoom: (factor, at, { now, playing }) => {
        const s = state.current;
        const window = zoomWindow(s.window, factor, at, now);
        if (!s.follows || !playing) {
          stopFollowing(window);
          return;
        }
        s.chosen = true;
        s.wanted = window.to - window.from;
        s.length = s.wanted;
      },
      move: (byUs) => stopFollowing(panWindow(state.current.window, byUs)),
      reveal: (time) => {
        const window = revealTime(state.current.window, time);
        if (window !== state.current.window) stopFollowing(window);
      },
      fit: (from, to) => {
        const length = Math.max(MIN_FITTED_US, to - from);
        stopFollowing(panWindow({ from: 0, to: length * 1.25 }, from - length * 0.1));
      },
      follow: () => {
        state.current.follows = true;
        state.current.chosen = false;
        setFollows(true);
      },
    }),
    [stopFollowing],
  );
  return useMemo(() => ({ follows, ...controls }), [follows, controls]);
}
