// Finds what the pointer is on in a ring of beads: a key, a node's bead, or a place along the ring.
import type { NodeId } from '#base/ids.ts';
import { distanceToBox } from '../../picture/geometry/label-placement';
import { nearestItem } from '../../picture/geometry/link-hits';
import { distance, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import type { KnownKey } from './bead-ring';
import type { Place } from './walk';
import type { WalkLayout } from './walk-layout';

export interface RingTarget {
  readonly node?: NodeId | undefined;
  readonly key?: KnownKey | undefined;
  /** Where the walk from the pointer starts. */
  readonly place?: Place | undefined;
}

/** How far beside the beads the pointer is still on the ring, in px. */
const REACH_PX = 8;

export function ringTargetAt(layout: WalkLayout, keys: readonly KnownKey[], point: Point): RingTarget {
  const { centre, radius, halfWidth, keyRadius, beads, labels, lens, spacing, drawnAngle, placeAt } = layout;
  const name = labels.find(({ box }) => distanceToBox(box, point) === 0)?.data?.['data-key-name'];
  if (name !== undefined) return { key: keys.find(({ key }) => key === name) };
  if (Math.abs(distance(centre, point) - radius) > halfWidth + REACH_PX) return {};

  const key = nearestItem(keys, (each) => distance(pointAtAngle(centre, radius, drawnAngle(each)), point), keyRadius);
  if (key !== undefined) return { key, place: key };

  const bead = beads.find(({ label, more }) => more === undefined && distanceToBox(label.box, point) === 0);
  if (bead === undefined) return { place: placeAt((Math.atan2(point.x - centre.x, centre.y - point.y) + TURN) % TURN) };

  // A bead stands for the end of its own range. A lens would move there, and take the bead away.
  return { node: bead.node, place: lens ? undefined : placeAt((bead.angle - spacing.bead / 2) % TURN) };
}
