// Pairs the client invocations of a Jepsen history with their completions.
import type { JepsenEvent } from './jepsen-events';
import type { Span } from './space-time';

/** An invocation paired with its completion. `f` is the operation's name, such as "read". */
export interface Call extends Span {
  readonly process: string;
  readonly f: string | undefined;
  readonly key: unknown;
  readonly argument: unknown;
  readonly result: unknown;
  readonly outcome: JepsenEvent['type'];
  readonly isFinal: boolean;
}

export const isPair = (value: unknown): value is readonly [unknown, unknown] =>
  Array.isArray(value) && value.length === 2;

export function pairCalls(events: readonly JepsenEvent[], spans: readonly Span[]): readonly Call[] {
  return spans.flatMap((span): Call | [] => {
    const { process, f, key, value, isFinal = false } = events[span.from] as JepsenEvent;
    if (process === 'nemesis') return [];
    const end = span.to === undefined ? undefined : events[span.to];
    const result = end?.value ?? null;
    const outcome = end?.type ?? 'info';
    return { ...span, process, f, isFinal, key: key ?? end?.key, argument: value, result, outcome };
  });
}

/** Separates the key from an operation's values, which jepsen.independent wraps as [key value]. */
export function splitKeyFromValues(call: Call): Call {
  const [key, argument] = call.argument as readonly unknown[];
  return { ...call, key, argument, result: isPair(call.result) ? call.result[1] : call.result };
}

export function describeUnpairedCompletion(events: readonly JepsenEvent[], spans: readonly Span[]): string | undefined {
  const paired = new Set(spans.map(({ to }) => to));
  const row = events.findIndex(({ type, process }, i) => type === 'ok' && process !== 'nemesis' && !paired.has(i));
  return row === -1
    ? undefined
    : `event ${row + 1} completes an operation that was never invoked, so the history is incomplete`;
}
