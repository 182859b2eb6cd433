// Plays a rerun that the user asked to watch. It is history, but needs no warning that the view is in the past.
import { create } from 'zustand';
import type { LabTime } from '../../base/ids';
import { useRuns } from './runs';
import { useUiStore } from './ui-store';

/** True from `playRerun` until the playhead reaches the present or another run is displayed. */
export const useIsPlayingRerun = create<boolean>()(() => false);

export function playRerun(from: LabTime): void {
  useUiStore.getState().goTo({ at: from, playing: true });
  useIsPlayingRerun.setState(true);
  const end = (): void => {
    for (const stop of stops) stop();
    useIsPlayingRerun.setState(false);
  };
  const stops = [
    useUiStore.subscribe(({ viewPosition }) => viewPosition === 'live' && end()),
    useRuns.subscribe((now, before) => now.shown !== before.shown && end()),
  ];
}
