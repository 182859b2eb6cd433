// Lays out the Versions figure: the current versions side by side below their ancestors, or as rows if there are three or
// more. With less room, older versions shrink to one line and are then left out, so the figure never scrolls.
import { sum } from 'd3';
import type { VersionNode } from '../../../trace/views/views';
import type { Size } from '../../browser/use-size';
import { type Box, centreOf } from '../picture/geometry/label-placement';
import type { Point } from '../picture/geometry/ring-geometry';
import { bottomOf, type PictureLayout } from '../picture/picture-layout';
import { FIELD_LINES } from './graph-layout';
import { layoutVersionsThatFit, type ShownGraph, tileVersions } from './version-layout';

/** A `card` has a heading, its value and its clock. A `row` has the clock in its heading, and a `chip` only one line. */
type CardShape = 'card' | 'row' | 'chip';

export interface PlacedVersion {
  readonly version: VersionNode;
  readonly box: Box;
  readonly shape: CardShape;
}

export interface FigureRequest {
  /** Oldest first. */
  readonly versions: readonly VersionNode[];
  /** The versions that the figure is about, oldest first. */
  readonly featured: readonly VersionNode[];
  /** The lines that the values could fill: one for each field of an object, or two for another long value. */
  readonly fields: number;
  readonly hasClock: boolean;
}

export interface FigureLayout extends PictureLayout {
  readonly cards: readonly PlacedVersion[];
  readonly arrows: readonly (readonly Point[])[];
  /** The lines that a card has for fields. With 0, it shows its version's label. */
  readonly fieldLines: number;
  /** The featured versions that have no room. */
  readonly more?: { readonly count: number; readonly box: Box };
}

/** `padding` includes the border. */
export const CARD = { line: 18, padding: 11, frame: 20 } as const;
const HEIGHT = { row: 46, chip: 26 } as const;
const WIDTH = { alone: 230, paired: 300, leastRow: 250, mostRow: 460 } as const;
const GAP = { track: 12, least: 20, most: 60, row: 5, trunk: 30 } as const;
const MAX_RANKS = 4;
const MAX_ROWS = 6;
/** With room for fewer rows, their parent is left out. */
const MIN_ROWS_BELOW_PARENT = 5;

export function layOutFigure(request: FigureRequest, room: Size): FigureLayout {
  return request.featured.length > 2 ? layOutRows(request, room) : layOutGraph(request, room);
}

interface Plan {
  /** The shapes of the ranks that must fit, newest first. Older ranks are chips. */
  readonly shapes: readonly CardShape[];
  readonly fieldLines: number;
}

/** Returns the ways to draw a graph, the most detailed first. */
function plansFor({ fields }: FigureRequest, room: Size): readonly Plan[] {
  const most = Math.min(fields, FIELD_LINES.most);
  const counts = Array.from({ length: Math.max(0, most - FIELD_LINES.least) + 1 }, (_, i) => most - i);
  const withFields = (...shapes: CardShape[]) => counts.map((fieldLines) => ({ shapes, fieldLines }));
  const withLabel = (...shapes: CardShape[]) => ({ shapes, fieldLines: 0 });
  const low = room.width >= 2 * WIDTH.leastRow ? 'row' : 'card';

  return [
    ...withFields('card', 'card', 'card').slice(0, 1),
    ...withFields('card', 'card'),
    ...withFields('card', 'chip'),
    withLabel(low, 'chip'),
    withLabel(low),
  ];
}

function layOutGraph(request: FigureRequest, room: Size): FigureLayout {
  const { versions, featured, hasClock } = request;
  const graphs = Array.from({ length: MAX_RANKS }, (_, i) =>
    layoutVersionsThatFit(versions, featured, featured, { ranks: MAX_RANKS - i, tracks: 2 }, false),
  );
  const ranksOf = ({ ranks }: ShownGraph, { shapes, fieldLines }: Plan) =>
    Array.from({ length: ranks }, (_, rank) => {
      const shape = shapes[ranks - 1 - rank] ?? 'chip';
      const lines = 1 + Math.max(1, fieldLines) + Number(hasClock);
      return { shape, height: shape === 'card' ? CARD.frame + lines * CARD.line : HEIGHT[shape] };
    });

  for (const plan of plansFor(request, room))
    for (const graph of graphs) {
      const ranks = ranksOf(graph, plan);
      const hasEnoughRanks = graph.ranks >= plan.shapes.length || graph === graphs[0];
      if (hasEnoughRanks && sum(ranks, ({ height }) => height + GAP.least) - GAP.least <= room.height)
        return { ...placeGraph(graph, ranks, room), fieldLines: plan.fieldLines, isCrowded: plan.shapes[1] !== 'card' };
    }

  const level = tileVersions(featured, 2);
  return { ...placeGraph(level, [{ shape: 'chip', height: HEIGHT.chip }], room), fieldLines: 0, isCrowded: true };
}

function placeGraph(graph: ShownGraph, ranks: readonly { shape: CardShape; height: number }[], room: Size) {
  const widest = graph.tracks > 1 || ranks.at(-1)?.shape === 'row' ? WIDTH.paired : WIDTH.alone;
  const width = Math.min(widest, (room.width + GAP.track) / graph.tracks - GAP.track);
  const filled = sum(ranks, ({ height }) => height);
  const gap = Math.min(GAP.most, (room.height - filled) / Math.max(1, ranks.length - 1));

  const cards = graph.versions.flatMap((version): PlacedVersion | readonly [] => {
    const cell = graph.cells.get(version.id);
    const rank = cell && ranks[cell.rank];
    if (cell === undefined || rank === undefined) return [];

    const y = sum(ranks.slice(0, cell.rank), ({ height }) => height + gap);
    return { version, shape: rank.shape, box: { x: cell.track * (width + GAP.track), y, width, height: rank.height } };
  });
  const arrows = cards.flatMap(({ version, box }) =>
    cards
      .filter((parent) => version.parents.includes(parent.version.id) && parent.box.y < box.y)
      .map((parent) => arrowBetween(parent.box, box, gap)),
  );

  const size = { width: graph.tracks * (width + GAP.track) - GAP.track, height: filled + gap * (ranks.length - 1) };
  return { ...size, cards, arrows };
}

/** An arrow slants in the gap below its parent, at about 45°, and passes any further ranks on its child's track. */
function arrowBetween(parent: Box, child: Box, gap: number): readonly Point[] {
  const from = centreOf(parent).x;
  const to = centreOf(child).x;
  const middle = (from + to) / 2;
  const least = Math.abs(to - from) > parent.width ? parent.width / 4 : 0;
  const slant = Math.sign(to - from) * Math.max(least, Math.min(gap / 2, Math.abs(to - from) / 3));

  const start = { x: middle - slant, y: bottomOf(parent) + 2 };
  const tip = { x: middle + slant, y: child.y - 3 };
  return tip.y - start.y > gap ? [start, { x: tip.x, y: start.y + gap - 4 }, tip] : [start, tip];
}

/** The rows branch from one trunk, if they have a parent in common. */
function layOutRows({ versions, featured }: FigureRequest, room: Size): FigureLayout {
  const pitchOf = (shape: keyof typeof HEIGHT) => HEIGHT[shape] + GAP.row;
  const childrenOf = ({ id }: VersionNode) => featured.filter(({ parents }) => parents.includes(id));
  const wanted = Math.min(featured.length, MAX_ROWS);
  const hasRoomForParent = room.height >= (1 + Math.min(wanted, MIN_ROWS_BELOW_PARENT)) * pitchOf('chip');
  const parent = hasRoomForParent
    ? versions.findLast((version) => !featured.includes(version) && childrenOf(version).length > 1)
    : undefined;

  const top = parent ? pitchOf('chip') + GAP.row : 0;
  const left = parent ? GAP.trunk : 0;
  const capacity = (shape: keyof typeof HEIGHT) =>
    Math.max(1, Math.floor((room.height - top + GAP.row) / pitchOf(shape)));
  const shape = capacity('row') >= wanted ? 'row' : 'chip';
  const columns = parent || capacity(shape) >= wanted ? 1 : 2;
  const places = Math.min(wanted, columns * capacity(shape));
  const shown = places < featured.length ? featured.slice(1 - places) : featured;

  const width = Math.min(room.width, columns * WIDTH.mostRow);
  const pitchX = (width - left + GAP.row) / columns;
  const boxAt = (place: number): Box => ({
    x: left + (place % columns) * pitchX,
    y: top + Math.floor(place / columns) * pitchOf(shape),
    width: pitchX - GAP.row,
    height: HEIGHT[shape],
  });
  const cards = shown.map((version, place): PlacedVersion => ({ version, shape, box: boxAt(place) }));

  const trunk = { x: GAP.trunk / 3, y: HEIGHT.chip };
  const arrows = cards
    .filter(({ version }) => parent && version.parents.includes(parent.id))
    .map(({ box }) => [trunk, { x: trunk.x, y: centreOf(box).y }, { x: left - 2, y: centreOf(box).y }]);
  if (parent) cards.unshift({ version: parent, shape: 'chip', box: { x: 0, y: 0, width, height: HEIGHT.chip } });

  const last = boxAt(places - 1);
  const count = featured.length - shown.length;
  const layout = { width, height: bottomOf(last), cards, arrows, fieldLines: 0, isCrowded: !hasRoomForParent };
  return count > 0 ? { ...layout, more: { count, box: last } } : layout;
}
