// Checks long histories for linearizability. A full search must try every order of all earlier operations before it can
// reject one. Most violations are local, so when the search stalls, this module checks only the last few operations.
import type { Operation } from './history';
import { LinearizationSearch, type SearchResult, searchLinearization } from './search';
import { windowBefore } from './window';

const STEPS_PER_ROUND = 5000;
const FIRST_WINDOW = 4;

/**
 * The full search may take `stepLimit` steps. All window searches together may take another `stepLimit`. REQUIRES: one
 * key's operations, in call order, starting from an empty register.
 */
export function searchWithWindows(operations: readonly Operation[], stepLimit: number): SearchResult {
  const search = new LinearizationSearch(operations);
  let steps = STEPS_PER_ROUND;
  let size = FIRST_WINDOW;
  for (let used = 0; used < stepLimit;) {
    const blocked = search.blocked;
    const allowed = Math.min(steps, stepLimit - used);
    const result = search.run(allowed);
    if (result.outcome !== 'undecided') return result;
    used += allowed;
    if (blocked === undefined || blocked !== search.blocked) {
      [steps, size] = [STEPS_PER_ROUND, FIRST_WINDOW];
      continue;
    }
    const { outcome } = searchLinearization([...windowBefore(operations, blocked, size).keys()], allowed);
    if (outcome === 'not-linearizable') return { outcome, blocked };
    if (outcome === 'linearizable') size *= 3;
    steps *= 2;
  }
  return { outcome: 'undecided' };
}
