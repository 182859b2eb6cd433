// Decides whether the picture is about a join, and finds the ranges that the new node stores.
import type { NodeId } from '#base/ids.ts';
import type { Ring } from '#simulator/lab/settings/ring-queries.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { angleOf, type RangeArc, TURN } from '../../picture/geometry/ring-geometry';
import type { MovingKey } from './moving-keys';

export interface Join {
  readonly node: NodeId;
  /** The ranges of which it is a replica. Empty until the ring change begins. */
  readonly ranges: readonly RangeArc[];
  /** The angles of its tokens. */
  readonly tokens: readonly number[];
}

/** Only the joining node has a colour. Its own could be as grey as the rest of the ring. */
export const JOIN_COLOUR = 'var(--accent)';

const BEATS_AFTER_JOIN: readonly (Beat['kind'] | undefined)[] = ['ring-changed', 'key-handed-off'];

/** Returns the node that is joining or waits to, or whose finished join `ringBeat` describes. */
export function joiningNode({ ring }: ClusterView, ringBeat: Pick<Beat, 'kind'> | undefined): NodeId | undefined {
  const change = ring.change ?? (BEATS_AFTER_JOIN.includes(ringBeat?.kind) ? ring.changes.at(-1) : undefined);
  if (change === undefined) return ring.joining[0];
  return change.kind === 'remove' || change.isDropped ? undefined : change.member.id;
}

/** `ring` is the newest ring, which lacks `node` until the change begins. */
export function joinOf(node: NodeId, ring: Ring, copies: number): Join {
  const ranges = ring.tokens.flatMap(({ token }, arc) => {
    if (!ring.homeReplicasOf(arc, copies).includes(node)) return [];
    const start = angleOf(ring.tokens.at(arc - 1)?.token ?? token) - (arc === 0 ? TURN : 0);
    return { node, start, end: angleOf(token) };
  });
  const tokens = ring.tokens.filter((each) => each.node === node).map(({ token }) => angleOf(token));
  return { node, ranges, tokens };
}

/** Sorts the keys by sender, and follows the selected key, or else a user's: if possible, one whose next token is new. */
export function joinSamples(
  keys: readonly MovingKey[],
  hosts: readonly NodeId[],
  selected: string | undefined,
  isFiller: (key: string) => boolean,
): readonly MovingKey[] {
  const sorted = keys.toSorted((a, b) => hosts.indexOf(a.from) - hosts.indexOf(b.from));
  const own = sorted.filter(({ key }) => !isFiller(key));
  const followed =
    sorted.find(({ key }) => key === selected) ?? own.find(({ to, has }) => has[0] === to) ?? own[0] ?? sorted[0];
  return sorted.map((moving) => ({ ...moving, isFollowed: moving === followed }));
}
