// Computes the token ranges whose owner differs before and after a ring change (rule 5).
import type { NodeId } from '#base/ids.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { angleOf, type Token, TURN } from '../../picture/geometry/ring-geometry';

export interface MovingArc {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly start: number;
  readonly end: number;
}

/** A caption stays until the next beat, which may never come. The picture of a ring change stays only this long. */
const LINGER_US = 3_000_000;

/** Whether the ring should still illustrate a ring change. It stays while the old owners delete their copies. */
export const showsRingChange = (beat: Pick<Beat, 'topic' | 'kind' | 'at'> | undefined, at: number): boolean =>
  beat?.topic === 'ring' && beat.kind !== 'node-left' && at - beat.at < LINGER_US;

/** Returns no arcs for `modulo` placement, which has no token ranges. */
export function arcsMovedByRingChange(before: Ring, after: Ring): readonly MovingArc[] {
  if (before.slotOf !== undefined) return [];
  return arcsWithChangedOwner(before.tokens, after.tokens);
}

export function arcsWithChangedOwner(before: readonly Token[], after: readonly Token[]): readonly MovingArc[] {
  const ends = [...new Set([...before, ...after].map(({ token }) => token))].sort((a, b) => (a < b ? -1 : 1));
  const last = ends.at(-1);
  if (last === undefined || before.length === 0 || after.length === 0) return [];
  const oldOwner = createOwnerLookup(before);
  const newOwner = createOwnerLookup(after);
  const arcs: { from: NodeId; to: NodeId; start: number; end: number }[] = [];
  let start = angleOf(last) - TURN;
  for (const token of ends) {
    const end = angleOf(token);
    const from = oldOwner(token);
    const to = newOwner(token);
    const neighbour = arcs.at(-1);
    if (from !== to) {
      if (neighbour?.end === start && neighbour.from === from && neighbour.to === to) neighbour.end = end;
      else arcs.push({ from, to, start, end });
    }
    start = end;
  }
  return arcs;
}

/** Returns a function that finds a token's owner (rule 3). Call that function with tokens in ascending order. */
function createOwnerLookup(tokens: readonly Token[]): (token: bigint) => NodeId {
  let next = 0;
  return (token) => {
    while (next < tokens.length && (tokens[next] as Token).token < token) next++;
    return (tokens[next % tokens.length] as Token).node;
  };
}
