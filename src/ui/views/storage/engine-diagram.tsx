// Draws one engine: the log and the memtables on top, and a row of SSTables for each level below them.

import { useContext } from 'react';
import type { LabTime, NodeId } from '../../../base/ids';
import type { DiagramPart } from '../../../course/parts';
import type { StorageView } from '../../../trace/views/views';
import { bytesText, countText } from '../../format/numbers';
import { MainDiagram, useHiddenParts } from '../../session/use-screen';
import { CompactionSummary, compactionLines } from './compaction-summary';
import { EngineCard, ROOMY_LINES } from './engine-card';
import type { EntryListProps } from './entry-list';
import { type Entry, isClientTombstone } from './read-steps';
import { clientKeyOfRecord } from './record-text';
import { allListedEntries, type Card, type Level, type StoragePicture, type TableCard } from './storage-picture';
import { isCompactionLatestChange } from './storage-text';
import { useEngineAnimation } from './use-engine-motion';

interface EngineDiagramProps {
  readonly node: NodeId;
  readonly at: LabTime;
  readonly storage: StorageView;
  readonly picture: StoragePicture;
  /** The width and height available to the whole view, in rem. */
  readonly room: { readonly width: number; readonly height: number };
  readonly onFollow: (key: string) => void;
}

interface Layout {
  readonly isWide: boolean;
  readonly isLarge: boolean;
  /** How many table cards fit side by side. */
  readonly columns: number;
  /** Lines of entries in a card; 0 for compact cards. */
  readonly lines: number;
  /** Layout settings that apply only in a lesson, where a few enlarged cards fill the diagram area. */
  readonly lesson?: { readonly rem: number; readonly listsTables: boolean; readonly topColumns: number };
}

type PartProps = Pick<EngineDiagramProps, 'storage' | 'picture' | 'onFollow'> & { readonly layout: Layout };

// Approximate sizes in em, used only to decide how many cards and lines fit.
const MIN_CARD_WIDTH = 18;
/**
 * Widths of a compact card. `preferred` fits the key range beside the title. Cards shrink towards `least` so that all
 * tables that a read searched fit in one row.
 */
const COMPACT_WIDTH = { preferred: 23, least: 13 };
const LINE = 1.4;
/** The height of the headline, captions, legend and buttons. */
const FRAME = 14.5;
const CARD = 5;
const BLOOM_STEP = 7;
const LARGE_BLOOM = 4.5;
const NOTE = 2;

function chooseCardLayout(
  { levels, read }: StoragePicture,
  room: EngineDiagramProps['room'],
  trailLines: number,
): Layout {
  const isWide = room.width >= 36;
  const isLarge = room.width >= 58 && room.height >= 40;
  const em = isLarge ? 0.875 : 0.75;
  if (!isWide) return { isWide, isLarge, columns: 1, lines: read ? 0 : 4 };
  const widest = Math.max(3, ...levels.map(({ tables }) => tables.length));
  const cardsPerRow = (cardWidth: number) => Math.min(widest, Math.floor((room.width / em - 11) / cardWidth));
  const columns = cardsPerRow(MIN_CARD_WIDTH);
  let rows = 1;
  let used = FRAME + CARD + trailLines * LINE + (read ? NOTE : 0);
  const searches = levels.map(
    ({ tables }) => tables.filter(({ table }) => read?.steps.some(({ place }) => place === table)).length,
  );
  for (const searched of searches) {
    const own = Math.max(1, Math.ceil(searched / columns));
    rows += own;
    used += own * (CARD + (searched > 0 ? BLOOM_STEP : read ? NOTE : 0));
  }
  const linesLeftAfter = (taken: number) => Math.floor((room.height / em - taken) / Math.max(2, rows) / LINE);
  if (!read || linesLeftAfter(used) >= 2) {
    const roomy = linesLeftAfter(used + LARGE_BLOOM * searches.filter((count) => count > 0).length);
    return { isWide, isLarge, columns, lines: Math.max(ROOMY_LINES - 1, Math.min(12, roomy)) };
  }
  // When space is short, show the tables that the read searched side by side, at the expense of the entry lists.
  const forSteps = Math.min(Math.max(2, ...searches), cardsPerRow(COMPACT_WIDTH.least));
  return { isWide, isLarge, columns: Math.max(forSteps, cardsPerRow(COMPACT_WIDTH.preferred)), lines: 0 };
}

/** Chooses the largest text size at which the lesson step's visible parts fit the available space. */
function chooseLessonCardLayout(
  picture: StoragePicture,
  room: EngineDiagramProps['room'],
  trailLines: number,
  hidden: readonly DiagramPart[],
): Layout {
  const { log, memtable, levels, read } = picture;
  const lines = hidden.includes('entries') ? 0 : 8;
  const entryLinesFor = (cards: readonly (Card | undefined)[]) =>
    Math.min(
      lines || 1,
      Math.max(...cards.map((card) => (card?.listing && 'entries' in card.listing ? card.listing.entries.length : 1))),
    );
  const top = [...(hidden.includes('log') ? [] : [log]), ...(hidden.includes('memtable') ? [] : [memtable])];
  const isWide = room.width >= 36;
  const columns = isWide ? Math.min(3, Math.max(1, ...levels.map(({ tables }) => tables.length))) : 1;
  const listsTables = !hidden.includes('table-entries') && (isWide || levels.every(({ tables }) => tables.length < 3));
  const topRows = levels.length > 0 && listsTables && (isWide || !read) ? Math.min(1, top.length) : top.length;
  let height =
    (topRows === 0 ? 0 : topRows * (CARD + LINE * entryLinesFor(top) + (read ? NOTE : 0))) + trailLines * LINE + 4;
  for (const { tables } of levels) {
    const isSearched = tables.some(({ table }) => read?.steps.some(({ place }) => place === table));
    const card =
      CARD +
      1 +
      (listsTables ? LINE * entryLinesFor(tables) : 0) +
      (isSearched ? BLOOM_STEP + LARGE_BLOOM + 2 : read ? NOTE : 0);
    height += card * (isWide ? 1 : tables.length);
  }
  const fitting = Math.min(isWide ? (room.width - 4) / (16 * Math.max(2, columns)) : 1, (room.height - 6) / height);
  const rem = Math.max(0.75, Math.min(1.6, fitting));
  return {
    isWide,
    isLarge: true,
    columns,
    lines: isWide ? lines : Math.min(lines, 5),
    lesson: { rem, listsTables, topColumns: topRows === 1 ? top.length : 1 },
  };
}

export function EngineDiagram({ node, at, storage, picture, room, onFollow }: EngineDiagramProps) {
  const ref = useEngineAnimation(node, at, picture);
  const merge = isCompactionLatestChange(storage) && picture.read === undefined ? storage.lastMerge : undefined;
  const hidden = useHiddenParts();
  const isMainDiagram = useContext(MainDiagram);
  const trailLines = merge === undefined ? 0 : compactionLines(merge);
  const layout = isMainDiagram
    ? chooseLessonCardLayout(picture, room, trailLines, hidden)
    : chooseCardLayout(picture, room, trailLines);

  const hasLog = !hidden.includes('log');
  const hasMemory = !hidden.includes('memtable');
  const topColumns = layout.lesson?.topColumns ?? (layout.isWide ? 3 : 1);
  const parts = { storage, picture, layout, onFollow };
  const { levels, read } = picture;
  const trailBefore = merge && (levels.find(({ level }) => level >= merge.outputLevel) ?? levels.at(-1));
  // In one column, put the log last so that it does not come between the steps of a read.
  const isLogLast = !layout.isWide && read !== undefined;

  return (
    <div
      ref={ref}
      className={`relative flex flex-col gap-2 leading-[1.4] ${layout.isLarge ? 'text-sm' : 'text-xs'}`}
      style={layout.lesson && { fontSize: `${layout.lesson.rem}rem` }}
    >
      <div className="grid gap-2 empty:hidden" style={{ gridTemplateColumns: `repeat(${topColumns}, minmax(0, 1fr))` }}>
        {hasLog && !isLogLast && <LogCard {...parts} />}
        {hasMemory && <Memtables {...parts} />}
      </div>
      <div data-part="disk" className="flex flex-col gap-2 rounded-xl bg-raised p-2 pt-1">
        <p className={`text-ink-2 ${isMainDiagram ? '' : '-mb-1'}`}>
          <strong className="font-semibold text-ink">Disk</strong>
          {levels.length === 0 ? (
            ' · no SSTables yet'
          ) : (
            <span data-part="legend"> · SSTables are sorted by record type, then key, and never modified</span>
          )}
          {isMainDiagram &&
            read?.steps.some(({ bloom }) => bloom) &&
            ' · a read checks cached copies of the Bloom filters'}
        </p>
        {levels.map((level) => (
          <div key={level.level} className="flex flex-col gap-2">
            {merge && level === trailBefore && <CompactionSummary node={node} merge={merge} />}
            <LevelRow level={level} {...parts} />
          </div>
        ))}
      </div>
      {hasLog && isLogLast && <LogCard {...parts} />}
      <Legend picture={picture} isCompact={layout.lines === 0} />
    </div>
  );
}

function entryListProps(
  { picture: { focus, read }, layout, onFollow }: PartProps,
  card: Card,
  place: string | number,
): EntryListProps {
  const isFound = read?.steps.some((step) => step.place === place && step.outcome === 'found') === true;
  const lines = typeof place === 'number' && layout.lesson?.listsTables === false ? 0 : layout.lines;
  return { listing: card.listing, lines, focus, isFound, onFollow };
}

function LogCard(props: PartProps) {
  const { log, read } = props.picture;
  const list = entryListProps(props, log, 'log');
  return (
    <div className="grid min-w-0 grid-cols-1 grid-rows-[auto_1fr] gap-1 rounded-xl bg-raised p-2 pt-1">
      <p className="text-ink-2">
        <strong className="font-semibold text-ink">Disk</strong> · in arrival order
      </p>
      <EngineCard
        card={log}
        place="log"
        tag={props.picture.memtable === undefined ? 'survived the crash' : undefined}
        read={undefined}
        list={{ ...list, lines: list.lines + (read ? 2 : 0), isLog: true }}
      />
    </div>
  );
}

/** The keys that were in memory at a crash, which are those of the log. */
function ErasedKeys({ log: { listing } }: { readonly log: Card }) {
  const entries = listing !== undefined && 'entries' in listing ? listing.entries : [];
  const keys = new Set(entries.flatMap(({ key }) => clientKeyOfRecord(key) ?? []));
  return <s className="truncate text-center font-mono text-bad">{[...keys].sort().join(', ')}</s>;
}

function Memtables(props: PartProps) {
  const { memtable, immutable, read } = props.picture;
  const { lesson } = props.layout;
  const isWide = props.layout.isWide && lesson === undefined;

  return (
    <div
      className={`flex min-w-0 flex-col gap-1 rounded-xl border border-dashed border-accent bg-accent/5 p-2 pt-1 ${isWide ? 'col-span-2' : ''}`}
    >
      <p className="text-ink-2">
        <strong className="font-semibold text-ink">Memory</strong> · sorted, lost in a crash
      </p>
      <div className={`grid grow gap-2 ${isWide ? 'grid-cols-2' : 'grid-cols-1'}`}>
        {memtable === undefined ? (
          <div
            data-place="memtable"
            className="relative flex min-h-[5em] flex-col rounded-lg border border-dashed border-bad px-2 py-1"
          >
            <h3 className="text-[1.08em] font-semibold">Memtable</h3>
            {lesson !== undefined && <ErasedKeys log={props.picture.log} />}
            <p className="m-auto font-medium text-bad">Empty: erased by the crash</p>
          </div>
        ) : (
          <EngineCard
            card={memtable}
            place="memtable"
            read={read}
            tag={props.storage.isReplayed && !read ? 'refilled from the log' : undefined}
            list={entryListProps(props, memtable, 'memtable')}
          >
            <RangeBar span={[0, memtable.share]} />
          </EngineCard>
        )}
        {immutable !== undefined ? (
          <EngineCard
            card={immutable}
            place="immutable"
            read={read}
            passedOver="Not needed"
            tag="awaits flush"
            list={entryListProps(props, immutable, 'immutable')}
          >
            <RangeBar span={[0, 1]} />
          </EngineCard>
        ) : (
          isWide && <Placeholder text="↓ A full memtable waits here to be flushed" />
        )}
      </div>
    </div>
  );
}

const Placeholder = ({ text }: { readonly text: string }) => (
  <p className="grid place-items-center rounded-lg border border-dashed border-line-strong px-4 py-2 text-center text-ink-2">
    {text}
  </p>
);

function LevelRow({ level: { level, tables }, ...props }: PartProps & { readonly level: Level }) {
  const { columns, lesson } = props.layout;
  const isWide = props.layout.isWide && lesson === undefined;
  const shown = selectTablesToShow(tables, props.picture, props.layout.isWide ? columns : props.picture.read ? 0 : 3);
  const omitted = tables.length - shown.length;
  const bytes = tables.reduce((sum, table) => sum + table.bytes, 0);
  return (
    <div data-level={level} data-part={`level:${level}`} className={`flex gap-x-2 gap-y-1 ${isWide ? '' : 'flex-col'}`}>
      <p
        hidden={lesson !== undefined && props.picture.levels.length === 1 && omitted === 0}
        className={`flex shrink-0 gap-x-2 text-ink-2 ${isWide ? 'w-[5.5em] flex-col justify-center' : 'flex-wrap'}`}
      >
        <strong className="font-semibold text-ink">Level {level}</strong>
        <span>
          {omitted > 0 && shown.length > 0
            ? `${shown.length} of ${tables.length} shown`
            : countText(tables.length, 'table')}
        </span>
        <span>{bytesText(bytes)}</span>
        {shown.length === 0 && (
          <em>{tables.some(({ coversKey }) => coversKey) ? 'not needed' : 'key outside their ranges'}</em>
        )}
      </p>
      <div
        className={`grid min-w-0 grow empty:hidden ${lesson ? 'gap-3.5' : 'gap-2'}`}
        style={{ gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))` }}
      >
        {shown.map((table) => (
          <SSTableCard key={table.table} table={table} {...props} />
        ))}
      </div>
    </div>
  );
}

/** Returns every table that the read searched. If those are fewer than `count`, adds tables near the selected key. */
function selectTablesToShow(
  tables: readonly TableCard[],
  { read, focus = '' }: StoragePicture,
  count: number,
): TableCard[] {
  const searched = tables.filter(({ table }) => read?.steps.some(({ place }) => place === table));
  const reaching = tables.findIndex(({ level, largest }) => level === 0 || largest >= focus);
  const start = Math.max(0, Math.min(tables.length - count, (reaching < 0 ? tables.length : reaching) - 1));
  const kept = new Set([...searched, ...tables.slice(start, start + count)]);
  const chosen = [...kept].slice(0, Math.max(count, searched.length));
  return tables.filter((table) => chosen.includes(table));
}

function SSTableCard({ table: card, ...props }: PartProps & { readonly table: TableCard }) {
  const { read, keyAt } = props.picture;
  const { table, smallest, largest, span } = card;
  return (
    <EngineCard
      card={card}
      place={table}
      read={read}
      passedOver={card.coversKey ? 'Not needed: the read ended earlier' : 'Skipped: the key is outside its range'}
      range={[smallest, largest]}
      isFeatured={props.layout.lesson !== undefined && (props.layout.isWide || props.picture.read?.steps.length === 2)}
      list={entryListProps(props, card, table)}
      tag={read ? undefined : recentChangeTag(props.storage, card)}
    >
      <div data-part="range">
        <RangeBar span={span} marker={keyAt} />
      </div>
    </EngineCard>
  );
}

function recentChangeTag(storage: StorageView, { table, level }: TableCard): string | undefined {
  if (storage.merging?.inputs.some((input) => input.table === table)) return 'compacting';
  if (isCompactionLatestChange(storage)) {
    if (!storage.lastMerge?.outputs.includes(table)) return undefined;
    return level === storage.lastMerge.outputLevel ? 'compacted' : 'then moved down';
  }
  return storage.lastFlush?.table === table ? 'latest flush' : undefined;
}

/** Draws a bar that shows either where the read's key lies in a table's key range, or how full a memtable is. */
function RangeBar({
  span: [from, to],
  marker,
}: {
  readonly span: readonly [number, number];
  readonly marker?: number | undefined;
}) {
  return (
    <div aria-hidden className="relative mx-2 mt-0.5 mb-1 h-1 shrink-0 rounded-full bg-line">
      <div
        className="absolute h-full min-w-0.5 rounded-full bg-accent/60"
        style={{ left: `${100 * from}%`, width: `${100 * (to - from)}%` }}
      />
      {marker !== undefined && (
        <div className="absolute -top-0.5 -ml-1 size-2 rounded-full bg-ink" style={{ left: `${100 * marker}%` }} />
      )}
    </div>
  );
}

const TERMS: readonly (readonly [term: string, meaning: string, applies: (entry: Entry) => boolean])[] = [
  [
    'Shadowed',
    'a newer entry of the key exists, so reads ignore this one. Compaction drops it from an SSTable; a log is discarded after its flush.',
    ({ isShadowed }) => isShadowed === true,
  ],
  ['Client tombstone', 'a client’s delete, stored and replicated like any other version.', isClientTombstone],
  [
    'Engine tombstone',
    'this node removed the record; it hides older entries until compaction.',
    ({ value }) => value === undefined,
  ],
];

function Legend({ picture, isCompact }: { readonly picture: StoragePicture; readonly isCompact: boolean }) {
  const { levels, read } = picture;
  const entries = allListedEntries(picture).filter(
    ({ key, isShadowed }) => !isCompact || (key === read?.key && !isShadowed),
  );
  const terms = TERMS.filter(([, , applies]) => entries.some(applies));
  return (
    <p data-part="legend" className="flex flex-wrap gap-x-4 text-ink-2 empty:hidden">
      {read && levels.length > 0 && (
        <span>
          Bar: the table’s key range. Dot: the key. Grid: the Bloom filter of the one block that can hold the key, with
          the tested bits marked.
        </span>
      )}
      {terms.map(([term, meaning]) => (
        <span key={term}>
          <strong className="font-medium text-ink">{term}</strong>: {meaning}
        </span>
      ))}
    </p>
  );
}
