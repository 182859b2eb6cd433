import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { type LabTime, labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Query } from '#simulator/lab/inspection/queries.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { type InspectedPosition, InspectionSource } from './inspection-source';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/**
 * Creates an InspectionSource over a fake lab whose events all have this `kind`. Each inspection takes 300 ms and
 * returns the lab time that it queried.
 */
function sourceOver(kind: LabEvent['kind']) {
  const asked: number[] = [];
  let now = 0;
  const answer = async (at: number) => {
    asked.push(at);
    await new Promise((resolve) => setTimeout(resolve, 300));
    if (at < 0) throw new LabError('watching', 'This tab is read-only.');
    return at;
  };
  const lab = { trace: { eventAt: () => ({ kind }) }, inspect: async () => ({ at: now, result: await answer(now) }) };
  const past = { inspect: (_: Query, at: LabTime) => answer(at) };
  const source = new InspectionSource(lab as never, past as never, { kind: 'Records', key: 'k', nodes: [] });
  const moveTo = (at: number, how: Partial<InspectedPosition> = {}): void => {
    now = at;
    source.setPosition({ at: labTime(at), index: at, live: true, isPlaying: false, hasLoad: false, ...how });
  };
  const play = async (how: Partial<InspectedPosition> = {}): Promise<void> => {
    for (let at = 0; at < 25; at++) {
      moveTo(at, { isPlaying: true, ...how });
      await vi.advanceTimersByTimeAsync(100);
    }
  };
  return { source, asked, moveTo, play };
}

it.each([true, false])(
  'InspectionSource queries once a second while playing, then once when paused (live: %s)',
  async (live) => {
    const { source, asked, moveTo, play } = sourceOver('VersionStored');
    await play({ live });
    expect(asked).toHaveLength(3);
    moveTo(25, { live });
    expect(source.snapshot().pending).toBe(true);
    await vi.runAllTimersAsync();
    expect(source.snapshot()).toEqual({ at: 25, result: 25, pending: false, problem: undefined });
  },
);

it('InspectionSource queries an idle cluster only once, but keeps querying under generated load', async () => {
  const idle = sourceOver('HeartbeatRaised');
  const loaded = sourceOver('HeartbeatRaised');
  await idle.play();
  await loaded.play({ hasLoad: true });
  expect([idle.asked.length, loaded.asked.length]).toEqual([1, 3]);
});

it('InspectionSource discards a result if the playhead has moved, and sends no query after stop()', async () => {
  const { source, asked, moveTo } = sourceOver('VersionStored');
  const seen = new Set<unknown>();
  source.subscribe(() => seen.add(source.snapshot().result));
  moveTo(9, { live: false });
  moveTo(5, { live: false });
  await vi.advanceTimersByTimeAsync(300);
  moveTo(6, { isPlaying: true });
  source.stop();
  await vi.runAllTimersAsync();
  expect([asked, [...seen]]).toEqual([[9, 5], [5]]);
});

it('InspectionSource reports the error when a query fails', async () => {
  const { source, moveTo } = sourceOver('VersionStored');
  moveTo(-1);
  await vi.runAllTimersAsync();
  expect(source.snapshot()).toMatchObject({ result: undefined, pending: false, problem: 'This tab is read-only.' });
});
