// Tests TraceLog's invariant: the view at any time depends only on the events up to that time.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { applyEvent, countStateEntries, initialState } from '../projections/cluster-fold';
import { foldOf, plain, stateOf } from '../testing/plain-view';
import { randomTrace } from '../testing/random-trace';
import { node, TraceBuilder } from '../testing/trace-builder';
import { CHECKPOINT_LIMITS, type CheckpointLimits, Checkpoints } from './checkpoints';
import { MAX_EVENTS, type TraceLimits, TraceLog } from './trace-log';

const ROOMY: TraceLimits = {
  events: MAX_EVENTS,
  unfolded: 20,
  checkpoints: { spacing: 7, count: 4, weight: 1_000_000, trailSpacing: 2, trailCount: 3 },
};
const TIGHT: TraceLimits = {
  events: 40,
  unfolded: 10,
  checkpoints: { spacing: 3, count: 4, weight: 400, trailSpacing: 2, trailCount: 3 },
};

/** Disables shrinking, which can take minutes; the first counterexample is enough. */
const NO_SHRINKING = { endOnFailure: true };

const refutations = (count: number) => {
  const trace = new TraceBuilder();
  for (let i = 1; i <= count; i++)
    trace.at(i).by('n1', { kind: 'SuspicionRefuted', incarnation: i, heardFrom: node('n2') });
  return trace.events;
};

describe('TraceLog', () => {
  it('returns the same cluster state after moving n events forward and back', { tags: 'long' }, async () => {
    await fc.assert(
      fc.property(randomTrace({ minLength: 1, maxLength: 120 }), fc.nat(120), fc.nat(120), (events, start, n) => {
        const log = new TraceLog(ROOMY);
        log.append(events);
        const from = Math.min(start, events.length);
        const before = plain(log.atIndex(from));
        log.atIndex(from + n);
        for (let i = from + n; i > from; i--) log.atIndex(i);
        expect(plain(log.atIndex(from))).toBe(before);
      }),
      NO_SHRINKING,
    );
  });

  it('returns the cluster state as of any given time, in any query order', { tags: 'long' }, async () => {
    await fc.assert(
      fc.property(randomTrace({ maxLength: 120 }), fc.array(fc.nat(150), { maxLength: 20 }), (events, times) => {
        const log = new TraceLog(ROOMY);
        log.append(events);
        const whole = plain(foldOf(events));
        for (const timeMs of times) {
          const until = events.filter((event) => event.at <= timeMs * 1000);
          expect(plain(log.at(timeMs * 1000))).toBe(plain(foldOf(until)));
          expect(plain(log.latest())).toBe(whole);
        }
      }),
      NO_SHRINKING,
    );
  });

  it('returns the correct state after dropping old events, for any batch sizes', { tags: 'nightly' }, async () => {
    const questions = fc.array(fc.nat(240), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(
        randomTrace({ maxLength: 240 }),
        fc.array(fc.tuple(fc.integer({ min: 1, max: 90 }), questions)),
        (events, visits) => {
          const log = new TraceLog(TIGHT);
          let given = 0;
          for (const [batch, indices] of visits) {
            log.append(events.slice(given, given + batch));
            given = Math.min(given + batch, events.length);
            for (const index of indices) {
              const shown = Math.min(Math.max(index, log.completeFrom), given);
              expect(plain(log.atIndex(shown))).toBe(plain(foldOf(events.slice(0, shown))));
            }
            expect(plain(log.latest())).toBe(plain(foldOf(events.slice(0, given))));
          }
        },
      ),
      NO_SHRINKING,
    );
  });

  it('drops the oldest quarter of its events at the limit, without changing a state that it returned earlier', () => {
    const events = refutations(60);
    const log = new TraceLog(TIGHT);
    log.append(events.slice(0, 40));
    const past = log.atIndex(10);
    const before = plain(past);
    expect([log.firstIndex, log.beginsAt]).toEqual([0, events[0]?.at]);
    log.append(events.slice(40, 41));
    log.latest();
    expect(plain(past)).toBe(before);
    expect([log.firstIndex, log.length]).toEqual([10, 41]);
    log.append(events.slice(41));
    expect([log.firstIndex, log.length]).toEqual([20, 60]);
    expect(log.beginsAt).toBe(events[19]?.at);
    expect(log.at(log.beginsAt).counts.events).toBe(20);
    expect(log.eventAt(19)).toBeUndefined();
    expect(log.eventAt(20)).toBe(events[20]);
    expect(log.atIndex(0).counts.events).toBe(20);
    expect(log.at(0).counts.events).toBe(20);
  });

  it('applies events as they are appended, without mutating a state that it returned earlier', () => {
    const log = new TraceLog({ ...ROOMY, checkpoints: { ...ROOMY.checkpoints, spacing: 1000 } });
    const events = refutations(200);
    log.append(events.slice(0, 1));
    const shown = log.latest();
    const before = plain(shown);
    let read = new Set<number>();
    const watched = events.map((event, i) => {
      const { kind } = event;
      return Object.defineProperty({ ...event }, 'kind', { enumerable: true, get: () => read.add(i) && kind });
    });
    for (let i = 1; i < events.length; i++) log.append(watched.slice(i, i + 1));
    expect(plain(shown)).toBe(before);
    read = new Set();
    const latest = log.latest();
    expect(read.size).toBeLessThanOrEqual(20);
    expect(plain(latest)).toBe(plain(foldOf(events)));
  });

  it('keeps 400,000 events and at most 256 checkpoints', () => {
    expect(MAX_EVENTS).toBe(400_000);
    expect(CHECKPOINT_LIMITS.count).toBe(256);
  });

  it('thins checkpoints evenly when they exceed the count or size limit', () => {
    const retainedIndexes = (limits: Partial<CheckpointLimits>): readonly number[] => {
      const checkpoints = new Checkpoints({ ...CHECKPOINT_LIMITS, spacing: 10, ...limits });
      const state = initialState();
      refutations(1000).forEach((event, i) => {
        applyEvent(state, event);
        checkpoints.saveIfDue(i + 1, state);
      });
      return [...new Set(Array.from({ length: 1001 }, (_, i) => checkpoints.nearest(i).index))];
    };
    expect(retainedIndexes({ count: 4 })).toEqual([0, 320, 640, 960]);
    expect(retainedIndexes({ weight: 3 * countStateEntries(stateOf(refutations(1000))) })).toEqual([0, 320, 640, 960]);
    expect(retainedIndexes({})).toHaveLength(101);
  });

  it('finds events by time, node and kind', () => {
    const trace = new TraceBuilder()
      .at(1)
      .by('n1', { kind: 'HeartbeatRaised', incarnation: 1, heartbeat: 1 })
      .at(2)
      .by('lab', { kind: 'NodeKilled', subject: node('n1') })
      .at(2)
      .by('n2', { kind: 'HeartbeatRaised', incarnation: 1, heartbeat: 1 })
      .at(3)
      .by('n1', { kind: 'HeartbeatRaised', incarnation: 1, heartbeat: 2 });
    const log = new TraceLog();
    log.append(trace.events);
    const [first, kill, other, last] = trace.events;
    expect(log.events()).toEqual(trace.events);
    expect(log.events({ from: 2000, to: 2000 })).toEqual([kill, other]);
    expect(log.events({ from: 3000, to: 1000 })).toEqual([]);
    expect(log.events({ node: 'n1' })).toEqual([first, kill, last]);
    expect(log.events({ kind: 'HeartbeatRaised', to: 2999 })).toEqual([first, other]);
    expect([999, 1000, 2000, 9000].map((time) => log.indexAfter(time))).toEqual([0, 1, 3, 4]);
    expect(log.lastAt).toBe(3000);
  });

  describe('with an earlier session', () => {
    const START_MS = 200;
    const shiftToSessionStart = (events: readonly LabEvent[]): LabEvent[] =>
      events.map((event) => ({ ...event, at: labTime(event.at + START_MS * 1000) }));

    it('keeps each session’s state separate, and does not renumber the current session’s events', {
      tags: 'long',
    }, async () => {
      const traces = fc.tuple(
        randomTrace({ minLength: 1, maxLength: 60 }),
        randomTrace({ minLength: 1, maxLength: 60 }),
      );
      await fc.assert(
        fc.property(
          traces,
          fc.array(fc.integer({ min: -60, max: 60 }), { maxLength: 20 }),
          ([first, second], indexes) => {
            const earlier = new TraceLog(ROOMY);
            const log = new TraceLog(ROOMY);
            const events = shiftToSessionStart(second);
            earlier.append(first);
            log.append(events);
            expect(log.prepend(earlier)).toBe(true);
            expect([log.firstIndex, log.length, log.beginsAt]).toEqual([-first.length, events.length, first[0]?.at]);
            for (const index of indexes.map((one) => Math.min(Math.max(one, log.firstIndex), log.length))) {
              const shown = index > 0 ? [...first, ...events.slice(0, index)] : first.slice(0, first.length + index);
              expect(plain(log.atIndex(index))).toBe(plain(foldOf(shown)));
              expect(log.eventAt(index)).toBe(index < 0 ? first[first.length + index] : events[index]);
              const at = log.eventAt(index)?.at ?? 0;
              expect(log.eventAt(log.indexAfter(at) - 1)?.at ?? at).toBe(at);
            }
            expect(plain(log.latest())).toBe(plain(foldOf([...first, ...events])));
            expect(log.events()).toEqual(events);
            expect(log.events({ from: 0 })).toEqual([...first, ...events]);
          },
        ),
        NO_SHRINKING,
      );
    });

    it('drops the oldest sessions’ events first when there are too many events', () => {
      const first = new TraceLog(TIGHT);
      const second = new TraceLog(TIGHT);
      const log = new TraceLog(TIGHT);
      first.append(refutations(15));
      second.append(shiftToSessionStart(refutations(15)));
      log.append(shiftToSessionStart(shiftToSessionStart(refutations(10))));
      expect([second.prepend(first), log.prepend(second), log.firstIndex]).toEqual([true, true, -30]);
      log.append(shiftToSessionStart(shiftToSessionStart(shiftToSessionStart(refutations(1)))));
      expect([log.firstIndex, log.beginsAt]).toEqual([-20, refutations(10).at(-1)?.at]);
      log.append(shiftToSessionStart(shiftToSessionStart(shiftToSessionStart(shiftToSessionStart(refutations(29))))));
      expect([log.firstIndex, log.length]).toEqual([0, 40]);
    });
  });

  it('rejects events with decreasing timestamps', () => {
    const log = new TraceLog();
    const [early, late] = refutations(2);
    expect(() => log.append([late, early].flatMap((event) => event ?? []))).toThrow('in time order');
  });

  it('returns the same state object until events are appended, and notifies subscribers of them', () => {
    const log = new TraceLog();
    const [first, second] = refutations(2).map((event) => [event]);
    const heard: unknown[] = [];
    const stop = log.subscribe((events) => heard.push(events));
    log.append(first ?? []);
    const shown = log.latest();
    expect(log.latest()).toBe(shown);
    log.append([]);
    stop();
    log.append(second ?? []);
    expect(log.latest()).not.toBe(shown);
    expect(heard).toEqual([first]);
  });
});
