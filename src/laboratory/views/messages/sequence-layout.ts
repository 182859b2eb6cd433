// Positions a sequence diagram. Time runs down; it is spaced by order, one row per message, or by lab time. In both,
// a quiet period is folded into one row. Lengths are in px at the default font size.

import { countOf } from '#base/text/count-of.ts';
import { durationText } from '../../format/numbers';
import { type Box, labelPlacer } from '../picture/geometry/label-placement';
import { estimateWidth } from '../picture/geometry/text-fit';
import {
  type Arrow,
  type Item,
  isOutage,
  isSpan,
  lanesOf,
  type Moment,
  type Note,
  quoteOf,
  type Sequence,
  type Span,
} from './sequence';

export type Spacing = 'order' | 'time';

export interface LayoutOptions {
  readonly spacing: Spacing;
  readonly showsDisk: boolean;
  readonly width: number;
  /** The height to fill. A long diagram exceeds it. */
  readonly height: number;
}

export interface Placed {
  readonly item: Item;
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
  /** What its label says. */
  readonly text: string;
  /** Undefined if the item has no label, or there is no room for it. */
  label?: Box | undefined;
}

export interface SequenceLayout {
  readonly width: number;
  readonly height: number;
  readonly widthOf: (lane: string) => number;
  readonly xOf: (lane: string) => number;
  readonly placed: readonly Placed[];
  /** The borders between the sides of a partition. One that lasts to the end has its name at the bottom. */
  readonly walls: readonly { x: number; top: number; bottom: number; isNamed: boolean }[];
  readonly folds: readonly { readonly y: number; readonly text: string }[];
  /** The time axis. Times count from the last request or fold. */
  readonly ticks: readonly { readonly y: number; readonly text: string }[];
}

export const FONT_SIZE = 12;
export const HEAD_HEIGHT = 40;
export const LABEL_HEIGHT = 17;
const ROW = { min: 22, max: 32 };
const FOLD_HEIGHT = 34;
const FOOT = 20;
const MIN_LANE_WIDTH = 44;
const MAX_LANE_WIDTH = 230;
export const AXIS_WIDTH = 48;
const NOTE_MARGIN = 70;
/** A lane beyond a wall on which nothing happens needs only this much room, for its name. */
const FAR_LANE_WIDTH = 100;
const NOTE_PADDING = 14;
/** The distance of a note from its lane, and the least from anything else. */
const NOTE_GAP = 9;
/** How far a note that is centred on its row reaches into the labels of the next. */
const NOTE_OVERHANG = 3;
/** What a chip's frame adds to the width of a quoted value. */
const CHIP_PADDING = 2;
/** Labels this close may touch, because their text does not fill them. */
const LABEL_SLACK = 2;
/** A longer period without events is folded, unless a message is in flight. */
const QUIET_US = 150_000;
/** Spaced by order, what a node does this soon after its last event stays in that event's row. */
const SAME_ROW_US = 4000;

/** One end of an item. `row` needs a row of its own, and `note` and `attached` may share the lane's last row. */
interface Stop {
  readonly item: Item;
  readonly moment: Moment;
  readonly lane: string | undefined;
  readonly isEnd: boolean;
  readonly needs: 'row' | 'note' | 'attached';
  /** The quiet period before this stop, if it is folded. */
  fold?: string;
  y: number;
}

export function layOutSequence(sequence: Sequence, options: LayoutOptions): SequenceLayout {
  const { spacing, showsDisk } = options;
  const { lanes, partition } = sequence;
  const left = spacing === 'time' ? AXIS_WIDTH : 0;
  const width = Math.max(options.width, left + lanes.length * MIN_LANE_WIDTH);
  const columns = layOutLanes(sequence, left, width - left);
  const { xOf, widthOf, borders } = columns;

  const items = sequence.items.filter(({ kind }) => (kind === 'disk' ? showsDisk : kind !== 'quorum' || left > 0));
  const stops = stopsOf(items, sequence.from);
  const courses = new Map(
    items.flatMap((item) => (item.kind === 'arrow' ? [[item, courseOf(item, columns, partition)] as const] : [])),
  );

  // A note that reached the next lane would seem to happen there too.
  const textOf = (item: Item) => {
    const isTooWide = item.kind === 'note' && labelWidth(item, item.text) > 2 * (widthOf(item.lane) - NOTE_GAP);
    return isTooWide ? withNamesOnly(item) : item.text;
  };

  const beside = new Map<Item, number>();
  const edges = [left, width + NOTE_GAP / 2, ...borders, ...lanes.map(({ id }) => xOf(id))];
  // A note beside its lane must reach neither another lane nor the label of the arrow that arrives in its row.
  const putBeside = (note: Item, arrived: Arrow) => {
    const { x1 = 0, x2: x = 0, width: taken = 0 } = courses.get(arrived) ?? {};
    const direction = Math.sign(x - x1);
    const room = Math.min(...edges.map((edge) => direction * (edge - x)).filter((distance) => distance > 0));
    const own = labelWidth(note, textOf(note));
    if (own + 1.5 * NOTE_GAP > room || taken > (direction > 0 ? x - left : width - x)) return false;

    beside.set(note, direction > 0 ? x + NOTE_GAP : x - NOTE_GAP - own);
    return true;
  };

  const folds = spacing === 'order' ? spaceByOrder(stops, options, putBeside) : spaceByTime(stops, options);
  const bottom = Math.max(HEAD_HEIGHT, ...stops.map(({ y }) => y));
  const height = Math.max(options.height, bottom + FOOT);
  const [starts, ends] = [false, true].map(
    (isEnd) => new Map(stops.filter((stop) => stop.isEnd === isEnd).map(({ item, y }) => [item, y])),
  );

  const placed = items.map((item): Placed => {
    const y1 = starts?.get(item) ?? (isSpan(item) ? HEAD_HEIGHT : (ends?.get(item) ?? 0));
    const open = item.kind === 'wait' ? bottom + FOOT / 2 : isOutage(item) ? height : y1;
    const y2 = ends?.get(item) ?? open;
    if (item.kind === 'banner') return { item, text: item.text, x1: left, x2: width, y1, y2 };

    const x = item.kind === 'arrow' ? 0 : xOf(item.lane);
    return { item, text: textOf(item), x1: x, x2: x, y1, y2, ...(item.kind === 'arrow' && courses.get(item)) };
  });

  const bannerAt = (index: number | undefined) =>
    placed.find(({ item }) => item.kind === 'banner' && item.start.index === index)?.y1;
  const top = (bannerAt(partition?.from) ?? -LABEL_HEIGHT / 2) + LABEL_HEIGHT / 2;
  const end = (bannerAt(partition?.to) ?? height + LABEL_HEIGHT / 2) - LABEL_HEIGHT / 2;
  const walls = borders.map((x) => ({ x, top, bottom: end, isNamed: end === height }));

  placeLabels(placed, folds, { beside, borders }, { ...options, width, height }, left);
  return { width, height, widthOf, xOf, placed, walls, folds, ticks: spacing === 'time' ? ticksOf(stops) : [] };
}

function layOutLanes({ lanes, items }: Sequence, left: number, room: number) {
  const used = new Set(
    items.flatMap((item) => (item.kind === 'arrow' && item.loss?.isCut ? item.from : lanesOf(item))),
  );
  const isFar = ({ id, side = 0 }: Sequence['lanes'][number]) => side > 0 && !used.has(id);
  const far = lanes.filter(isFar).length;
  // If there is room, the last node gets a margin for its notes.
  const margin = far > 0 || lanes.at(-1)?.isClient ? 0 : Math.max(0, Math.min(NOTE_MARGIN, room - lanes.length * 110));
  const farWidth = Math.min(FAR_LANE_WIDTH, room / Math.max(1, lanes.length));
  const nearWidth = Math.min(MAX_LANE_WIDTH, (room - margin - far * farWidth) / Math.max(1, lanes.length - far));

  const places = new Map<string, { readonly x: number; readonly width: number }>();
  const borders: number[] = [];
  let edge = left + (room - margin - far * farWidth - (lanes.length - far) * nearWidth) / 2;
  for (const [i, lane] of lanes.entries()) {
    if ((lane.side ?? 0) > (lanes[i - 1]?.side ?? 0)) borders.push(edge);
    const width = isFar(lane) ? farWidth : nearWidth;
    places.set(lane.id, { x: edge + width / 2, width });
    edge += width;
  }

  const xOf = (lane: string) => places.get(lane)?.x ?? 0;
  return { xOf, widthOf: (lane: string) => places.get(lane)?.width ?? 0, borders };
}

/** Returns where an arrow starts and ends, and its label. A lost message ends at the wall, or before its receiver. */
function courseOf(
  arrow: Arrow,
  { xOf, widthOf, borders }: ReturnType<typeof layOutLanes>,
  partition: Sequence['partition'],
) {
  const { from, to, loss, end } = arrow;
  const x1 = xOf(from);
  const target = xOf(to);
  const meetsWall = loss?.isCut && partition !== undefined && partition.from < end.index && end.index < partition.to;
  const passed = meetsWall ? borders.filter((x) => x > x1 !== x > target) : [];
  const wall = target > x1 ? passed[0] : passed.at(-1);
  const short = loss === undefined ? 0 : loss.isAtReceiver ? 13 : widthOf(to) * 0.3;
  const x2 = wall ?? target - Math.sign(target - x1) * short;

  const outcome = loss === undefined ? '' : ` · ${loss.text}`;
  const [before, after] = wall === undefined ? ['', outcome] : [`to ${to}: `, outcome.replace(': link cut', '')];
  const fits = (text: string) => labelWidth(arrow, text) + 2 * NOTE_GAP <= Math.abs(x2 - x1);
  const shortest = arrow.brief ?? withNamesOnly(arrow);
  const text =
    [arrow.text, withNamesOnly(arrow)].map((each) => before + each + after).find(fits) ?? before + shortest + after;
  return { x1, x2, text, width: labelWidth(arrow, text) };
}

/** Where values have no room, their versions' names stand for them: `D3 and D4`. */
const withNamesOnly = ({ text, quoted = [] }: Item): string =>
  quoted.reduce(
    (shorter, value) => (value.name === undefined ? shorter : shorter.replace(quoteOf(value), () => value.name ?? '')),
    text,
  );

function stopsOf(items: readonly Item[], from: number): readonly Stop[] {
  const stops = items.flatMap((item): Stop[] => {
    const start = { item, moment: item.start, isEnd: false, y: 0 };
    if (item.kind === 'banner') return [{ ...start, lane: undefined, needs: 'row' }];
    if (item.kind === 'arrow') {
      const end: Stop = { ...start, moment: item.end, isEnd: true, lane: item.to, needs: 'row' };
      return item.id === undefined ? [end] : [{ ...start, lane: item.from, needs: 'attached' }, end];
    }
    const own: Stop = { ...start, lane: item.lane, needs: item.kind === 'note' ? 'note' : 'attached' };
    if (!isSpan(item)) return [own];
    const end = item.end === undefined ? [] : [{ ...own, moment: item.end, isEnd: true }];
    return item.start.index < from ? end : [own, ...end];
  });
  // Of the stops of one event, a note comes first, so that a span starts or ends at its note.
  const rank = ({ needs }: Stop) => Number(needs === 'attached');
  stops.sort((a, b) => a.moment.index - b.moment.index || a.moment.at - b.moment.at || rank(a) - rank(b));
  let inFlight = 0;
  for (const [i, stop] of stops.entries()) {
    const before = stops[i - 1]?.moment ?? stop.moment;
    const quietUs = stop.moment.at - before.at;
    const gossip = stop.moment.gossip - before.gossip;
    if (quietUs > QUIET_US && inFlight === 0)
      stop.fold = `${durationText(quietUs / 1000)} later${gossip > 0 ? `; ${countOf(gossip, 'gossip message')} not shown` : ''}`;
    if (stop.item.kind === 'arrow' && stop.item.id !== undefined) inFlight += stop.isEnd ? -1 : 1;
  }
  return stops;
}

type Folds = SequenceLayout['folds'];

/** A note shares the row of the arrow that caused it if `putBeside` finds room for it there. */
function spaceByOrder(
  stops: readonly Stop[],
  { height }: LayoutOptions,
  putBeside: (note: Item, arrived: Arrow) => boolean,
): Folds {
  const arrange = (row: number) => {
    const folds: Folds[number][] = [];
    const latest = new Map<string | undefined, { y: number; at: number; arrived: Arrow | undefined }>();
    let bottom = HEAD_HEIGHT;
    for (const stop of stops) {
      const { moment, lane, needs, item, fold } = stop;
      if (fold !== undefined) {
        folds.push({ y: bottom + FOLD_HEIGHT * 0.75, text: fold });
        bottom += FOLD_HEIGHT - 4;
      }
      if (fold !== undefined || item.kind === 'banner') latest.clear();
      const last = latest.get(lane);
      const isDiskEnd = item.kind === 'disk' && stop.isEnd;
      const isRecent = last !== undefined && (moment.at - last.at <= SAME_ROW_US || isDiskEnd);
      const isBeside = needs === 'note' && isRecent && last.arrived !== undefined && putBeside(item, last.arrived);
      const sharesRow = isRecent && (needs === 'attached' || isBeside);
      stop.y = sharesRow ? last.y + (isDiskEnd ? LABEL_HEIGHT : 0) : bottom + (needs === 'attached' ? row / 2 : row);

      const isCentred = item.kind === 'banner' || (needs === 'note' && !isBeside);
      bottom = Math.max(bottom, stop.y + (isCentred ? NOTE_OVERHANG : 0));
      const arrived = item.kind === 'arrow' && stop.isEnd && item.state !== 'lost' ? item : undefined;
      const keepsRow = sharesRow && needs === 'attached' && !isDiskEnd;
      latest.set(lane, { y: stop.y, at: moment.at, arrived: keepsRow ? last.arrived : arrived });
    }
    return { folds, bottom };
  };
  // The row height has only two values, so that the diagram does not shift with every new message.
  const roomy = arrange(ROW.max);
  return (roomy.bottom + FOOT <= height ? roomy : arrange(ROW.min)).folds;
}

function spaceByTime(stops: readonly Stop[], { height }: LayoutOptions): Folds {
  const gapBefore = (i: number) => (stops[i]?.moment.at ?? 0) - (stops[Math.max(0, i - 1)]?.moment.at ?? 0);
  const totalUs = stops.reduce((sum, { fold }, i) => sum + (fold === undefined ? gapBefore(i) : 0), 0);
  const foldHeight = FOLD_HEIGHT + ROW.min;
  const fixed = HEAD_HEIGHT + ROW.min + FOOT + foldHeight * stops.filter(({ fold }) => fold !== undefined).length;
  const rows = stops.filter(({ needs }) => needs === 'row').length;
  const perUs = Math.max(height - fixed, rows * ROW.min) / Math.max(1000, totalUs);
  const folds: Folds[number][] = [];
  let y = HEAD_HEIGHT + ROW.min;
  for (const [i, stop] of stops.entries()) {
    if (stop.fold !== undefined) folds.push({ y: y + foldHeight * 0.45, text: stop.fold });
    y += stop.fold === undefined ? gapBefore(i) * perUs : foldHeight;
    stop.y = y;
  }
  return folds;
}

function ticksOf(stops: readonly Stop[]): SequenceLayout['ticks'] {
  const ticks: { y: number; text: string }[] = [];
  let origin = stops[0]?.moment.at ?? 0;
  for (const { moment, fold, y, item } of stops) {
    if (fold !== undefined || (item.kind === 'arrow' && item.id === undefined && item.tone === 'request'))
      origin = moment.at;
    if (y - (ticks.at(-1)?.y ?? 0) >= ROW.min) ticks.push({ y, text: durationText((moment.at - origin) / 1000) });
  }
  return ticks;
}

const labelWidth = ({ kind, quoted = [] }: Item, text: string): number =>
  estimateWidth(text, FONT_SIZE) +
  CHIP_PADDING * (text.includes('“') ? quoted.length : 0) +
  (kind === 'note' ? NOTE_PADDING : 6);

/** Gives each label the first of its positions that is free. Client messages choose first, and disk accesses last. */
function placeLabels(
  placed: readonly Placed[],
  folds: Folds,
  { beside, borders }: { beside: ReadonlyMap<Item, number>; borders: readonly number[] },
  options: LayoutOptions,
  left: number,
): void {
  const height = LABEL_HEIGHT - LABEL_SLACK;
  const place = labelPlacer({ x: 0, y: 0, width: options.width, height: options.height }, [
    ...folds.map(({ y }) => ({ x: 0, y: y - height / 2, width: options.width, height })),
  ]);
  const priority = ({ item }: Placed) => (item.kind === 'arrow' ? Number(item.id !== undefined) : isSpan(item) ? 3 : 2);
  for (const each of placed.toSorted((a, b) => priority(a) - priority(b))) {
    const { item } = each;
    if (item.kind === 'disk' && options.spacing === 'time') continue; // its length shows its duration
    const width = Math.min(options.width - left - 1, labelWidth(item, each.text));
    let positions: readonly Position[];
    if (item.kind === 'arrow') positions = arrowLabelPositions(each, width, options.spacing);
    else if (item.kind === 'banner') positions = [[(options.width - width) / 2, each.y1]];
    else if (item.kind === 'note' && options.spacing === 'order')
      positions = [notePosition(each, width, beside.get(item), borders)];
    else positions = laneLabelPositions(each, item, width);

    const boxes = positions.map(([x, y]) => ({
      x: Math.max(left, Math.min(options.width - width - 1, x)),
      y: y - height / 2,
      width,
      height,
    }));

    const isNeeded = item.kind === 'banner' || (options.spacing === 'order' && !isSpan(item));
    each.label = place(boxes) ?? (isNeeded ? boxes[0] : undefined);
  }
}

type Position = readonly [x: number, y: number];

function arrowLabelPositions({ x1, y1, x2, y2 }: Placed, width: number, spacing: Spacing): readonly Position[] {
  const direction = Math.sign(x2 - x1);
  const nearHead = x2 - direction * (width / 2 + 11);
  const above = LABEL_HEIGHT / 2 + 1;
  if (spacing === 'order') return [[nearHead - width / 2, y2 - above]];
  const along = [Math.max(0.5, (nearHead - x1) / (x2 - x1)), 0.5, 0.75, 0.3, 0.9, 0.15];
  return [-above, 0, above, 3 * above, -3 * above].flatMap((offset) =>
    along.map((share): Position => [x1 + share * (x2 - x1) - width / 2, y1 + share * (y2 - y1) + offset]),
  );
}

/** A note that is not beside its lane covers it, and keeps to its side of a wall if it can. */
function notePosition(
  { x1, y1 }: Placed,
  width: number,
  beside: number | undefined,
  borders: readonly number[],
): Position {
  if (beside !== undefined) return [beside, y1 - NOTE_OVERHANG];

  const from = (borders.findLast((x) => x < x1) ?? -width) + 4;
  const to = (borders.find((x) => x > x1) ?? Number.POSITIVE_INFINITY) - 4;
  return [Math.max(from, Math.min(to - width, x1 - width / 2)), y1];
}

/** The label of a span, or of a note that is spaced by time, is beside its lane and near its time. */
function laneLabelPositions({ x1, y1, y2 }: Placed, item: Note | Span, width: number): readonly Position[] {
  if (isSpan(item) && item.kind !== 'disk' && (item.kind === 'wait' ? item.end !== undefined : y1 > HEAD_HEIGHT))
    return []; // a note names it

  const y = item.kind === 'disk' ? (y1 + y2) / 2 : item.kind === 'wait' ? y2 + 1 : isSpan(item) ? y1 + 12 : y1;
  return [0, 8, -8, LABEL_HEIGHT, -LABEL_HEIGHT, 2 * LABEL_HEIGHT, 12, 25, -25, 3 * LABEL_HEIGHT].flatMap((offset) =>
    [x1 + 8, x1 - width - 8, x1 + 24].map((x): Position => [x, y + offset]),
  );
}
