import { expect, it } from 'vitest';
import type { Arrow } from '../../../trace/log/timeline-tracks';
import { dedupeArrows } from './draw-timeline';
import type { DrawnArrow } from './timeline-scene';

const drawn = (x1: number, y2 = 50, arrow: Partial<Arrow> = {}): DrawnArrow => ({
  arrow: { type: 'ReplicatePut', ...arrow } as Arrow,
  muted: false,
  x1,
  y1: 10,
  x2: x1 + 3,
  y2,
  flying: false,
});

it('dedupeArrows removes an arrow only if another has the same position and appearance', () => {
  const first = drawn(10);
  const lost = drawn(10, 50, { lost: 'loss' });
  const elsewhere = drawn(10, 90);
  const later = drawn(11);
  expect(dedupeArrows([first, drawn(10.2), lost, elsewhere, drawn(10.4), later, drawn(11.3)], 0.5)).toEqual([
    first,
    lost,
    elsewhere,
    later,
  ]);
});
