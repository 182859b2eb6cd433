// Filters events by time, node and kind.
import type { LabEvent } from './event';

export interface EventFilter {
  /** Inclusive time range in µs. */
  readonly from?: number;
  readonly to?: number;
  /** Matches events emitted by this node and lab events about it. */
  readonly node?: string;
  readonly kind?: string;
}

/** Whether the event has the filter's node and kind. */
export const matchesFilter = (event: LabEvent, { node, kind }: EventFilter): boolean =>
  (kind === undefined || event.kind === kind) &&
  (node === undefined || event.node === node || ('subject' in event && event.subject === node));
