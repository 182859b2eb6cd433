// Converts the visible part of the tracks to shapes in px, for drawing and hit testing.

import type { NodeId } from '../../../base/ids';
import type { Downtime } from '../../../trace/log/fault-history';
import { type Arrow, itemsStartingBetween, type Span, type TimelineTracks } from '../../../trace/log/timeline-tracks';
import type { LineSegment } from '../common/canvas';
import { lossPosition } from '../common/loss-position';
import { MESSAGE_STYLES } from '../common/message-styles';
import { type CutInterval, cutIntervals } from './cut-intervals';
import { type Burst, findBursts, showsEveryMessage } from './message-bursts';
import { FAULTS, laneY, type TimelineLayout } from './timeline-layout';
import { type TimeWindow, timePerPx, xAtTime } from './timeline-scale';

export interface DrawnArrow extends LineSegment {
  readonly arrow: Arrow;
  readonly muted: boolean;
  /** The message is still in flight at the displayed time. */
  readonly flying: boolean;
}

export interface DrawnBar<Item> {
  readonly item: Item;
  readonly x1: number;
  readonly x2: number;
  readonly y: number;
}

export interface TimelineScene {
  readonly arrows: readonly DrawnArrow[];
  readonly bursts: readonly Burst[];
  readonly spans: readonly DrawnBar<Span>[];
  /** Bars that combine several requests. `item` is the first of them. */
  readonly joined: readonly DrawnBar<Span>[];
  readonly downtimes: readonly DrawnBar<Downtime>[];
  readonly cuts: readonly DrawnBar<CutInterval>[];
  /** X positions of page reloads, in px. */
  readonly reloads: readonly number[];
}

export interface SceneOptions {
  readonly window: TimeWindow;
  readonly layout: TimelineLayout;
  readonly scroll: number;
  /** Events after this time are not drawn. */
  readonly knownUntil: number;
  /** Selected items are drawn individually even within a burst. */
  readonly selectedRequest?: string | undefined;
  readonly selectedMessage?: string | undefined;
}

const SPAN_ABOVE_LANE = 0.3;

export function buildTimelineScene(tracks: TimelineTracks, options: SceneOptions): TimelineScene {
  return { ...layoutMessages(tracks, options), ...layoutBars(tracks, options) };
}

function layoutMessages(tracks: TimelineTracks, options: SceneOptions): Pick<TimelineScene, 'arrows' | 'bursts'> {
  const { window, layout, knownUntil, selectedRequest, selectedMessage } = options;
  const from = window.from - tracks.longestFlightUs;
  const to = Math.min(window.to, knownUntil + 1);
  const gossip: Arrow[] = [];
  const others: Arrow[] = [];
  const selected: Arrow[] = [];
  for (const arrow of itemsStartingBetween(tracks.arrows, ({ sentAt }) => sentAt, from, to)) {
    if (Math.max(arrow.due, arrow.endedAt ?? 0) < window.from) continue;
    (arrow.type === 'Gossip' ? gossip : others).push(arrow);
    if (arrow.id === selectedMessage || (selectedRequest !== undefined && arrow.request === selectedRequest))
      selected.push(arrow);
  }
  const { bursts, single } = findBursts(others, window, timePerPx(window, layout.plot), knownUntil);
  const hidden = selected.filter((arrow) => !single.includes(arrow) && !gossip.includes(arrow));
  return { bursts, arrows: layoutArrows([...gossip, ...single, ...hidden], options) };
}

function layoutArrows(
  shown: readonly Arrow[],
  { window, layout, scroll, knownUntil }: SceneOptions,
): readonly DrawnArrow[] {
  const arrows: DrawnArrow[] = [];
  for (const arrow of shown) {
    const y1 = laneY(layout, arrow.from, scroll);
    const receiver = laneY(layout, arrow.to, scroll);
    if (y1 === undefined || receiver === undefined) continue;
    if (Math.max(y1, receiver) < 0 || Math.min(y1, receiver) > layout.height) continue; // off screen, as most are in a large cluster
    const reach =
      arrow.lost === undefined || arrow.endedAt === undefined ? 1 : lossPosition(arrow, arrow.lost, arrow.endedAt);
    const ends =
      arrow.lost === undefined ? (arrow.endedAt ?? arrow.due) : arrow.sentAt + reach * (arrow.due - arrow.sentAt);
    const end = Math.min(ends, knownUntil);
    if (end < window.from) continue;
    const flying = arrow.endedAt === undefined || ends > knownUntil;
    const fraction = flying ? Math.min(1, (end - arrow.sentAt) / Math.max(1, arrow.due - arrow.sentAt)) : reach;
    arrows.push({
      arrow,
      muted: MESSAGE_STYLES[arrow.type].muted,
      x1: xAtTime(arrow.sentAt, window, layout.plot),
      y1,
      x2: xAtTime(end, window, layout.plot),
      y2: y1 + (receiver - y1) * fraction,
      flying,
    });
  }
  return arrows;
}

function layoutBars(tracks: TimelineTracks, options: SceneOptions): Omit<TimelineScene, 'arrows' | 'bursts'> {
  const { window, layout, scroll, knownUntil, selectedRequest } = options;
  const until = Math.min(window.to, knownUntil);
  const placeBar = <Item>(
    item: Item,
    lane: NodeId | string,
    start: number,
    end: number | undefined,
    lift: number,
  ): DrawnBar<Item>[] => {
    const y = laneY(layout, lane, scroll);
    const to = Math.min(end ?? until, until);
    if (y === undefined || start > until || to < window.from) return [];
    const clampedFrom = Math.max(start, window.from);
    return [{ item, x1: xAtTime(clampedFrom, window, layout.plot), x2: xAtTime(to, window, layout.plot), y: y - lift }];
  };
  const visible = tracks.spansBetween(window.from, until).filter(({ to = until }) => to >= window.from);
  const requests = showsEveryMessage(window)
    ? visible.map(unjoinedRequestBar)
    : joinRequestBars(visible, timePerPx(window, layout.plot), selectedRequest);
  const placeRequestBar = ({ first, to }: JoinedSpans): DrawnBar<Span>[] =>
    placeBar(first, first.node === 'lab' ? FAULTS : first.node, first.from, to, layout.laneHeight * SPAN_ABOVE_LANE);
  return {
    spans: requests.filter(({ count }) => count === 1).flatMap(placeRequestBar),
    joined: requests.filter(({ count }) => count > 1).flatMap(placeRequestBar),
    downtimes: tracks.downtimes.flatMap((down) => placeBar(down, down.node, down.from, down.to, 0)),
    cuts: cutIntervals(tracks.cuts, window.from, until).flatMap((interval) =>
      placeBar(interval, FAULTS, interval.from, interval.to, 0),
    ),
    reloads: tracks.reloads.flatMap((at) => (at < window.from || at > until ? [] : [xAtTime(at, window, layout.plot)])),
  };
}

interface JoinedSpans {
  readonly first: Span;
  /** Infinity while any of the requests is pending. */
  to: number;
  count: number;
}

/** Request bars are joined only if more than this many requests are visible. */
const JOIN_THRESHOLD = 300;
/** In drawing order, so that failures appear on top. */
const OUTCOMES: readonly Span['outcome'][] = ['ok', 'running', 'unknown', 'failed'];

const unjoinedRequestBar = (first: Span): JoinedSpans => ({
  first,
  to: first.to ?? Number.POSITIVE_INFINITY,
  count: 1,
});

/**
 * On a busy timeline, joins requests with the same lane and outcome that are within `gapUs` of each other into one bar.
 * The selected request keeps its own bar. REQUIRES: `spans` is sorted by start time.
 */
function joinRequestBars(spans: readonly Span[], gapUs: number, selected: string | undefined): JoinedSpans[] {
  if (spans.length <= JOIN_THRESHOLD) return spans.map(unjoinedRequestBar);
  const bars: JoinedSpans[] = [];
  for (const outcome of OUTCOMES) {
    const latest = new Map<string, JoinedSpans>();
    for (const span of spans) {
      if (span.outcome !== outcome || span.request === selected) continue;
      const before = latest.get(span.node);
      const bar = unjoinedRequestBar(span);
      if (before === undefined || span.from > before.to + gapUs) {
        latest.set(span.node, bar);
        bars.push(bar);
      } else {
        before.to = Math.max(before.to, bar.to);
        before.count++;
      }
    }
  }
  return [...bars, ...spans.filter(({ request }) => request === selected).map(unjoinedRequestBar)];
}
