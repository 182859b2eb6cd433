// The scope in which a formula is evaluated: an interval of the trace and the names defined so far.
import { type LabTime, labTime, type RequestId } from '#base/ids.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Expression } from './expression';

/**
 * What a name in a formula refers to: a request named with `as`, a `let` expression, or a control's value or loop counter. A `let`
 * expression is evaluated over the trace interval in which it was defined.
 */
export type Binding =
  | { readonly kind: 'request'; readonly request: RequestId }
  | { readonly kind: 'let'; readonly expression: Expression; readonly from: LabTime; readonly to: LabTime }
  | { readonly kind: 'value'; readonly value: unknown };

export interface FormulaScope {
  readonly trace: TraceLog;
  /** Start of the interval, exclusive. */
  readonly from: LabTime;
  /** End of the interval, inclusive. */
  readonly to: LabTime;
  readonly names: ReadonlyMap<string, Binding>;
  /** Traces of the comparison clusters (same commands, different settings), by title. */
  readonly beside: ReadonlyMap<string, TraceLog>;
}

export const BEGINNING = labTime(-1);
export const NOW = labTime(Number.MAX_SAFE_INTEGER);

/** Returns the cluster view at the end of the interval. The next call reuses the object, so read it immediately. */
export function viewAtEnd({ trace, to }: FormulaScope): ClusterView {
  const index = trace.indexAfter(to);
  return index === trace.length ? trace.latest() : trace.atIndex(index);
}
