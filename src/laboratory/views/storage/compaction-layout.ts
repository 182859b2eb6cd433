// Lays out a compaction: its inputs side by side, above one card into which their entries move in key order.
import type { Size } from '../../browser/use-size';
import type { Box } from '../picture/geometry/label-placement';
import { clamp } from '../picture/geometry/ring-geometry';
import { bottomOf, type PictureLayout } from '../picture/picture-layout';
import type { MergedKey } from './compaction-excerpt';

export interface CompactionLayout extends PictureLayout {
  /** By table. */
  readonly inputs: ReadonlyMap<number, Box>;
  readonly output: Box;
  /** The entries' places in the inputs and in the output, by sequence number. */
  readonly before: ReadonlyMap<number, Box>;
  readonly after: ReadonlyMap<number, Box>;
}

const PADDING = 10;
const GAP = { card: 12, entry: 4, merge: 40 };
/** The heights of the disk's name, a card's title, an entry, and the line that counts the other entries. */
const HEIGHT = { heading: 32, title: 32, entry: 32, count: 26 };
const WIDTH = { card: 150, entry: 132, widestEntry: 220 };

/** Returns the boxes of a grid that starts at the corner of `area` and is as wide as it. */
function grid(area: Omit<Box, 'height'>, columns: number, height: number, gap: number) {
  const width = (area.width + gap) / columns - gap;
  return (i: number): Box => ({
    x: area.x + (i % columns) * (width + gap),
    y: area.y + Math.floor(i / columns) * (height + gap),
    width,
    height,
  });
}

/** `tables` are the inputs, in the order in which they are drawn. */
export function layOutCompaction(tables: readonly number[], keys: readonly MergedKey[], room: Size): CompactionLayout {
  const all = keys.flatMap(({ entries }) => entries);
  const entriesIn = (table: number) => all.filter((each) => each.table === table);
  const cardHeight = (lines: number) => HEIGHT.title + lines * (HEIGHT.entry + GAP.entry) + HEIGHT.count;
  const inside = ({ x, y, width }: Omit<Box, 'height'>) => ({ x: x + 8, y: y + HEIGHT.title, width: width - 16 });

  const area = { x: PADDING, y: HEIGHT.heading, width: room.width - 2 * PADDING };
  const columns = clamp(Math.floor((area.width + GAP.card) / (WIDTH.card + GAP.card)), 1, tables.length);
  const cardAt = grid(
    area,
    columns,
    cardHeight(Math.max(0, ...tables.map((table) => entriesIn(table).length))),
    GAP.card,
  );
  const inputs = new Map(tables.map((table, i) => [table, cardAt(i)]));
  const before = [...inputs].flatMap(([table, box]) => {
    const entryAt = grid(inside(box), 1, HEIGHT.entry, GAP.entry);
    return entriesIn(table).map(({ entry }, i) => [entry.sequence, entryAt(i)] as const);
  });

  const kept = all.filter(({ isKept }) => isKept);
  const below = { ...area, y: bottomOf(cardAt(tables.length - 1)) + GAP.merge };
  const most = Math.floor(inside(below).width / WIDTH.entry);
  const perRow = clamp(kept.length, Math.min(most, Math.ceil(below.width / WIDTH.widestEntry)), most);
  const keptAt = grid(inside(below), perRow, HEIGHT.entry, GAP.entry);
  const output = { ...below, height: cardHeight(Math.ceil(kept.length / perRow)) };

  return {
    width: room.width,
    height: bottomOf(output) + PADDING,
    inputs,
    output,
    before: new Map(before),
    after: new Map(kept.map(({ entry }, i) => [entry.sequence, keptAt(i)])),
  };
}
