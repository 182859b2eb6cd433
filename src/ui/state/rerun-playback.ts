// Plays a rerun that the user asked to watch, or a recording that was shared from its beginning. Both are history, but
// need no warning that the view is in the past.
import { create } from 'zustand';
import type { LabTime } from '../../base/ids';
import { useRuns } from './runs';
import { useUiStore } from './ui-store';

/** A recording shows its `title` until the playhead first moves. */
type Replay = 'rerun' | 'title' | 'recording';

/** Undefined again when the playhead reaches the present or another run is displayed. */
export const useReplay = create<Replay | undefined>()(() => undefined);

export function playRerun(from: LabTime): void {
  useUiStore.getState().goTo({ at: from, playing: true });
  beginReplay('rerun');
}

export function presentRecording(from: LabTime): void {
  useUiStore.getState().goTo({ at: from });
  beginReplay('title');
}

function beginReplay(replay: Replay): void {
  const end = (): void => {
    for (const stop of stops) stop();
    useReplay.setState(undefined, true);
  };
  const stops = [
    useUiStore.subscribe(({ viewPosition }, before) => {
      if (viewPosition === 'live') end();
      else if (replay === 'title' && viewPosition !== before.viewPosition) useReplay.setState('recording', true);
    }),
    useRuns.subscribe((now, before) => now.shown !== before.shown && end()),
  ];
  useReplay.setState(replay, true);
}
