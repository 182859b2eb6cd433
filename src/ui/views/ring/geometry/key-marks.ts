// Positions the selected key's dot, the ranges of its clockwise walk, and the names of their owners.
import type { NodeId } from '../../../../base/ids';
import { type KeyWalk, spreadAnglesAfter } from './key-walk';
import { type Box, boxAround } from './label-placement';
import { type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

export interface KeyBadge {
  readonly node: NodeId;
  readonly rank: number;
  readonly text: string;
  readonly box: Box;
  /** The token's exact position on the ring's outer edge. */
  readonly foot: Point;
  /** The part of the walk that leads from the previous owner's token to this one. */
  readonly start: number;
  readonly end: number;
}

export interface KeyMarks {
  readonly angle: number;
  readonly dot: Point;
  readonly badges: readonly KeyBadge[];
}

/** The distance between the band and a name, in px. */
const NAME_GAP_PX = 7;
const CHARACTER_EM = 0.64;

/** Names that would run around the ring and reach the key again are left out. */
export function layoutKeyMarks(
  { centre, inner, outer }: RingLayout,
  walk: KeyWalk,
  fontPx: number,
  textOf: (stop: KeyWalk['stops'][number]) => string,
): KeyMarks {
  const widthOf = (text: string) => (text.length * CHARACTER_EM + 0.2) * fontPx;
  const widest = Math.max(fontPx, ...walk.stops.map((stop) => widthOf(textOf(stop))));
  const spacing = (widest + 0.3 * fontPx) / (outer + NAME_GAP_PX + fontPx / 2);
  const angles = spreadAnglesAfter(
    walk.start - spacing / 2,
    walk.stops.map((stop) => stop.angle),
    spacing,
  );

  const badges = walk.stops.flatMap((stop, i) => {
    const angle = angles[i] ?? stop.angle;
    if (angle > (angles[0] ?? 0) + TURN - spacing) return [];

    const text = textOf(stop);
    const width = widthOf(text);
    const half = (Math.abs(Math.sin(angle)) * width + Math.abs(Math.cos(angle)) * fontPx) / 2;
    return {
      node: stop.node,
      rank: stop.rank,
      text,
      box: boxAround(pointAtAngle(centre, outer + NAME_GAP_PX + half, angle), width, fontPx),
      foot: pointAtAngle(centre, outer, stop.angle),
      start: walk.stops[i - 1]?.angle ?? walk.start,
      end: stop.angle,
    };
  });
  return { angle: walk.start, dot: pointAtAngle(centre, (inner + outer) / 2, walk.start), badges };
}
