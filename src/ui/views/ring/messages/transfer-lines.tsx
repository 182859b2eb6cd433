// Draws each finished range transfer as an arrow in the new owner's colour. Its width and label give the number of keys.
import type { NodeId } from '../../../../base/ids';
import type { ClusterView } from '../../../../trace/views/views';
import { nodeColour } from '../../../format/node-colours';
import { countText } from '../../../format/numbers';
import { type Box, boxAround, centreOf, countCollisions, nearestOnEdge } from '../geometry/label-placement';
import { linkSegment, type Segment } from '../geometry/message-paths';
import { distance, interpolatePoint, type Point } from '../geometry/ring-geometry';
import type { RingFrame } from '../scene/use-ring-frame';

interface TransferLinesProps {
  readonly view: Pick<ClusterView, 'transfers'>;
  readonly frame: RingFrame;
  readonly boxes: ReadonlyMap<NodeId, Box>;
}

const TEXT_SIZE = 12;
const MIN_ARROW_PX = 14;
const SPOTS = [0.5, 0.4, 0.6, 0.3, 0.7];

export function TransferLines({ view: { transfers }, frame, boxes }: TransferLinesProps) {
  const { scale } = frame;
  const labels = [...boxes.values()];
  /** Returns a position clear of nodes, earlier labels and the arrow's head, or undefined if there is none. */
  const placeLabel = (text: string, a: Point, b: Point): Point | undefined =>
    SPOTS.map((fraction) => interpolatePoint(a, b, fraction)).find((at) => {
      const box = boxAround(at, (text.length * 0.6 + 0.6) * TEXT_SIZE * scale, 1.5 * TEXT_SIZE * scale);
      if (countCollisions(box, { boxes: [...labels, boxAround(b, MIN_ARROW_PX, MIN_ARROW_PX)], band: undefined }) > 0)
        return false;
      labels.push(box);
      return true;
    });

  const shown = [...transfers.values()].filter(({ keys }) => keys > 0);
  const total = shown.reduce((sum, { keys }) => sum + keys, 0);
  const arrows = shown.flatMap(({ source, gainer, keys }) => {
    const from = boxes.get(source);
    const to = boxes.get(gainer);
    if (from === undefined || to === undefined) return [];

    const { a, b } = arrowBetween(from, to, centreOf(frame.stage.network));
    const text = countText(keys, 'key');
    return {
      source,
      id: `${source}>${gainer}`,
      colour: nodeColour(frame.indexOf(gainer)),
      transform: `translate(${a.x} ${a.y}) rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`,
      outline: arrowOutline(
        Math.hypot(b.x - a.x, b.y - a.y),
        (3 + (14 * keys) / total) * scale,
        shown.some((other) => other.source === gainer && other.gainer === source),
      ),
      text,
      labelAt: placeLabel(text, a, b),
    };
  });

  return (
    <g pointerEvents="none" textAnchor="middle" dominantBaseline="central" fontSize={TEXT_SIZE * scale}>
      {arrows.map(({ id, source, colour, transform, outline }) => (
        <path
          key={id}
          data-transfer={id}
          data-part={`from:${source}`}
          transform={transform}
          d={outline}
          fill={colour}
          fillOpacity="0.75"
        />
      ))}
      <g
        fill="var(--ink)"
        fontWeight="600"
        stroke="var(--stage)"
        strokeWidth={5 * scale}
        strokeLinejoin="round"
        paintOrder="stroke"
      >
        {arrows.map(
          ({ id, text, labelAt }) =>
            labelAt && (
              <text key={id} {...labelAt}>
                {text}
              </text>
            ),
        )}
      </g>
    </g>
  );
}

/** Between cards that almost touch, the arrow cuts across their corner that faces away from `middle`. */
function arrowBetween(from: Box, to: Box, middle: Point): Segment {
  const direct = linkSegment(from, to);
  if (direct !== undefined && distance(direct.a, direct.b) >= MIN_ARROW_PX) return direct;

  const { x, y } = interpolatePoint(centreOf(from), centreOf(to), 0.5);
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
