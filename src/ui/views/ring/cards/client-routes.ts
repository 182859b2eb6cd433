// Gives each client a slot, and routes its arrow to the node that received its request.
import type { NodeId } from '../../../../base/ids';
import { type Box, centreOf, distanceToBox } from '../geometry/label-placement';
import { clamp, distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { ClientAnnotation } from '../scene/annotations';
import type { RingFrame } from '../scene/use-ring-frame';

type Frame = Pick<RingFrame, 'stage' | 'sides'>;

/** The first slot is preferred by this factor, so that a single client stays in it unless its node is much nearer the other. */
const FIRST_SLOT_BIAS = 1.6;

/** Returns a slot for each client. Two clients take the slots from which their arrows do not cross. */
export function clientSlots(
  { stage: { clientSlots: slots, shape }, sides }: Frame,
  boxes: ReadonlyMap<NodeId, Box>,
  clients: readonly ClientAnnotation[],
): readonly Box[] {
  const travel = (order: readonly Box[]) =>
    clients.reduce((sum, { node }, i) => {
      const [slot, box] = [order[i], boxes.get(node)];
      return slot && box ? sum + distance(centreOf(slot), centreOf(box)) : sum;
    }, 0);

  // During a partition, an arrow from the far slot would seem to cross the cut.
  const bias = clients.length === 1 && shape === 'plain' && sides.length === 0 ? FIRST_SLOT_BIAS : 1;
  return bias * travel(slots.toReversed()) < travel(slots) - 1 ? slots.toReversed() : slots;
}

export interface RequestArrow {
  readonly client: ClientAnnotation;
  readonly from: Point;
  /** The control point of the curve. */
  readonly via: Point;
  readonly end: Point;
}

const BENDS = [0, 0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6];
const SAMPLES = Array.from({ length: 31 }, (_, i) => (i + 1) / 32);
const CLEARANCE_PX = 6;

export const pointOnArrow = ({ from, via, end }: Omit<RequestArrow, 'client'>, t: number): Point =>
  interpolatePoint(interpolatePoint(from, via, t), interpolatePoint(via, end, t), t);

/** Returns an arrow for each current request, bent if it would otherwise pass behind a card or across `obstacles`. */
export function requestArrows(
  frame: Frame,
  boxes: ReadonlyMap<NodeId, Box>,
  clients: readonly ClientAnnotation[],
  obstacles: readonly Box[],
): readonly RequestArrow[] {
  const slots = clientSlots(frame, boxes, clients);

  return clients.flatMap((client, i) => {
    const slot = slots[i];
    const target = boxes.get(client.node);
    if (slot === undefined || target === undefined || !client.isCurrent) return [];

    const [a, b] = [centreOf(slot), centreOf(target)];
    const middle = interpolatePoint(a, b, 0.5);
    const curves = BENDS.map((bend) => {
      const via = { x: middle.x + bend * (b.y - a.y), y: middle.y - bend * (b.x - a.x) };
      return { from: nearestOnEdge(slot, via), via, end: nearestOnEdge(target, via) };
    });
    const from = nearestOnEdge(slot, b);
    const end = nearestOnEdge(target, a);
    const straight = { from, end, via: interpolatePoint(from, end, 0.5) };

    const others = [...[...boxes.values()].filter((box) => box !== target), ...obstacles];
    const { width, height } = frame.stage.ring;
    const isBlocked = (at: Point) =>
      at.x < 0 ||
      at.y < 0 ||
      at.x > width ||
      at.y > height ||
      others.some((box) => distanceToBox(box, at) < CLEARANCE_PX);
    const blocked = (curve: typeof straight) => SAMPLES.filter((t) => isBlocked(pointOnArrow(curve, t))).length;
    return {
      client,
      ...[straight, ...curves.slice(1)].reduce((best, next) => (blocked(next) < blocked(best) ? next : best)),
    };
  });
}

/** Returns the point of a box's edge that is nearest to a point outside it, but not on a rounded corner. */
function nearestOnEdge({ x, y, width, height }: Box, to: Point): Point {
  const corner = Math.min(width, height) / 3;
  const isBeside = Math.max(x - to.x, to.x - x - width) > Math.max(y - to.y, to.y - y - height);

  return isBeside
    ? { x: to.x < x ? x : x + width, y: clamp(to.y, y + corner, y + height - corner) }
    : { x: clamp(to.x, x + corner, x + width - corner), y: to.y < y ? y : y + height };
}
