// Chooses the beat of the story that is the stage's caption.
import { isLargeCluster } from '#base/cluster-size.ts';
import { isAutoSpeed } from '#simulator/lab/playback/replay-pace.ts';
import { requestsUnderWay } from '#simulator/trace/facts/request-progress.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { isBadNews, isDecisive, isSetback } from '#simulator/trace/story/step-kinds.ts';
import type { ViewPosition } from '../state/ui-store';
import { traceIndexOf } from '../state/view-at';
import { MIN_CAPTION_MS, readingMs } from './caption-time';
import { type Caption, isReplaying, NO_CAPTION, type Now, type Playback } from './playback';

/** An unread beat is skipped if the lab has moved on by this much, for example in `runFor`. */
const OUTDATED_US = 20_000;
/** In a large cluster these replace the caption at once, because the grid already shows what they describe. */
const NEWS_KINDS = ['marked-down', 'news-spreading', 'news-complete'];
/** A replay that is further ahead of its caption has jumped. */
const MAX_LATE_CAPTIONS = 8;

/**
 * How the live captions follow the clock. With `paced` each is read in turn, and with `hurried` only bad news
 * appears, briefly. With `trailing` and `stopped`, the caption is the latest beat.
 */
export type Captioning = 'paced' | 'hurried' | 'trailing' | 'stopped';

const beatsOf = ({ story }: Now): readonly CaptionedBeat[] => story?.beats ?? [];

/** Whether the beat says how something ended, and not how it got there. */
export function isResult(beat: CaptionedBeat): boolean {
  if (isDecisive(beat)) return true;
  return beat.parts !== undefined && beat.form !== 'sent' && !isSetback(beat) && beat.topic !== 'failure-detection';
}

const isEngineStep = ({ subject }: Beat): boolean => subject?.view === 'storage';

/** Returns the beats that still get a caption. */
export function unreadBeats({ readIds, overtakenIndex }: Caption, now: Now): readonly CaptionedBeat[] {
  // The steps of a compaction arrive after its other captions, which may have been read or skipped by then.
  const beats = beatsOf(now);
  const lastRead = beats.findLastIndex(({ id }) => readIds.has(id));
  const unread = beats.filter((beat, i) => !readIds.has(beat.id) && !(i < lastRead && isEngineStep(beat)));

  // Storage's buttons run the lab past an operation, whose steps are what the user asked to see.
  const operationAt = beats.findLast(isEngineStep)?.at;
  const recent = unread.filter(
    (beat) =>
      now.status.now - beat.at <= OUTDATED_US ||
      beat.kind === 'write-interrupted' ||
      beat.index <= overtakenIndex ||
      (beat.at === operationAt && isEngineStep(beat)),
  );
  return recent.length > 0 ? recent : unread.slice(-1);
}

const unreadBadNews = ({ readIds }: Caption, now: Now): CaptionedBeat | undefined =>
  beatsOf(now).find((beat) => !readIds.has(beat.id) && isBadNews(beat));

function markRead(caption: Caption, now: Now, isRead: (beat: Beat, position: number) => boolean): Caption {
  const read = beatsOf(now).filter((beat, position) => caption.readIds.has(beat.id) || isRead(beat, position));
  return { ...caption, readIds: new Set(read.map(({ id }) => id)) };
}

export const skipToEnd = (now: Now): Caption =>
  markRead({ ...NO_CAPTION, current: beatsOf(now).at(-1) }, now, () => true);

/** Makes way for the caption of an action that begins. A lost write or a bad outcome is never skipped. */
export function overtake(caption: Caption, now: Now): Caption {
  const { current, shownAtMs } = caption;
  const readAtMs = current !== undefined && isBadNews(current) ? shownAtMs + MIN_CAPTION_MS : 0;
  return { ...markRead(caption, now, (beat) => !isBadNews(beat)), readAtMs, overtakenIndex: now.trace.length };
}

/** An action that has ended without a caption of its own gives back the last one that it overtook. */
export function catchUp(caption: Caption, now: Now): Caption {
  const last = beatsOf(now).at(-1);
  const isOvertaken = last !== undefined && last.index <= caption.overtakenIndex && caption.readIds.has(last.id);
  const isFree = now.page.position === 'live' && now.ms >= caption.readAtMs;
  return isOvertaken && isFree ? { ...caption, current: last } : caption;
}

export function show(caption: Caption, beat: CaptionedBeat, now: Now): Caption {
  const shown = beatsOf(now).indexOf(beat);
  const isOvertaken = beat.index <= caption.overtakenIndex && now.page.position === 'live';
  const durationMs = isOvertaken || beat.kind === 'news-spreading' ? MIN_CAPTION_MS : readingMs(beat);

  return {
    ...markRead(caption, now, (_, position) => position <= shown),
    current: beat,
    shownAtMs: now.ms,
    readAtMs: now.ms + durationMs,
    shownIndex: now.trace.length,
  };
}

/** Returns the beat before or after the current one. */
export function neighbour(beats: readonly Beat[], current: Beat | undefined, direction: -1 | 1): Beat | undefined {
  const position = beats.findIndex(({ id }) => id === current?.id);
  if (position !== -1 || current === undefined) return beats[position + direction];

  // The caption is a step that the user has selected in the Story.
  const isLater = ({ index, id }: Beat) => (index - current.index || id - current.id) > 0;
  return direction === 1 ? beats.find(isLater) : beats.findLast((beat) => !isLater(beat));
}

/** Carries the caption over to the present story and playhead. */
export function followStory({ caption, story: before, page }: Playback, now: Now): Caption {
  const { story } = now;
  const { position } = now.page;
  if (story === undefined) return NO_CAPTION;
  if (before === undefined || (position === 'live' && page.position !== 'live')) return skipToEnd(now);

  // The run's beats and a watched request's have separate ids.
  if (story.source !== before.source && story.isWatched) return NO_CAPTION;
  if (story.source !== before.source)
    return before.isWatched ? skipToEnd(now) : afterRereading(caption, before.beats, now);

  const hasJumped = position !== page.position && !isReplaying(page.position);
  if (hasJumped && position !== 'live' && position.at === now.trace.beginsAt) return { ...caption, current: undefined };
  if (story.beats === before.beats) return caption;

  const current = story.beats.find(({ id }) => id === caption.current?.id);
  if (story.framing === before.framing) return { ...caption, current: current ?? caption.current };

  // Beats that only the new view narrates, and that are already past, must not be narrated now.
  const known = new Set(before.beats.map(({ id }) => id));
  const firstUnread = story.beats.find(({ id }) => known.has(id) && !caption.readIds.has(id));
  const narratedIndex = firstUnread?.index ?? before.length;
  const isPast = ({ id, index, onlyIn }: Beat) => !known.has(id) && (index <= narratedIndex || onlyIn !== undefined);
  const marked = markRead(caption, now, isPast);
  const read = story.beats.filter(({ id }) => marked.readIds.has(id));
  if (current === undefined) return { ...marked, current: read.at(-1) };

  // The other view may have had no caption for the latest events. With nothing left to read, the caption catches up.
  const later = read.slice(read.indexOf(current) + 1);
  const missed = later.findLast(({ id, onlyIn }) => !known.has(id) && onlyIn === undefined);
  return { ...marked, current: read.length === story.beats.length ? (missed ?? current) : current };
}

/** The story was read again, with other ids. If the history before a reload has arrived, its last writes are news. */
function afterRereading(caption: Caption, earlier: readonly Beat[], now: Now): Caption {
  const beats = beatsOf(now);
  const reload = beats.findLast(({ kind }) => kind === 'reloaded');
  const isNews = ({ kind, at }: Beat) =>
    kind === 'write-interrupted' && at === reload?.at && !earlier.some((old) => old.kind === kind && old.at === at);

  const current = beats.findLast(({ index }) => index <= (caption.current?.index ?? Number.POSITIVE_INFINITY));
  const reset = { ...caption, current, readIds: NO_CAPTION.readIds, shownIndex: 0, overtakenIndex: 0 };
  return markRead(reset, now, (beat) => beat.at <= (current?.at ?? 0) && !isNews(beat));
}

/** Returns the wall-clock time from which another caption may replace the current one. */
export function dueAtMs({ current, shownAtMs, readAtMs }: Caption, captioning: Captioning): number {
  const briefMs = Math.min(readAtMs, shownAtMs + MIN_CAPTION_MS);
  switch (captioning) {
    case 'paced':
      return readAtMs;
    case 'hurried':
      return current !== undefined && isBadNews(current) ? briefMs : 0;
    case 'trailing':
      return current !== undefined && isEngineStep(current) ? readAtMs : briefMs;
    case 'stopped':
      return 0;
  }
}

export function chooseLiveCaption(caption: Caption, captioning: Captioning, now: Now): Caption {
  const unread = unreadBeats(caption, now);
  const latest = unread.at(-1);
  if (latest === undefined || caption.isSeeking) return caption;
  if (captioning === 'stopped') return latest.index > caption.shownIndex ? show(caption, latest, now) : caption;

  const view = now.trace.latest();
  const isNews = NEWS_KINDS.includes(latest.kind) && isLargeCluster(view.nodes.size);
  if (isNews && requestsUnderWay(view, now.status.now).length === 0) return show(caption, latest, now);
  if (now.ms < dueAtMs(caption, captioning)) return caption;
  if (captioning !== 'hurried' && caption.current?.isLoading && unread[0]?.at === caption.current.at) return caption;

  // An engine's steps take no lab time, so they can be read at any speed.
  const trailing = isEngineStep(latest) ? unread.find(isEngineStep) : latest;
  const beat = { paced: unread[0], hurried: unreadBadNews(caption, now), trailing }[captioning];
  return beat === undefined ? caption : show(caption, beat, now);
}

export function choosePastCaption(caption: Caption, position: Exclude<ViewPosition, 'live'>, now: Now): Caption {
  const { current, pinned } = caption;
  if (pinned?.position === position) return { ...caption, current: pinned.beat };

  const beats = beatsOf(now);
  const index = traceIndexOf(now, position);
  const latest = beats.findLast((beat) => beat.index <= index);
  if (position.playing !== true || latest === undefined) {
    const exact = [...(now.story?.steps ?? []), ...beats].findLast((beat) => beat.index === position.index);
    return { ...caption, current: exact ?? latest };
  }

  // Even after a late frame, a narrated replay skips no caption.
  const passed = beats.filter(({ at }) => (current?.at ?? latest.at) < at && at <= latest.at).length;
  const next = neighbour(beats, current, 1) ?? latest;
  if (isAutoSpeed(now.status.speed) && passed > 0 && passed <= MAX_LATE_CAPTIONS) return show(caption, next, now);
  if (current?.at !== latest.at) return show(caption, beats.find(({ at }) => at === latest.at) ?? latest, now);
  return current !== latest && now.ms >= caption.readAtMs ? show(caption, next, now) : caption;
}
