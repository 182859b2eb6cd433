// The model of Story: its lines, with each request as it is at the playhead.
import type { Beat } from '../../../../trace/story/beat';
import type { RequestsView } from '../../../../trace/views/views';
import type { Moment } from '../../../views/common/moment';
import { rulesOf } from '../../../views/view-table';
import { type StoryLine, storyLines } from './story-lines';

interface StoryChoices {
  /** The captions of the whole run, and the same story with every step. */
  readonly beats: readonly Beat[];
  readonly steps: readonly Beat[];
  readonly stage: string;
  readonly isLive: boolean;
  readonly hasRequests?: boolean;
}

export interface StoryModel {
  /** A later line lies after the playhead. */
  readonly lines: readonly (StoryLine & { readonly isLater: boolean })[];
  /** The positions of the caption's line, of the latest request, and of the last line that has happened; or -1. */
  readonly currentIndex: number;
  readonly latestIndex: number;
  readonly last: number;
}

export function storyModel(
  { trace, view, index, caption }: Pick<Moment, 'trace' | 'view' | 'index' | 'caption'>,
  { beats, steps, stage, isLive, hasRequests = true }: StoryChoices,
): StoryModel {
  // In a long run, the latest requests no longer include those at the playhead.
  const shown: RequestsView['recent'] = hasRequests ? view.requests.recent : new Map();
  const listsLater = !isLive && hasRequests && steps.length > 0;
  const requests = listsLater ? new Map([...shown, ...trace.latest().requests.recent]) : shown;

  const captioned = new Set([caption, ...beats].map((beat) => beat?.id));
  const { draws } = rulesOf(stage);
  const isListed = (beat: Beat) => captioned.has(beat.id) || !draws(beat, false) || beat.topic === 'traffic';
  const all = storyLines(isLive ? stepsUpTo(caption, beats, steps) : steps, requests).filter(
    (line) => line.request !== undefined || line.beats.some(isListed),
  );

  const currentIndex = all.findIndex((line) => line.beats.some(({ id }) => id === caption?.id));
  const latestIndex = all.findLastIndex(({ request }) => request !== undefined && shown.has(request.request));
  const last = isLive ? all.length - 1 : Math.max(currentIndex, latestIndex);

  const lines = all.map((line, position) => {
    if (line.request === undefined) return { ...line, isLater: position > last };

    // A request that is open at the playhead has not met any later fault yet, and may end before it.
    const request = shown.get(line.request.request);
    const faults = line.faults?.filter((fault) => fault.index <= index) ?? [];
    return { ...line, request: request ?? line.request, faults, isLater: request === undefined };
  });
  return { lines, currentIndex, latestIndex, last };
}

/** The live list ends before the next caption, so that it does not give away what waits to be read. */
function stepsUpTo(current: Beat | undefined, captions: readonly Beat[], steps: readonly Beat[]): readonly Beat[] {
  const position = captions.findIndex(({ id }) => id === current?.id);
  const next = captions[position + 1];
  if (current === undefined || position === -1 || next === undefined) return steps;
  return steps.filter(({ id, index }) => index < next.index || id <= current.id);
}
