// The model of Story and of the timeline. Their lines come from the story's outline, so they are the same in every view.

import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { RequestsView } from '#simulator/trace/views/views.ts';
import type { StoryView } from '../playback/playback';
import type { Moment } from '../views/common/moment';
import { withBriefDetection } from './captions';
import { lineMark } from './line-mark';
import { type StoryLine, storyLines } from './story-lines';

type Story = Pick<StoryView, 'outline' | 'beats' | 'steps'>;

export interface ShownLine extends StoryLine {
  /** The line lies after the playhead. */
  readonly isLater: boolean;
  readonly mark: string;
  /** The line's steps in the open view. */
  readonly steps: readonly Beat[];
}

export interface StoryModel {
  readonly lines: readonly ShownLine[];
  /** The positions of the caption's line, of the latest request, and of the last line that has happened; or -1. */
  readonly currentIndex: number;
  readonly latestIndex: number;
  readonly last: number;
}

/** These captions describe a view, and nothing that happened. */
const ASIDES: readonly Beat['kind'][] = ['view-opened', 'gossip-continues'];

/** Each request is as it is at the playhead. */
export function storyModel(
  { trace, view, index, caption }: Pick<Moment, 'trace' | 'view' | 'index' | 'caption'>,
  {
    outline,
    beats,
    steps,
    isLive,
    hasRequests = true,
  }: Story & { readonly isLive: boolean; readonly hasRequests?: boolean },
): StoryModel {
  // In a long run, the latest requests no longer include those at the playhead.
  const shown: RequestsView['recent'] = hasRequests ? view.requests.recent : new Map();
  const listsLater = !isLive && hasRequests && outline.length > 0;
  const requests = listsLater ? new Map([...shown, ...trace.latest().requests.recent]) : shown;

  const narrated = (all: readonly Beat[]) => (isLive ? stepsUpTo(caption, beats, all) : all);
  const all = storyLines(withBriefDetection(narrated(outline)), requests);
  const lineOf = lineFinder(all);
  const stepsByLine = groupBy(
    narrated(steps).filter(({ kind }) => !ASIDES.includes(kind)),
    lineOf,
  );

  const currentIndex = caption === undefined ? -1 : lineOf(caption);
  const latestIndex = all.findLastIndex(({ request }) => request !== undefined && shown.has(request.request));
  const last = isLive ? all.length - 1 : Math.max(currentIndex, latestIndex, lastBegun(all, index));

  const lines = all.map((line, position): ShownLine => {
    const inView = {
      ...line,
      mark: lineMark(line, (listsLater ? trace.latest() : view).versions),
      steps: stepsByLine.get(position) ?? [],
    };
    if (line.request === undefined) return { ...inView, isLater: position > last };

    // A request that is open at the playhead has not met any later fault yet, and may end before it.
    const request = shown.get(line.request.request);
    const faults = line.faults?.filter((fault) => fault.index <= index) ?? [];
    return { ...inView, request: request ?? line.request, faults, isLater: request === undefined };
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

/** Returns the position of the last line that has begun by this trace index, or -1. */
const lastBegun = (lines: readonly StoryLine[], index: number): number =>
  lines.findLastIndex(({ beats: [first] }) => first !== undefined && first.index <= index);

/** Finds the position of a beat's line. A step that only one view narrates belongs to the line that it follows. */
function lineFinder(lines: readonly StoryLine[]): (beat: Beat) => number {
  const positions = new Map(lines.flatMap(({ beats }, position) => beats.map(({ id }) => [id, position] as const)));
  // A routine request has only one beat, at its end.
  const lastStarted = (at: LabTime) => lines.findLastIndex((line) => line.request !== undefined && line.at < at);
  return ({ id, index, at }) => positions.get(id) ?? Math.max(lastBegun(lines, index), lastStarted(at));
}

export interface Timeline {
  /** A place is a share of the track, from 0 to 1. The end of the track is the live view. */
  readonly marks: readonly { readonly id: string; readonly place: number; readonly mark: string }[];
  /** The place of each caption. */
  readonly places: readonly number[];
}

/** The room before the first mark, for a view's captions that precede every line, as a share of a line's room. */
const LEAD_IN = 0.1;

/** Lines are evenly spaced, because a request takes milliseconds in a run of minutes. Captions share their line's room. */
export function timelineOf({ outline, beats }: Omit<Story, 'steps'>, { requests, versions }: Moment['view']): Timeline {
  const lines = storyLines(withBriefDetection(outline), requests.recent).filter((line) => line.beats.length > 0);
  const startOf = (position: number) => Math.max(0, position + LEAD_IN) / (lines.length + LEAD_IN);
  const marks = lines.map((line, position) => ({
    id: line.id,
    place: startOf(position),
    mark: lineMark(line, versions),
  }));

  // Two lines can be in progress at once, but the playhead only moves forwards.
  const lineOf = lineFinder(lines);
  let furthest = -1;
  const stretches = groupBy(beats, (beat) => {
    furthest = Math.max(furthest, lineOf(beat));
    return furthest;
  });

  const places = [...stretches].flatMap(([position, captions]) => {
    const room = startOf(position + 1) - startOf(position);
    return captions.map((_, i) => startOf(position) + (room * i) / captions.length);
  });
  return { marks, places };
}
