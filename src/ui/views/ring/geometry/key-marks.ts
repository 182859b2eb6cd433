// Positions the selected key's dot, and the arc and numbered badges that show its preference list.
import type { NodeId } from '../../../../base/ids';
import { arcPath } from './band-path';
import { type KeyWalk, spreadAnglesAfter } from './key-walk';
import { type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

export const BADGE_RADIUS = 10;
/** Distances from the ring's outer edge, in px. */
const GAPS = { walk: 6, badge: 13, dot: 10 } as const;

export interface KeyBadge {
  readonly node: NodeId;
  readonly rank: number;
  readonly at: Point;
  /** The token's exact position on the ring's outer edge. */
  readonly foot: Point;
}

export interface KeyMarks {
  readonly angle: number;
  readonly dot: Point;
  readonly foot: Point;
  /** SVG path of the clockwise arc from the key to its replicas, relative to the ring's centre. */
  readonly walk: string;
  readonly badges: readonly KeyBadge[];
}

export function layoutKeyMarks(layout: RingLayout, walk: KeyWalk): KeyMarks {
  const { centre, outer } = layout;
  const badgeGap = (2 * BADGE_RADIUS + 2) / (outer + GAPS.badge);
  const angles = spreadAnglesAfter(
    walk.start,
    walk.stops.map((stop) => stop.angle),
    badgeGap,
  );
  const dot = pointAtAngle(centre, outer + GAPS.dot, walk.start);
  const badges = walk.stops.map((stop, i) => ({
    node: stop.node,
    rank: stop.rank,
    at: pointAtAngle(centre, outer + GAPS.badge, angles[i] ?? stop.angle),
    foot: pointAtAngle(centre, outer, stop.angle),
  }));
  const end = Math.min(walk.start + TURN, walk.stops.at(-1)?.angle ?? walk.start);
  return {
    angle: walk.start,
    dot,
    foot: pointAtAngle(centre, outer, walk.start),
    walk: arcPath(outer + GAPS.walk, { start: walk.start, end }),
    badges,
  };
}
