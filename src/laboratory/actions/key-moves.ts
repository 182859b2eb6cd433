// Lets the key follow the playhead when the user moves through the story, and while history plays. `goTo` alone leaves the
// key, because slides and Why? move the playhead too.

import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { keyAtPlayhead } from '../playback/narrated';
import { isReplaying } from '../playback/playback';
import { useReplay } from '../playback/rerun-playback';
import { playbackOf } from '../playback/store';
import { useScreen } from '../screen/use-screen';
import { setKey } from '../state/selected-key';
import { useUiStore, type ViewPosition } from '../state/ui-store';

/** While the students' text is hidden, a move must not put one of their keys on the screen. */
const keyOfMove = (lab: ObservableLab): string | undefined =>
  useScreen.getState().shows['user-text'] ? keyAtPlayhead(playbackOf(lab).state) : undefined;

/** Sets the key of the caption that the user has just moved to. */
export function takeCaptionKey(lab: ObservableLab): void {
  const key = keyOfMove(lab);
  if (key !== undefined) setKey(key, 'move');
}

/** Moves the playhead for the user, together with the key. */
export function moveTo(lab: ObservableLab, position: ViewPosition): void {
  useUiStore.getState().goTo(position);
  if (position !== 'live') takeCaptionKey(lab);
}

/** Sets each new key of history that plays, and of a recording's title and summary. Returns a function that stops this. */
export function followPlayingKey(lab: ObservableLab): () => void {
  const { store } = playbackOf(lab);
  let followed: string | undefined;

  const follow = (): void => {
    const replay = useReplay.getState();
    const isPlaying = isReplaying(store.getState().page.position) || replay === 'title' || replay === 'summary';
    const key = isPlaying ? keyOfMove(lab) : undefined;
    if (key === followed) return;

    followed = key;
    if (key !== undefined) setKey(key, 'move');
  };

  const stops = [store.subscribe(follow), useReplay.subscribe(follow)];
  return () => {
    for (const stop of stops) stop();
  };
}
