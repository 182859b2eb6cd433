// Finds the free area beside a node in which a client's dock is drawn. The area depends on the layout and on
// where the other clients are plugged in, but not on what a dock says, so a request moves no dock.
import { range, sort } from 'd3';
import {
  type Box,
  boxAround,
  boxesOverlap,
  centreOf,
  distanceToBox,
  insetBox,
  isBoxInside,
} from '../../picture/geometry/label-placement';
import { segmentsOf } from '../../picture/geometry/message-paths';
import { clamp, distance, interpolatePoint, type Point } from '../../picture/geometry/ring-geometry';
import { DOCK_EM } from '../layout/card-sizes';
import { clearanceOf } from '../layout/side-outlines';

export type Side = 'top' | 'bottom' | 'left' | 'right';

export interface DockArea {
  readonly box: Box;
  /** The side of the node on which it lies. */
  readonly side: Side;
  /** Where the cable leaves it. */
  readonly anchor: Point;
  /** Whether other nodes stand between it and its own. Its cable then runs along their left edges. */
  readonly isFar: boolean;
}

export interface DockSite {
  /** The node's slot. */
  readonly slot: Box;
  /** The dock stays inside this area. */
  readonly bounds: Box;
  /** -1 and 1 for the two clients of one node, and 0 for a single one. */
  readonly offset: number;
}

/** A dock must not cover a solid. Its cable must not cross one that is a wall either. */
type Solid = Box & { readonly isWall?: true };

export interface Surroundings {
  readonly slots: readonly Box[];
  /** What else a dock must not cover. */
  readonly solids: readonly Solid[];
  /** Points along the links, which a dock covers only if it must. */
  readonly linkPoints: readonly Point[];
  /** The outer side of a node faces away from this point. */
  readonly centre: Point;
  readonly fontPx: number;
  readonly maxWidthEm: number;
}

/** The least widths to try: for a request and its result, for a name and a result, and for a name. */
const SEEDS = [
  { widthEm: 12, cost: 0 },
  { widthEm: 7.5, cost: 3 },
  { widthEm: DOCK_EM.leastWidth, cost: 9 },
];
/** In units of 1 em of cable. */
const COSTS = { inward: 2.5, sideways: 2, coversLink: 5, shift: 1.5, lowered: 20 };
/** How far an area may be moved along its node's edge, as shares of its width. */
const SHIFTS = [0, -0.35, 0.35, -1.05, 1.05, -1.6, 1.6];
const STEP_EM = 0.4;
const MARGIN_PX = 3;
const MAX_LINES = 5;

const WALL_PX = 8;

/** Covers the line of a partition with solids, which keep each dock on its node's side. */
export const wallAlong = (line: readonly Point[]): readonly Solid[] =>
  segmentsOf(line).flatMap(({ a, b }) => {
    const count = Math.ceil(distance(a, b) / WALL_PX) || 1;
    return range(count + 1).map((i) => ({
      ...boxAround(interpolatePoint(a, b, i / count), WALL_PX, WALL_PX),
      isWall: true,
    }));
  });

/** Returns an area for each site, or undefined for one without room. The earlier ones choose first. */
export function findDockAreas(
  sites: readonly DockSite[],
  surroundings: Surroundings,
): readonly (DockArea | undefined)[] {
  const seedsInTurn = (order: readonly DockSite[]) => {
    const found = new Map<DockSite, DockArea | undefined>();
    for (const site of order) {
      const earlier = [...found.values()].flatMap((area) => area?.box ?? []);
      found.set(site, bestSeed(site, surroundings, earlier));
    }
    return sites.map((site) => found.get(site));
  };
  const inOrder = seedsInTurn(sites);
  // A small side of a partition may have only one place for a dock, which a dock with more choice must leave free.
  const isCramped = inOrder.includes(undefined) && surroundings.solids.some(({ isWall }) => isWall);
  const retried = isCramped ? seedsInTurn(sort(sites, (site) => inOrder[sites.indexOf(site)] !== undefined)) : inOrder;
  const areas = retried.includes(undefined) ? inOrder : retried;
  const taken = () => areas.flatMap((area) => area?.box ?? []);

  const seeds = taken();
  for (const direction of ['across', 'away'] as const)
    for (const [i, area] of areas.entries()) {
      const bounds = sites[i]?.bounds;
      if (area === undefined || bounds === undefined) continue;

      // Two areas in one row meet halfway.
      const others = (direction === 'across' ? seeds : taken()).filter((box) => box !== area.box);
      const limits = direction === 'across' ? others.map((other) => reachingHalfway(other, area.box)) : others;
      areas[i] = { ...area, box: grown(area, direction, bounds, limits, surroundings) };
    }
  return areas;
}

function bestSeed(site: DockSite, surroundings: Surroundings, taken: readonly Box[]): DockArea | undefined {
  const obstacles = [
    ...surroundings.slots,
    ...surroundings.solids,
    ...taken.map((box) => insetBox(box, -MARGIN_PX, -1)),
  ];
  const walls = surroundings.solids.filter(({ isWall }) => isWall);
  let best: { readonly area: DockArea; readonly cost: number } | undefined;

  for (const { area, cost } of sort(candidates(site, surroundings), (each) => each.cost)) {
    if (best !== undefined && cost >= best.cost) break;
    if (!isBoxInside(area.box, site.bounds) || obstacles.some((box) => boxesOverlap(box, area.box))) continue;

    const [a = area.anchor, b = a] = cableOf(area, site.slot);
    if (walls.some((wall) => clearanceOf({ a, b }, wall) < 0)) continue;

    const total =
      cost + (surroundings.linkPoints.some((at) => distanceToBox(area.box, at) === 0) ? COSTS.coversLink : 0);
    if (best === undefined || total < best.cost) best = { area, cost: total };
  }
  return best && withCableClear(best.area, site, surroundings);
}

function* candidates({ slot, bounds, offset }: DockSite, { centre, fontPx }: Surroundings) {
  const middle = centreOf(slot);
  const height = DOCK_EM.height * fontPx;
  const plug = DOCK_EM.plug * fontPx;

  for (const seed of SEEDS) {
    const width = seed.widthEm * fontPx;
    const home = middle.x + offset * Math.max(slot.width / 4, width / 2 + MARGIN_PX);

    for (const side of ['top', 'bottom'] as const) {
      const isInward = side === 'top' ? middle.y > centre.y : middle.y < centre.y - 1;
      const room = side === 'top' ? slot.y - bounds.y : bounds.y + bounds.height - slot.y - slot.height;
      const longest = room - height - 0.5;
      for (const length of longest < MARGIN_PX ? [] : [...range(plug, longest, STEP_EM * fontPx), longest])
        for (const shift of SHIFTS) {
          const x = clamp(home + (shift - 0.5) * width, bounds.x, bounds.x + bounds.width - width - 0.5);
          const y = side === 'top' ? slot.y - length - height : slot.y + slot.height + length;
          const anchorX = clamp(middle.x + (offset * slot.width) / 4, x + height / 2, x + width - height / 2);
          const anchor = { x: anchorX, y: side === 'top' ? y + height : y };
          const cost =
            seed.cost +
            Math.abs(length - plug) / fontPx +
            Math.abs(shift) * COSTS.shift +
            (isInward ? COSTS.inward : 0);
          yield { cost, area: { side, anchor, isFar: false, box: { x, y, width, height } } };
        }
    }

    for (const side of ['left', 'right'] as const) {
      const isInward = (side === 'left') === middle.x > centre.x;
      const x = side === 'left' ? slot.x - plug - width : slot.x + slot.width + plug;
      const top = Math.min(slot.y, middle.y - height / 2);
      // The line of a partition can pass too close to the card's top.
      for (const y of [top, middle.y - height / 2]) {
        const anchor = { x: side === 'left' ? x + width : x, y: y + height / 2 };
        const cost = seed.cost + COSTS.sideways + (isInward ? COSTS.inward : 0) + (y === top ? 0 : COSTS.lowered);
        yield { cost, area: { side, anchor, isFar: false, box: { x, y, width, height } } };
      }
    }
  }
}

/** A straight cable that passed behind another node would seem to end there. */
function withCableClear(area: DockArea, { slot }: DockSite, { slots }: Surroundings): DockArea {
  const { anchor, side, box } = area;
  if (side === 'left' || side === 'right') return area;

  const [from, to] = side === 'top' ? [anchor.y, slot.y] : [slot.y + slot.height, anchor.y];
  const way = { x: slot.x, y: from + 1, width: slot.width, height: to - from - 2 };
  if (!slots.some((other) => boxesOverlap(other, way))) return area;

  return { ...area, isFar: true, anchor: { ...anchor, x: clamp(slot.x, box.x + box.height / 2, box.x + box.width) } };
}

function reachingHalfway(other: Box, own: Box): Box {
  const gap = Math.max(other.x - own.x - own.width, own.x - other.x - other.width, 0);
  return insetBox(other, -gap / 2, 0);
}

/** Widens an area, or makes it higher, until it meets something. It never grows towards its node. */
function grown(
  { box, side }: DockArea,
  direction: 'across' | 'away',
  bounds: Box,
  others: readonly Box[],
  { slots, solids, linkPoints, fontPx, maxWidthEm }: Surroundings,
): Box {
  const links = linkPoints.filter((at) => distanceToBox(box, at) > 0).map((at) => ({ ...at, width: 1, height: 1 }));
  const obstacles = [...slots, ...solids, ...others, ...links];
  const room = (towards: Side) => roomBeyond(box, towards, obstacles, bounds);

  if (direction === 'away') {
    const most = (MAX_LINES - 1) * DOCK_EM.line * fontPx;
    const added = Math.min(most, room(side === 'top' ? 'top' : 'bottom'));
    return { ...box, y: side === 'top' ? box.y - added : box.y, height: box.height + added };
  }

  const most = maxWidthEm * fontPx - box.width;
  const [left, right] = [side === 'right' ? 0 : room('left'), side === 'left' ? 0 : room('right')];
  const toLeft = Math.min(left, Math.max(most / 2, most - right));
  return { ...box, x: box.x - toLeft, width: box.width + toLeft + Math.min(right, most - toLeft) };
}

function roomBeyond(box: Box, side: Side, obstacles: readonly Box[], bounds: Box): number {
  const [axis, size] = side === 'left' || side === 'right' ? (['x', 'width'] as const) : (['y', 'height'] as const);
  const isBack = side === 'left' || side === 'top';
  const toBounds = isBack ? box[axis] - bounds[axis] : bounds[axis] + bounds[size] - box[axis] - box[size];
  const beyond = { ...box, [axis]: isBack ? bounds[axis] : box[axis] + box[size], [size]: toBounds };

  const gaps = obstacles
    .filter((other) => boxesOverlap(other, beyond))
    .map((other) => (isBack ? box[axis] - other[axis] - other[size] : other[axis] - box[axis] - box[size]) - MARGIN_PX);
  return Math.max(0, Math.min(toBounds, ...gaps));
}

/** The way from an area to its node's card, which may be smaller than its slot. */
export function cableOf({ anchor, side, isFar }: DockArea, card: Box): readonly Point[] {
  const corner = Math.min(card.width, card.height) / 3;
  if (side === 'left' || side === 'right') {
    const y = clamp(anchor.y, card.y + corner, card.y + card.height - corner);
    return [anchor, { x: side === 'left' ? card.x : card.x + card.width, y }];
  }

  if (isFar) {
    const x = card.x - MARGIN_PX;
    const turn = anchor.y + (side === 'top' ? 2 : -2) * MARGIN_PX;
    const { y } = centreOf(card);
    return [anchor, { x, y: turn }, { x, y }, { x: card.x, y }];
  }

  const x = clamp(anchor.x, card.x + corner, card.x + card.width - corner);
  return [anchor, { x, y: side === 'top' ? card.y : card.y + card.height }];
}
