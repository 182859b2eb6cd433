// Replays one request of the traffic on the ring, without the others, and returns to the Traffic view.

import { labTime } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { playHistory } from '../playback/replay';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { storyTempo } from '../story/story-pace';

/** The replay runs on for this long after its last beat, so that the beat's caption gets its time. */
const TAIL_US = 1_000;

/** Watching ends when the user returns to the present or to the Traffic view. `beats` are the request's own. */
export function watchRequest(lab: ObservableLab, mark: TrafficMark, beats: readonly Beat[]): void {
  const { viewPosition, selectedKey, select, choose } = useUiStore.getState();

  setKey(mark.key ?? selectedKey, 'move');
  select({ selectedNode: undefined, selectedRequest: mark.request });
  choose({ watched: { mark, beats }, stage: 'ring', phoneTab: 'ring' });
  replayWatched(lab);

  const unsubscribe = useUiStore.subscribe((ui) => {
    const isBack = ui.stage === 'traffic';
    if (!isBack && ui.viewPosition !== 'live') return;
    unsubscribe();

    setKey(selectedKey, 'move');
    if (isBack) choose({ viewPosition });
    choose({ watched: undefined });
  });
}

/** Plays the watched request from its beginning, and stops at its end. */
export function replayWatched(lab: ObservableLab): void {
  const beats = useUiStore.getState().watched?.beats ?? [];
  const from = beats[0]?.at;
  if (from === undefined) return;

  const to = labTime(Math.min(lab.now(), (beats.at(-1)?.at ?? from) + TAIL_US));
  playHistory(from, { from, to, tempo: storyTempo(beats, from, to) });
}
