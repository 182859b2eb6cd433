import { expect, it } from 'vitest';
import { boxesOverlap, isBoxInside } from '../views/picture/geometry/label-placement';
import { placeBeside } from './card-placement';

const ROOM = { x: 20, y: 50, width: 700, height: 500 };
const CARD = { width: 260, height: 300 };

it('a card stays in the room and leaves its anchor uncovered, wherever the anchor is', () => {
  for (let x = ROOM.x; x <= 620; x += 50)
    for (let y = ROOM.y; y <= 500; y += 50) {
      const anchor = { x, y, width: 100, height: 50 };
      const place = placeBeside(anchor, CARD, ROOM, []);
      expect(isBoxInside(place, ROOM), `anchor at ${x}, ${y}`).toBe(true);
      expect(boxesOverlap(place, anchor), `anchor at ${x}, ${y}`).toBe(false);
    }
});

it('a card takes the side on which it covers nothing', () => {
  const anchor = { x: 320, y: 100, width: 100, height: 50 };
  for (const x of [100, 500]) {
    const obstacle = { x, y: 200, width: 100, height: 50 };
    expect(boxesOverlap(placeBeside(anchor, CARD, ROOM, [obstacle]), obstacle)).toBe(false);
  }
});
