// Divides the diagram between the ring and its cards, which stand in two columns beside it or in rows below it.
import type { NodeId } from '../../../base/ids';
import type { Size } from '../../browser/use-size';
import { spreadAngles } from './key-walk';
import { type Box, distanceToBox } from './label-placement';
import { clamp, layoutRing, type Point, type RingLayout, type RingStyle } from './ring-geometry';

export interface CardArea {
  readonly kind: 'columns' | 'rows';
  /** The first slot. All slots have its size. */
  readonly first: Box;
  /** The distance between the tops of adjacent slots. */
  readonly pitch: number;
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
  readonly clientCards: number;
  /** 0 if there is no toolbar. */
  readonly toolbarWidth: number;
}

/** In px at the default text size. */
export const CARD = { minWidth: 180, maxWidth: 256, heading: 32, line: 25, row: 26 } as const;
const MAX_LINES = 3;
const MAX_SLOTS_PER_COLUMN = 7;
const GAP = 8;
const TOOLBAR = { height: 44, column: 84 };
const INDICATOR_WIDTH = 300;
const MIN_RING = { beside: 270, above: 224, withoutBand: 150 };

/** Returns no `cards` if the ring is compact, or too small to have any. */
export function layoutStage(
  size: Size,
  content: StageContent,
): { readonly layout: RingLayout; readonly cards: CardArea | undefined } {
  const found = content.isCompact ? undefined : (layoutColumns(size, content) ?? layoutRows(size, content));
  if (found === undefined)
    return {
      layout: layoutRing(size.width, size.height, content.places, { ...content, isCompact: true }),
      cards: found,
    };
  const { side, centre, cards } = found;
  return { layout: { ...layoutRing(side, side, content.places, content), ...size, centre }, cards };
}

function layoutColumns({ width, height }: Size, content: StageContent) {
  const { nodeCards, clientCards, toolbarWidth, nodeScale = 1 } = content;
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
  // If not all nodes can have a card, fewer and fuller cards say more.
  const lines = [MAX_LINES, 2, 1].find((count) => 2 * slotsFor(count) >= nodeCards + clientCards) ?? 2;
  const [pitch, slotsPerColumn] = [pitchFor(lines), slotsFor(lines)];
  if (slotsPerColumn < 2) return undefined;
  const x = Math.max(margin, Math.round((width - side) / 2 - cardWidth - 4 * margin));
  const first = { x, y: top + GAP, width: cardWidth, height: pitch - GAP };
  return { side, centre, cards: cardArea('columns', first, pitch, slotsPerColumn, clientCards, lines, scale, corners) };
}

function layoutRows({ width, height }: Size, content: StageContent) {
  const { nodeCards, clientCards, toolbarWidth, hasBand, nodeScale = 1 } = content;
  const scale = Math.min(nodeScale, Math.max(1, width / 400));
  const gutter = toolbarWidth && TOOLBAR.column * nodeScale;
  const fitting = Math.floor((height - (hasBand ? MIN_RING.above : MIN_RING.withoutBand)) / (CARD.row * scale));
  const count = Math.min(fitting, nodeCards + clientCards, 9);
  if (count < Math.min(3, nodeCards + clientCards) || width < 300) return undefined;
  const pitch = Math.floor(clamp((height - 300) / count, CARD.row * scale, 1.4 * CARD.row * scale));
  const top = height - count * pitch;
  const side = Math.min(width - gutter, top);
  const centre = { x: Math.max(width / 2, gutter + side / 2), y: top / 2 };
  const first = { x: GAP / 2, y: top, width: width - GAP, height: pitch - 2 };
  const corners = [
    { x: 0, y: 0, width: gutter, height: Math.min(top, 170 * nodeScale) },
    { x: width - INDICATOR_WIDTH, y: 0, width: gutter && width > 440 ? INDICATOR_WIDTH : 0, height: TOOLBAR.height },
  ];
  // Beside a phone's width, the indicator stands over the ring's area too.
  const clear = Math.min(TOOLBAR.height, (corners[1]?.width ?? 0) && Math.max(0, TOOLBAR.height - (top - side) / 2));
  return {
    side: side - clear,
    centre: { x: centre.x, y: centre.y + clear / 2 },
    cards: cardArea('rows', first, pitch, count, clientCards, 0, scale, corners),
  };
}

function cardArea(
  kind: CardArea['kind'],
  first: Box,
  pitch: number,
  slotsPerColumn: number,
  clients: number,
  lines: number,
  scale: number,
  corners: readonly Box[],
): CardArea {
  const clientSlots = Array.from({ length: clients }, (_, i) => ({ ...first, y: first.y + i * pitch }));
  const capacity = (kind === 'rows' ? 1 : 2) * slotsPerColumn - clients;
  return { kind, first, pitch, slotsPerColumn, clientSlots, capacity, lines, scale, corners };
}

/**
 * Gives each of `nodes` a slot. The columns follow the nodes clockwise, and each card is as level with its node as its
 * neighbours allow. A node that is not on the ring comes last. REQUIRES: at most `capacity` nodes, in clockwise order.
 */
export function placeCards(
  { kind, first, pitch, slotsPerColumn, clientSlots }: CardArea,
  { width, height, centre }: RingLayout,
  nodes: readonly NodeId[],
  points: ReadonlyMap<NodeId, Point>,
): ReadonlyMap<NodeId, Box> {
  const belowClients = first.y + clientSlots.length * pitch;
  if (kind === 'rows') return new Map(nodes.map((node, i) => [node, { ...first, y: belowClients + i * pitch }]));
  const at = (node: NodeId) => points.get(node) ?? { x: centre.x, y: height };
  const fromTop = (node: NodeId) => Math.atan2(centre.x - 1 - at(node).x, at(node).y - centre.y);
  const clockwise = nodes.toSorted((a, b) => fromTop(a) - fromTop(b));
  const onRight = clockwise.filter((node) => fromTop(node) < 0).length;
  const split = clamp(onRight, nodes.length - slotsPerColumn + clientSlots.length, slotsPerColumn);
  const column = (members: readonly NodeId[], x: number, top: number) => {
    const sorted = members.toSorted((a, b) => at(a).y - at(b).y);
    const level = sorted.map((node) => at(node).y - first.height / 3);
    const last = Math.max(first.y + (slotsPerColumn - 1) * pitch, height - 2 * GAP - pitch);
    const tops = spreadAngles(level, pitch);
    return sorted.map((node, i): [NodeId, Box] => {
      const y = clamp(tops[i] ?? top, top + i * pitch, last - (sorted.length - 1 - i) * pitch);
      return [node, { ...first, x, y: Math.round(y) }];
    });
  };
  const slots = new Map([
    ...column(clockwise.slice(0, split), width - first.x - first.width, first.y),
    ...column(clockwise.slice(split), first.x, belowClients),
  ]);
  return new Map(nodes.map((node) => [node, slots.get(node) ?? first]));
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
