// Turns the grid of a key's versions into boxes and edges that fill the room, and lines up the cells of their clocks.

import type { VersionNode } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import type { Box } from '../picture/geometry/label-placement';
import { clamp, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, estimateWidth, FONT, type PictureLayout } from '../picture/picture-layout';
import { layoutVersionsThatFit, MAX_VERSIONS, type ShownGraph, tileVersions } from './version-layout';

export interface GraphRequest {
  /** Oldest first. */
  readonly versions: readonly VersionNode[];
  readonly siblings: readonly VersionNode[];
  /** These are always shown. */
  readonly compared: readonly VersionNode[];
  /** `tiles` has no edges, and `whole` ignores the room. */
  readonly extent: 'fitting' | 'whole' | 'tiles';
  readonly hasMergeBox: boolean;
  /** Whether to keep room between two compared siblings for the signs that compare their clocks. */
  readonly hasSigns: boolean;
  /** Set if timestamps decide, so that only a title stands between the two. */
  readonly hasTimestamp?: boolean;
  /** Whether the clocks are left out, drawn whole, or drawn as a context and a dot. */
  readonly clocks: 'none' | 'whole' | 'split';
  /** The small lines of a box, such as its timestamp. */
  readonly extraLines: number;
  /** The number of fields, if the values are objects. */
  readonly fields: number;
  /** The width that the longest value would like. */
  readonly valueWidth: number;
}

/** The columns of every clock in the graph. */
export interface ClockColumns {
  readonly actors: readonly string[];
  /** Whether other actors had no room. */
  readonly isPartial: boolean;
  readonly fontSize: number;
  /** The width of the label before the cells, such as “vector clock”, or 0 if it has no room. */
  readonly labelWidth: number;
}

export interface Edge {
  readonly child: string;
  readonly d: string;
  /** The last, straight part. */
  readonly end: readonly Point[];
}

export interface GraphLayout extends PictureLayout {
  readonly versions: readonly VersionNode[];
  /** By version id, or `MERGE`. */
  readonly boxes: ReadonlyMap<string, Box>;
  readonly edges: readonly Edge[];
  readonly columns: ClockColumns;
  /** The lines that a box has for an object's fields. With 0, the value has one line. */
  readonly fieldLines: number;
  readonly signs: Box | undefined;
  /** Whether time runs to the right instead of down. */
  readonly isSideways: boolean;
}

/** The heights of a box's parts. The heading reaches into the frame, which is also its padding at the sides. */
export const BOX = { frame: 18, heading: 18, value: 32, clock: 36, line: 26, field: 20 } as const;
const WIDTH = { least: 150, sideways: 176, usual: 250, most: 380, tile: 156 } as const;
const GAP = { rank: 40, mostRank: 130, track: 10, signs: 62, title: 28 } as const;
const CELL_FRAME = 12;
/** An object with more fields than `least` may list only some of them. */
export const FIELD_LINES = { least: 3, most: 6 } as const;
const MAX_CELLS = 6;
const CLOCK_LABEL_WIDTH = 50;
/** Room for the outline of a selected box. */
const MARGIN = 4;

export function layOutVersions(request: GraphRequest, room: Size): GraphLayout {
  const { versions, extent, clocks, extraLines, valueWidth } = request;
  const width = room.width - 2 * MARGIN;
  const height = room.height - 2 * MARGIN;
  const isSideways = extent !== 'tiles' && width > Math.max(560, Math.min(900, 1.3 * height));

  const plainHeight = BOX.frame + BOX.heading + BOX.value + (clocks === 'none' ? 0 : BOX.clock) + extraLines * BOX.line;
  const fieldLines = fieldLinesThatFit(request, height, plainHeight, isSideways);
  const boxHeight = plainHeight + Math.max(0, fieldLines - 1) * BOX.field;
  const recent = versions.slice(-MAX_VERSIONS);
  const clockWidth = (shown: readonly VersionNode[], font: number) =>
    clocks === 'none'
      ? 0
      : cellWidth(shown, font) * Math.min(MAX_CELLS, actorsOf(shown).length + Number(clocks === 'split'));
  const narrowest = extent === 'tiles' ? WIDTH.tile : isSideways ? WIDTH.sideways : WIDTH.least;
  const least = clamp(
    BOX.frame + clockWidth(recent, FONT.small),
    narrowest,
    Math.min(WIDTH.usual, width / 2 - GAP.track),
  );

  const shown = gridThatFits(request, { width, height }, { width: least, height: boxHeight }, isSideways);
  const [columns, rows] = isSideways ? [shown.ranks, shown.tracks] : [shown.tracks, shown.ranks];
  const leastGap = isSideways ? GAP.rank : GAP.track;
  const needed = BOX.frame + Math.max(valueWidth, CLOCK_LABEL_WIDTH + clockWidth(shown.versions, FONT.large));
  const wanted = clamp(needed, WIDTH.usual, WIDTH.most);
  const boxWidth = Math.max(least, Math.min(wanted, (width + leastGap) / columns - leastGap));

  const [upper, lower] = request.compared.map(({ id }) => shown.cells.get(id));
  const hasSigns =
    request.hasSigns && isSideways && shown.tracks === 2 && lower !== undefined && upper?.rank === lower.rank;
  const spare = (length: number, box: number, count: number) => (length - count * box) / Math.max(1, count - 1);
  const gapX = clamp(spare(width, boxWidth, columns), leastGap, isSideways ? GAP.mostRank : 3 * GAP.track);
  const signsGap = request.hasTimestamp || clocks === 'split' ? GAP.title : GAP.signs;
  const leastGapY = hasSigns ? signsGap : isSideways || extent === 'tiles' ? GAP.track : GAP.rank - 10;
  const gapY = clamp(spare(height, boxHeight, rows), leastGapY, extent === 'tiles' ? GAP.track : leastGapY + 24);

  const boxes = new Map(
    [...shown.cells].map(([id, { rank, track }]): [string, Box] => {
      const [column, row] = isSideways ? [rank, track] : [track, rank];
      const corner = { x: MARGIN + column * (boxWidth + gapX), y: MARGIN + row * (boxHeight + gapY) };
      return [id, { ...corner, width: boxWidth, height: boxHeight }];
    }),
  );
  const [first] = request.compared.flatMap(({ id }) => boxes.get(id) ?? []).sort((a, b) => a.y - b.y);

  return {
    width: columns * (boxWidth + gapX) - gapX + 2 * MARGIN,
    height: rows * (boxHeight + gapY) - gapY + 2 * MARGIN,
    isCrowded:
      shown.versions.length < Math.min(versions.length, 6) ||
      (fieldLines === 0 && request.fields > 1) ||
      boxWidth < Math.min(needed, WIDTH.usual),
    versions: shown.versions,
    boxes,
    fieldLines,
    edges: edgesOf(shown, boxes, isSideways, isSideways ? gapX : gapY),
    columns: columnsOf(shown.versions, request, boxWidth - BOX.frame),
    signs: hasSigns && first ? { ...first, y: bottomOf(first), height: gapY } : undefined,
    isSideways,
  };
}

/** Fields must leave room for two boxes above each other, or for each sibling. `boxHeight` includes one line. */
function fieldLinesThatFit(
  { fields, siblings }: GraphRequest,
  height: number,
  boxHeight: number,
  isSideways: boolean,
): number {
  const heightOfEach = (height - GAP.signs) / Math.max(2, siblings.length);
  const fitting = 1 + Math.floor((heightOfEach - boxHeight) / BOX.field);
  // A graph that runs downwards can scroll, but one that runs sideways would cut off its lower sibling. Its two boxes
  // may take the room of the signs between them.
  const least = Math.min(fields, FIELD_LINES.least);
  const cutsSibling =
    isSideways && siblings.length === 2 && 2 * (boxHeight + (least - 1) * BOX.field) + GAP.title > height;
  const isCramped = cutsSibling || fitting < (siblings.length > 2 ? FIELD_LINES.least : 1);
  return isCramped && fields > 1 ? 0 : Math.min(fields, clamp(fitting, FIELD_LINES.least, FIELD_LINES.most));
}

function gridThatFits(request: GraphRequest, room: Size, box: Size, isSideways: boolean): ShownGraph {
  const { versions, siblings, compared, extent, hasMergeBox } = request;
  const count = (length: number, side: number, gap: number) =>
    extent === 'whole' ? MAX_VERSIONS : Math.max(2, Math.floor((length + gap) / (side + gap)));
  const across = count(room.width, box.width, isSideways ? GAP.rank : GAP.track);
  const down = count(room.height, box.height, isSideways || extent === 'tiles' ? GAP.track : GAP.rank - 10);
  if (extent === 'tiles') {
    const wanted = Math.max(1, Math.sqrt(2 * versions.length), versions.length / down);
    return tileVersions(versions, Math.min(across, Math.ceil(wanted)));
  }

  const grid = isSideways ? { ranks: across, tracks: down } : { ranks: down, tracks: across };
  return layoutVersionsThatFit(versions, siblings, compared, grid, hasMergeBox);
}

const actorsOf = (versions: readonly VersionNode[]): readonly string[] => [
  ...new Set(versions.flatMap(({ clock }) => clock.map(({ actor }) => actor))),
];

const cellWidth = (versions: readonly VersionNode[], font: number): number =>
  CELL_FRAME +
  Math.max(
    0,
    ...versions.flatMap(({ clock }) => clock.map(({ actor, counter }) => estimateWidth(`${actor}:${counter}`, font))),
  );

/** Shrinks the cells' text first. Then it keeps the actors that wrote the compared versions, and then the latest. */
function columnsOf(shown: readonly VersionNode[], { compared, clocks }: GraphRequest, width: number): ClockColumns {
  const writers = [...compared, ...shown.toReversed()].map(({ dot }) => dot.actor);
  const ranked = [...new Set([...writers, ...actorsOf(shown)])];
  const dotCells = clocks === 'split' ? 1.25 : 0;
  const capacity = (font: number) => Math.floor(width / cellWidth(shown, font) - dotCells);

  const fontSize = [FONT.large, 16].find((font) => capacity(font) >= ranked.length) ?? FONT.small;
  const actors = ranked.slice(0, Math.max(1, capacity(fontSize)));
  const hasLabel =
    clocks !== 'none' && width - (ranked.length + dotCells) * cellWidth(shown, fontSize) >= CLOCK_LABEL_WIDTH;
  return {
    actors: actors.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })),
    isPartial: actors.length < ranked.length,
    fontSize,
    labelWidth: hasLabel ? CLOCK_LABEL_WIDTH : 0,
  };
}

/** An edge bends in the gap after its parent, and then runs along its child's track. */
function edgesOf(
  { nodes }: ShownGraph,
  boxes: GraphLayout['boxes'],
  isSideways: boolean,
  gap: number,
): readonly Edge[] {
  const point = (along: number, across: number) => (isSideways ? { x: along, y: across } : { x: across, y: along });
  const text = ({ x, y }: Point) => `${x} ${y}`;
  const axesOf = ({ x, y, width, height }: Box) =>
    isSideways
      ? { start: x, end: x + width, across: y + height / 2 }
      : { start: y, end: y + height, across: x + width / 2 };

  return nodes.flatMap(({ id: child, parents }) =>
    parents.flatMap((parent): Edge | readonly [] => {
      const [from, to] = [parent, child].flatMap((id) => boxes.get(id) ?? []).map(axesOf);
      if (from === undefined || to === undefined) return [];

      // The edges of a merge arrive side by side.
      const across = to.across + (parents.length > 1 ? 12 * Math.sign(from.across - to.across) : 0);
      const bent = from.end + gap - 12;
      const middle = (from.end + bent) / 2;
      const curve = [point(middle, from.across), point(middle, across), point(bent, across)].map(text).join(' ');
      const d = `M${text(point(from.end, from.across))}C${curve}L${text(point(to.start - 4, across))}`;
      return { child, d, end: [point(bent, across), point(to.start - 1, across)] };
    }),
  );
}
