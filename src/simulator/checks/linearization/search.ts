// Searches for a linearization of one register's history. Uses the algorithm of Wing and Gong (1993) with Lowe's
// memoisation (“Testing for linearizability”, 2017, section 3), as Porcupine does. Three optimisations prune the search
// without missing any linearization:
// - A read-only operation (a get or a failed compare-and-set) is linearized as soon as it is valid.
// - A write with an unknown outcome is linearized only where the next operation observes it.
// - A put is linearized at once if all remaining gets of its value can follow it at once. Otherwise a burst of requests,
//   such as those that waited at a paused node, would be tried in every order.

import { getOrInsert } from '#base/collections.ts';
import type { Operation, RegisterValue } from './history';
import { isReturnEntry, operationIndexOf, Timeline } from './timeline';
import { writtenValue } from './window';

export type SearchResult =
  | { readonly outcome: 'linearizable' }
  /** The history is linearizable until just before `blocked` returns. */
  | { readonly outcome: 'not-linearizable'; readonly blocked: Operation }
  | { readonly outcome: 'undecided' };

type Choice = { readonly closed: number } | { readonly effect: Effect };

/** One level of the backtracking stack. It linearizes one write and lists the candidates for the next write. */
interface Frame {
  /** The write that this frame linearized; undefined in the first frame. */
  readonly chosen: Choice | undefined;
  /** The indexes of the completed operations that this frame linearized, in order. */
  readonly lifted: readonly number[];
  readonly next: Iterator<Choice>;
}

/** Gives up after examining about `stepLimit` operations. REQUIRES: one key's operations; the register starts empty. */
export const searchLinearization = (operations: readonly Operation[], stepLimit: number): SearchResult =>
  new LinearizationSearch(operations).run(stepLimit);

export class LinearizationSearch {
  /** The completed operations, in call order. */
  readonly #closed: readonly Operation[];
  readonly #open: OpenWrites;
  readonly #timeline: Timeline;
  readonly #placed: OperationSet;
  /** Search states (linearized operations and register value) that were already explored. */
  readonly #reached = new Set<string>();
  readonly #frames: Frame[] = [];
  /** The gets that are not linearized yet. */
  readonly #readers = new ReaderCounts();
  /** A compare-and-set can observe any value. */
  readonly #hasComparisons: boolean;
  #stepsLeft = 0;
  #lastBlocked: Operation | undefined;

  constructor(operations: readonly Operation[]) {
    this.#closed = operations
      .filter(({ returnedAt }) => returnedAt !== undefined)
      .sort((a, b) => a.calledAt - b.calledAt);
    this.#open = new OpenWrites(operations);
    this.#timeline = new Timeline(this.#closed);
    this.#placed = new OperationSet(this.#closed.length);
    this.#hasComparisons = operations.some(({ input }) => input.kind === 'compare-and-set');
    for (const operation of this.#closed) this.#readers.add(operation, 1);
    this.#pushFrame(undefined, undefined);
  }

  /** The furthest operation that the search failed to linearize. The history is linearizable until it returns. */
  get blocked(): Operation | undefined {
    return this.#lastBlocked;
  }

  /** Searches for about `steps` more steps. After an `undecided` result, another call resumes the search. */
  run(steps: number): SearchResult {
    this.#stepsLeft += steps;
    while (this.#timeline.size > 0) {
      if (this.#stepsLeft <= 0) return { outcome: 'undecided' };
      const frame = this.#frames.at(-1);
      if (frame === undefined) {
        return { outcome: 'not-linearizable', blocked: this.#lastBlocked as Operation };
      }
      const { done, value: choice } = frame.next.next();
      if (done) this.#popFrame();
      else if ('effect' in choice) this.#pushFrame(choice, choice.effect.value);
      else this.#pushFrame(choice, writtenValue(this.#operationAt(choice.closed)));
    }
    return { outcome: 'linearizable' };
  }

  /** Linearizes a write, then every read that is valid after it. Treats an already explored state as a dead end. */
  #pushFrame(chosen: Choice | undefined, value: RegisterValue): void {
    const lifted: number[] = [];
    const open = chosen !== undefined && 'effect' in chosen;
    if (open) chosen.effect.used++;
    else if (chosen !== undefined) this.#linearizeOperation(chosen.closed, lifted);
    this.#linearizeValidReads(value, lifted);
    const unseen = open && lifted.length === 0;
    const reached = JSON.stringify([this.#placed.memoKey(), this.#open.memoKey(), unseen, value]);
    const choices = this.#reached.has(reached) ? [] : this.#nextWriteCandidates(value, unseen);
    this.#reached.add(reached);
    this.#frames.push({ chosen, lifted, next: choices.values() });
  }

  #popFrame(): void {
    const { chosen, lifted = [] } = this.#frames.pop() ?? {};
    if (chosen !== undefined && 'effect' in chosen) chosen.effect.used--;
    for (const operation of lifted.toReversed()) {
      this.#placed.delete(operation);
      this.#timeline.restoreOperation(operation);
      this.#readers.add(this.#operationAt(operation), 1);
    }
  }

  #linearizeOperation(operation: number, lifted: number[]): void {
    this.#timeline.removeOperation(operation);
    this.#placed.add(operation);
    this.#readers.add(this.#operationAt(operation), -1);
    lifted.push(operation);
  }

  /** Linearizes every read-only operation that may come next and is consistent with the register holding `value`. */
  #linearizeValidReads(value: RegisterValue, lifted: number[]): void {
    let entry = this.#timeline.first;
    while (this.#timeline.size > 0 && !isReturnEntry(entry)) {
      this.#stepsLeft--;
      const operation = operationIndexOf(entry);
      if (isValidRead(this.#operationAt(operation), value)) this.#linearizeOperation(operation, lifted);
      // Linearizing a read also removes its return entry, so the scan can reach calls made after that return.
      entry = this.#timeline.nextEntry(entry);
    }
  }

  /** Returns the writes that may be linearized next: those called before the earliest remaining return. */
  #nextWriteCandidates(value: RegisterValue, unseen: boolean): readonly Choice[] {
    if (this.#timeline.size === 0) return [];
    const closedWrites: number[] = [];
    const readyReaders = new ReaderCounts();
    const wanted = new Set<RegisterValue>();
    let anything = false;
    let entry = this.#timeline.first;
    for (; !isReturnEntry(entry); entry = this.#timeline.nextEntry(entry)) {
      this.#stepsLeft--;
      const closed = operationIndexOf(entry);
      const { input, output } = this.#operationAt(closed);
      readyReaders.add(this.#operationAt(closed), 1);
      if (input.kind === 'put') {
        // `unseen`: the previous write has an unknown outcome and nothing has read it. A put would only overwrite it.
        if (!unseen) closedWrites.push(closed);
      } else if (output?.kind === 'found') {
        if (output.values.length <= 1) wanted.add(output.values[0]);
        if (output.orDeleted) wanted.add(undefined);
      } else if (output?.kind === 'compared' && input.kind === 'compare-and-set') {
        if (!output.swapped) anything = true;
        else if (input.expected === value) closedWrites.push(closed);
        else wanted.add(input.expected);
      }
    }
    const first = this.#operationAt(operationIndexOf(entry));
    this.#recordFurthestBlocked(first);

    const hasAllReadersReady = (write: number): boolean => {
      const written = writtenValue(this.#operationAt(write));
      return readyReaders.of(written) === this.#readers.of(written);
    };
    const safe = this.#hasComparisons ? undefined : closedWrites.find(hasAllReadersReady);
    if (safe !== undefined) return [{ closed: safe }];

    // The operation that returns first cannot wait, so a write of its value is the most likely to succeed.
    const urgent = first.output?.kind === 'found' ? first.output.values[0] : writtenValue(first);
    const rank = (write: number): number => Number(writtenValue(this.#operationAt(write)) !== urgent);
    const returnOf = (write: number): number => this.#operationAt(write).returnedAt ?? 0;
    const choices = closedWrites
      .sort((a, b) => rank(a) - rank(b) || returnOf(a) - returnOf(b))
      .map((closed): Choice => ({ closed }));
    const effects = this.#open.candidateEffects(value, wanted, anything, first.returnedAt ?? 0);
    this.#stepsLeft -= effects.length;
    for (const effect of effects) if (!unseen || effect.compares !== undefined) choices.push({ effect });
    return choices;
  }

  #recordFurthestBlocked(first: Operation): void {
    if (this.#lastBlocked === undefined || (first.returnedAt ?? 0) > (this.#lastBlocked.returnedAt ?? 0)) {
      this.#lastBlocked = first;
    }
  }

  #operationAt(index: number): Operation {
    return this.#closed[index] as Operation;
  }
}

/** True for a get that returned the register's value, or a compare-and-set that correctly failed. */
function isValidRead({ input, output }: Operation, value: RegisterValue): boolean {
  if (output?.kind === 'found')
    return (
      output.values.length <= 1 && (output.values[0] === value || (output.orDeleted === true && value === undefined))
    );
  return output?.kind === 'compared' && !output.swapped && input.kind === 'compare-and-set' && input.expected !== value;
}

/** Counts gets by each value of the register that would satisfy them. */
class ReaderCounts {
  readonly #counts = new Map<RegisterValue, number>();

  of(value: RegisterValue): number {
    return this.#counts.get(value) ?? 0;
  }

  add({ output }: Operation, count: number): void {
    if (output?.kind !== 'found') return;
    const [value] = output.values;
    this.#counts.set(value, this.of(value) + count);
    if (output.orDeleted) this.#counts.set(undefined, this.of(undefined) + count);
  }
}

const FULL = 0xffffffff;

/** A bit set of operation indexes. */
class OperationSet {
  readonly #words: Uint32Array;

  constructor(capacity: number) {
    this.#words = new Uint32Array(Math.ceil(capacity / 32));
  }

  add(operation: number): void {
    this.#words[operation >>> 5] = (this.#words[operation >>> 5] ?? 0) | (1 << (operation & 31));
  }

  delete(operation: number): void {
    this.#words[operation >>> 5] = (this.#words[operation >>> 5] ?? 0) & ~(1 << (operation & 31));
  }

  /**
   * Returns a memoisation key for the set. It omits leading all-ones words and trailing all-zero words, which keeps it
   * short when operations are numbered in call order.
   */
  memoKey(): string {
    let from = 0;
    let to = this.#words.length;
    while (from < to && this.#words[from] === FULL) from++;
    while (from < to && this.#words[to - 1] === 0) to--;
    return `${from}:${this.#words.subarray(from, to).join()}`;
  }
}

/** A group of unknown-outcome writes that have the same effect on the register. */
interface Effect {
  /** The expected value of a compare-and-set; undefined for a put. */
  readonly compares: { readonly expected: RegisterValue } | undefined;
  readonly value: RegisterValue;
  /** Call times in ascending order. */
  readonly calledAt: number[];
  /** How many of these writes have been linearized, earliest first. */
  used: number;
}

/**
 * The writes whose outcome is unknown, grouped by effect. Within a group it is always best to linearize the earliest
 * unused write, so one counter per group is enough.
 */
class OpenWrites {
  readonly #effects: readonly Effect[];
  readonly #byValue = new Map<RegisterValue, Effect[]>();
  readonly #comparing: readonly Effect[];

  constructor(operations: readonly Operation[]) {
    const effects = new Map<string, Effect>();
    for (const { input, calledAt, returnedAt } of operations) {
      if (returnedAt !== undefined || input.kind === 'get') continue;
      const compares = input.kind === 'put' ? undefined : { expected: input.expected };
      if (compares !== undefined && compares.expected === input.value) continue; // changes nothing
      const name = JSON.stringify([compares ?? 'put', input.value]);
      const effect = getOrInsert(effects, name, () => ({ compares, value: input.value, calledAt: [], used: 0 }));
      effect.calledAt.push(calledAt);
    }
    this.#effects = [...effects.values()];
    this.#comparing = this.#effects.filter(({ compares }) => compares !== undefined);
    for (const effect of this.#effects) {
      effect.calledAt.sort((a, b) => a - b);
      this.#byValue.set(effect.value, [...(this.#byValue.get(effect.value) ?? []), effect]);
    }
  }

  /**
   * Returns the groups of writes that are worth linearizing next, when the register holds `from`. A write must have
   * been called by `until`. Its value must be in `wanted` or be expected by an unknown-outcome compare-and-set. If
   * `anything` is set, any new value will do, because it could explain a failed compare-and-set.
   */
  candidateEffects(
    from: RegisterValue,
    wanted: ReadonlySet<RegisterValue>,
    anything: boolean,
    until: number,
  ): Effect[] {
    const hasUnusedWrite = ({ calledAt, used }: Effect): boolean =>
      (calledAt[used] ?? Number.POSITIVE_INFINITY) <= until;
    const expected = this.#comparing.filter(hasUnusedWrite).map(({ compares }) => compares?.expected);
    const values = new Set([...wanted, ...expected]);
    values.delete(from);
    const useful = anything ? this.#effects : [...values].flatMap((value) => this.#byValue.get(value) ?? []);
    return useful.filter(
      (effect) =>
        effect.value !== from &&
        hasUnusedWrite(effect) &&
        (effect.compares === undefined || effect.compares.expected === from),
    );
  }

  /** Returns a memoisation key that encodes how many writes of each group are linearized. */
  memoKey(): string {
    return this.#effects.flatMap(({ used }, i) => (used === 0 ? [] : `${i}*${used}`)).join();
  }
}
