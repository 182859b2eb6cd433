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

interface FilteredDiagram {
  readonly diagram: SpaceTime;
  /** The new indexes of the selected rows. */
  readonly marks: ReadonlySet<number>;
}

/** Reduces a space-time diagram to selected rows and the arrows and spans between them. */
export function filterRows({ hosts, rows, arrows, spans }: SpaceTime, selected: ReadonlySet<number>): FilteredDiagram {
  const kept = [...selected].sort((a, b) => a - b);
  const indexes = new Map(kept.map((row, index) => [row, index]));
  const used = [...new Set(kept.map((row) => rows[row]?.host ?? 0))].sort((a, b) => a - b);
  const columns = new Map(used.map((host, index) => [host, index]));
  const diagram: SpaceTime = {
    hosts: used.map((host) => hosts[host] ?? ''),
    rows: kept.map((row) => ({ host: columns.get(rows[row]?.host ?? 0) ?? 0, text: rows[row]?.text ?? '' })),
    arrows: arrows.flatMap(({ from, to }) => {
      const ends = [indexes.get(from), indexes.get(to)];
      return ends[0] === undefined || ends[1] === undefined ? [] : { from: ends[0], to: ends[1] };
    }),
    spans: spans.flatMap(({ from, to }) => {
      const begin = indexes.get(from);
      return begin === undefined ? [] : { from: begin, to: to === undefined ? undefined : indexes.get(to) };
    }),
  };
  return { diagram, marks: new Set(kept.map((_, index) => index)) };
}
