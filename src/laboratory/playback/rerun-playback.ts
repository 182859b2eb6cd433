// Plays a rerun that the user asked to watch, or a recording that was shared from its beginning. Both are history, but
// need no warning that the view is in the past.

import { create } from 'zustand';
import { type LabTime, labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { SETTLED_AFTER_US } from '#simulator/lab/browser-session/replay-progress.ts';
import { isAutoSpeed } from '#simulator/lab/playback/replay-pace.ts';
import { currentHash } from '../browser/address';
import { isRunRoute } from '../state/routes';
import { type Runs, replayProgressOf, useRuns } from '../state/runs';
import { useUiStore, type ViewPosition } from '../state/ui-store';
import { playbackOf } from './store';

/** A recording shows its `title` until the playhead first moves, and its `summary` while the playhead is at its end. */
type Replay = 'rerun' | 'title' | 'recording' | 'summary';

/** Undefined again when another lab is displayed, a rerun reaches the present, or a recording's cluster continues. */
export const useReplay = create<Replay | undefined>()(() => undefined);

export const isRecording = (replay: Replay | undefined): boolean => replay !== undefined && replay !== 'rerun';

export const isPausedRecording = (replay: Replay | undefined, position: ViewPosition): boolean =>
  replay === 'recording' && position !== 'live' && position.playing !== true;

/** Returns the tooltip of Take over. */
export function useTakeOverTitle(): string {
  const replay = useReplay();
  const isPaused = useUiStore(({ viewPosition }) => isPausedRecording(replay, viewPosition));
  return isPaused ? 'Continue the run from this moment, in a branch' : 'Go to the end of the run, and continue it';
}

const useIsFirstAddress = create<boolean>()(() => true);

/** True if the page was loaded at the link of a run, until `stopAwaitingRun` is called. */
export const useAwaitsLinkedRun = (): boolean => useIsFirstAddress() && isRunRoute(currentHash());

/** Reports that the page's first address has opened or failed to, or that the user has left it. */
export const stopAwaitingRun = (): void => useIsFirstAddress.setState(false);

/** Call this once the playhead has started. */
export function presentRerun(): void {
  beginReplay('rerun', [useUiStore.subscribe(({ viewPosition }) => viewPosition === 'live' && endReplay())]);
}

export function presentRecording(lab: ObservableLab): void {
  useUiStore.getState().goTo({ at: lab.trace.beginsAt });
  beginReplay('title', [
    useUiStore.subscribe(({ viewPosition }, before) => {
      if (viewPosition === before.viewPosition) return;
      useReplay.setState(viewPosition === 'live' ? 'summary' : 'recording', true);
      throttleOf(lab)?.follow(viewPosition === 'live' ? undefined : viewPosition.at);
    }),
    () => throttleOf(lab)?.follow(undefined),
    lab.on('events', () => replayProgressOf(lab) ?? endReplay()),
    lab.on('status', ({ transport }) => transport === 'playing' && endReplay()),
  ]);
  throttleOf(lab)?.follow(lab.trace.beginsAt);
}

const throttleOf = (lab: ObservableLab) => useRuns.getState().runs.find((run) => run.lab === lab)?.rest?.throttle;

/**
 * Returns the time up to which history can play. While a run is still being replayed, the `auto` speed waits after the
 * last caption, because it would otherwise rush past the next one, unless the replay is itself waiting for the playhead.
 */
export function playableUntil(lab: ObservableLab): LabTime {
  const { now, speed } = lab.status();
  if (replayProgressOf(lab) === undefined) return now;

  const captionedUntil = (playbackOf(lab).state.story?.beats.at(-1)?.at ?? 0) + SETTLED_AFTER_US;
  const waitsForCaption = isAutoSpeed(speed) && throttleOf(lab)?.isWaiting !== true;
  return labTime(Math.min(now - SETTLED_AFTER_US, waitsForCaption ? captionedUntil : now));
}

let subscriptions: readonly (() => void)[] = [];

function beginReplay(replay: Replay, own: readonly (() => void)[]): void {
  endReplay();
  const onRunsChange = (now: Runs, before: Runs): void => {
    if (now.shown !== before.shown || now.rewinds !== before.rewinds) endReplay();
  };
  subscriptions = [...own, useRuns.subscribe(onRunsChange)];
  useReplay.setState(replay, true);
}

function endReplay(): void {
  for (const unsubscribe of subscriptions) unsubscribe();
  subscriptions = [];
  useReplay.setState(undefined, true);
}
