// Gives each client a slot, and routes its arrow to the node that received its request.
import { least, range, sort } from 'd3';
import type { NodeId } from '../../../../base/ids';
import {
  type Box,
  centreOf,
  diagramBounds,
  distanceToBox,
  insetBox,
  labelPlacer,
  nearestOnEdge,
} from '../geometry/label-placement';
import { distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { Panel } from '../layout/network-layout';
import type { ClientAnnotation } from '../scene/annotations';
import type { RingFrame } from '../scene/use-ring-frame';

type Frame = Pick<RingFrame, 'stage' | 'sides'>;

/** The first slot is preferred by this factor, so that a single client stays in it unless its node is much nearer the other. */
const FIRST_SLOT_BIAS = 1.6;

/** Returns a slot for each client: its own, or in a lesson the one from which the arrows do not cross. */
export function clientSlots(
  { stage: { clientSlots: slots, shape }, sides }: Frame,
  boxes: ReadonlyMap<NodeId, Box>,
  clients: readonly ClientAnnotation[],
): readonly (Box | undefined)[] {
  if (clients.every(({ place }) => place !== undefined)) {
    const free = slots.filter((_, i) => !clients.some(({ place }) => place === i));
    return clients.map(({ place = -1 }) => slots[place] ?? free.shift());
  }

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
  /** The place of the client's name, if the arrow starts there and not at the client's card. */
  readonly tag?: Box | undefined;
}

const BENDS = [0.15, -0.15, 0.3, -0.3, 0.45, -0.45, 0.6, -0.6];
const SAMPLES = Array.from({ length: 31 }, (_, i) => (i + 1) / 32);
const CLEARANCE_PX = 6;
const TAG_EM = { character: 0.6, padding: 0.9, maxWidth: 7, height: 1.5, arrow: 1.3, heading: 14 };

export const pointOnArrow = ({ from, via, end }: Omit<RequestArrow, 'client'>, t: number): Point =>
  interpolatePoint(interpolatePoint(from, via, t), interpolatePoint(via, end, t), t);

/** Returns an arrow for each current request. One that would cross another side of a partition starts in its own. */
export function requestArrows(
  frame: Frame,
  boxes: ReadonlyMap<NodeId, Box>,
  clients: readonly ClientAnnotation[],
  obstacles: readonly Box[],
  panels: readonly Panel[],
): readonly RequestArrow[] {
  const slots = clientSlots(frame, boxes, clients);
  const occupied = [...boxes.values(), ...obstacles];

  return clients.flatMap((client, i) => {
    const slot = slots[i];
    const target = boxes.get(client.node);
    if (slot === undefined || target === undefined || !client.isCurrent) return [];

    const others = occupied.filter((box) => box !== target);
    const arrow = route(frame, slot, target, others);
    const own = panels.find(({ group }) => group.nodes.includes(client.node));
    const isCrossed = ({ box }: Panel) => SAMPLES.some((t) => distanceToBox(box, pointOnArrow(arrow, t)) === 0);
    if (own === undefined || !panels.some((panel) => panel !== own && isCrossed(panel))) return { client, ...arrow };

    const tag = placeTag(client.name, frame.stage.clientFontPx, target, own, others);
    if (tag !== undefined) occupied.push(tag);
    return { client, tag, ...route(frame, tag ?? slot, target, others) };
  });
}

/** Returns the free place in a panel that is nearest to `target`, or undefined if there is none. */
function placeTag(name: string, fontPx: number, target: Box, panel: Panel, others: readonly Box[]): Box | undefined {
  const { character, padding, maxWidth, height, arrow, heading } = TAG_EM;
  const size = { width: Math.min(maxWidth, name.length * character + padding) * fontPx, height: height * fontPx };
  const headingText = { ...panel.heading, x: panel.heading.x + Math.max(0, panel.heading.width - heading * fontPx) };
  const taken = [...others, headingText, insetBox(target, -arrow * fontPx, -arrow * fontPx)];

  const { box: area } = panel;
  const xs = range(area.x, area.x + area.width - size.width, fontPx);
  const ys = range(area.y, area.y + area.height - size.height, fontPx / 2);
  const places = xs.flatMap((x) => ys.map((y) => ({ ...size, x, y })));
  return labelPlacer(area, taken)(sort(places, (box) => distance(centreOf(box), centreOf(target))));
}

/** Returns a straight arrow, or a bent one if that passes behind fewer of `others`. */
function route({ stage }: Frame, source: Box, target: Box, others: readonly Box[]) {
  const [a, b] = [centreOf(source), centreOf(target)];
  const middle = interpolatePoint(a, b, 0.5);
  const curves = BENDS.map((bend) => {
    const via = { x: middle.x + bend * (b.y - a.y), y: middle.y - bend * (b.x - a.x) };
    return { from: nearestOnEdge(source, via), via, end: nearestOnEdge(target, via) };
  });
  const from = nearestOnEdge(source, b);
  const end = nearestOnEdge(target, a);
  const straight = { from, end, via: interpolatePoint(from, end, 0.5) };

  const bounds = diagramBounds(stage.ring, 0);
  const isBlocked = (at: Point) =>
    distanceToBox(bounds, at) > 0 || others.some((box) => distanceToBox(box, at) < CLEARANCE_PX);
  const blocked = (curve: typeof straight) => SAMPLES.filter((t) => isBlocked(pointOnArrow(curve, t))).length;
  return blocked(straight) === 0 ? straight : (least([straight, ...curves], blocked) ?? straight);
}
