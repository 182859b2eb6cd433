// Divides an area between the sides of a partition without moving a card: by one straight line if that clears the cards,
// and otherwise by spokes, which run from a hub through the gaps between neighbours on different sides.
import { type Box, centreOf, distanceToBox, insetBox } from '../../picture/geometry/label-placement';
import { isInsidePolygon } from '../../picture/geometry/link-hits';
import { gapCrossing, linkSegment, type Segment, segmentsOf } from '../../picture/geometry/message-paths';
import { distance, interpolatePoint, type Point, TURN } from '../../picture/geometry/ring-geometry';

type Line = readonly Point[];

export interface SideOutlines {
  /** One polygon for each side. */
  readonly outlines: readonly Line[];
  readonly lines: readonly Line[];
}

/** In px. A line that is further from the cards than `enough` gains nothing more. */
const CLEARANCE = { least: 1.5, straight: 5, enough: 14, fromDock: 7 };
/**
 * In px of clearance: for a level or upright line, a right angle, 1 px of length, a crossed link within a side, and a card
 * without room for a dock.
 */
const SCORES = { level: 30, bend: -7, length: -0.02, link: -14, noDock: -1000 };
const STRAIGHT_DIRECTIONS = 180;
const SPOKE_DIRECTIONS = 16;
/** How far before its gap a spoke may bend, as shares of a card's width and of its height. */
const BENDS = [0, 0.35, 0.7, 1.05, 1.4];
/** The hubs to try, on the way from the middle of the gaps to the middle of the cards, and beyond. */
const HUB_SHARES = [0, 0.35, 0.7, 1, 1.35];
/** A hub may also stand this far from the inner corner of a card that is alone on its side. */
const HUB_CORNER_PX = 7;
/** More cards have so many links that they are drawn faintly. */
const MAX_CARDS_WITH_BOLD_LINKS = 6;

/** For each card, the boxes beside it in which a client could dock. A line tries to leave one of them whole. */
export type DockRooms = readonly (readonly Box[])[];

/** `sides` has each side's cards. Returns undefined unless those are neighbours with room for a line around them. */
export function outlineSides(
  sides: readonly (readonly Box[])[],
  area: Box,
  rooms: DockRooms,
): SideOutlines | undefined {
  const [one = [], other = []] = sides;
  const straight = (kept: DockRooms) => (sides.length === 2 ? straightCut(one, other, area, kept) : undefined);
  const found = straight(rooms) ?? spokes(sides, area, rooms) ?? straight([]);
  const isInside = (box: Box, side: number) => isInsidePolygon(centreOf(box), found?.outlines[side] ?? []);
  return sides.every((boxes, side) => boxes.every((box) => isInside(box, side))) ? found : undefined;
}

const direction = (turns: number): Point => ({ x: Math.cos(turns * TURN), y: Math.sin(turns * TURN) });
const moved = (from: Point, { x, y }: Point, px: number): Point => ({ x: from.x + x * px, y: from.y + y * px });
const along = (point: Point, { x, y }: Point): number => point.x * x + point.y * y;
const halfExtent = ({ width, height }: Box, { x, y }: Point): number =>
  (Math.abs(x) * width + Math.abs(y) * height) / 2;
const angleAround = (centre: Point, { x, y }: Point): number => Math.atan2(y - centre.y, x - centre.x);

const meanOf = (points: Line): Point => ({
  x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
  y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
});

export const cornersOf = ({ x, y, width, height }: Box): Line => [
  { x, y },
  { x: x + width, y },
  { x: x + width, y: y + height },
  { x, y: y + height },
];

/** Returns a lower bound of the distance between a segment and a box, which is negative if they meet. */
export function clearanceOf({ a, b }: Segment, box: Box): number {
  const normal = { x: a.y - b.y, y: b.x - a.x };
  const across = Math.abs(along(centreOf(box), normal) - along(a, normal)) - halfExtent(box, normal);
  return Math.max(
    across / (Math.sqrt(along(normal, normal)) || 1),
    Math.min(a.x, b.x) - box.x - box.width,
    box.x - Math.max(a.x, b.x),
    Math.min(a.y, b.y) - box.y - box.height,
    box.y - Math.max(a.y, b.y),
  );
}

/** Returns the rooms that a line leaves whole, and the number of cards whose last room it takes. */
function roomsAfter(line: Line, rooms: DockRooms) {
  const segments = segmentsOf(line);
  const isWhole = (room: Box) => segments.every((segment) => clearanceOf(segment, room) >= CLEARANCE.fromDock);
  const left = rooms.map((own) => own.filter(isWhole));
  return { left, cramped: left.filter((own, i) => own.length === 0 && rooms[i]?.length).length };
}

export const linksAmong = (cards: readonly Box[]): readonly Segment[] =>
  cards.flatMap((card, i) => cards.slice(i + 1).flatMap((other) => linkSegment(card, other) ?? []));

/** Where a ray from inside the area leaves it. */
function exitOf(area: Box, from: Point, towards: Point): Point {
  const middle = centreOf(area);
  const reach = (axis: 'x' | 'y', size: number) =>
    (size / 2 + Math.sign(towards[axis]) * (middle[axis] - from[axis])) / Math.abs(towards[axis]);
  return moved(from, towards, Math.min(reach('x', area.width), reach('y', area.height)));
}

/** The polygon from one spoke clockwise to the next. Both run from the same hub to the area's edge. */
function sector(area: Box, from: Line, to: Line): Line {
  const middle = centreOf(area);
  const start = angleAround(middle, from.at(-1) ?? middle);
  const turnTo = (point: Point) => (angleAround(middle, point) - start + TURN) % TURN;
  const corners = cornersOf(area).filter((corner) => turnTo(corner) < turnTo(to.at(-1) ?? middle));
  return [...from, ...corners.sort((a, b) => turnTo(a) - turnTo(b)), ...to.slice(1).reverse()];
}

/** The line with the widest margin. A level or upright one is preferred. */
function straightCut(
  one: readonly Box[],
  other: readonly Box[],
  area: Box,
  rooms: DockRooms,
): SideOutlines | undefined {
  const [from, to] = [meanOf(one.map(centreOf)), meanOf(other.map(centreOf))];
  let best: { readonly hub: Point; readonly start: Point; readonly end: Point; readonly score: number } | undefined;

  for (let i = 0; i < STRAIGHT_DIRECTIONS; i++) {
    const normal = direction(i / STRAIGHT_DIRECTIONS);
    const high = Math.max(...one.map((box) => along(centreOf(box), normal) + halfExtent(box, normal)));
    const low = Math.min(...other.map((box) => along(centreOf(box), normal) - halfExtent(box, normal)));
    const margin = (low - high) / 2;
    const score = margin + ((4 * i) % STRAIGHT_DIRECTIONS === 0 ? SCORES.level : 0);
    if (margin < CLEARANCE.straight || score <= (best?.score ?? 0)) continue;

    const share = (high + margin - along(from, normal)) / (along(to, normal) - along(from, normal));
    const hub = interpolatePoint(from, to, share);
    const start = exitOf(area, hub, { x: -normal.y, y: normal.x });
    const end = exitOf(area, hub, { x: normal.y, y: -normal.x });
    if (roomsAfter([start, end], rooms).cramped === 0) best = { hub, start, end, score };
  }
  if (best === undefined) return undefined;

  const { hub, start, end } = best;
  return {
    outlines: [sector(area, [hub, start], [hub, end]), sector(area, [hub, end], [hub, start])],
    lines: [[start, end]],
  };
}

/** The middle of the narrowest place between two boxes. */
function gapBetween(a: Box, b: Box): Point {
  return {
    x: (Math.max(a.x, b.x) + Math.min(a.x + a.width, b.x + b.width)) / 2,
    y: (Math.max(a.y, b.y) + Math.min(a.y + a.height, b.y + b.height)) / 2,
  };
}

function spokes(sides: readonly (readonly Box[])[], area: Box, rooms: DockRooms): SideOutlines | undefined {
  const boxes = sides.flat();
  const middle = meanOf(boxes.map(centreOf));
  const clockwise = sides
    .flatMap((own, side) => own.map((box) => ({ box, side, angle: angleAround(middle, centreOf(box)) })))
    .sort((a, b) => a.angle - b.angle);
  // Each gap has the side that begins there.
  const gaps = clockwise.flatMap(({ box, side }, i) => {
    const before = clockwise.at(i - 1);
    return before === undefined || before.side === side ? [] : { side, at: gapBetween(before.box, box) };
  });
  if (gaps.length !== sides.length) return undefined;

  const places = gaps.map(({ at }) => at);
  const corners = sides.flatMap((own) => (own.length === 1 ? own : [])).map((box) => innerCorner(box, middle));
  const hubs = [...HUB_SHARES.map((share) => interpolatePoint(meanOf(places), middle, share)), ...corners];
  const links = boxes.length > MAX_CARDS_WITH_BOLD_LINKS ? [] : sides.flatMap(linksAmong);

  let best: { readonly lines: readonly Line[]; readonly score: number } | undefined;
  for (const hub of hubs) {
    if (boxes.some((box) => distanceToBox(box, hub) < CLEARANCE.least)) continue;

    const found = spokesFrom(hub, places, { middle, boxes, area, rooms, links });
    if (found.score > (best?.score ?? Number.NEGATIVE_INFINITY)) best = found;
  }
  if (best === undefined) return undefined;

  const { lines } = best;
  const outlines = sides.map((_, side) => {
    const i = gaps.findIndex((gap) => gap.side === side);
    return sector(area, lines[i] ?? [], lines[(i + 1) % lines.length] ?? []);
  });
  return { outlines, lines };
}

const innerCorner = (box: Box, middle: Point): Point =>
  cornersOf(insetBox(box, -HUB_CORNER_PX, -HUB_CORNER_PX)).reduce((a, b) =>
    distance(b, middle) < distance(a, middle) ? b : a,
  );

interface Surroundings {
  readonly boxes: readonly Box[];
  /** The middle of the boxes. */
  readonly middle: Point;
  readonly area: Box;
  readonly rooms: DockRooms;
  /** A working link that the line crossed would look cut. */
  readonly links: readonly Segment[];
}

function spokesFrom(hub: Point, gaps: readonly Point[], surroundings: Surroundings) {
  let { rooms } = surroundings;
  let score = 0;
  const lines = gaps.map((gap) => {
    const spoke = spokeThrough(hub, gap, { ...surroundings, rooms });
    rooms = roomsAfter(spoke.line, rooms).left;
    score += spoke.score;
    return spoke.line;
  });

  // Two spokes form one line, which bends at the hub too.
  const [from = hub, to = hub] = lines.map((line) => line[1]);
  return { lines, score: score + (lines.length === 2 ? SCORES.bend * bendOf([from, hub, to]) : 0) };
}

/** The line from the hub through a gap to the area's edge, with at most one bend, that keeps furthest from the cards. */
function spokeThrough(hub: Point, gap: Point, { middle, boxes, area, rooms, links }: Surroundings) {
  const towards = (from: Point): Point => {
    const length = distance(from, gap) || 1;
    return { x: (gap.x - from.x) / length, y: (gap.y - from.y) / length };
  };
  const outwards = towards(middle);
  const [card = area] = boxes;

  const bent = Array.from({ length: SPOKE_DIRECTIONS }, (_, i) => direction(i / SPOKE_DIRECTIONS))
    .filter((way) => along(way, outwards) > 0.2)
    .flatMap((way) =>
      BENDS.map((share) => [hub, moved(gap, way, -2 * share * halfExtent(card, way)), exitOf(area, gap, way)]),
    );

  let best: { readonly line: Line; readonly score: number } = { line: [], score: Number.NEGATIVE_INFINITY };
  for (const line of [[hub, exitOf(area, gap, towards(hub))], ...bent]) {
    const segments = segmentsOf(line);
    let clearance = CLEARANCE.enough;
    for (const segment of segments) for (const box of boxes) clearance = Math.min(clearance, clearanceOf(segment, box));

    const length = segments.reduce((sum, { a, b }) => sum + distance(a, b), 0);
    const most = clearance + SCORES.length * length + SCORES.bend * bendOf(line);
    if (clearance < CLEARANCE.least || most <= best.score) continue;

    const crossed = links.filter((link) => gapCrossing(link, segments) !== undefined).length;
    const score = most + SCORES.link * crossed + SCORES.noDock * roomsAfter(line, rooms).cramped;
    if (score > best.score) best = { line, score };
  }
  return best;
}

/** How far a line turns at its second point, in right angles. */
function bendOf([a, b, c]: Line): number {
  if (!a || !b || !c) return 0;
  const turn = Math.abs(angleAround(a, b) - angleAround(b, c));
  return Math.min(turn, TURN - turn) / (TURN / 4);
}
