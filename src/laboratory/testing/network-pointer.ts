// Clicks and drags with the real mouse in the network's picture.

import { userEvent } from 'vitest/browser';
import { assert } from '#base/assert.ts';
import { centreOf } from '../views/picture/geometry/label-placement';
import type { Point } from '../views/picture/geometry/ring-geometry';

/** In the window's coordinates. */
export function middleOf(selector: string): Point {
  const element = document.querySelector(selector);
  assert(element !== null, `${selector} is drawn`);
  return centreOf(element.getBoundingClientRect());
}

function inBody(at: Point): Point {
  const { x, y } = document.body.getBoundingClientRect();
  return { x: at.x - x, y: at.y - y };
}

/** The point is in the window's coordinates. */
export const clickInNetwork = (at: Point, { clickCount = 1 } = {}): Promise<void> =>
  userEvent.click(document.body, { position: inBody(at), clickCount, force: true });

/** Both points are in the window's coordinates. */
export async function dragInNetwork(from: Point, to: Point): Promise<void> {
  const positions = { sourcePosition: inBody(from), targetPosition: inBody(to) };
  await userEvent.dragAndDrop(document.body, document.body, { ...positions, steps: 4, force: true });
}
