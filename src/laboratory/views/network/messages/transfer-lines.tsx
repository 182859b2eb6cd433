// Draws each finished range transfer as an arrow in the new owner's colour. Its width and label give the number of keys.

import { nodeColour } from '#laboratory/format/node-colours.ts';
import type { ClusterView, TransferView } from '#simulator/trace/views/views.ts';
import { type Box, centreOf, nearestOnEdge } from '../../picture/geometry/label-placement';
import { linkSegment, type Segment } from '../../picture/geometry/message-paths';
import { distance, interpolatePoint, type Point } from '../../picture/geometry/ring-geometry';
import { Arrow } from '../../picture/picture';
import type { Network } from '../cards/use-network';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { NetworkScene } from '../scene/use-network-scene';

interface TransferScene {
  readonly scene: Pick<NetworkScene, 'shows'>;
  readonly view: Pick<ClusterView, 'transfers'>;
  readonly frame: NetworkFrame;
  readonly network: Network;
}

interface Route extends Segment {
  /** Set if the arrow bends: it leaves one card at the first point, and enters the other at the second. */
  readonly ends?: readonly [Point, Point];
}

export type TransferArrow = Route & Pick<TransferView, 'source' | 'gainer' | 'keys'>;

const MIN_ARROW_PX = 14;
/** Between cards in a row, a shorter arrow would have no room for its label. */
const MIN_ROW_ARROW_PX = 40;
/** How far from two cards an arrow runs along them. */
const BESIDE_PX = 28;
const GAP_PX = 3;

export const transferArrows = ({ view, frame, scene, network: { boxes } }: TransferScene): readonly TransferArrow[] =>
  [...view.transfers.values()].flatMap(({ source, gainer, keys }) => {
    const [from, to] = [boxes.get(source), boxes.get(gainer)];
    return keys > 0 && scene.shows.keysFrom(source) && from && to
      ? { source, gainer, keys, ...arrowBetween(from, to, centreOf(frame.stage.network)) }
      : [];
  });

export function TransferLines(props: TransferScene) {
  const { scale, indexOf } = props.frame;
  const arrows = transferArrows(props);
  const total = arrows.reduce((sum, { keys }) => sum + keys, 0);

  return arrows.map(({ source, gainer, keys, a, b, ends }) => {
    const name = `${source}>${gainer}`;
    const marks = { 'data-transfer': name, 'data-part': `from:${source}`, pointerEvents: 'none' };
    const colour = nodeColour(indexOf(gainer));
    if (ends !== undefined) {
      const points = [ends[0], a, b, ends[1]];
      return <Arrow key={name} {...{ ...marks, points, colour }} fill="none" strokeWidth="4" strokeLinejoin="round" />;
    }

    const isPaired = arrows.some((other) => other.source === gainer && other.gainer === source);
    return (
      <path
        key={name}
        {...marks}
        transform={`translate(${a.x} ${a.y}) rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`}
        d={arrowOutline(distance(a, b), (3 + (14 * keys) / total) * scale, isPaired)}
        fill={colour}
        fillOpacity="0.75"
      />
    );
  });
}

/** Between cards that almost touch, the arrow runs along their side that faces `middle`, or cuts across their corner. */
function arrowBetween(from: Box, to: Box, middle: Point): Route {
  const direct = linkSegment(from, to);
  const isRow = Math.abs(centreOf(from).y - centreOf(to).y) < from.height / 2;
  const least = isRow ? MIN_ROW_ARROW_PX : MIN_ARROW_PX;
  if (direct !== undefined && distance(direct.a, direct.b) >= least) return direct;

  const { x, y } = interpolatePoint(centreOf(from), centreOf(to), 0.5);
  if (isRow) {
    const edge =
      y > middle.y ? Math.min(from.y, to.y) - BESIDE_PX : Math.max(from.y + from.height, to.y + to.height) + BESIDE_PX;
    const endAt = (box: Box) => ({ ...centreOf(box), y: y > middle.y ? box.y - GAP_PX : box.y + box.height + GAP_PX });
    return { a: { ...centreOf(from), y: edge }, b: { ...centreOf(to), y: edge }, ends: [endAt(from), endAt(to)] };
  }

  const corner = {
    x: x < middle.x ? Math.min(from.x, to.x) : Math.max(from.x + from.width, to.x + to.width),
    y: y < middle.y ? Math.min(from.y, to.y) : Math.max(from.y + from.height, to.y + to.height),
  };
  return { a: nearestOnEdge(from, corner), b: nearestOnEdge(to, corner) };
}

/** Returns the SVG path of an arrow along the x axis. `isPaired` shifts it aside for an opposite arrow. */
function arrowOutline(length: number, width: number, isPaired: boolean): string {
  const half = Math.min(width, length / 3) / 2; // a short arrow must be thin to keep its shape
  const wing = half + 5;
  const y = isPaired ? wing : 0;
  const neck = Math.max(length / 2, length - 1.8 * wing);
  return `M0 ${y - half}H${neck}V${y - wing}L${length} ${y}L${neck} ${y + wing}V${y + half}H0Z`;
}
