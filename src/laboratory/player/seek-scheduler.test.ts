import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { SeekScheduler } from './seek-scheduler';

const FRAME_MS = 16;
const CAPTIONS = Array.from({ length: 30 }, (_, i) => 29 - i);

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('requestAnimationFrame', (callback: () => void) => setTimeout(callback, FRAME_MS / 2));
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** Drags over one caption in each frame, on a fake clock. */
function drag(drawMs: number, firstDrawMs = drawMs) {
  const scheduler = new SeekScheduler();
  const drawn: number[] = [];
  for (const caption of CAPTIONS) {
    scheduler.request(() => {
      drawn.push(caption);
      vi.advanceTimersByTime(drawn.length === 1 ? firstDrawMs : drawMs);
    });
    vi.advanceTimersByTime(FRAME_MS);
  }
  return { scheduler, drawn };
}

it('a fast computer draws every caption that the pointer passes', () => {
  expect(drag(5).drawn).toEqual(CAPTIONS);
});

it('a fast computer draws every caption again soon after a slow one', () => {
  expect(drag(5, 60).drawn.slice(-20)).toEqual(CAPTIONS.slice(-20));
});

it('a slow computer skips captions, and draws the one on which the pointer rests', () => {
  const { drawn } = drag(170);
  expect(drawn).toEqual([29]);
  vi.runAllTimers();
  expect(drawn).toEqual([29, 0]);
});

it('releasing the pointer draws its caption at once, and only once', () => {
  const { scheduler, drawn } = drag(170);
  scheduler.flush();
  expect(drawn).toEqual([29, 0]);
  vi.runAllTimers();
  expect(drawn).toEqual([29, 0]);
});

it('returning to the caption on display withdraws the seek', () => {
  const { scheduler, drawn } = drag(170);
  scheduler.request(undefined);
  vi.runAllTimers();
  expect(drawn).toEqual([29]);
});
