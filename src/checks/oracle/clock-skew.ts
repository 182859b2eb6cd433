// Bounds the error of the nodes' clocks from the injected clock faults.
import { groupBy } from '../../base/collections';
import type { LabEvent } from '../../trace/events/event';

interface OffsetRange {
  readonly minUs: number;
  readonly maxUs: number;
}

/** Returns a function that gives the least and the greatest offset of any node's clock during a period of lab time. */
export function clockOffsetRange(events: readonly LabEvent[]): (from: number, to: number) => OffsetRange {
  const changes = events.filter((event) => event.kind === 'NodeClockSet');
  const periods = [...groupBy(changes, ({ subject }) => subject).values()].flatMap((ofNode) =>
    ofNode.map((change, i) => ({ ...change, until: ofNode[i + 1]?.at ?? Number.POSITIVE_INFINITY })),
  );
  return (from, to) => {
    const offsets = periods.flatMap(({ at, until, offsetMs, driftPpm }) =>
      at > to || until < from
        ? []
        : [Math.max(at, from), Math.min(until, to)].map((time) => 1000 * offsetMs + ((time - at) * driftPpm) / 1e6),
    );
    return { minUs: Math.floor(Math.min(0, ...offsets)), maxUs: Math.ceil(Math.max(0, ...offsets)) };
  };
}
