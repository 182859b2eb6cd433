// Filters events by time, node and kind.
import type { LabEvent } from './event';

export interface EventFilter {
  /** Inclusive time range in µs. */
  readonly from?: number;
  readonly to?: number;
  /** Matches events that this node emitted or whose `subject` is this node. */
  readonly node?: string;
  readonly kind?: string;
}

/** Ignores the filter's time range. */
export const matchesFilter = (event: LabEvent, { node, kind }: EventFilter): boolean =>
  (kind === undefined || event.kind === kind) &&
  (node === undefined || event.node === node || ('subject' in event && event.subject === node));
