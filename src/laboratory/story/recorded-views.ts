// The captions of a run whose views were recorded. Each part of the run is narrated as it was in the view that was open.

import type { LabTime } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { parseStage, type Stage } from '#base/view-names.ts';
import { endOfRun, type RecordedChange, type Run, type ViewChange } from '#simulator/lab/runs/run-file.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { Subject } from '../playback/playback';
import { eventsBefore } from '../state/view-at';
import { rulesOf } from '../views/view-table';

/** The views that were open in a run, up to its end. */
export interface Recording {
  readonly views: readonly ViewChange[];
  readonly until: LabTime;
  /** How far the run has been replayed, if it may still be loading. */
  readonly reached?: () => LabTime;
}

/** The captions of views in which nothing happened. */
const INTRODUCTIONS: Readonly<Record<Stage, string | undefined>> = {
  ring: undefined,
  traffic: 'The plot shows each request by its time and latency.',
  messages: 'The diagram shows the messages between the nodes, in order of time.',
  versions: 'The graph shows which versions of the key descend from which.',
  gossip: 'Every node gossips its table of heartbeats, from which the others learn who is running.',
  merkle: 'Replicas compare trees of hashes to find the keys that differ.',
  storage: 'A node keeps new writes in its memtable and its log, and older ones in SSTables.',
};

/** An introduction has a negative id, which gives its view's position in the list. */
const isIntroduction = ({ id }: Beat): boolean => id < 0;

/** An introduction is at the moment at which its view opened, and so comes after the other changes of that moment. */
function isMadeBefore({ at, after = 0 }: RecordedChange, beat: Beat, trace: TraceLog): boolean {
  if (at !== beat.at) return at < beat.at;
  return eventsBefore(trace, at, beat.index) + (isIntroduction(beat) ? 1 : 0) > after;
}

/** Returns the view that was open when the beat happened. */
export function viewOfBeat(views: readonly ViewChange[], beat: Beat, trace: TraceLog): ViewChange | undefined {
  if (isIntroduction(beat)) return views[-1 - beat.id];
  return views.findLast((view) => isMadeBefore(view, beat, trace)) ?? views[0];
}

/** Returns the key that the run's author had when the beat happened, if the run has recorded one by then. */
export function recordedKey(run: Run, beat: Beat, trace: TraceLog): string | undefined {
  const keys = beat.at <= endOfRun(run) ? run.shown?.keys : undefined;
  return keys?.findLast((change) => isMadeBefore(change, beat, trace))?.key;
}

/** Whether the view that was open narrates the beat, if that is background work. */
export function isNarratedIn(view: ViewChange | undefined, { onlyIn, nodes: [node] }: Beat): boolean {
  if (onlyIn === undefined) return true;
  if (onlyIn !== view?.stage) return false;
  return rulesOf(onlyIn).pictureOf !== 'node' || node === (view.node ?? node);
}

/** `captionsIn` returns the captions of the whole run in one view. */
export function captionsAsShown(
  views: readonly ViewChange[],
  trace: TraceLog,
  captionsIn: (view: ViewChange) => readonly CaptionedBeat[],
): readonly CaptionedBeat[] {
  const captions: CaptionedBeat[] = [];

  for (const [position, view] of views.entries()) {
    const from = position === 0 ? 0 : view.at;
    const to = views[position + 1]?.at ?? Number.POSITIVE_INFINITY;
    const own = captionsIn(view).filter(
      (beat) => from <= beat.at && beat.at <= to && viewOfBeat(views, beat, trace) === view && isNarratedIn(view, beat),
    );
    const isNew = isOtherPicture(view, views[position - 1]);
    captions.push(...(own.length > 0 || !isNew ? own : introduction(view, position, captions, trace)));
  }
  return captions;
}

function isOtherPicture(view: ViewChange & Subject, before: (ViewChange & Subject) | undefined): boolean {
  const { pictureOf: part } = rulesOf(view.stage);
  return (
    view.stage !== before?.stage || (part !== undefined && view[part] !== undefined && view[part] !== before[part])
  );
}

/** The view was opened to look at what the last caption left behind, so its own is still about that beat. */
function introduction(view: ViewChange, position: number, earlier: readonly Beat[], trace: TraceLog): Beat[] {
  const drawsRequest = rulesOf(view.stage).pictureOf === 'request';
  const ofRequest = drawsRequest ? earlier.findLast(({ request }) => request !== undefined) : undefined;
  const previous = ofRequest ?? earlier.at(-1);
  const { at, after = 0, key = previous?.key } = view;
  const text = introductionText(view, ofRequest?.key);
  if (text === undefined || previous === undefined) return [];

  const { statement, topic, request, nodes } = previous;
  const index = Math.max((earlier.at(-1) ?? previous).index, Math.min(trace.length, trace.indexAfter(at - 1) + after));
  const about = { statement, topic, request, nodes, key, details: [], events: [], messages: [] };
  return [{ ...about, id: -1 - position, kind: 'view-opened', tone: 'neutral', text, at, index }];
}

function introductionText({ stage, range }: ViewChange, requestedKey: string | undefined): string | undefined {
  if (range)
    return `Each range of keys has its own tree. This is the range that ${joinWithAnd(range.split(','))} store.`;
  if (requestedKey === undefined) return INTRODUCTIONS[parseStage(stage) ?? 'ring'];
  return `These are the messages of the last request for ${shortKey(requestedKey, []).text}, in order of time.`;
}
