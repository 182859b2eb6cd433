// Cuts a short window out of a long register history. Cutting only removes constraints, so if the window is not
// linearizable, neither is the whole history.
import type { Operation, RegisterValue } from './history';

/** Maps each operation in a window to its original in the full history. The window's copy may be less constrained. */
export type HistoryWindow = ReadonlyMap<Operation, Operation>;

export const isWrite = ({ input, output }: Operation): boolean =>
  input.kind === 'put' || (input.kind === 'compare-and-set' && !(output?.kind === 'compared' && !output.swapped));

/** Turns a write into one with an unknown outcome. Drops read-only operations. */
export const asIndeterminate = (operation: Operation): readonly Operation[] =>
  isWrite(operation) ? [{ ...operation, returnedAt: undefined, output: undefined }] : [];

/** Returns the operations from `size` calls before `last` until `last` returns. REQUIRES: operations in call order. */
export function windowBefore(operations: readonly Operation[], last: Operation, size: number): HistoryWindow {
  const until = last.returnedAt ?? 0;
  const from = operations[Math.max(0, operations.indexOf(last) - size)]?.calledAt ?? 0;
  const inside = operations.filter(({ calledAt }) => calledAt >= from && calledAt <= until);
  const earlier = operations.filter((operation) => operation.calledAt < from && isWrite(operation));
  const entries = [...relevantEarlierWrites(earlier, inside, from), ...inside].flatMap((original) => {
    // The window may omit the write that an earlier compare-and-set observed, so treat the compare-and-set as a put.
    const operation = original.calledAt < from ? asPut(original) : original;
    const known = (operation.returnedAt ?? until) > until ? asIndeterminate(operation) : [operation];
    return known.map((weakened) => [weakened, original] as const);
  });
  return new Map(entries);
}

/**
 * Returns the writes that may still be visible at time `from`. Also returns the last overwritten write of each value
 * that the window reads, so that a counterexample shows where a stale value came from.
 */
function relevantEarlierWrites(
  writes: readonly Operation[],
  inside: readonly Operation[],
  from: number,
): readonly Operation[] {
  const endOf = ({ returnedAt }: Operation): number => returnedAt ?? Number.POSITIVE_INFINITY;
  const lastCall = writes.findLast((write) => endOf(write) < from)?.calledAt ?? Number.NEGATIVE_INFINITY;
  const overwritten = writes.filter((write) => endOf(write) < lastCall).sort((a, b) => endOf(a) - endOf(b));
  const sources = new Map(overwritten.map((write) => [writtenValue(write), write]));
  const observed = [...new Set(inside.flatMap(observedValues))];
  return [
    ...observed.flatMap((value) => sources.get(value) ?? []),
    ...writes.filter((write) => endOf(write) >= lastCall),
  ];
}

export const writtenValue = ({ input }: Operation): RegisterValue => (input.kind === 'get' ? undefined : input.value);

function observedValues({ input, output }: Operation): readonly RegisterValue[] {
  if (input.kind === 'compare-and-set') return [input.expected];
  return output?.kind === 'found' ? [output.values[0]] : [];
}

const asPut = (write: Operation): Operation => ({
  ...write,
  input: { kind: 'put', value: writtenValue(write) },
  output: write.output && { kind: 'stored' },
});
