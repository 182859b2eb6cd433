// Draws the ring of one placement strategy. The outer band shows who owns each range. Keys are dots, and moved keys are
// darker and nearer the centre. Modulo has no ranges, so its band has one stroke per key in the owner's colour.

import type { NodeId } from '#base/ids.ts';
import type { PlacedKey, PlacementStats } from '#simulator/analysis/placement/compare-placements.ts';
import { nodeColour } from '../format/node-colours';
import { RingBand } from '../views/network/band/ring-band';
import { angleOf, pointAtAngle, type RingLayout, rangeArcs } from '../views/picture/geometry/ring-geometry';

const SIDE = 240;
const CENTRE = { x: SIDE / 2, y: SIDE / 2 };
const LAYOUT: RingLayout = {
  width: SIDE,
  height: SIDE,
  centre: CENTRE,
  outer: 118,
  inner: 103,
};
const UNMOVED_RADIUS = 94;
const MOVED_RADIUS = 85;

interface PlacementRingProps {
  readonly facts: PlacementStats;
  readonly everyNode: readonly NodeId[];
  readonly label: string;
}

export function PlacementRing({ facts, everyNode, label }: PlacementRingProps) {
  const { ring, keys } = facts;
  const colourIndexOfNode = (node: NodeId) => everyNode.indexOf(node);

  return (
    <svg role="img" aria-label={label} viewBox={`0 0 ${SIDE} ${SIDE}`} className="block w-full">
      {ring.slotOf === undefined ? (
        <RingBand layout={LAYOUT} arcs={rangeArcs(ring.tokens)} nodes={ring.nodes} indexOf={colourIndexOfNode} />
      ) : (
        ring.nodes.map((node) => (
          <path
            key={node}
            d={ticksPath(keys.filter(({ owner }) => owner === node))}
            stroke={nodeColour(colourIndexOfNode(node))}
            strokeWidth="1.2"
          />
        ))
      )}
      <path
        d={dotsPath(
          keys.filter(({ moved }) => !moved),
          UNMOVED_RADIUS,
        )}
        stroke="var(--line-strong)"
        strokeWidth="3"
        strokeLinecap="round"
      />
      <path
        d={dotsPath(
          keys.filter(({ moved }) => moved),
          MOVED_RADIUS,
        )}
        stroke="var(--ink)"
        strokeWidth="4.4"
        strokeLinecap="round"
      />
    </svg>
  );
}

const dotsPath = (keys: readonly PlacedKey[], radius: number): string =>
  keys.map(({ token }) => `M${pointText(token, radius)}h0`).join('');

const ticksPath = (keys: readonly PlacedKey[]): string =>
  keys.map(({ token }) => `M${pointText(token, LAYOUT.inner)}L${pointText(token, LAYOUT.outer)}`).join('');

function pointText(token: bigint, radius: number): string {
  const { x, y } = pointAtAngle(CENTRE, radius, angleOf(token));
  return `${x.toFixed(1)} ${y.toFixed(1)}`;
}
