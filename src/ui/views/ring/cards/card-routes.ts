// The lines that join the cards to their nodes.
import { baseHeight, type CardArea, placeClients } from '../geometry/card-layout';
import type { Box } from '../geometry/label-placement';
import { distanceToSegment } from '../geometry/link-hits';
import { distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { Annotations } from '../scene/annotations';
import type { RingFrame } from '../scene/use-ring-scene';

export const clientSlots = ({ layout, points }: RingFrame, area: CardArea, clients: Annotations['clients']) =>
  placeClients(
    area,
    layout.centre,
    clients.map(({ node }) => points.get(node)),
  );

/** Returns the point of a card at which its line starts. */
export function anchorOf({ layout: { centre } }: RingFrame, area: CardArea, { x, y, width }: Box): Point {
  if (area.kind === 'rows') return { x: x + width / 4, y };
  if (area.kind === 'pair') return { x: x + width / 2, y: y < centre.y ? y + baseHeight(area) : y };
  return { x: x < centre.x ? x + width : x, y: y + baseHeight(area) / 2 };
}

/** Returns an arrow for each current request. */
export function requestArrows(frame: RingFrame, clients: Annotations['clients']) {
  const area = frame.cards;
  // From a row, the arrow would cross the whole ring.
  if (area === undefined || (area.kind === 'rows' && frame.hasBand)) return [];

  const slots = clientSlots(frame, area, clients);
  return clients.flatMap((client, i) => {
    const to = frame.points.get(client.node);
    if (to === undefined || !client.isCurrent) return [];
    return { client, ...route(frame, anchorOf(frame, area, slots[i] ?? area.first), to) };
  });
}

export const pointOnCurve = (from: Point, control: Point, to: Point, t: number): Point =>
  interpolatePoint(interpolatePoint(from, control, t), interpolatePoint(control, to, t), t);

const BENDS = [0, 0.2, -0.2, 0.4, -0.4, 0.6, -0.6];

/** Returns a line from a card to the rim of its node, bent if it would otherwise pass through another node. */
export function route({ points, layout: { nodeRadius, size } }: RingFrame, from: Point, to: Point) {
  const middle = interpolatePoint(from, to, 0.5);
  const controls = BENDS.map((bend) => ({
    x: middle.x + bend * (to.y - from.y),
    y: middle.y - bend * (to.x - from.x),
  }));
  const others = size === 'heat' ? [] : [...points.values()].filter((at) => at !== to);
  const isClear = (control: Point) => {
    const along = (t: number) => pointOnCurve(from, control, to, t);
    const isCrossed = (at: Point) =>
      [0, 0.25, 0.5, 0.75].some((t) => distanceToSegment(at, along(t), along(t + 0.25)).distance < nodeRadius + 6);
    return !others.some(isCrossed);
  };
  const via = controls.find(isClear) ?? middle;
  const end = interpolatePoint(to, via, (nodeRadius + 1) / distance(to, via));
  const text = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`;
  return { from, via, end, path: `M${text(from)}Q${text(via)} ${text(end)}` };
}
