// Times a replay of history by its captions.

import type { LabTime } from '#base/ids.ts';
import type { Tempo } from '#simulator/lab/playback/lesson-tempo.ts';
import { MESSAGE_SECONDS } from '#simulator/lab/playback/replay-pace.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { readingMs, shareOfTime } from '../playback/caption-time';

/** In a replay, a caption is read during at most this much lab time, which covers a round trip. */
const READ_US = 30_000;
/** The longest wall-clock time that a replay spends on the quiet time between two beats. */
const MAX_QUIET_S = 2;
/** Messages without a caption take this long for each µs of their flight, but no longer than `maxSeconds` in all. */
const LEAD_IN = { secondsPerUs: MESSAGE_SECONDS / 12_000, maxSeconds: 2 * MESSAGE_SECONDS };

/** Times a replay of (from, to] so that every caption can be read, messages can be seen and quiet time passes quickly. */
export function storyTempo(
  beats: readonly CaptionedBeat[],
  from: LabTime,
  to: LabTime,
): Tempo & { readonly seconds: number } {
  const reading = new Map<number, number>();
  for (const beat of beats)
    if (beat.at >= from && beat.at < to) reading.set(beat.at, (reading.get(beat.at) ?? 0) + readingMs(beat) / 1000);
  const times = [Number(from)];
  const walls = [0];
  const advance = (until: number, seconds: number) => {
    if (until <= (times.at(-1) ?? 0)) return;
    times.push(until);
    walls.push((walls.at(-1) ?? 0) + seconds);
  };
  const skipTo = (until: number) =>
    advance(until, Math.min(MAX_QUIET_S, Math.sqrt((until - (times.at(-1) ?? 0)) / 1e6)));
  const instants = [...reading];
  for (const [i, [at, seconds]] of instants.entries()) {
    const first = beats.find((beat) => beat.at === at);
    skipTo(first?.leadInAt ?? at);
    const leadInSeconds = Math.min(LEAD_IN.maxSeconds, (at - (times.at(-1) ?? 0)) * LEAD_IN.secondsPerUs);
    advance(at, leadInSeconds * shareOfTime(first ?? {}));
    advance(Math.min(instants[i + 1]?.[0] ?? to, at + READ_US), seconds);
  }
  skipTo(to);
  const seconds = walls.at(-1) ?? 0;
  if (times.length < 2) return { after: () => to, seconds };
  return { after: (us, elapsed) => interpolate(walls, times, interpolate(times, walls, us) + elapsed), seconds };
}

/** Maps `x` linearly between two ascending lists, clamped at their ends. d3's scales would add 9 kB to start-up. */
function interpolate(xs: readonly number[], ys: readonly number[], x: number): number {
  const next = xs.findIndex((each) => each > x);
  if (next === 0) return ys[0] ?? 0;
  if (next === -1) return ys.at(-1) ?? 0;

  const [x0 = 0, x1 = 0] = xs.slice(next - 1, next + 1);
  const [y0 = 0, y1 = 0] = ys.slice(next - 1, next + 1);
  return y0 + ((y1 - y0) * (x - x0)) / (x1 - x0);
}
