// Checks a database whose writers are killed one after another. Each successor must find every acknowledged
// transaction, none torn or reordered, and no late write from an earlier writer.
import { type Contents, LAST, type Target, transactionOf, withWrites } from './kill-workload';

export class KillChecker {
  /** Totals of acknowledged transactions and of transactions found on disk. */
  readonly tally = { acknowledged: 0, landed: 0 };
  /** The current writer's number, the contents that it recovered, and its highest acknowledged transaction. */
  #generation = 0;
  #found: Contents = {};
  #acknowledged = 0;

  constructor(
    readonly seed: number,
    readonly target: Target,
  ) {}

  /** Records an acknowledged commit, which implies that all earlier ones are durable too. */
  acknowledged(generation: number, number: number): void {
    if (generation === this.#generation) this.#acknowledged = Math.max(this.#acknowledged, number);
  }

  /** Checks a new writer's recovered contents against the previous writer's commits. Returns any violation. */
  opened(generation: number, found: Contents): string | undefined {
    const landed = this.#landed(found[LAST]);
    if (landed === undefined) {
      return this.#describeFailure(`the last transaction is ${found[LAST]}, which was overwritten long ago`);
    }
    if (landed < this.#acknowledged) return this.#describeFailure(`transaction ${landed + 1} is gone`);
    let expected = this.#found;
    for (let n = 1; n <= landed; n++) {
      expected = withWrites(expected, transactionOf(this.seed, this.target, this.#generation, n));
    }
    const difference = differenceOf(expected, found);
    if (difference !== undefined) return this.#describeFailure(`after transaction ${landed}, ${difference}`);
    this.tally.acknowledged += this.#acknowledged;
    this.tally.landed += landed;
    this.#generation = generation;
    this.#found = found;
    this.#acknowledged = 0;
    return undefined;
  }

  // Returns how many of the current writer's transactions are on disk, or undefined if the last write on disk
  // unexpectedly came from an older writer.
  #landed(last: string | undefined): number | undefined {
    if (last === this.#found[LAST]) return 0;
    const [generation, number] = (last ?? '').split('.').map(Number);
    return generation === this.#generation ? number : undefined;
  }

  #describeFailure(what: string): string {
    return `seed ${this.seed}, ${this.target}, generation ${this.#generation}, ${this.#acknowledged} acknowledged: ${what}`;
  }
}

/** Describes the first key whose value differs; undefined if the contents are equal. */
export function differenceOf(expected: Contents, found: Contents): string | undefined {
  for (const name of new Set([...Object.keys(expected), ...Object.keys(found)])) {
    if (expected[name] !== found[name]) {
      return `${name} is ${found[name] ?? 'not there'} where ${expected[name] ?? 'nothing'} should be`;
    }
  }
  return undefined;
}
