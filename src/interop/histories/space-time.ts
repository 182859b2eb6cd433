// The model of a space-time diagram: one column per host or process, with time running downwards.
import { rejectData } from '../data/data-file';

interface Row {
  /** Index into `hosts`. */
  readonly host: number;
  /** Untrusted text from the file. */
  readonly text: string;
}

/** The rows of an operation's invocation and completion. `to` is undefined if the outcome is unknown. */
export interface Span {
  readonly from: number;
  readonly to: number | undefined;
}

export interface SpaceTime {
  readonly hosts: readonly string[];
  /** In causal order. */
  readonly rows: readonly Row[];
  /** Messages, as the row indexes of their send and receive events. */
  readonly arrows: readonly { readonly from: number; readonly to: number }[];
  readonly spans: readonly Span[];
}

export interface Execution {
  readonly name: string;
  readonly diagram: SpaceTime;
}

export const MAX_EVENTS = 200_000;

export function checkEventCount(count: number): void {
  if (count > MAX_EVENTS)
    rejectData(`it has more than ${MAX_EVENTS.toLocaleString('en')} events: record a shorter run`);
}

/** Gives each host a column, in order of first appearance. */
export function assignColumns(
  events: readonly { readonly host: string; readonly text: string }[],
): Pick<SpaceTime, 'hosts' | 'rows'> {
  const hosts = [...new Set(events.map(({ host }) => host))];
  const columns = new Map(hosts.map((host, column) => [host, column]));
  return { hosts, rows: events.map(({ host, text }) => ({ host: columns.get(host) ?? 0, text })) };
}
