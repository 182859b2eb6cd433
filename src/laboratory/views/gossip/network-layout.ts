// Places each node's card, which holds its membership table, as the Overview places it, and joins the cards by links.

import type { NodeId } from '#base/ids.ts';
import type { Size } from '../../browser/use-size';
import { layoutNetwork } from '../network/layout/network-layout';
import { layoutPartition, type PartitionShape } from '../network/layout/partition-layout';
import { type Box, centreOf, distanceToBox } from '../picture/geometry/label-placement';
import type { Side } from '../picture/geometry/node-groups';
import { distance, interpolatePoint, type Point } from '../picture/geometry/ring-geometry';
import { bottomOf, FONT, type PictureLayout, pathThrough } from '../picture/picture-layout';

/** In a larger cluster, a card has only the entry of the node in question. */
export const MAX_TABLE_COLUMNS = 6;

export interface GossipLayout extends PictureLayout {
  readonly cards: ReadonlyMap<NodeId, Box>;
  readonly partition: PartitionShape | undefined;
}

const CARD = { height: 124, brief: 88, padding: 20, narrowest: 158 } as const;
const CELL_WIDTHS = [50, 44, 38, 32, 24];
/** The room between two cards: for a table that travels, for an arrow, or only to tell them apart. */
const GAPS = [
  { width: 150, height: 26 },
  { width: 50, height: 16 },
  { width: 12, height: 10 },
];
/** A card with narrower cells has small numbers. */
export const LARGE_CELL_WIDTH = 36;
const GROWTH = 40;
const MARGIN = 3;

export function layOutGossip(nodes: readonly NodeId[], sides: readonly Side[], room: Size): GossipLayout {
  const hasTables = nodes.length <= MAX_TABLE_COLUMNS;
  const height = hasTables ? CARD.height : CARD.brief;
  const widths = hasTables ? CELL_WIDTHS.map((cell) => cell * nodes.length + CARD.padding) : [];
  const sizes = [...widths.map((width) => Math.max(width, nodes.length > 3 ? 0 : 200)), CARD.narrowest].flatMap(
    (width, i) =>
      GAPS.map((gap, j) => ({ cost: 0.1 * (i + j), size: { fontPx: FONT.large, lines: 2, width, height, gap } })),
  );

  // A picture that has no room for all cards grows downwards.
  const grow = (groups: readonly Side[]) => {
    for (let grown = Math.max(room.height, height + 2 * MARGIN + 2); ; grown += GROWTH) {
      const area = { x: MARGIN, y: MARGIN, width: room.width - 2 * MARGIN, height: grown - 2 * MARGIN };
      const style = { fontPx: FONT.large, isLargeType: false, shape: 'plain' } as const;
      const layout = layoutNetwork({ ...style, area, nodes, groups, sizes, isCompact: false });
      if (layout.card !== undefined || room.width <= 2 * CARD.narrowest) return { ...layout, area };
    }
  };
  const { slots, panels, area, partition } = layoutPartition(grow([]), sides, () => grow(sides));

  const [first] = slots.values();
  const isLow = panels.length === 0 && room.height < 2.7 * height && nodes.length > 4;
  const isCrowded = (first?.width ?? 0) < (widths[1] ?? 0) || isLow;
  return { width: room.width, height: area.height + 2 * MARGIN, cards: slots, partition, isCrowded };
}

export interface LinkPath {
  readonly d: string;
  readonly length: number;
  /** Returns the point at a share of the way, from 0 at the sender's edge to 1 at the receiver's. */
  readonly at: (share: number) => Point;
}

const SAMPLES = [0.2, 0.35, 0.5, 0.65, 0.8];
/** Between two columns of cards, a full detour would cross the other column. The one that covers least is taken. */
const DETOUR_SHARES = [1, 0.7, 0.5, 0.35];
const DETOUR_SAMPLES = [0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9];

/** A link that would pass behind another card curves around it, towards the picture's centre. */
export function linkPath({ cards, width, height }: GossipLayout, from: NodeId, to: NodeId): LinkPath | undefined {
  const a = cards.get(from);
  const b = cards.get(to);
  if (a === undefined || b === undefined) return undefined;

  const along = (share: number) => interpolatePoint(centreOf(a), centreOf(b), share);
  const others = [...cards.values()].filter((other) => other !== a && other !== b);
  const isBlocked = others.some((other) => SAMPLES.some((share) => distanceToBox(other, along(share)) === 0));
  if (!isBlocked) return pathBetween(a, b, undefined);

  const middle = along(0.5);
  const isLevel = Math.abs(a.x - b.x) > Math.abs(a.y - b.y);
  const detours = DETOUR_SHARES.map((share) =>
    pathBetween(
      a,
      b,
      isLevel
        ? { ...middle, y: middle.y + (middle.y > height / 2 ? -1 : 1) * share * 1.1 * a.height }
        : { ...middle, x: middle.x + (middle.x > width / 2 ? -1 : 1) * share * 0.8 * a.width },
    ),
  );
  const covered = detours.map(
    ({ at }) => DETOUR_SAMPLES.filter((share) => others.some((other) => distanceToBox(other, at(share)) === 0)).length,
  );
  return detours[covered.indexOf(Math.min(...covered))];
}

/** A shorter arrow is little more than its head, which a label would hide. */
export const MIN_ARROW_LENGTH = 60;
/** How far beyond the cards an arc's control point is, and the room that its middle needs for a label. */
const ARC = { reach: 70, clearance: 13 };

/** Returns the link's path. Between two close cards, returns an arc from side to side instead, if one has room. */
export function arrowPath(layout: GossipLayout, from: NodeId, to: NodeId): LinkPath | undefined {
  const link = linkPath(layout, from, to);
  const a = layout.cards.get(from);
  const b = layout.cards.get(to);
  if (link === undefined || a === undefined || b === undefined || link.length >= MIN_ARROW_LENGTH) return link;

  const isStacked = bottomOf(a) <= b.y || bottomOf(b) <= a.y;
  const axis = isStacked ? 'x' : 'y';
  const arcs = [-1, 1].map((side) => {
    const onSide = (box: Box): Point => {
      const centre = centreOf(box);
      return { ...centre, [axis]: centre[axis] + side * ((isStacked ? box.width : box.height) / 2 + 3) };
    };
    const [start, end] = [onSide(a), onSide(b)];
    const reach = side * (Math.max(side * start[axis], side * end[axis]) + ARC.reach);
    return pathFrom(start, end, { ...interpolatePoint(start, end, 0.5), [axis]: reach });
  });

  const isClear = (point: Point, margin: number) =>
    Math.min(point.x, point.y, layout.width - point.x, layout.height - point.y) > margin &&
    [...layout.cards.values()].every((card) => distanceToBox(card, point) > margin);
  const hasRoom = ({ at }: LinkPath) =>
    isClear(at(0.5), ARC.clearance) && DETOUR_SAMPLES.every((share) => isClear(at(share), 0));
  return arcs.find(hasRoom) ?? link;
}

function pathBetween(a: Box, b: Box, bend: Point | undefined): LinkPath {
  const control = bend ?? interpolatePoint(centreOf(a), centreOf(b), 0.5);
  return pathFrom(edgeTowards(a, control), edgeTowards(b, control), bend);
}

function pathFrom(start: Point, end: Point, bend: Point | undefined): LinkPath {
  const control = bend ?? interpolatePoint(start, end, 0.5);
  return {
    d: bend ? `M${start.x} ${start.y}Q${control.x} ${control.y} ${end.x} ${end.y}` : pathThrough([start, end]),
    length: distance(start, end),
    at: (share) =>
      interpolatePoint(interpolatePoint(start, control, share), interpolatePoint(control, end, share), share),
  };
}

function edgeTowards(box: Box, to: Point): Point {
  const centre = centreOf(box);
  const share = Math.min(
    (box.width / 2 + 3) / Math.abs(to.x - centre.x),
    (box.height / 2 + 3) / Math.abs(to.y - centre.y),
  );
  return interpolatePoint(centre, to, share);
}
