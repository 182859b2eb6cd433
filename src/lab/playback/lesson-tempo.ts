// Paces the playback of a lesson step by its events instead of by lab time. Closely spaced events are spread out, long
// waits are shortened and the total duration is capped.
import type { LabTime } from '../../base/ids';
import { slowsPlayback } from '../../cluster/wire/envelope';
import type { LabEvent } from '../../trace/events/event';
import { classOf, severityOf } from '../../trace/events/event-class';

export interface Tempo {
  /** Given the displayed lab time `us`, returns the lab time to display `seconds` of wall-clock time later. */
  after(us: number, seconds: number): number;
}

/** The longest wall-clock pause between two events. It applies once they are LONG_GAP_US apart in lab time. */
const MAX_GAP_S = 1.3;
const LONG_GAP_US = 10_000;
const MAX_TOTAL_S = 11;

/** Computes the tempo for a step whose `events` lie in (from, to]. A `slowness` of 2 doubles the duration. */
export function lessonTempo(events: readonly LabEvent[], from: LabTime, to: LabTime, slowness = 1): Tempo {
  const times: readonly number[] = [...new Set([from, ...events.filter(isNotable).map(({ at }) => at), to])];
  const gaps = times.map((at, i) => MAX_GAP_S * Math.sqrt(Math.min(1, (at - (times[i - 1] ?? at)) / LONG_GAP_US)));
  const total = gaps.reduce((sum, gap) => sum + gap, 0);
  const factor = total > MAX_TOTAL_S ? (slowness * MAX_TOTAL_S) / total : slowness;
  let wall = 0;
  const walls = gaps.map((gap) => {
    wall += gap * factor;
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
  const [start = 0, end = 0] = [source[next - 1], source[next]];
  const [from = 0, to = 0] = [target[next - 1], target[next]];
  return next === 0 ? to : from + ((position - start) / (end - start)) * (to - from);
}
