// Paces the playback of a lesson step by its events instead of by lab time. Closely spaced events are spread out, long
// waits are shortened, each caption stays until it has been read, and the total duration is capped.
import type { LabTime } from '#base/ids.ts';
import { slowsPlayback } from '../../cluster/wire/envelope';
import type { LabEvent } from '../../trace/events/event';
import { classOf, severityOf } from '../../trace/events/event-class';
import type { Beat } from '../../trace/story/beat';

export interface Tempo {
  /** Given the displayed lab time `us`, returns the lab time to display `seconds` of wall-clock time later. */
  after(us: number, seconds: number): number;
}

/** The longest wall-clock pause between two events. It applies once they are LONG_GAP_US apart in lab time. */
const MAX_GAP_S = 1.3;
const LONG_GAP_US = 10_000;
const MAX_TOTAL_S = 11;

/** With the movement between captions, a step then plays for under 20 s. */
const MAX_READING_S = 14;
/** The share of its usual time that movement gets in a step with captions, which add their own time. */
const CAPTIONED_FACTOR = 0.5;

export interface TimedCaption extends Pick<Beat, 'at' | 'tone' | 'text'> {
  /** A lesson can also caption single events. */
  readonly kind: Beat['kind'] | LabEvent['kind'];
  /** Its reading time. */
  readonly seconds: number;
  /** Whether it says how something ended. A screen reader gets all of these. */
  readonly isResult: boolean;
}

/** Returns the captions after `from`. If they take too long to read, leaves out the earliest, routine ones first. */
export function captionsToRead(captions: readonly TimedCaption[], from: LabTime): readonly TimedCaption[] {
  const kept = captions.filter(({ at }) => at > from);
  while (kept.reduce((sum, { seconds }) => sum + seconds, 0) > MAX_READING_S) {
    const routine = kept.findIndex(({ tone }, i) => tone === 'neutral' && i > 0);
    kept.splice(Math.max(0, routine), 1);
  }
  return kept;
}

/** Computes the tempo for a step whose `events` lie in (from, to]. A `slowness` of 2 doubles the duration. */
export function lessonTempo(
  events: readonly LabEvent[],
  from: LabTime,
  to: LabTime,
  slowness = 1,
  captions: readonly TimedCaption[] = [],
): Tempo {
  const read = captionsToRead(captions, from);
  const moments = [...events.filter(isNotable), ...read].map(({ at }) => at);
  const times: readonly number[] = [...new Set([from, ...moments, to])].sort((a, b) => a - b);
  const spread = times.map((at, i) => MAX_GAP_S * Math.sqrt(Math.min(1, (at - (times[i - 1] ?? at)) / LONG_GAP_US)));
  const total = spread.reduce((sum, gap) => sum + gap, 0);
  const factor = Math.min(1, MAX_TOTAL_S / total) * (read.length === 0 ? 1 : CAPTIONED_FACTOR);
  const stretches = read.map(({ at, seconds }, i) => {
    const until = read[i + 1]?.at ?? to;
    const available = spread.reduce(
      (sum, gap, j) => ((times[j] ?? 0) > at && (times[j] ?? 0) <= until ? sum + gap : sum),
      0,
    );
    return { at, factor: Math.max(factor, seconds / available) };
  });
  let wall = 0;
  const walls = spread.map((gap, i) => {
    wall += gap * slowness * (stretches.findLast(({ at }) => at < (times[i] ?? 0))?.factor ?? factor);
    return wall;
  });
  return { after: (us, seconds) => interpolate(interpolate(us, times, walls) + seconds, walls, times) };
}

function isNotable(event: LabEvent): boolean {
  if (event.kind === 'MessageSent' || event.kind === 'MessageDelivered' || event.kind === 'MessageLost')
    return slowsPlayback(event.type);
  return !['storage', 'gossip', 'network'].includes(classOf(event)) && severityOf(event) !== 'noise';
}

/** Maps `position` from `source` to `target` piecewise linearly, clamping at the ends. Both arrays must ascend. */
function interpolate(position: number, source: readonly number[], target: readonly number[]): number {
  const next = source.findIndex((end) => end > position);
  if (next === -1) return target.at(-1) ?? 0;
  const start = source[next - 1] ?? 0;
  const end = source[next] ?? 0;
  const from = target[next - 1] ?? 0;
  const to = target[next] ?? 0;
  return next === 0 ? to : from + ((position - start) / (end - start)) * (to - from);
}
