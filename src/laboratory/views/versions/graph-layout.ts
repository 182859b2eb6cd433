// Turns the grid of a key's versions into boxes and edges that fill the room, and lines up the cells of their clocks.
// The Overview's figure has the compact form, which never scrolls.

import { sum } from 'd3';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import type { Size } from '../../browser/use-size';
import { type Box, centreOf } from '../picture/geometry/label-placement';
import { clamp, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, estimateWidth, FONT, type PictureLayout, pathThrough } from '../picture/picture-layout';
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

export interface PlacedGraph extends PictureLayout {
  /** By version id, or `MERGE`. */
  readonly boxes: ReadonlyMap<string, Box>;
  readonly edges: readonly Edge[];
}

export interface GraphLayout extends PlacedGraph {
  readonly versions: readonly VersionNode[];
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
const FIELD_LINES = { least: 3, most: 6 } as const;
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

  const placed = placeGraph(shown, {
    isSideways,
    sizeOf: () => ({ width: boxWidth, height: boxHeight }),
    gap: { width: gapX, height: gapY },
    margin: MARGIN,
  });
  const [first] = request.compared.flatMap(({ id }) => placed.boxes.get(id) ?? []).sort((a, b) => a.y - b.y);

  return {
    ...placed,
    isCrowded:
      shown.versions.length < Math.min(versions.length, 6) ||
      (fieldLines === 0 && request.fields > 1) ||
      boxWidth < Math.min(needed, WIDTH.usual),
    versions: shown.versions,
    fieldLines,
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

type Graph = Omit<ShownGraph, 'versions'>;

interface Grid {
  /** Whether time runs to the right instead of down. */
  readonly isSideways: boolean;
  /** The size of a rank's boxes. Only their length in the direction of time may depend on the rank. */
  readonly sizeOf: (rank: number) => Size;
  readonly gap: Size;
  readonly margin?: number;
}

export function placeGraph(graph: Graph, { isSideways, sizeOf, gap, margin = 0 }: Grid): PlacedGraph {
  const [along, across] = isSideways ? (['width', 'height'] as const) : (['height', 'width'] as const);
  const cornerOf = (rank: number, track: number): Point => {
    const time = margin + sum(Array.from({ length: rank }, (_, before) => sizeOf(before)[along] + gap[along]));
    const side = margin + track * (sizeOf(0)[across] + gap[across]);
    return isSideways ? { x: time, y: side } : { x: side, y: time };
  };

  const boxes = new Map(
    [...graph.cells].map(([id, { rank, track }]) => [id, { ...cornerOf(rank, track), ...sizeOf(rank) }]),
  );
  const end = cornerOf(graph.ranks, graph.tracks);
  const size = { width: end.x - gap.width + margin, height: end.y - gap.height + margin };
  return { ...size, boxes, edges: edgesOf(graph, boxes, isSideways, gap[along]) };
}

/** An edge bends in the gap after its parent, and then runs along its child's track. */
function edgesOf({ nodes }: Graph, boxes: GraphLayout['boxes'], isSideways: boolean, gap: number): readonly Edge[] {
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

/** A `card` has a heading, its value and its clock. A `row` has the clock in its heading, and a `chip` only one line. */
export type CardShape = 'card' | 'row' | 'chip';

export interface CompactRequest {
  /** Oldest first. */
  readonly versions: readonly VersionNode[];
  /** The versions that the figure is about, oldest first. */
  readonly featured: readonly VersionNode[];
  /** The lines that the values could fill: one for each field of an object, or two for another long value. */
  readonly fields: number;
  readonly hasClock: boolean;
}

export interface CompactLayout extends PlacedGraph, Pick<GraphLayout, 'versions' | 'fieldLines'> {
  readonly shapeOf: (version: VersionNode) => CardShape;
  /** The featured versions that have no room. */
  readonly more?: { readonly count: number; readonly box: Box } | undefined;
}

/** `padding` includes the border. */
export const CARD = { line: 18, padding: 11, frame: 20 } as const;
const COMPACT = {
  height: { row: 46, chip: 26 },
  width: { alone: 230, paired: 300, leastRow: 250, mostRow: 460 },
  gap: { track: 12, least: 20, most: 60, row: 5, trunk: 30 },
  ranks: 4,
  /** With room for fewer than `belowParent` rows, their parent is left out. */
  rows: { most: 6, belowParent: 5 },
} as const;

interface Plan {
  /** The shapes of the ranks that must fit, newest first. Older ranks are chips. */
  readonly shapes: readonly CardShape[];
  readonly fieldLines: number;
}

/** Returns the ways to draw a graph, the most detailed first. */
function plansFor({ fields }: CompactRequest, room: Size): readonly Plan[] {
  const most = Math.min(fields, FIELD_LINES.most);
  const counts = Array.from({ length: Math.max(0, most - FIELD_LINES.least) + 1 }, (_, i) => most - i);
  const withFields = (...shapes: CardShape[]) => counts.map((fieldLines) => ({ shapes, fieldLines }));
  const withLabel = (...shapes: CardShape[]) => ({ shapes, fieldLines: 0 });
  const low = room.width >= 2 * COMPACT.width.leastRow ? 'row' : 'card';

  return [
    ...withFields('card', 'card', 'card').slice(0, 1),
    ...withFields('card', 'card'),
    ...withFields('card', 'chip'),
    withLabel(low, 'chip'),
    withLabel(low),
  ];
}

/** With less room, older versions shrink to one line and are then left out. Three or more featured versions are rows. */
export function layOutCompact(request: CompactRequest, room: Size): CompactLayout {
  const { versions, featured, hasClock } = request;
  if (featured.length > 2) return layOutRows(request, room);

  const graphs = Array.from({ length: COMPACT.ranks }, (_, i) =>
    layoutVersionsThatFit(versions, featured, featured, { ranks: COMPACT.ranks - i, tracks: 2 }, false),
  );
  for (const plan of plansFor(request, room))
    for (const graph of graphs) {
      const hasEnoughRanks = graph.ranks >= plan.shapes.length || graph === graphs[0];
      const layout = hasEnoughRanks ? placeCompact(graph, plan, hasClock, room) : undefined;
      if (layout && layout.height <= room.height + 0.5) return layout;
    }
  return placeCompact(tileVersions(featured, 2), { shapes: [], fieldLines: 0 }, hasClock, room);
}

function placeCompact(graph: ShownGraph, { shapes, fieldLines }: Plan, hasClock: boolean, room: Size): CompactLayout {
  const { ranks, tracks, cells, versions } = graph;
  const { track, least, most } = COMPACT.gap;
  const shapeAt = (rank: number) => shapes[ranks - 1 - rank] ?? 'chip';
  const cardHeight = CARD.frame + (1 + Math.max(1, fieldLines) + Number(hasClock)) * CARD.line;
  const heightAt = (rank: number) => ({ ...COMPACT.height, card: cardHeight })[shapeAt(rank)];

  const widest = COMPACT.width[tracks > 1 || shapes[0] === 'row' ? 'paired' : 'alone'];
  const width = Math.min(widest, (room.width + track) / tracks - track);
  const spare = room.height - sum(Array.from({ length: ranks }, (_, rank) => heightAt(rank)));
  const gap = { width: track, height: clamp(spare / Math.max(1, ranks - 1), least, most) };
  return {
    ...placeGraph(graph, { isSideways: false, sizeOf: (rank) => ({ width, height: heightAt(rank) }), gap }),
    versions,
    fieldLines,
    shapeOf: ({ id }) => shapeAt(cells.get(id)?.rank ?? 0),
    isCrowded: shapes[1] !== 'card',
  };
}

/** The rows branch from one trunk, if they have a parent in common. */
function layOutRows({ versions, featured }: CompactRequest, room: Size): CompactLayout {
  const { height: heights, gap, rows } = COMPACT;
  const pitchOf = (shape: keyof typeof heights) => heights[shape] + gap.row;
  const childrenOf = ({ id }: VersionNode) => featured.filter(({ parents }) => parents.includes(id));
  const wanted = Math.min(featured.length, rows.most);
  const hasRoomForParent = room.height >= (1 + Math.min(wanted, rows.belowParent)) * pitchOf('chip');
  const parent = hasRoomForParent
    ? versions.findLast((version) => !featured.includes(version) && childrenOf(version).length > 1)
    : undefined;

  const [left, top] = parent ? [gap.trunk, pitchOf('chip') + gap.row] : [0, 0];
  const capacity = (shape: keyof typeof heights) =>
    Math.max(1, Math.floor((room.height - top + gap.row) / pitchOf(shape)));
  const shape = capacity('row') >= wanted ? 'row' : 'chip';
  const columns = parent || capacity(shape) >= wanted ? 1 : 2;
  const places = Math.min(wanted, columns * capacity(shape));
  const shown = places < featured.length ? featured.slice(1 - places) : featured;

  const width = Math.min(room.width, columns * COMPACT.width.mostRow);
  const pitchX = (width - left + gap.row) / columns;
  const boxAt = (place: number): Box => ({
    x: left + (place % columns) * pitchX,
    y: top + Math.floor(place / columns) * pitchOf(shape),
    width: pitchX - gap.row,
    height: heights[shape],
  });
  const boxes = new Map(shown.map(({ id }, place) => [id, boxAt(place)]));
  if (parent) boxes.set(parent.id, { x: 0, y: 0, width, height: heights.chip });

  const trunk = { x: gap.trunk / 3, y: heights.chip };
  const edges = shown.flatMap(({ id, parents }, place): Edge | readonly [] => {
    const end = [trunk.x, left - 2].map((x) => ({ x, y: centreOf(boxAt(place)).y }));
    return parent && parents.includes(parent.id) ? { child: id, d: pathThrough([trunk, ...end]), end } : [];
  });

  const last = boxAt(places - 1);
  const count = featured.length - shown.length;
  return {
    ...{ width, height: bottomOf(last), boxes, edges, fieldLines: 0, isCrowded: !hasRoomForParent },
    versions: parent ? [parent, ...shown] : shown,
    shapeOf: (version) => (version === parent ? 'chip' : shape),
    more: count > 0 ? { count, box: last } : undefined,
  };
}
