// Draws each range transfer as an arrow in the new owner's colour, labelled with the keys streamed so far.
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import { nodeColour } from '../../format/node-colours';
import { countText } from '../../format/numbers';
import { type Box, boxAround, countCollisions } from './label-placement';
import { interpolatePoint, linkSegment, type Point } from './ring-geometry';
import type { RingFrame } from './use-ring-scene';

interface TransferLinesProps {
  readonly view: Pick<ClusterView, 'transfers' | 'nodes'>;
  readonly frame: RingFrame;
  readonly scale: number;
  /** Whether to keep showing the latest ring change's transfers after they have finished. */
  readonly showsFinished: boolean;
}

const TEXT_SIZE = 12;
const SPOTS = [0.5, 0.4, 0.6, 0.3, 0.7];
/** If more transfers than this have finished, their labels are omitted, because they would hide the arrows. */
const MAX_LABELS = 8;

export function TransferLines({ view: { transfers, nodes }, frame, scale, showsFinished }: TransferLinesProps) {
  const { points, layout } = frame;
  const discs = [...points.values()].map((centre) => ({ centre, radius: layout.nodeRadius + 4 }));
  const labels: Box[] = [];
  /** Returns a position clear of nodes and earlier labels, or undefined if there is none. */
  const placeLabel = (text: string, a: Point, b: Point): Point | undefined =>
    SPOTS.map((fraction) => interpolatePoint(a, b, fraction)).find((at) => {
      const box = boxAround(at, (text.length * 0.6 + 0.6) * TEXT_SIZE * scale, 1.5 * TEXT_SIZE * scale);
      if (countCollisions(box, { boxes: labels, discs, band: undefined }) > 0) return false;
      labels.push(box);
      return true;
    });
  const isLive = (node: NodeId): boolean => nodes.get(node)?.state === 'live';
  const shown = [...transfers.values()].filter(({ state, source, gainer, keys }) =>
    state === 'running' ? isLive(source) && isLive(gainer) : showsFinished && keys > 0,
  );
  const total = shown.reduce((sum, { keys }) => sum + keys, 0);
  const arrows = shown.flatMap(({ source, gainer, keys }) => {
    const [from, to] = [points.get(source), points.get(gainer)];
    const segment = from && to && linkSegment(from, to, layout.nodeRadius);
    if (segment === undefined) return [];
    const { a, b } = segment;
    const text = countText(keys, 'key');
    const hasLabel = keys > 0 && (!showsFinished || shown.length <= MAX_LABELS);
    return {
      source,
      id: `${source}>${gainer}`,
      colour: nodeColour(frame.indexOf(gainer)),
      transform: `translate(${a.x} ${a.y}) rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`,
      outline: arrowOutline(
        Math.hypot(b.x - a.x, b.y - a.y),
        (showsFinished ? 3 + (14 * keys) / Math.max(total, 1) : 4) * scale,
        shown.some((other) => other.source === gainer && other.gainer === source),
      ),
      text,
      labelAt: hasLabel ? placeLabel(text, a, b) : undefined,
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

/** Returns the SVG path of an arrow along the x axis. `isPaired` shifts it aside for an opposite arrow. */
function arrowOutline(length: number, width: number, isPaired: boolean): string {
  const [half, wing] = [width / 2, width / 2 + 5];
  const y = isPaired ? wing : 0;
  const neck = Math.max(0, length - 1.8 * wing);
  return `M0 ${y - half}H${neck}V${y - wing}L${length} ${y}L${neck} ${y + wing}V${y + half}H0Z`;
}
