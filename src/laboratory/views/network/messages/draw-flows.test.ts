import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { ResolvedTheme } from '../../common/use-theme';
import { type Box, boxAround, boxesOverlap } from '../../picture/geometry/label-placement';
import { createMessagePaths } from '../../picture/geometry/message-paths';
import { neutralChip } from '../scene/value-chips';
import { drawFlows } from './draw-flows';
import type { Flow } from './flows';

const from = nodeId('n1');
const to = nodeId('n2');
const SENDER = boxAround({ x: 60, y: 100 }, 100, 60);
const RECEIVER = boxAround({ x: 440, y: 100 }, 100, 60);
const BOUNDS = { x: 0, y: 0, width: 500, height: 500 };
const GAP = { axis: 'x', a: { x: 250, y: 0 }, b: { x: 250, y: 500 } } as const;

/** Draws a message on its link, and returns the box of its label. */
function labelAmong(
  fixed: readonly Box[],
  along = 0.5,
  lostAt?: number,
  changes: Partial<Flow> = {},
  isOnSlide = false,
): Box | undefined {
  const boxes: Box[] = [];
  const methods: Record<string | symbol, unknown> = {
    measureText: (text: string) => ({ width: 6 * text.length }),
    roundRect: (x: number, y: number, width: number, height: number) => boxes.push({ x, y, width, height }),
  };
  const context = new Proxy({} as CanvasRenderingContext2D, { get: (_, name) => methods[name] ?? (() => undefined) });
  const flow: Flow = { from, to, along, name: 'write', chips: [neutralChip('pen')], isBare: true, tone: 'accent' };
  const theme = { versions: [] as ResolvedTheme['versions'] } as ResolvedTheme;
  const paths = createMessagePaths(
    new Map([
      [from, SENDER],
      [to, RECEIVER],
    ]),
    lostAt === undefined ? [] : [GAP],
  );
  drawFlows({ context, theme, fontPx: 14, paths, bounds: BOUNDS, fixed, marked: undefined, isOnSlide }, [
    { ...flow, lostAt, ...changes },
  ]);
  return boxes[0];
}

it.each([
  ['a side’s name', boxAround({ x: 250, y: 102 }, 44, 14)],
  ['a card, which no sideways step clears', boxAround({ x: 250, y: 90 }, 150, 70)],
])('a message’s label keeps clear of %s', (_, obstacle) => {
  expect(boxesOverlap(labelAmong([]) ?? BOUNDS, obstacle)).toBe(true);
  expect(boxesOverlap(labelAmong([obstacle]) ?? BOUNDS, obstacle)).toBe(false);
});

it('a value travels from the edge of one card to the edge of the other', () => {
  const [start = BOUNDS, end = BOUNDS] = [labelAmong([], 0), labelAmong([], 1)];
  expect(start.x - SENDER.x - SENDER.width).toBeCloseTo(4);
  expect(RECEIVER.x - end.x - end.width).toBeCloseTo(4);
});

it('a message has no label if there is no room for one', () => {
  expect(labelAmong([])).toBeDefined();
  expect(labelAmong([BOUNDS])).toBeUndefined();
});

it('a lost message’s label is left out rather than drawn beyond the partition', () => {
  expect(labelAmong([], 0.45, 0.5)?.x).toBeLessThan(GAP.a.x);
  expect(labelAmong([{ ...BOUNDS, width: 240 }], 0.45, 0.5)).toBeUndefined();
});

it('a label that has arrived is left out if it would hide most of its arrow', () => {
  const wide = { name: 'w'.repeat(30), chips: [], isKept: true };
  expect(labelAmong([], 0.5, undefined, wide)).toBeDefined();
  expect(labelAmong([], 0.5, undefined, { isKept: true, hasArrived: true })).toBeDefined();
  expect(labelAmong([], 0.5, undefined, { ...wide, hasArrived: true })).toBeUndefined();
});

it('on a slide, a label stands beside its arrow, and leaves the head free', () => {
  const nearHead = boxAround({ x: RECEIVER.x - 30, y: RECEIVER.y + RECEIVER.height / 2 }, 2, 2);
  const coversHead = (isOnSlide: boolean) =>
    boxesOverlap(labelAmong([], 1, undefined, {}, isOnSlide) ?? BOUNDS, nearHead);
  expect([false, true].map(coversHead)).toEqual([true, false]);
});
