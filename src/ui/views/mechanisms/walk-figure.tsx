// The figure of the hash ring: the walk from a key's hash to its replicas and fallbacks, and the ring that it is part of.
import { countOf } from '../../../base/text/count-of';
import { joinWithAnd } from '../../../base/text/format-list';
import type { Ring } from '../../../lab/settings/ring-queries';
import { isDown } from '../../../trace/facts/faults';
import { useQuietView } from '../../context/lab-context';
import { nodeListText } from '../../format/numbers';
import { useHiddenParts } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import { FigureFrame, type FigureRoom } from '../common/figure-frame';
import { pointAtAngle } from '../ring/geometry/ring-geometry';
import { type Placement, usePlacement } from './use-placement';
import { WALK_EM, WalkLine } from './walk-line';
import { rangesText, WalkRing } from './walk-ring';

export function WalkFigure() {
  const { ring, placement } = usePlacement();
  const { view } = useQuietView();
  const hidden = useHiddenParts();
  const marked = useUiStore((ui) => (hidden.includes('owners') ? undefined : ui.selectedNode));
  const { name, walk, replicas = [], fallbacks = [] } = placement ?? {};
  const down = [...replicas, ...fallbacks].filter((node) => isDown(view, node));
  const steps = walk?.steps ?? [];

  const description = [
    `A hash ring of ${rangesText(ring)}, shared by ${countOf(ring.nodes.length, 'node')}.`,
    replicas.length > 0 && `The walk from the hash of ${name} finds ${joinWithAnd(replicas)}.`,
    down.length > 0 && `Down: ${joinWithAnd(down)}.`,
  ];

  return (
    <FigureFrame
      title={name === undefined ? 'The hash ring' : `Where ${name} is stored`}
      description={description.filter(Boolean).join(' ')}
      note={noteOf(ring, placement, hidden.includes('hash') || hidden.includes('remainder'))}
    >
      {(room) => {
        const { width, height, fontPx } = room;
        const { line, circle, isStacked } = layOut(room, steps.length > 0);

        return (
          <svg aria-hidden {...{ width, height }} data-selected-key={name} className="block overflow-visible">
            {isStacked && (
              <path d={lensPath(line, circle, steps.at(-1)?.angle ?? 0, fontPx)} fill="var(--accent-soft)" />
            )}
            {circle && (
              <g transform={`translate(${circle.x} ${circle.y})`}>
                <WalkRing {...{ ring, walk, marked, fontPx }} radius={circle.radius} />
              </g>
            )}
            {line && (
              <g transform={`translate(${line.x} ${line.y})`}>
                <WalkLine {...{ steps, down, fontPx }} width={line.width} />
              </g>
            )}
          </svg>
        );
      }}
    </FigureFrame>
  );
}

function noteOf(ring: Ring, placement: Placement | undefined, hidesHash: boolean): string {
  if (placement === undefined || placement.replicas.length === 0) return 'A key’s hash decides which nodes store it.';

  const { token, replicas, fallbacks, walk } = placement;
  if (fallbacks.length > 0) {
    const role =
      fallbacks.length === 1 ? 'a fallback that stands in for a replica' : 'fallbacks that stand in for replicas';
    return `The walk goes on to ${nodeListText(fallbacks)}: ${role}.`;
  }

  const nodes = replicas.length === 1 ? 'the next node' : countOf(replicas.length, 'distinct node');
  if (ring.slotOf !== undefined) {
    const slot = hidesHash ? 'a slot' : `slot ${ring.slotOf(token)}`;
    return `The key’s hash mod ${ring.tokens.length} chooses ${slot}. From there, take ${countOf(replicas.length, 'node')}.`;
  }

  const spreads = walk.steps.some(({ node }) => node !== undefined && !replicas.includes(node));
  return `Hash the key to a point on the ring, then walk clockwise to ${nodes}${spreads ? ', spread over racks or regions' : ''}.`;
}

type Line = Readonly<Record<'x' | 'y' | 'width', number>>;
type Circle = Readonly<Record<'x' | 'y' | 'radius', number>>;
type Layout =
  | { readonly isStacked: true; readonly line: Line; readonly circle: Circle }
  | { readonly isStacked?: false; readonly line?: Line; readonly circle?: Circle };

/** In units of the font size. */
const EM = { gap: 1.4, leastRadius: 2.6, mostRadius: 10, leastLine: 22 };

/** The ring goes below the walk, or beside it in a low figure. The smallest figure has only the walk. */
function layOut({ width, height, fontPx }: FigureRoom, hasWalk: boolean): Layout {
  const radiusIn = (room: number) => Math.min(room / 2 - 2, 0.42 * width, EM.mostRadius * fontPx);
  if (!hasWalk) return { circle: { x: width / 2, y: height / 2, radius: radiusIn(height) } };

  const above = (WALK_EM.height + EM.gap) * fontPx;
  const radius = radiusIn(height - above);
  if (radius >= EM.leastRadius * fontPx) {
    const y = (height - above) / 2 - radius;
    return { isStacked: true, line: { x: 0, y, width }, circle: { x: width / 2, y: y + above + radius, radius } };
  }

  const y = (height - WALK_EM.height * fontPx) / 2;
  const x = height + EM.gap * fontPx;
  if (width - x < EM.leastLine * fontPx) return { line: { x: 0, y, width } };
  return { line: { x, y, width: width - x }, circle: { x: height / 2, y: height / 2, radius: radiusIn(height) } };
}

/** Beyond this angle, the edge of the lens would pass behind the ring. */
const MAX_LENS_ANGLE = 1.7;

/** Joins the ends of the walk to their places on the ring. */
function lensPath(line: Line, circle: Circle, angle: number, fontPx: number): string {
  const y = line.y + WALK_EM.line * fontPx;
  const end = pointAtAngle(circle, circle.radius, Math.min(angle, MAX_LENS_ANGLE));
  return `M${WALK_EM.key * fontPx} ${y}H${line.width - fontPx}L${end.x} ${end.y}L${circle.x} ${circle.y - circle.radius}Z`;
}
