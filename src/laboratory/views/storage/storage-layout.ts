// Lays out one engine: memory above disk, a row of SSTables for each level, and the arrows of one operation.

import type { ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { Size } from '../../browser/use-size';
import type { DiagramPart } from '../../guidance/parts';
import { type Box, boxAround, centreOf, labelPlacer } from '../picture/geometry/label-placement';
import { clamp, interpolatePoint, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, estimateWidth, FONT, type PictureLayout, rightOf } from '../picture/picture-layout';
import { type Card, entriesOf, type Level, type StoragePicture, type TableCard } from './storage-picture';

/** A table's Bloom filter is a card of its own, because the engine keeps it in memory. */
export type Place = ReadStep['place'] | 'log' | `filter ${number}`;

export const filterOf = (table: number): Place => `filter ${table}`;

/** Whether the step asked a table's Bloom filter. */
const hasFilter = ({ place, outcome }: ReadStep): boolean =>
  typeof place === 'number' && (outcome === 'filtered' || outcome === 'false-positive' || outcome === 'found');

export interface PlacedCard {
  readonly place: Place;
  readonly box: Box;
  /** Counted from the top. The log beside the levels is in the first of their rows. */
  readonly row: number;
  /** How many lines of entries it has. With 0, it shows only the key in question. */
  readonly lines: number;
}

export interface EngineLayout extends PictureLayout {
  readonly memory: Box | undefined;
  readonly disk: Box | undefined;
  /** A narrow picture has short zone names, and names the levels in their cards. */
  readonly isWide: boolean;
  readonly cards: readonly PlacedCard[];
  readonly levels: readonly { readonly level: Level; readonly shown: number; readonly box: Box }[];
  /** Where the SSTables will be, while there are none. */
  readonly vacancy: Box | undefined;
  readonly arrows: readonly (readonly Point[])[];
  /** For each arrow of a read, the number of its steps after which the arrow is drawn. */
  readonly turns?: readonly number[];
  /** The name of the arrows' operation. */
  readonly label: { readonly text: string; readonly box: Box } | undefined;
}

/** The heights of a card's parts. */
export const CARD = { frame: 12, title: 26, line: 21, slot: 34, range: 10, bloom: 60 } as const;
/** The lines that explain a step of a read. */
const REASON_LINES = 2;
/** The most that a row grows to fill the room. */
const MAX_STRETCH = 44;
const WIDTH = {
  wide: 660,
  level: 84,
  log: 184,
  plain: 160,
  listing: 205,
  filter: 140,
  explainedFilter: 215,
  passedMemtable: 190,
  table: 290,
  memtable: 420,
  /** Between the zone's name and the memtable. */
  label: 125,
} as const;
const MAX_UNASKED_FILTERS = 3;
const ZONE = { padding: 10, gap: 12, heading: 34 } as const;
const GAP = { column: 22, row: 34 } as const;
/** An arrow turns this far below a card, in the gap between two rows. */
const TURN_BELOW = 15;
/** An arrow that skips cards passes between the first row and the buttons above the picture. */
const TURN_ABOVE = 13;
/** `enough` lines show that a new SSTable is sorted. */
const LINES = { least: 2, enough: 5, most: 8 } as const;

export function layOutEngine(
  picture: StoragePicture,
  headline: StorageHeadline,
  omitted: readonly DiagramPart[],
  room: Size,
  showsFilters = false,
): EngineLayout {
  const request = { picture, headline, omitted, room, showsFilters, lines: LINES.most as number, stretch: 0 };
  let layout = arrange(request);
  while (layout.height > room.height && request.lines > LINES.least) {
    request.lines--;
    layout = arrange(request);
  }

  const rows = new Set(layout.cards.map(({ row }) => row)).size;
  const stretch = Math.floor(Math.min(MAX_STRETCH, (room.height - layout.height) / rows));
  if (stretch > 0 && layout.isWide && omitted.includes('entries')) layout = arrange({ ...request, stretch });

  return { ...layout, ...arrowsOf(layout, picture, headline) };
}

interface Request {
  readonly picture: StoragePicture;
  readonly headline: StorageHeadline;
  readonly omitted: readonly DiagramPart[];
  readonly room: Size;
  /** Whether the tables' Bloom filters are drawn even without a read. */
  readonly showsFilters: boolean;
  /** The most lines of entries in a card. */
  readonly lines: number;
  /** The height that each row gets beyond what it needs. */
  readonly stretch: number;
}

type Arrangement = Omit<EngineLayout, 'arrows' | 'turns' | 'label'>;

/** Returns the columns of the picture. */
function columnsOf({ picture, omitted, room }: Request, levels: readonly Level[]) {
  const isWide = room.width >= WIDTH.wide;
  const listsEntries = !omitted.includes('entries');
  const detailedLog = levels.length === 0 ? 0.45 * room.width : WIDTH.listing + 30;
  // Beside the place of the tables, a plain log keeps its width through a put, a flush and a get.
  const logWidth =
    !listsEntries || (omitted.includes('metadata') && !omitted.includes('disk')) ? WIDTH.log : detailedLog;
  const beside = (omitted.includes('log') ? 0 : logWidth + ZONE.gap) + (levels.length === 0 ? 0 : WIDTH.level);
  const left = ZONE.padding + (isWide ? beside : 4);
  const width = room.width - ZONE.padding - left;

  const hasDetails = listsEntries && !omitted.includes('table-entries');
  const least = hasDetails && isWide ? WIDTH.listing : WIDTH.plain;
  const longest = Math.max(1, ...levels.map(({ tables }) => tables.length));
  const count = clamp(Math.floor((width + GAP.column) / (least + GAP.column)), 1, longest);
  const cardWidth = Math.min(isWide ? WIDTH.table : width, (width + GAP.column) / count - GAP.column);

  const isCrowded = count < Math.min(longest, picture.read ? 3 : 4) && isWide;
  return { isWide, logWidth, left, width, count, cardWidth, isCrowded };
}

/** Returns the lines of entries and the height that the tallest of these cards needs. */
function rowSize(
  { picture: { read }, headline, omitted, lines, stretch }: Request,
  cards: readonly (Card | TableCard | undefined)[],
) {
  const tables = cards.filter((card) => card !== undefined && 'table' in card);
  const lists = !omitted.includes('entries') && !(tables.length > 0 && omitted.includes('table-entries'));
  const longest = Math.max(1, ...cards.map((card) => entriesOf(card).length + Number(isPartial(card))));
  const isFlushed = headline.kind === 'flushed' && tables.some(({ table }) => table === headline.table);
  const listed = lists ? Math.min(Math.max(lines, isFlushed ? LINES.enough : 0), longest) : 0;

  const explains = read !== undefined && tables.length > 0 && !omitted.includes('bloom');
  const parts = [
    CARD.frame + CARD.title + CARD.line + stretch,
    tables.length > 0 && !omitted.includes('range') ? CARD.range : 0,
    lists ? listed * CARD.line : CARD.slot,
    read !== undefined && (tables.length > 0 || lists) ? (explains ? REASON_LINES : 1) * CARD.line : 0,
  ];
  return {
    lines: listed,
    height: parts.reduce((sum, part) => sum + part),
    isCut: lists && listed < Math.min(longest, LINES.enough),
  };
}

const isPartial = (card: Card | undefined): boolean =>
  card?.listing !== undefined && 'entries' in card.listing && (card.listing.hasEarlier || card.listing.hasLater);

function arrange(request: Request): Arrangement {
  const { picture, headline, omitted, room } = request;
  const allLevels = omitted.includes('disk') ? [] : picture.levels;
  const columns = columnsOf(request, allLevels);
  const { isWide, left, width } = columns;

  const cards: PlacedCard[] = [];
  let isCrowded = columns.isCrowded;
  let row = 0;
  let y = 0;
  const addRow = (members: readonly (readonly [Place, Card | undefined])[], x: number, cardWidth: number) => {
    const { lines, height, isCut } = rowSize(
      request,
      members.map(([, card]) => card),
    );
    for (const [i, [place]] of members.entries())
      cards.push({ place, row, lines, box: { x: x + i * (cardWidth + GAP.column), y, width: cardWidth, height } });
    isCrowded ||= isCut;
    row++;
    y += height + GAP.row;
  };
  const closeZone = (top: number): Box => {
    const zone = { x: 0, y: top, width: room.width, height: y - GAP.row + ZONE.padding - top };
    y = bottomOf(zone) + ZONE.gap;
    return zone;
  };

  const filters = omitted.includes('filter') ? [] : filtersToShow(request, allLevels, columns.count);
  const inMemory = memoryCards(request, filters, columns);
  let memory: Box | undefined;
  if (inMemory.cards.length > 0) {
    cards.push(...inMemory.cards);
    isCrowded ||= inMemory.isCut;
    row = Math.max(...cards.map((card) => card.row)) + 1;
    y = Math.max(...cards.map(({ box }) => bottomOf(box))) + GAP.row;
    memory = closeZone(0);
  }

  const hasLog = !omitted.includes('log');
  if (!hasLog && omitted.includes('disk'))
    return { ...room, height: y, memory, disk: undefined, isWide, cards, levels: [], vacancy: undefined, isCrowded };

  const top = y;
  y += ZONE.heading;
  const first = { y, row };
  const isLogFirst = allLevels.length === 0 || headline.kind === 'put' || headline.kind === 'replayed';
  if (hasLog && !isWide && isLogFirst) addRow([['log', picture.log]], left, width);

  const levels = allLevels.flatMap((level) => {
    const shown = tablesToShow(level.tables, picture, headline, columns.count);
    const box = { x: left - WIDTH.level, y, width: WIDTH.level - 16, height: 3 * CARD.line + 12 };
    for (let i = 0; i < shown.length; i += columns.count) {
      const members = shown.slice(i, i + columns.count).map((card) => [card.table, card] as const);
      addRow(members, left, columns.cardWidth);
    }
    return isWide ? { level, shown: shown.length, box } : [];
  });

  if (hasLog && !isWide && !isLogFirst) addRow([['log', picture.log]], left, width);
  if (hasLog && isWide) {
    const needs = rowSize(request, [picture.log]);
    const wanted = allLevels.length > 0 ? 0 : needs.height;
    const height = Math.max(y - GAP.row - first.y, wanted, CARD.frame + CARD.title + 3 * CARD.line);
    const lines = needs.lines && Math.floor((height - CARD.frame - CARD.title) / CARD.line) - 1;
    cards.push({
      place: 'log',
      row: first.row,
      lines,
      box: { x: ZONE.padding, y: first.y, width: columns.logWidth, height },
    });
    y = first.y + height + GAP.row;
  }

  let vacancy: Box | undefined;
  if (allLevels.length === 0 && !omitted.includes('disk') && !picture.hasHiddenTables) {
    const start = hasLog && isWide ? first.y : y;
    y = Math.max(y, start + 2 * CARD.line + GAP.row);
    vacancy = { x: left, y: start, width, height: y - GAP.row - start };
  }

  const disk = closeZone(top);
  return { width: room.width, height: bottomOf(disk), memory, disk, isWide, cards, levels, vacancy, isCrowded };
}

/** Places the memtables, and the filters beside them if they fit there, or else in rows below. */
function memoryCards(
  request: Request,
  filters: readonly Place[],
  { isWide, left, count, cardWidth }: ReturnType<typeof columnsOf>,
) {
  const { picture, omitted, room } = request;
  const all = picture.immutable === undefined ? (['memtable'] as const) : (['memtable', 'immutable'] as const);
  const memtables = omitted.includes('memtable') ? [] : all;
  const x = isWide ? originX(true) + 70 : originX(false) + 36;
  const free = room.width - ZONE.padding - x;

  const filter = filterSize(omitted);
  const rest = free - filters.length * (filter.width + GAP.column);
  const shareOf = (width: number) => (width + GAP.column) / Math.max(1, memtables.length) - GAP.column;
  const isOneRow = isWide && shareOf(rest) >= WIDTH.passedMemtable;
  const width = isWide ? Math.min(WIDTH.memtable, shareOf(isOneRow ? rest : free)) : free;
  const { lines, isCut, ...size } = rowSize(
    request,
    memtables.map((place) => picture[place] ?? picture.log),
  );
  const height = isOneRow && filters.length > 0 ? Math.max(size.height, filter.height) : size.height;

  const cards = memtables.map((place, i): PlacedCard => {
    const [column, row] = isWide ? [i, 0] : [0, i];
    const corner = { x: x + column * (width + GAP.column), y: ZONE.padding + row * (height + GAP.row) };
    return { place, row, lines, box: { ...corner, width, height } };
  });

  // In rows of their own, the filters are in the columns of their tables. A narrow picture keeps a few in one row.
  const isSqueezed = !isWide && filters.length > count && filters.length <= MAX_UNASKED_FILTERS;
  const perRow = isSqueezed ? filters.length : count;
  const columnWidth = isSqueezed ? (room.width - ZONE.padding - left + GAP.column) / perRow - GAP.column : cardWidth;
  const last = cards.at(-1);
  const isBeside = last !== undefined && isOneRow;
  const top = last ? bottomOf(last.box) + GAP.row : ZONE.heading + 2 * CARD.line;
  for (const [i, place] of filters.entries()) {
    const row = Math.floor(i / perRow);
    const box = isBeside
      ? { ...last.box, x: rightOf(last.box) + GAP.column + i * (filter.width + GAP.column), width: filter.width }
      : {
          x: left + (i % perRow) * (columnWidth + GAP.column),
          y: top + row * (filter.height + GAP.row),
          width: columnWidth,
          height: filter.height,
        };
    cards.push({ place, row: isBeside ? 0 : (last?.row ?? -1) + 1 + row, lines: 0, box });
  }
  return { cards, isCut: isCut && last !== undefined };
}

function filterSize(omitted: readonly DiagramPart[]): Size {
  const height = CARD.frame + 2 * CARD.line + CARD.slot;
  if (omitted.includes('bloom')) return { width: WIDTH.filter, height };
  return { width: WIDTH.explainedFilter, height: height + CARD.bloom + CARD.line };
}

/** Returns the filters that the read asks, in its order, or those of all tables if there are few. */
function filtersToShow({ picture, headline, showsFilters }: Request, levels: readonly Level[], count: number) {
  const tables = levels.flatMap((level) => tablesToShow(level.tables, picture, headline, count));
  const isAsked = ({ table }: TableCard) => picture.read?.steps.some((step) => step.place === table && hasFilter(step));
  const hasAll = picture.read
    ? tables.length <= MAX_UNASKED_FILTERS && tables.some(isAsked)
    : showsFilters && picture.memtable !== undefined;
  const shown = tables.filter((table) => hasAll || isAsked(table));
  return shown.map(({ table }) => filterOf(table));
}

/** Returns the tables that the operation touched. If those are fewer than `count`, adds some near the selected key. */
function tablesToShow(
  tables: readonly TableCard[],
  { read, focus = '', compacted }: StoragePicture,
  headline: StorageHeadline,
  count: number,
): readonly TableCard[] {
  const searched = tables.filter(({ table }) => read?.steps.some(({ place }) => place === table));
  const written = tables.filter(({ table }) =>
    headline.kind === 'flushed' ? table === headline.table : headline.kind === 'compacted' && compacted.includes(table),
  );

  const reaching = tables.findIndex(({ level, largest }) => level === 0 || largest >= focus);
  const start = Math.max(0, Math.min(tables.length - count, (reaching < 0 ? tables.length : reaching) - 1));
  const ranked = new Set([...searched, ...written, ...tables.slice(start, start + count)]);
  const chosen = [...ranked].slice(0, Math.max(count, searched.length));
  return tables.filter((table) => chosen.includes(table));
}

/** Where a get or put enters the picture: just right of the zones' names. */
const originX = (isWide: boolean): number => (isWide ? 182 : 104);

/** Joins two cards through the gaps between the cards. REQUIRES: `from` is not below or right of `to` in its row. */
function route({ cards, isWide }: Arrangement, from: PlacedCard, to: PlacedCard): readonly Point[] {
  const a = from.box;
  const b = to.box;
  const topOf = (box: Box) => clamp(Math.max(centreOf(box).x, originX(isWide)), box.x, rightOf(box) - 8);

  if (from.row === to.row) {
    const y = a.y + Math.min(a.height, 120) / 2;
    const isNext = b.x - rightOf(a) < GAP.column + 1;
    const above = a.y - TURN_ABOVE;
    const start = rightOf(a) - 4;
    return isNext
      ? [
          { x: rightOf(a), y },
          { x: b.x, y },
        ]
      : [
          { x: start, y: a.y },
          { x: start, y: above },
          { x: topOf(b), y: above },
          { x: topOf(b), y: b.y },
        ];
  }

  const end = { x: topOf(b), y: b.y };
  const isAbove = end.x > a.x + 12 && end.x < rightOf(a) - 12;
  const start = { x: isAbove ? end.x : centreOf(a).x, y: bottomOf(a) };
  const below = start.y + TURN_BELOW;
  if (to.row === from.row + 1) return [start, { ...start, y: below }, { ...end, y: below }, end];

  // A way past the rows between them leads along their right edge.
  const passed = cards.filter(({ row, place }) => row > from.row && row < to.row && (place !== 'log' || !isWide));
  const edge = Math.max(...passed.map(({ box }) => rightOf(box))) + 6;
  const above = b.y - GAP.row + TURN_BELOW;
  return [start, { ...start, y: below }, { x: edge, y: below }, { x: edge, y: above }, { ...end, y: above }, end];
}

function arrowsOf(layout: Arrangement, { read }: StoragePicture, headline: StorageHeadline) {
  const cardsAt = (places: readonly Place[]) =>
    places.flatMap((wanted) => layout.cards.filter(({ place }) => place === wanted));
  const chain = (places: readonly Place[]) =>
    cardsAt(places).flatMap((to, i, all) => all.slice(i - 1, i).map((from) => route(layout, from, to)));

  const [memtable] = cardsAt(['memtable']);
  const origin = memtable && { x: originX(layout.isWide), y: memtable.box.y + 56 };
  const entering = memtable && origin ? [[origin, { ...origin, x: memtable.box.x }]] : [];
  const named = (text: string, arrows: readonly (readonly Point[])[]) => ({
    arrows,
    label: labelOn(layout, text, arrows[0] ?? []),
  });

  if (read !== undefined) {
    // A read goes from filter to filter, and down to the disk only where one says “maybe”.
    const arrows: (readonly Point[])[] = [...entering];
    const turns = entering.map(() => 1);
    let last: Place | undefined;
    for (const [i, step] of read.steps.entries()) {
      const { place, outcome } = step;
      const filter = typeof place === 'number' && hasFilter(step) ? filterOf(place) : undefined;
      const way = [last, filter, outcome === 'filtered' ? undefined : place].filter((each) => each !== undefined);
      for (const points of chain(way)) {
        arrows.push(points);
        turns.push(i + 1);
      }
      // A table without a filter is off the way too.
      if (filter !== undefined || typeof place !== 'number') last = filter ?? place;
    }
    const keyed = named('name' in headline ? `get “${headline.name}”` : '', arrows);
    const hasKey = memtable && layout.isWide && keyed.label && keyed.label.box.width <= WIDTH.label;
    return { ...(hasKey ? keyed : named(memtable ? 'get' : '', arrows)), turns };
  }

  switch (headline.kind) {
    case 'put': {
      const logged = cardsAt(['log']).flatMap(({ box }) => (origin ? [[origin, { ...origin, y: box.y }]] : []));
      return named('put', [...entering, ...logged]);
    }
    case 'replayed':
      return named(
        'replay',
        chain(['memtable', 'log']).map((points) => points.toReversed()),
      );
    case 'flushed':
      return named('flush', chain([cardsAt(['immutable']).length > 0 ? 'immutable' : 'memtable', headline.table]));
    default:
      return named('', []);
  }
}

/** Puts the text beside the longest part of an arrow that has room for it. */
function labelOn(layout: Arrangement, text: string, points: readonly Point[]): EngineLayout['label'] {
  const width = estimateWidth(text, FONT.large);
  const height = CARD.line;
  const middles = points.slice(1).map((to, i) => interpolatePoint(points[i] ?? to, to, 0.5));
  const candidates = middles.toReversed().flatMap(({ x, y }, i, { length }) => {
    const isLevel = points[length - 1 - i]?.y === y;
    const shifts = isLevel ? [0, -12, -32].map((dx) => [dx, -height / 2 - 5]) : [[width / 2 + 10, 0]];
    return shifts.map(([dx = 0, dy = 0]) => boxAround({ x: x + dx, y: y + dy }, width, height));
  });

  const taken = [...layout.cards, ...layout.levels].map(({ box }) => box);
  for (const [i, to] of points.slice(1).entries()) {
    const from = points[i] ?? to;
    taken.push(boxAround(interpolatePoint(from, to, 0.5), Math.abs(to.x - from.x) + 2, Math.abs(to.y - from.y) + 2));
  }

  const box = text === '' ? undefined : labelPlacer({ ...layout, x: 0, y: 0 }, taken)(candidates);
  return box && { text, box };
}
