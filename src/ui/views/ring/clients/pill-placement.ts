// Places the clients' pills in the room that the nodes leave, each on its entry node's side and with a clear arrow to it.
import { range, sort } from 'd3';
import type { Size } from '../../../browser/use-size';
import {
  type Band,
  type Box,
  boxesOverlap,
  centreOf,
  coversBand,
  distanceToBox,
  insetBox,
  isBoxInside,
} from '../geometry/label-placement';
import type { Segment } from '../geometry/message-paths';
import { distance, type Point } from '../geometry/ring-geometry';
import type { Lane } from '../layout/network-layout';
import { boxesOnRoute, type Route, routeArrow } from './arrow-routes';

export interface PillSize extends Size {
  /** How much worse it is than the best, as px of arrow. */
  readonly cost: number;
  /** A pill without an arrow is idle, or names its node in words. */
  readonly hasArrow: boolean;
  /** Whether it leaves nothing out. */
  readonly isComplete: boolean;
}

export interface PillRequest {
  readonly sizes: readonly PillSize[];
  /** The entry node's box, if it is drawn. */
  readonly target: Box | undefined;
  /** The pill and its arrow stay inside this area. */
  readonly bounds: Box;
  /** A pill without an arrow stands near this point. */
  readonly home: Point;
}

export interface PillSpace {
  /** Includes the targets. */
  readonly obstacles: readonly Box[];
  readonly lanes: readonly Lane[];
  readonly links: readonly Segment[];
  /** Pills stay outside the hash ring. */
  readonly ring: Band | undefined;
  readonly fontPx: number;
}

export interface PillPlace {
  readonly box: Box;
  readonly route: Route | undefined;
  /** The index of the size that it has. */
  readonly size: number;
}

/** The least space around a pill. */
export const MARGIN_PX = 4;
const EM = { step: 1.5, arrow: 2, ringLabels: 2.5 };
/** As lengths of arrow, in shares of the area's width. */
const COSTS = { offLane: 0.4, coveredLink: 0.5 };

/** Earlier requests choose first. A pill for which there is no room is undefined. */
export function placePills(requests: readonly PillRequest[], space: PillSpace): readonly (PillPlace | undefined)[] {
  const obstacles = [...space.obstacles];
  const arrows: Box[] = [];

  return requests.map((request) => {
    const place = placePill(request, { ...space, obstacles }, arrows);
    if (place === undefined) return undefined;

    obstacles.push(place.box);
    arrows.push(...boxesOnRoute(place.route ?? []));
    return place;
  });
}

function placePill(request: PillRequest, space: PillSpace, arrows: readonly Box[]): PillPlace | undefined {
  const { sizes, target, bounds, home } = request;
  const obstacles = space.obstacles.filter((box) => box.x !== target?.x || box.y !== target.y);
  const taken = [...space.obstacles, ...arrows].map((box) => insetBox(box, -MARGIN_PX, -MARGIN_PX));
  const disc = space.ring && { ...space.ring, inner: 0, outer: space.ring.outer + EM.ringLabels * space.fontPx };
  let best: PillPlace | undefined;
  let limit = Number.POSITIVE_INFINITY;

  for (const [index, size] of sizes.entries()) {
    const end = size.hasArrow ? target : undefined;
    if (size.cost >= limit || (size.hasArrow && end === undefined)) continue;

    const reach = end && insetBox(end, -size.width / 2, -size.height / 2);
    const places = candidates(size, request, space)
      .filter((box) => !taken.some((other) => boxesOverlap(box, other)) && !(disc && coversBand(box, disc)))
      .map((box) => {
        const cost = size.cost + placeCost(box, space) * bounds.width;
        return {
          box,
          cost,
          least: cost + (reach ? distanceToBox(reach, centreOf(box)) : distance(home, centreOf(box))),
        };
      });

    for (const { box, cost, least } of sort(places, (place) => place.least)) {
      if (least >= limit) break;

      const arrow = end && routeArrow(box, end, { bounds, obstacles, arrows }, limit - cost);
      if (end !== undefined && arrow === undefined) continue;

      best = { box, route: arrow?.route, size: index };
      limit = arrow === undefined ? least : cost + arrow.cost;
    }
  }
  return best;
}

/** A grid of places, with further rows and columns in the lanes and in line with the target. */
function candidates({ width, height }: Size, { bounds, target, home }: PillRequest, { lanes, fontPx }: PillSpace) {
  const area = insetBox(bounds, MARGIN_PX, 0);
  const starts = (axis: 'x' | 'y', extent: 'width' | 'height', length: number) => {
    const last = area[axis] + area[extent] - length;
    const gap = EM.arrow * fontPx;
    const beside = target ? [target[axis] - gap - length, target[axis] + target[extent] + gap] : [];
    const grid = range(area[axis], last, EM.step * fontPx);
    return [...new Set([home[axis] - length / 2, ...lanes.map((lane) => lane[axis]), ...beside, ...grid, last])];
  };

  const ys = starts('y', 'height', height);
  return starts('x', 'width', width)
    .flatMap((x) => ys.map((y) => ({ x, y, width, height })))
    .filter((box) => isBoxInside(box, bounds));
}

function placeCost(box: Box, { lanes, links, fontPx }: PillSpace): number {
  const isInLane = lanes.some(
    (lane) => boxesOverlap(lane, box) && (lane.edge === 'left' ? box.x === lane.x : box.y === lane.y),
  );
  const covered = links.filter((link) => crosses(link, insetBox(box, -fontPx / 2, -fontPx / 2))).length;
  return (isInLane ? 0 : COSTS.offLane) + Math.min(2, covered) * COSTS.coveredLink;
}

/** Whether a segment passes through a box, by the separating axis theorem. */
function crosses({ a, b }: Segment, { x, y, width, height }: Box): boolean {
  if (Math.max(a.x, b.x) < x || Math.min(a.x, b.x) > x + width) return false;
  if (Math.max(a.y, b.y) < y || Math.min(a.y, b.y) > y + height) return false;

  const dx = b.x - a.x;
  const dy = b.y - a.y;
  const fromCentre = Math.abs(dx * (y + height / 2 - a.y) - dy * (x + width / 2 - a.x));
  return fromCentre <= (Math.abs(dx) * height + Math.abs(dy) * width) / 2;
}
