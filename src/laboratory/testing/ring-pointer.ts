// Moves the pointer along the figure of the hash ring.

import { userEvent } from 'vitest/browser';
import { assert } from '#base/assert.ts';
import { pointAtAngle, TURN } from '../views/picture/geometry/ring-geometry';

/** Points at the ring where it has this angle. */
export async function pointAtRing(degrees: number): Promise<void> {
  const svg = document.querySelector('svg[data-selected-key]');
  const circle = document.querySelector('svg[data-selected-key] > circle');
  assert(svg !== null && circle !== null, 'the ring is drawn');

  const frame = svg.getBoundingClientRect();
  const ring = circle.getBoundingClientRect();
  const centre = { x: ring.x - frame.x + ring.width / 2, y: ring.y - frame.y + ring.height / 2 };
  await userEvent.hover(svg, { position: pointAtAngle(centre, ring.width / 2, (degrees * TURN) / 360) });
}
