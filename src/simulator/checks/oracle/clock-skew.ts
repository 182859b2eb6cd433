// Bounds the error of the nodes' clocks from the injected clock faults.
import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { LabEvent } from '../../trace/events/event';

interface OffsetRange {
  readonly minUs: number;
  readonly maxUs: number;
}

const CORRECT_CLOCK = { at: 0, offsetMs: 0, driftPpm: 0 };

/** Returns a function that gives the least and the greatest offset of some nodes' clocks during a period of lab time. */
export function clockOffsetRange(
  events: readonly LabEvent[],
): (nodes: readonly NodeId[], from: number, to: number) => OffsetRange {
  const changes = groupBy(
    events.filter((event) => event.kind === 'NodeClockSet'),
    ({ subject }) => subject,
  );
  return (nodes, from, to) => {
    const offsets = nodes.flatMap((node) =>
      [CORRECT_CLOCK, ...(changes.get(node) ?? [])].flatMap(({ at, offsetMs, driftPpm }, i, all) => {
        const until = all[i + 1]?.at ?? Number.POSITIVE_INFINITY;
        if (at > to || until < from) return [];
        return [Math.max(at, from), Math.min(until, to)].map(
          (time) => 1000 * offsetMs + ((time - at) * driftPpm) / 1e6,
        );
      }),
    );
    return { minUs: Math.floor(Math.min(...offsets)), maxUs: Math.ceil(Math.max(...offsets)) };
  };
}
