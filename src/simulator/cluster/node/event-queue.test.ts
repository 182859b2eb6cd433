import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { EventQueue, type QueuedEvent } from './event-queue';

const event = (at: number, source: number, order: number): QueuedEvent => ({
  kind: 'Timer',
  timer: { kind: 'GossipTick' },
  at: labTime(at),
  source,
  order,
});

const small = fc.integer({ min: 0, max: 5 });

describe('a node’s event queue', () => {
  it('orders events by time, source and sequence, regardless of insertion order', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.tuple(small, small, small), { selector: String }), (keys) => {
        const queue = new EventQueue();
        for (const [at, source, order] of keys) queue.push(event(at, source, order));
        const popped = keys.map(() => queue.popBefore(Number.POSITIVE_INFINITY));
        const expected = keys.map(([at, source, order]) => event(at, source, order));
        expected.sort((a, b) => a.at - b.at || a.source - b.source || a.order - b.order);
        expect(popped).toEqual(expected);
      }),
    );
  });

  it('returns no event scheduled at or after the time limit', () => {
    const queue = new EventQueue();
    queue.push(event(10, 1, 0));
    expect(queue.popBefore(10)).toBeUndefined();
    expect(queue.upcoming().nextAt).toBe(10);
    expect(queue.popBefore(11)).toBeDefined();
    expect(queue.upcoming().nextAt).toBeUndefined();
  });

  it('drops obsolete timeout events to make room for new ones', () => {
    const queue = new EventQueue(1000, ({ order }) => order % 100 > 0);
    for (let order = 0; order < 5000; order++) queue.push(event(order, 1, order), 'time-outs');
    expect(() => queue.throwIfOverloaded()).not.toThrow();
    const left: number[] = [];
    for (let next = queue.popBefore(5000); next !== undefined; next = queue.popBefore(5000)) left.push(next.order);
    expect(left.filter((order) => order % 100 === 0)).toEqual(Array.from({ length: 50 }, (_, i) => 100 * i));
  });

  it('throws from throwIfOverloaded once its capacity has been exceeded', () => {
    const queue = new EventQueue(2);
    queue.push(event(1, 1, 0));
    queue.push(event(2, 1, 1));
    expect(() => queue.throwIfOverloaded()).not.toThrow();
    queue.push(event(3, 1, 2));
    expect(() => queue.throwIfOverloaded()).toThrow('2 events are queued at this node');
  });
});
