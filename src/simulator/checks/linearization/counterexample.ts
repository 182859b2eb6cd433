// Shrinks a non-linearizable history to a small counterexample. Deleting a write would invalidate the reads of its
// value, so the write is relaxed instead: it may take effect at any time, or never.
import type { Operation } from './history';
import { searchLinearization } from './search';
import { asIndeterminate, type HistoryWindow, isWrite, windowBefore } from './window';

/** Search step limits: for finding a non-linearizable window, and for each attempt to shrink that window. */
const WINDOW_STEPS = 500_000;
const SHRINK_STEPS = 20_000;

/**
 * Yields the smallest counterexample so far (undefined until one is found), so that the caller can show progress or
 * stop. REQUIRES: one key's operations in call order, and the `blocked` operation from the failed search.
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

/** Tries to remove operations in ever smaller chunks. Keeps a removal if the rest is still not linearizable. */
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
