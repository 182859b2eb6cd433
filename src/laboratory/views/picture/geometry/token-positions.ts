// Positions things at their tokens, and moves them apart where tokens are crowded.
import type { NodeId } from '#base/ids.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import { angleOf, TURN } from './ring-geometry';

type Placement = Pick<Ring, 'tokens' | 'nodes' | 'slotOf'>;

export const hasOneTokenPerNode = ({ tokens, nodes }: Placement): boolean => tokens.length === nodes.length;

/** More labels with a name and a number would push each other to the wrong tokens. */
const MAX_TOKENS_WITH_OWNERS = 16;

/** Whether the enlarged ring has room for the owner's name at each token. */
export const namesTokenOwners = ({ tokens, slotOf }: Placement): boolean =>
  slotOf === undefined && tokens.length <= MAX_TOKENS_WITH_OWNERS;

/**
 * Returns each node's angle, in clockwise order. A joining node takes its token from the `next` ring, and a node without
 * a token goes to the top. Under `modulo` placement, each node is centred on its slice of the ring.
 */
export function nodeAnglesAtTokens(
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
  return new Map(exact.map(({ node, angle }) => [node, angle]));
}

/** Spreads sorted angles at least `gap` apart, keeping the centre of each crowded group in place. */
export function spreadAngles(angles: readonly number[], gap: number): readonly number[] {
  const groups: { centre: number; count: number }[] = [];
  for (const angle of angles) {
    let group = { centre: angle, count: 1 };
    for (let before = groups.at(-1); before !== undefined; before = groups.at(-1)) {
      const count = before.count + group.count;
      const overlaps = group.centre - before.centre < (count / 2) * gap;
      if (!overlaps) break;
      groups.pop();
      group = { centre: (before.centre * before.count + group.centre * group.count) / count, count };
    }
    groups.push(group);
  }
  return groups.flatMap(({ centre, count }) =>
    Array.from({ length: count }, (_, i) => centre + (i - (count - 1) / 2) * gap),
  );
}

/** Moves ascending angles apart until neighbours are at least `gap` apart, also across twelve o'clock. */
export function spreadAroundRing(angles: readonly number[], gap: number): readonly number[] {
  const turns = [-TURN, 0, TURN].flatMap((turn) => angles.map((angle) => angle + turn));
  return spreadAngles(turns, gap).slice(angles.length, 2 * angles.length);
}
