// Divides the inside of the ring into sectors by group of nodes.
import type { NodeId } from '../../../../base/ids';
import type { NodeGroup } from './node-groups';
import { interpolatePoint, type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

export interface Region {
  readonly group: NodeGroup;
  readonly colour: string;
  readonly outline: readonly Point[];
  /** The border with the previous region, from the point where all regions meet to the token band. */
  readonly border: readonly [Point, Point];
  readonly labelAt: Point;
}

/** Neutral tints, because node colours identify ranges. Names and borders tell further sides apart. */
const COLOURS = ['var(--accent)', 'var(--field-line)', 'var(--ink)'];
const ARC_STEPS = 48;
/**
 * The regions meet at a hub, which shifts towards the small groups by this fraction of the nodes' orbit. The shift
 * keeps the links within a large group inside its region.
 */
const HUB_SHIFT = 0.5;

/** A sequence of adjacent nodes of one group. Angles increase clockwise and may exceed 2π. */
export interface NodeRun {
  readonly group: NodeGroup;
  /** The angles of the first and last node. */
  readonly first: number;
  readonly last: number;
  /** The sector around the nodes, which reaches halfway to the neighbouring runs. */
  readonly start: number;
  readonly sweep: number;
}

/** A group that is not contiguous has several runs. REQUIRES: `angles` is in clockwise order. */
export function adjacentNodeRuns(
  angles: ReadonlyMap<NodeId, number>,
  groups: readonly NodeGroup[],
): readonly NodeRun[] {
  const values = [...angles.values()];
  const groupOf = [...angles.keys()].map((node) => groups.find(({ nodes }) => nodes.includes(node)));
  const count = values.length;
  const angleAt = (i: number) => (values.at(i % count) ?? 0) + Math.floor(i / count) * TURN;
  return groups.flatMap((group) =>
    values.flatMap((first, i) => {
      if (groupOf[i] !== group || groupOf.at(i - 1) === group) return [];
      let end = i;
      while (groupOf[(end + 1) % count] === group) end++;
      const start = (angleAt(i - 1) + first) / 2;
      return [{ group, first, last: angleAt(end), start, sweep: (angleAt(end) + angleAt(end + 1)) / 2 - start }];
    }),
  );
}

/** Returns one region for each sequence of adjacent nodes of the same group. */
export function regionsOf(
  { centre, orbit, inner }: RingLayout,
  angles: ReadonlyMap<NodeId, number>,
  groups: readonly NodeGroup[],
  isAtTokens = false,
): readonly Region[] {
  const spans = adjacentNodeRuns(angles, groups);
  const shift = isAtTokens ? 0 : HUB_SHIFT; // nodes drawn at their tokens' angles can be too close together for a slanted border
  const hub = spans.reduce((at, { start }) => pointAtAngle(at, (shift * orbit) / spans.length, start), centre);
  const rim = inner - 3;
  /** A border runs from the hub through the nodes' circle at `angle`. Returns the angle at which it meets the rim. */
  const rimAngle = (angle: number) => {
    const gap = pointAtAngle(centre, orbit, angle);
    const slant = Math.atan2(gap.x - hub.x, hub.y - gap.y) - angle;
    return angle + Math.asin(Math.sin(slant)) - Math.asin((orbit / rim) * Math.sin(slant));
  };
  return spans.map(({ group, start, sweep }) => {
    const from = rimAngle(start);
    const to = rimAngle(start + sweep);
    const arc = Array.from({ length: ARC_STEPS + 1 }, (_, i) =>
      pointAtAngle(centre, rim, from + ((to - from) * i) / ARC_STEPS),
    );
    return {
      group,
      colour: COLOURS[groups.indexOf(group) % COLOURS.length] ?? 'none',
      outline: [hub, ...arc],
      border: [hub, pointAtAngle(centre, rim, from)],
      labelAt: interpolatePoint(hub, pointAtAngle(centre, orbit, start + sweep / 2), 0.36),
    };
  });
}
