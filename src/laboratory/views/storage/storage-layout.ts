// Lays out one engine: memory above disk, and the log beside a row of SSTables for each level.

import { isClientTombstone, type ReadStep } from '#simulator/trace/headlines/read-steps.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { Size } from '../../browser/use-size';
import type { DiagramPart } from '../../guidance/parts';
import type { Box } from '../picture/geometry/label-placement';
import { clamp } from '../picture/geometry/ring-geometry';
import { bottomOf, type PictureLayout, rightOf } from '../picture/picture-layout';
import { type Card, entriesOf, type Level, type StoragePicture, type TableCard } from './storage-picture';

/** A table's Bloom filter is a card of its own, because the engine keeps it in memory. */
export type Place = ReadStep['place'] | 'log' | `filter ${number}`;

export const filterOf = (table: number): Place => `filter ${table}`;

/** Whether the step asked a table's Bloom filter. */
export const hasFilter = ({ place, outcome }: ReadStep): boolean =>
  typeof place === 'number' && (outcome === 'filtered' || outcome === 'false-positive' || outcome === 'found');

/** The cells in which a card lists its entries. */
export interface Grid {
  readonly lines: number;
  readonly columns: number;
}

export interface PlacedCard extends Grid {
  readonly place: Place;
  readonly box: Box;
  /** Counted from the top. The log beside the levels is in the first of their rows. */
  readonly row: number;
}

/** The place of an SSTable to come: the first, the second, a compaction's output, or a flush above older levels. */
export interface Vacancy {
  readonly awaits: 'first' | 'second' | 'merged' | 'next';
  readonly box: Box;
}

export interface EngineLayout extends PictureLayout {
  readonly memory: Box | undefined;
  readonly disk: Box | undefined;
  /** A narrow picture has the zones' names above their cards, and the log below the tables. */
  readonly isWide: boolean;
  readonly cards: readonly PlacedCard[];
  readonly vacancies: readonly Vacancy[];
}

export interface LayoutOptions {
  /** Whether the tables' Bloom filters are drawn even without a read. */
  readonly showsFilters?: boolean;
  /** The zones fill the room and keep their sizes, whatever they hold. A lesson's are only as large as their contents. */
  readonly isSteady?: boolean;
}

/** The heights of a card's parts. A memtable's title has room for a button. */
export const CARD = { frame: 6, title: 28, tallTitle: 36, line: 21, row: 28, slot: 34, range: 10, bloom: 60 } as const;
/** A narrower table has its key range below its title, and needs two lines for a read's verdict. */
export const ROOMY_WIDTH = 370;
const WIDTH = {
  wide: 660,
  log: 190,
  /** Of a card, and of a cell in its grid. */
  least: 150,
  /** Of a cell that has room for a note beside its key and value. */
  noted: 250,
  filter: 140,
  explainedFilter: 215,
  passedMemtable: 250,
} as const;
const MAX_UNASKED_FILTERS = 3;
/** Four tables of level 0 start a compaction. So many are drawn even if they need several rows. */
const MAX_MERGED_TABLES = 4;
const ZONE = { padding: 8, gap: 6, heading: 30, buttonHeading: 38 } as const;
export const GAP = { column: 22, row: 20 } as const;
/** `enough` lines show that a new SSTable is sorted. */
const LINES = { least: 2, enough: 5, most: 10 } as const;
/** A steady memtable has one line for each of these heights that the room reaches. */
const STEADY_ROOMS = [0, 300, 520] as const;
const VACANCY = { least: 48, most: 150 } as const;

export function layOutEngine(
  picture: StoragePicture,
  headline: StorageHeadline,
  omitted: readonly DiagramPart[],
  room: Size,
  options: LayoutOptions = {},
): EngineLayout {
  // A narrow picture scrolls anyway, so fewer lines would gain nothing.
  const least = options.isSteady && room.width < WIDTH.wide ? LINES.enough - 1 : LINES.least;
  const attempt = (lines: number, deeperLines: number) =>
    arrange({ picture, headline, omitted, room, ...options, lines, deeperLines });

  // The deeper levels give way first. They have fewer tables side by side, and so more columns.
  for (let lines = LINES.most; lines >= least; lines--) {
    for (const deeperLines of [lines, Math.ceil(lines / 2), Math.max(1, Math.ceil(lines / 3))]) {
      const layout = attempt(lines, deeperLines);
      if (layout.height <= room.height + 0.5) return layout;
    }
  }
  return attempt(least, least);
}

interface Request extends LayoutOptions {
  readonly picture: StoragePicture;
  readonly headline: StorageHeadline;
  readonly omitted: readonly DiagramPart[];
  readonly room: Size;
  /** The most lines of entries in a card, and in one below the first level. */
  readonly lines: number;
  readonly deeperLines: number;
}

/** Whether the card lists its entries. Otherwise it has only that of the key in question. */
export const listsEntries = (card: Card | TableCard | undefined, omitted: readonly DiagramPart[]): boolean =>
  (card !== undefined && 'role' in card) ||
  !(omitted.includes('entries') || (card !== undefined && 'table' in card && omitted.includes('table-entries')));

/** Returns the area of the tables, and how many fit side by side. */
function columnsOf({ picture, omitted, room }: Request) {
  const isWide = room.width >= WIDTH.wide;
  const isLogAlone = omitted.includes('disk');
  const left = ZONE.padding + (isWide && !omitted.includes('log') && !isLogAlone ? WIDTH.log + ZONE.gap : 0);
  const width = room.width - ZONE.padding - left - (isWide ? 0 : 4);

  const least = !isWide && picture.merge ? WIDTH.noted : WIDTH.least + (isWide ? 20 : 0);
  const count = Math.max(1, Math.floor((width + GAP.column) / (least + GAP.column)));
  return { isWide, left, width, count };
}

type Columns = ReturnType<typeof columnsOf>;

const widthOfEach = (count: number, width: number): number => (width + GAP.column) / count - GAP.column;

/** Returns the grid that the fullest of these cards needs, with as few columns as possible. */
function gridOf({ omitted, lines, room, picture }: Request, cards: readonly (Card | undefined)[], width: number) {
  if (!listsEntries(cards[0], omitted)) return { lines: 1, columns: 1, isCut: false };

  const longest = Math.max(1, ...cards.map((card) => entriesOf(card).length + Number(isPartial(card))));
  const wide = cards.flatMap(entriesOf).some(isClientTombstone) ? ROOMY_WIDTH : WIDTH.noted;
  const most = Math.max(1, Math.floor(width / (room.width < WIDTH.wide && !picture.merge ? WIDTH.least + 20 : wide)));
  const columns = Math.min(most, Math.ceil(longest / lines));
  const listed = Math.min(lines, Math.ceil(longest / columns));
  return { lines: listed, columns, isCut: listed * columns < Math.min(longest, LINES.enough) };
}

const isPartial = (card: Card | undefined): boolean =>
  card?.listing !== undefined && 'entries' in card.listing && (card.listing.hasEarlier || card.listing.hasLater);

/** The lines in which a table says what a read did there. */
export const verdictLines = (width: number, omitted: readonly DiagramPart[]): number =>
  (width < ROOMY_WIDTH ? 2 : 1) + Number(width < WIDTH.noted || !omitted.includes('bloom'));

function tableHeight({ picture: { read, merge }, omitted }: Request, width: number, lines: number): number {
  const parts = [
    CARD.frame + CARD.title + lines * CARD.row,
    width < ROOMY_WIDTH && !merge ? CARD.line : 0,
    omitted.includes('range') || merge ? 0 : CARD.range,
    read === undefined ? 0 : verdictLines(width, omitted) * CARD.line + 4,
  ];
  return parts.reduce((sum, part) => sum + part);
}

function arrange(request: Request): EngineLayout {
  const { picture, omitted, room, isSteady } = request;
  const columns = columnsOf(request);
  const { isWide } = columns;
  const levels = omitted.includes('disk') ? [] : picture.levels;

  const filters = omitted.includes('filter') ? [] : filtersToShow(request, levels, columns.count);
  const inMemory = memoryCards(request, filters, columns);
  const memoryHeight = Math.max(...inMemory.cards.map(({ box }) => bottomOf(box))) + ZONE.padding;
  const memory = inMemory.cards.length > 0 ? { x: 0, y: 0, width: room.width, height: memoryHeight } : undefined;
  const top = memory ? memory.height + ZONE.gap : 0;
  if (omitted.includes('log') && omitted.includes('disk')) {
    const { cards, isCut: isCrowded } = inMemory;
    return { ...room, height: top, memory, disk: undefined, isWide, cards, vacancies: [], isCrowded };
  }

  const row = Math.max(-1, ...inMemory.cards.map((card) => card.row)) + 1;
  const start = { y: top + (isSteady ? ZONE.buttonHeading : ZONE.heading), row };
  const onDisk = tableCards(request, levels, columns, start);
  const log = omitted.includes('log') ? undefined : logCard(request, columns, start, onDisk);

  const cards = [...inMemory.cards, ...onDisk.cards, ...(log ? [log] : [])];
  const height = Math.max(onDisk.bottom, log ? bottomOf(log.box) : 0) + ZONE.padding;
  const disk = { x: 0, y: top, width: room.width, height: height - top };
  const isCrowded = inMemory.isCut || onDisk.isCut;
  return { width: room.width, height, memory, disk, isWide, cards, vacancies: onDisk.vacancies, isCrowded };
}

/** Where the disk's cards begin. */
interface Start {
  readonly y: number;
  readonly row: number;
}

function tableCards(request: Request, levels: readonly Level[], { isWide, left, width, count }: Columns, start: Start) {
  const { picture, headline, omitted, room, isSteady } = request;
  const rows = levels.flatMap(({ level, tables }, depth) => {
    const shown = tablesToShow(tables, picture, headline, picture.merge ? Math.max(count, MAX_MERGED_TABLES) : count);
    // A lone table of level 0 leaves room for the next. In a lesson, no table is wider than that.
    const isHalf = isWide && (!isSteady || (level === 0 && !picture.merge));
    const cardWidth = widthOfEach(clamp(shown.length, isHalf ? 2 : 1, count), width);
    return Array.from({ length: Math.ceil(shown.length / count) }, (_, i) => {
      const members = shown.slice(i * count, (i + 1) * count);
      const grid = gridOf(depth === 0 ? request : { ...request, lines: request.deeperLines }, members, cardWidth);
      const isCut = grid.isCut || (isWide && shown.length < Math.min(tables.length, MAX_MERGED_TABLES));
      return { members, cardWidth, ...grid, isCut, height: tableHeight(request, cardWidth, grid.lines) };
    });
  });

  const needed = rows.reduce((sum, { height }) => sum + height + GAP.row, -GAP.row);
  const floor = isSteady && isWide ? room.height - ZONE.padding : 0;
  const spare = Math.max(0, floor - start.y - needed);
  const awaits = awaitedTable(request, levels);
  const hasVacancy = awaits !== undefined && spare - GAP.row >= VACANCY.least;
  const vacancyHeight = hasVacancy ? Math.min(VACANCY.most, spare - GAP.row, (floor - start.y - GAP.row) / 2) : 0;
  const stretch = (spare - (hasVacancy ? vacancyHeight + GAP.row : 0)) / rows.length;

  const vacancies: Vacancy[] = [];
  const cards: PlacedCard[] = [];
  let { y } = start;
  const addVacancy = (awaited: Vacancy['awaits'], height: number) => {
    vacancies.push({ awaits: awaited, box: { x: left, y, width, height } });
    y += height + GAP.row;
  };

  if (rows.length === 0 && !omitted.includes('disk') && !picture.hasHiddenTables)
    addVacancy('first', Math.max(floor - y, 3 * CARD.line));
  if (hasVacancy && awaits === 'next') addVacancy(awaits, vacancyHeight);
  for (const [i, { members, cardWidth, lines, columns, ...row }] of rows.entries()) {
    const height = row.height + stretch;
    const boxAt = (column: number) => ({ x: left + column * (cardWidth + GAP.column), y, width: cardWidth, height });
    for (const [column, { table }] of members.entries())
      cards.push({ place: table, row: start.row + i, lines, columns, box: boxAt(column) });
    if (isSteady && members.length === 1 && cardWidth < width && i === 0)
      vacancies.push({ awaits: 'second', box: boxAt(1) });
    y += height + GAP.row;
  }
  if (hasVacancy && awaits === 'merged') addVacancy(awaits, vacancyHeight);

  return { cards, vacancies, bottom: y - GAP.row, rows: rows.length, isCut: rows.some(({ isCut }) => isCut) };
}

/** The empty row that keeps a table in its place: level 0 is at the top, and a compaction's output at the bottom. */
function awaitedTable({ isSteady, picture }: Request, levels: readonly Level[]): 'merged' | 'next' | undefined {
  if (!isSteady || picture.merge || levels.length === 0) return undefined;
  if (levels[0]?.level !== 0) return 'next';
  return levels.length === 1 ? 'merged' : undefined;
}

function logCard(request: Request, columns: Columns, start: Start, tables: ReturnType<typeof tableCards>): PlacedCard {
  const { picture, omitted, isSteady } = request;
  const { isWide, left, width } = columns;
  const frame = CARD.frame + CARD.title + CARD.line;
  const needed = gridOf(request, [picture.log], 0).lines;

  if (!isWide || omitted.includes('disk')) {
    const y = Math.max(start.y, tables.bottom + GAP.row);
    const box = { x: left, y, width: isWide ? width / 2 : width, height: frame + needed * CARD.row };
    return { place: 'log', row: start.row + tables.rows + tables.vacancies.length, lines: needed, columns: 1, box };
  }

  const least = isSteady || tables.cards.length > 0 ? LINES.least : needed;
  const height = Math.max(tables.bottom - start.y, frame + least * CARD.row);
  const lines = listsEntries(picture.log, omitted) ? Math.floor((height - frame) / CARD.row) : 1;
  return {
    place: 'log',
    row: start.row,
    lines,
    columns: 1,
    box: { x: ZONE.padding, y: start.y, width: WIDTH.log, height },
  };
}

/** Places the memtables, and the filters beside them if they fit there, or else in rows below. */
function memoryCards(
  request: Request,
  filters: readonly Place[],
  { isWide, left, width: tablesWidth, count }: Columns,
) {
  const { picture, omitted, room, isSteady } = request;
  const all = picture.immutable === undefined ? (['memtable'] as const) : (['memtable', 'immutable'] as const);
  const memtables = omitted.includes('memtable') ? [] : all;
  const x = ZONE.padding + (isWide ? WIDTH.log + ZONE.gap : 0);
  const y = isWide ? ZONE.padding : ZONE.heading;
  const free = isWide ? room.width - ZONE.padding - x : tablesWidth;

  const filter = filterSize(omitted);
  const rest = free - filters.length * (filter.width + GAP.column);
  const shareOf = (width: number) => widthOfEach(Math.max(1, memtables.length), width);
  const isOneRow = isWide && shareOf(rest) >= WIDTH.passedMemtable;
  const most = isSteady ? free : free / 2;
  const width = isWide ? Math.min(most, shareOf(isOneRow ? rest : free)) : free;

  const lines = isSteady ? STEADY_ROOMS.filter((height) => room.height >= height).length : request.lines;
  const contents = memtables.map((place) => picture[place] ?? picture.log);
  const { isCut, ...fitting } = gridOf({ ...request, lines }, contents, width);
  const grid = isSteady ? { ...fitting, lines } : fitting;
  const needed = CARD.frame + CARD.tallTitle + grid.lines * CARD.row;
  const height = isOneRow && filters.length > 0 ? Math.max(needed, filter.height) : needed;

  const cards = memtables.map((place, i): PlacedCard => {
    const [column, row] = isWide ? [i, 0] : [0, i];
    const corner = { x: x + column * (width + GAP.column), y: y + row * (height + GAP.row) };
    return { place, row, ...grid, box: { ...corner, width, height } };
  });

  // In rows of their own, the filters are in the columns of their tables. A narrow picture keeps a few in one row.
  const isSqueezed = !isWide && filters.length <= MAX_UNASKED_FILTERS;
  const perRow = isSqueezed ? Math.max(2, filters.length) : clamp(filters.length, Math.min(2, count), count);
  const columnWidth = widthOfEach(perRow, tablesWidth);
  const last = cards.at(-1);
  const isBeside = last !== undefined && isOneRow;
  const top = last ? bottomOf(last.box) + GAP.row : ZONE.heading + (isWide ? CARD.line : 0);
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
    cards.push({ place, row: isBeside ? 0 : (last?.row ?? -1) + 1 + row, lines: 0, columns: 1, box });
  }
  return { cards, isCut: isCut && !isSteady && last !== undefined };
}

function filterSize(omitted: readonly DiagramPart[]): Size {
  const height = CARD.frame + 6 + 2 * CARD.line + CARD.slot;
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

/** Returns the tables that the operation touched. If those are fewer than `count`, adds those with the user's keys, and some near the selected key. */
function tablesToShow(
  tables: readonly TableCard[],
  { read, focus = '', compacted, pinned = [] }: StoragePicture,
  headline: StorageHeadline,
  count: number,
): readonly TableCard[] {
  const searched = tables.filter(({ table }) => read?.steps.some(({ place }) => place === table));
  const written = tables.filter(({ table }) =>
    headline.kind === 'flushed' ? table === headline.table : headline.kind === 'compacted' && compacted.includes(table),
  );

  const holding = (keys: readonly string[]) =>
    tables.filter((table) => entriesOf(table).some(({ key }) => keys.includes(key)));

  const reaching = tables.findIndex(({ level, largest }) => level === 0 || largest >= focus);
  const start = Math.max(0, Math.min(tables.length - count, (reaching < 0 ? tables.length : reaching) - 1));
  const ranked = new Set([
    ...searched,
    ...holding([focus]),
    ...written,
    ...holding(pinned),
    ...tables.slice(start, start + count),
  ]);
  const chosen = [...ranked].slice(0, Math.max(count, searched.length));
  return tables.filter((table) => chosen.includes(table));
}
