// Divides the diagram between the ring and its cards, which stand in two columns beside it or in rows below it.
import type { NodeId } from '../../../../base/ids';
import type { Size } from '../../../browser/use-size';
import { spreadAngles } from './key-walk';
import { type Box, distanceToBox } from './label-placement';
import { clamp, layoutRing, type Point, type RingLayout, type RingStyle } from './ring-geometry';

export interface CardArea {
  /** `pair`: two nodes side by side, with the clients' cards above them and their own below. */
  readonly kind: 'columns' | 'rows' | 'pair';
  /** The first slot. All slots have its size. */
  readonly first: Box;
  /** The distance between the tops of adjacent slots. */
  readonly pitch: number;
  /** The number of slots in each column, including the clients'. */
  readonly slotsPerColumn: number;
  readonly clientSlots: readonly Box[];
  /** The number of nodes that can have a card. */
  readonly capacity: number;
  /** The lines of a card below its heading. A row has none. */
  readonly lines: number;
  /** The cards' text size relative to the default. */
  readonly scale: number;
  /** The areas of the toolbar and of the guarantees indicator. */
  readonly corners: readonly Box[];
}

export interface StageContent extends RingStyle {
  /** The number of places on the circle, for which the nodes are sized. */
  readonly places: number;
  readonly nodeCards: number;
  /** The number of nodes on the left half of the ring. */
  readonly nodesOnLeft: number;
  readonly clientCards: number;
  /** 0 if there is no toolbar. */
  readonly toolbarWidth: number;
  /** Asks for the `pair` layout. REQUIRES: two evenly spaced nodes, and no band. */
  readonly isPair?: boolean;
}

/** In px at the default text size. */
const CARD = { minWidth: 180, maxWidth: 256, heading: 30, line: 25, row: 26 } as const;
const MAX_LINES = 3;
const MAX_SLOTS_PER_COLUMN = 7;
const MAX_ROWS = 9;
/** The rows of a cluster that would need more than `MAX_ROWS`. */
const ROWS_FOR_SOME = 6;
const MAX_PHONE_WIDTH = 440;
const GAP = 8;
const TOOLBAR = { height: 44, column: 84 };
const INDICATOR_WIDTH = 300;
const MIN_RING = { beside: 270, above: 224, withoutToolbar: 208, withoutBand: 140 };

/** Returns no `cards` if the ring is compact, or too small to have any. */
export function layoutStage(
  size: Size,
  content: StageContent,
): { readonly layout: RingLayout; readonly cards: CardArea | undefined } {
  if (content.isPair && !content.isCompact) return layoutPair(size, content);

  const found = content.isCompact
    ? layoutBesideToolbar(size, content)
    : (layoutColumns(size, content) ?? layoutRows(size, content));
  if (found === undefined)
    return {
      layout: layoutRing(size.width, size.height, content.places, { ...content, isCompact: true }),
      cards: found,
    };
  const { side, centre, cards } = found;
  return { layout: { ...layoutRing(side, side, content.places, content), ...size, centre }, cards };
}

/** In px at the default text size. `width` and `height` are those of the whole picture. */
const PAIR = { width: 620, height: 330, tightHeight: 280, cardWidth: 290, lines: 2, maxScale: 2 } as const;

function layoutPair({ width, height }: Size, { clientCards }: StageContent) {
  const scale = clamp(Math.min(width / PAIR.width, height / PAIR.height), 1, PAIR.maxScale);
  const card = {
    width: Math.min(PAIR.cardWidth * scale, (width - GAP) / 2),
    height: (CARD.heading + PAIR.lines * CARD.line + 4) * scale,
  };
  const top = Math.max(GAP / 2, (height - PAIR.height * scale) / 2) + (scale - 1) * 2 * GAP;
  const spareLines = height < PAIR.tightHeight ? 0 : 1; // by which a node's card can grow
  const bottom = height - top - spareLines * CARD.line * scale;

  const centre = { x: width / 2, y: (top + bottom) / 2 };
  const orbit = Math.min(width, PAIR.width * scale) / 4;
  const nodeRadius = clamp((centre.y - top - card.height) * 0.45, 14, 30 * scale);
  const rim = Math.hypot(width, height); // the sides of a partition include the cards
  const layout: RingLayout = { width, height, centre, orbit, nodeRadius, inner: rim, outer: rim, size: 'name' };

  const slotAt = (side: number, y: number) => ({ ...card, x: centre.x + side * orbit - card.width / 2, y });
  const cards: CardArea = {
    kind: 'pair',
    first: slotAt(-1, bottom - card.height),
    pitch: card.height,
    slotsPerColumn: 2,
    clientSlots: (clientCards > 1 ? [-1, 1] : [0]).map((side) => slotAt(side, top)),
    capacity: 2,
    lines: PAIR.lines + spareLines,
    scale,
    corners: [],
  };
  return { layout, cards };
}

/** Leaves a column for a compact ring's toolbar. Undefined if it has none. */
function layoutBesideToolbar({ width, height }: Size, { toolbarWidth, nodeScale = 1 }: StageContent) {
  if (toolbarWidth === 0) return undefined;
  const gutter = TOOLBAR.column * nodeScale;
  const centre = { x: (width + gutter) / 2, y: height / 2 };
  return { side: Math.min(width - gutter, height), centre, cards: undefined };
}

function layoutColumns({ width, height }: Size, content: StageContent) {
  const { nodeCards, nodesOnLeft, clientCards, toolbarWidth, nodeScale = 1 } = content;
  const scale = Math.min(nodeScale, Math.max(1, width / 820));
  const margin = 1.5 * GAP;
  const spare = (width - Math.min(height, 600 * scale)) / 2 - 2 * margin;
  const cardWidth = Math.round(clamp(spare, CARD.minWidth * scale, CARD.maxWidth * scale));
  const room = width - 2 * (cardWidth + margin + GAP);
  if (room < Math.min(MIN_RING.beside, height)) return undefined;

  const top = TOOLBAR.height * nodeScale;
  const corners = [toolbarWidth, toolbarWidth && INDICATOR_WIDTH].map((wide, i) => ({
    x: i * (width - wide * nodeScale),
    y: 0,
    width: wide * nodeScale,
    height: top,
  }));
  const centre = { x: width / 2, y: height / 2 };
  const side = Math.min(room, height, ...corners.map((box) => 2 * distanceToBox(box, centre) + margin));

  const column = height - top - 2 * GAP;
  const pitchFor = (lines: number) => (CARD.heading + lines * CARD.line + 4) * scale + GAP;
  const slotsFor = (lines: number) => Math.min(MAX_SLOTS_PER_COLUMN, Math.floor(column / pitchFor(lines)));
  // Best is each card on its node's side. If not all nodes can have a card, fewer and fuller cards say more.
  const onRight = clientCards > 1 && 2 * nodesOnLeft + 1 >= nodeCards ? 1 : 0; // client cards
  const longest = Math.max(nodesOnLeft + clientCards - onRight, nodeCards - nodesOnLeft + onRight);
  const lines =
    [MAX_LINES, 2].find((count) => slotsFor(count) >= longest) ??
    [2, 1].find((count) => 2 * slotsFor(count) >= nodeCards + clientCards) ??
    2;
  const pitch = pitchFor(lines);
  const slotsPerColumn = slotsFor(lines);
  if (slotsPerColumn < 2) return undefined;

  const x = Math.max(margin, Math.round((width - side) / 2 - cardWidth - 4 * margin));
  const first = { x, y: top + GAP, width: cardWidth, height: pitch - GAP };
  const right = { ...first, x: width - x - cardWidth };
  const clientSlots = [...stack(first, pitch, clientCards - onRight), ...stack(right, pitch, onRight)];
  const capacity = 2 * slotsPerColumn - clientCards;
  const cards: CardArea = {
    kind: 'columns',
    first,
    pitch,
    slotsPerColumn,
    clientSlots,
    capacity,
    lines,
    scale,
    corners,
  };
  return { side, centre, cards };
}

function layoutRows({ width, height }: Size, content: StageContent) {
  const { nodeCards, clientCards, toolbarWidth, hasBand, nodeScale = 1 } = content;
  const scale = Math.min(nodeScale, Math.max(1, width / 400));
  const row = CARD.row * scale;
  const gutter = toolbarWidth > 0 ? TOOLBAR.column * nodeScale : 0;
  const goodSide = Math.min(width - gutter, hasBand ? 460 : 220);
  // Cards without buttons can share a row, which leaves the ring more room.
  const perRow = gutter === 0 && height - (nodeCards + clientCards) * row < goodSide ? 2 : 1;
  const needed = Math.ceil(nodeCards / perRow) + clientCards;
  const minRing = MIN_RING[!hasBand ? 'withoutBand' : gutter > 0 ? 'above' : 'withoutToolbar'];
  const count = Math.min(needed > MAX_ROWS ? ROWS_FOR_SOME : needed, Math.floor((height - minRing) / row));
  if (count < Math.min(needed, clientCards + 2) || width < 300) return undefined;
  const pitch = Math.floor(clamp((height - goodSide) / count, row, 1.4 * row));
  const bottom = height - count * pitch;
  // On a phone, the header has the guarantees indicator.
  const top = gutter > 0 && width > MAX_PHONE_WIDTH ? TOOLBAR.height : 0;
  const side = Math.min(width - gutter, bottom - top);
  const wholeRow = { x: GAP / 2, y: bottom, width: width - GAP, height: pitch - 2 };
  const cards: CardArea = {
    kind: 'rows',
    first: { ...wholeRow, width: (width - GAP / 2) / perRow - GAP / 2 },
    pitch,
    slotsPerColumn: count,
    clientSlots: stack(wholeRow, pitch, clientCards),
    capacity: perRow * (count - clientCards),
    lines: 0,
    scale,
    corners: [
      { x: 0, y: 0, width: gutter, height: Math.min(bottom, 170 * nodeScale) },
      { x: width - INDICATOR_WIDTH, y: 0, width: top && INDICATOR_WIDTH, height: top },
    ],
  };
  return { side, centre: { x: Math.max(width / 2, gutter + side / 2), y: (top + bottom) / 2 }, cards };
}

const stack = (first: Box, pitch: number, count: number): readonly Box[] =>
  Array.from({ length: count }, (_, i) => ({ ...first, y: first.y + i * pitch }));

/** The height of a card with one line below its heading. Its line to the ring starts halfway down. */
export const baseHeight = ({ kind, first, scale }: CardArea): number =>
  kind === 'columns' ? (CARD.heading + CARD.line + 4) * scale : first.height;

/**
 * Gives each of `nodes` a slot. The columns follow the nodes clockwise, and each card is as level with its node as its
 * neighbours allow. A node that is not on the ring comes last. REQUIRES: at most `capacity` nodes, in clockwise order.
 */
export function placeCards(
  area: CardArea,
  { width, height, centre }: RingLayout,
  nodes: readonly NodeId[],
  points: ReadonlyMap<NodeId, Point>,
): ReadonlyMap<NodeId, Box> {
  const { kind, first, pitch, slotsPerColumn, clientSlots } = area;
  const clientsAt = (x: number) => clientSlots.filter((slot) => slot.x === x).length;
  const belowClients = (x: number) => first.y + clientsAt(x) * pitch;
  if (kind === 'rows') {
    const perRow = Math.floor(width / first.width);
    const slotAt = (i: number) => ({
      ...first,
      x: first.x + (i % perRow) * (first.width + GAP / 2),
      y: belowClients(first.x) + Math.floor(i / perRow) * pitch,
    });
    return new Map(nodes.map((node, i) => [node, slotAt(i)]));
  }
  const at = (node: NodeId) => points.get(node) ?? { x: centre.x, y: height };
  if (kind === 'pair') return new Map(nodes.map((node) => [node, { ...first, x: at(node).x - first.width / 2 }]));

  // A full column passes the nodes that are nearest to the middle to the other one.
  const offset = (node: NodeId) => Math.round(at(node).x - centre.x);
  const fromRight = nodes.toSorted((a, b) => offset(b) - offset(a) || at(a).y - at(b).y);
  const onRight = fromRight.filter((node) => offset(node) >= 0).length;
  const rightX = width - first.x - first.width;
  const split = clamp(onRight, nodes.length - slotsPerColumn + clientsAt(first.x), slotsPerColumn - clientsAt(rightX));
  const column = (members: readonly NodeId[], x: number) => {
    const top = belowClients(x);
    const sorted = members.toSorted((a, b) => at(a).y - at(b).y);
    const level = sorted.map((node) => at(node).y - baseHeight(area) / 2);
    const last = Math.max(first.y + (slotsPerColumn - 1) * pitch, height - 2 * GAP - pitch);
    const tops = spreadAngles(level, pitch);
    return sorted.map((node, i): [NodeId, Box] => {
      const y = clamp(tops[i] ?? top, top + i * pitch, last - (sorted.length - 1 - i) * pitch);
      return [node, { ...first, x, y: Math.round(y) }];
    });
  };
  const slots = new Map([...column(fromRight.slice(0, split), rightX), ...column(fromRight.slice(split), first.x)]);
  return new Map(nodes.map((node) => [node, slots.get(node) ?? first]));
}

/** Returns a slot for each client, given its node's position. Slots in both columns go by the side of that node. */
export function placeClients({ clientSlots }: CardArea, centre: Point, nodes: readonly (Point | undefined)[]) {
  const [a = centre, b = centre] = nodes;
  return clientSlots[0]?.x !== clientSlots[1]?.x && a.x > b.x ? clientSlots.toReversed() : clientSlots;
}

/** Returns all `nodes` if they fit, and otherwise the first of `wanted` that do. Both keep the order of `nodes`. */
export function nodesWithCards(
  nodes: readonly NodeId[],
  wanted: readonly (NodeId | undefined)[],
  capacity: number,
): readonly NodeId[] {
  if (nodes.length <= capacity) return nodes;
  const chosen = new Set([...new Set(wanted)].filter((node) => node && nodes.includes(node)).slice(0, capacity));
  return nodes.filter((node) => chosen.has(node));
}
