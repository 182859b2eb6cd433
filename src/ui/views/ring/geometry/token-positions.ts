// Positions nodes at their tokens when each has exactly one, as in textbook drawings of consistent hashing.
import type { NodeId } from '../../../../base/ids';
import type { Ring } from '../../../../lab/settings/ring-queries';
import { spreadAngles } from './key-walk';
import { angleOf, type RingLayout, TURN } from './ring-geometry';

type Placement = Pick<Ring, 'tokens' | 'nodes' | 'slotOf'>;

export const hasOneTokenPerNode = ({ tokens, nodes }: Placement): boolean => tokens.length === nodes.length;

/** The minimum distance between the centres of neighbouring nodes, in node radii. */
const MIN_SPACING = 2.5;

/**
 * Returns each node's angle, in clockwise order. Nodes that would overlap move apart. A joining node takes its token
 * from the `next` ring, and a node without a token goes to the top. Under `modulo` placement, each node is centred on
 * its slice of the ring.
 */
export function nodeAnglesAtTokens(
  { nodeRadius, orbit }: RingLayout,
  nodes: readonly NodeId[],
  ring: Placement,
  next: Placement = ring,
): ReadonlyMap<NodeId, number> {
  const tokenAngleIn = ({ tokens, slotOf }: Placement, node: NodeId) => {
    const token = tokens.find((each) => each.node === node)?.token;
    if (token === undefined) return undefined;
    return (angleOf(token) + TURN - (slotOf === undefined ? 0 : TURN / tokens.length / 2)) % TURN;
  };
  const exact = nodes
    .map((node) => ({ node, angle: tokenAngleIn(ring, node) ?? tokenAngleIn(next, node) ?? 0 }))
    .sort((a, b) => a.angle - b.angle);
  const gap = Math.min(
    2 * Math.asin(Math.min(1, (MIN_SPACING * nodeRadius) / 2 / orbit)),
    (0.95 * TURN) / nodes.length,
  );
  // The angles wrap around at twelve o'clock, so space out three consecutive copies and keep the middle one.
  const turns = [-TURN, 0, TURN].flatMap((turn) => exact.map(({ angle }) => angle + turn));
  const spread = spreadAngles(turns, gap).slice(exact.length);
  return new Map(exact.map(({ node, angle }, i) => [node, spread[i] ?? angle]));
}
