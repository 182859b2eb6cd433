import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { createMessagePaths, linkSegment, pointOnPath } from './message-paths';
import { angleOf, rangeArcs, TURN } from './ring-geometry';

const MIN = -(1n << 63n);

describe('the ring’s token band', () => {
  it('starts at the smallest token and ends at the largest', () => {
    expect(angleOf(MIN)).toBe(0);
    expect(angleOf(0n)).toBeCloseTo(TURN / 2);
    expect(angleOf((1n << 63n) - 1n)).toBeCloseTo(TURN);
  });

  it('gives each token the range that ends at it, and the first token the range that wraps', () => {
    const a = nodeId('a');
    const b = nodeId('b');
    const quarter = 1n << 62n;
    const arcs = rangeArcs([
      { token: MIN + quarter, node: a },
      { token: 0n, node: b },
      { token: quarter, node: a },
      { token: quarter + quarter / 2n, node: b },
    ]);
    expect(arcs.map(({ node }) => node)).toEqual([a, b, a, b]);
    expect(arcs[0]?.start).toBeCloseTo(-TURN / 8);
    expect(arcs[0]?.end).toBeCloseTo(TURN / 4);
    const covered = arcs.reduce((sum, { start, end }) => sum + end - start, 0);
    expect(covered).toBeCloseTo(TURN);
  });

  it('joins adjacent ranges of one owner, including across the wrap-around', () => {
    const a = nodeId('a');
    const b = nodeId('b');
    const arcs = rangeArcs([
      { token: -100n, node: a },
      { token: 0n, node: b },
      { token: 50n, node: b },
      { token: 100n, node: a },
    ]);
    expect(arcs).toHaveLength(2);
    expect(arcs.reduce((sum, { start, end }) => sum + end - start, 0)).toBeCloseTo(TURN);
    expect(rangeArcs([{ token: 5n, node: a }])).toEqual([{ node: a, start: angleOf(5n) - TURN, end: angleOf(5n) }]);
    expect(rangeArcs([])).toEqual([]);
  });
});

describe('a link', () => {
  const card = (x: number, y = 0) => ({ x, y, width: 40, height: 20 });

  it('runs between the edges of two cards, and is not drawn if they touch', () => {
    expect(linkSegment(card(0), card(100))).toEqual({ a: { x: 42, y: 10 }, b: { x: 98, y: 10 } });
    expect(linkSegment(card(0), card(40))).toBeUndefined();
  });

  it('loses a message at the gap of a partition, wherever that crosses it', () => {
    const [a, b] = [nodeId('a'), nodeId('b')];
    const boxes = new Map([
      [a, card(0)],
      [b, card(90, 300)],
    ]);
    const paths = createMessagePaths(boxes, [{ a: { x: 0, y: 70 }, b: { x: 200, y: 70 } }]);
    expect([pointOnPath(paths, a, b, 0.5)?.y, pointOnPath(paths, b, a, 0.5)?.y]).toEqual([
      expect.closeTo(70),
      expect.closeTo(70),
    ]);
  });
});
