import { expect, it } from 'vitest';
import { nodeId } from '../../../../base/ids';
import type { ResolvedTheme } from '../../common/use-theme';
import { type Box, boxAround, boxesOverlap } from '../geometry/label-placement';
import { createMessagePaths } from '../geometry/message-paths';
import type { RingFrame } from '../scene/use-ring-scene';
import { drawFlows } from './draw-flows';
import type { Flow } from './flows';

const from = nodeId('n1');
const to = nodeId('n2');
const points = new Map([
  [from, { x: 100, y: 100 }],
  [to, { x: 400, y: 100 }],
]);
const frame: Partial<RingFrame> = { points, paths: createMessagePaths(points, 30) };
const BOUNDS = { x: 0, y: 0, width: 500, height: 500 };
const layout = { centre: { x: 250, y: 250 }, nodeRadius: 30 };

/** Draws a message halfway along its link, and returns the box of its label. */
function labelAmong(texts: readonly Box[]): Box | undefined {
  const boxes: Box[] = [];
  const methods: Record<string | symbol, unknown> = {
    measureText: (text: string) => ({ width: 6 * text.length }),
    roundRect: (x: number, y: number, width: number, height: number) => boxes.push({ x, y, width, height }),
  };
  const context = new Proxy({} as CanvasRenderingContext2D, { get: (_, name) => methods[name] ?? (() => undefined) });
  const flow: Flow = { from, to, along: 0.5, lines: ['write', 'pen'], tone: 'accent' };
  const theme = { scale: 1 } as ResolvedTheme;
  drawFlows(context, [flow], { ...frame, layout } as RingFrame, theme, undefined, texts, BOUNDS);
  return boxes[0];
}

it.each([
  ['a side’s name', boxAround({ x: 250, y: 102 }, 44, 14)],
  ['a card, which no sideways step clears', boxAround({ x: 250, y: 90 }, 150, 70)],
])('a message’s label keeps clear of %s', (_, obstacle) => {
  expect(boxesOverlap(labelAmong([]) ?? BOUNDS, obstacle)).toBe(true);
  expect(boxesOverlap(labelAmong([obstacle]) ?? BOUNDS, obstacle)).toBe(false);
});

it('a message has no label if there is no room for one', () => {
  expect(labelAmong([])).toBeDefined();
  expect(labelAmong([BOUNDS])).toBeUndefined();
});
