// Shrinks a non-linearizable history to a small counterexample. A write is removed by relaxing it, so that it may take
// effect at any time or never. Reads of its value then remain valid.
import type { Operation } from './history';
import { searchLinearization } from './search';
import { asIndeterminate, type HistoryWindow, isWrite, windowBefore } from './window';

/**
 * Step limits for searching one window and for one shrinking attempt. An attempt that hits its limit removes nothing.
 */
const WINDOW_STEPS = 500_000;
const SHRINK_STEPS = 20_000;

/**
 * Yields the smallest counterexample so far after every attempt, or undefined while there is none, so that the caller
 * can show progress and stop at any time. REQUIRES: one key's operations in call order, and the `blocked` operation
 * that the search reported for them.
 */
export function* shrinkCounterexample(
  operations: readonly Operation[],
  blocked: Operation,
): Generator<readonly Operation[] | undefined> {
  for (let size = 1; size < operations.length * 2; size *= 2) {
    const candidate = windowBefore(operations, blocked, size);
    if (searchLinearization([...candidate.keys()], WINDOW_STEPS).outcome === 'not-linearizable')
      return yield* shrinkWindow(candidate);
    yield undefined;
  }
}

/** Relaxes ever smaller chunks of operations while the window stays non-linearizable. */
function* shrinkWindow(originals: HistoryWindow): Generator<readonly Operation[]> {
  const all = [...originals.keys()];
  // Try removing reads first, because writes make a counterexample easier to understand.
  let needed = new Set(all.toSorted((a, b) => Number(isWrite(a)) - Number(isWrite(b))));
  for (let size = Math.ceil(all.length / 2); size >= 1; size = size === 1 ? 0 : Math.ceil(size / 2)) {
    const candidates = [...needed];
    for (let start = 0; start < candidates.length; start += size) {
      const kept = new Set(needed);
      for (const operation of candidates.slice(start, start + size)) kept.delete(operation);
      const relaxed = all.flatMap((operation) => (kept.has(operation) ? operation : relaxToAnyTime(operation)));
      if (searchLinearization(relaxed, SHRINK_STEPS).outcome === 'not-linearizable') needed = kept;
      yield [...needed].flatMap((operation) => originals.get(operation) ?? []);
    }
  }
}

const relaxToAnyTime = (operation: Operation): readonly Operation[] =>
  asIndeterminate(operation).map((open) => ({ ...open, calledAt: Number.NEGATIVE_INFINITY }));
