// Searches for a linearization of one register's history. Uses the algorithm of Wing and Gong (1993) with Lowe's
// memoisation (“Testing for linearizability”, 2017, section 3), as Porcupine does. To "place" an operation is to
// append it to the linearization. Two optimisations prune the search without missing any linearization:
// - A read-only operation (a get or a failed compare-and-set) is placed as soon as it is valid.
// - An open write (unknown outcome) is placed only where the next operation observes it.

import { getOrInsert } from '../../base/collections';
import type { Operation, RegisterValue } from './history';
import { isReturn, operationAt, Timeline } from './timeline';

export type SearchResult =
  | { readonly outcome: 'linearizable' }
  /** The history is linearizable until just before `blocked` returns. */
  | { readonly outcome: 'not-linearizable'; readonly blocked: Operation }
  | { readonly outcome: 'undecided' };

type Choice = { readonly closed: number } | { readonly effect: Effect };

/** One level of the backtracking stack: the write placed here and the remaining choices for the next one. */
interface Frame {
  /** The write placed in this frame; undefined in the first frame, which precedes all writes. */
  readonly chosen: Choice | undefined;
  /** The completed operations placed in this frame, in order. */
  readonly lifted: readonly number[];
  readonly next: Iterator<Choice>;
}

/** Gives up after examining about `stepLimit` operations. REQUIRES: one key's operations and an empty register. */
export const searchLinearization = (operations: readonly Operation[], stepLimit: number): SearchResult =>
  new LinearizationSearch(operations).run(stepLimit);

export class LinearizationSearch {
  /** The completed operations, in call order. */
  readonly #closed: readonly Operation[];
  readonly #open: OpenWrites;
  readonly #timeline: Timeline;
  readonly #placed: OperationSet;
  /** Visited states (placed operations and register value), which need not be explored again. */
  readonly #reached = new Set<string>();
  readonly #frames: Frame[] = [];
  #stepsLeft = 0;
  /** The latest-returning operation that the search has reached. Reported if the search fails. */
  #lastBlocked: Operation | undefined;

  constructor(operations: readonly Operation[]) {
    this.#closed = operations
      .filter(({ returnedAt }) => returnedAt !== undefined)
      .sort((a, b) => a.calledAt - b.calledAt);
    this.#open = new OpenWrites(operations);
    this.#timeline = new Timeline(this.#closed);
    this.#placed = new OperationSet(this.#closed.length);
    this.#pushSearchStep(undefined, undefined);
  }

  /** The operation at which the search is stuck. The history is linearizable until just before it returns. */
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
      if (done) this.#popSearchStep();
      else this.#pushSearchStep(choice, 'effect' in choice ? choice.effect.value : this.#valueWrittenBy(choice.closed));
    }
    return { outcome: 'linearizable' };
  }

  /**
   * Places a write and the read-only operations that it makes valid. A state that was already visited gets no further
   * choices.
   */
  #pushSearchStep(chosen: Choice | undefined, value: RegisterValue): void {
    const lifted: number[] = [];
    const open = chosen !== undefined && 'effect' in chosen;
    if (open) chosen.effect.used++;
    else if (chosen !== undefined) this.#placeOperation(chosen.closed, lifted);
    this.#placeReads(value, lifted);
    const unseen = open && lifted.length === 0;
    const reached = JSON.stringify([this.#placed.memoKey(), this.#open.memoKey(), unseen, value]);
    const choices = this.#reached.has(reached) ? [] : this.#nextChoices(value, unseen);
    this.#reached.add(reached);
    this.#frames.push({ chosen, lifted, next: choices.values() });
  }

  /** Backtracks by undoing the top frame. */
  #popSearchStep(): void {
    const { chosen, lifted = [] } = this.#frames.pop() ?? {};
    if (chosen !== undefined && 'effect' in chosen) chosen.effect.used--;
    for (const operation of lifted.toReversed()) {
      this.#placed.delete(operation);
      this.#timeline.restoreOperation(operation);
    }
  }

  #placeOperation(operation: number, lifted: number[]): void {
    this.#timeline.removeOperation(operation);
    this.#placed.add(operation);
    lifted.push(operation);
  }

  /** Places every read-only operation that has been called and is consistent with `value`. */
  #placeReads(value: RegisterValue, lifted: number[]): void {
    let entry = this.#timeline.first;
    while (this.#timeline.size > 0 && !isReturn(entry)) {
      this.#stepsLeft--;
      const operation = operationAt(entry);
      if (isValidRead(this.#operationAt(operation), value)) this.#placeOperation(operation, lifted);
      // Placing a read also removes its return entry, so the scan can continue to calls that came after that return.
      entry = this.#timeline.nextEntry(entry);
    }
  }

  /** Returns the writes that can be placed next: those called before the first pending return, completed ones first. */
  #nextChoices(value: RegisterValue, unseen: boolean): readonly Choice[] {
    if (this.#timeline.size === 0) return [];
    const choices: Choice[] = [];
    const wanted = new Set<RegisterValue>();
    let anything = false;
    let entry = this.#timeline.first;
    for (; !isReturn(entry); entry = this.#timeline.nextEntry(entry)) {
      this.#stepsLeft--;
      const closed = operationAt(entry);
      const { input, output } = this.#operationAt(closed);
      if (input.kind === 'put') {
        // A put cannot directly follow an open write that nothing has read (`unseen`): it would hide that write.
        if (!unseen) choices.push({ closed });
      } else if (output?.kind === 'found') {
        if (output.values.length <= 1) wanted.add(output.values[0]);
      } else if (output?.kind === 'compared' && input.kind === 'compare-and-set') {
        if (!output.swapped) anything = true;
        else if (input.expected === value) choices.push({ closed });
        else wanted.add(input.expected);
      }
    }
    const first = this.#operationAt(operationAt(entry));
    this.#noteBlocked(first);
    const effects = this.#open.candidateEffects(value, wanted, anything, first.returnedAt ?? 0);
    this.#stepsLeft -= effects.length;
    for (const effect of effects) if (!unseen || effect.compares !== undefined) choices.push({ effect });
    return choices;
  }

  #noteBlocked(first: Operation): void {
    if (this.#lastBlocked === undefined || (first.returnedAt ?? 0) > (this.#lastBlocked.returnedAt ?? 0)) {
      this.#lastBlocked = first;
    }
  }

  #valueWrittenBy(operation: number): RegisterValue {
    const { input } = this.#operationAt(operation);
    return input.kind === 'get' ? undefined : input.value;
  }

  #operationAt(index: number): Operation {
    return this.#closed[index] as Operation;
  }
}

/** True for a get that returned the register's value, or a compare-and-set that correctly failed. */
function isValidRead({ input, output }: Operation, value: RegisterValue): boolean {
  if (output?.kind === 'found') return output.values.length <= 1 && output.values[0] === value;
  return output?.kind === 'compared' && !output.swapped && input.kind === 'compare-and-set' && input.expected !== value;
}

const FULL = 0xffffffff;

/** A bit set of the operations that the linearization search has placed so far. */
class OperationSet {
  readonly #words: Uint32Array;

  constructor(capacity: number) {
    this.#words = new Uint32Array(Math.ceil(capacity / 32));
  }

  has(operation: number): boolean {
    return ((this.#words[operation >>> 5] ?? 0) & (1 << (operation & 31))) !== 0;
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

/** A group of open writes with the same effect. */
interface Effect {
  /** The expected value of a compare-and-set; undefined for a put. */
  readonly compares: { readonly expected: RegisterValue } | undefined;
  readonly value: RegisterValue;
  /** Call times in ascending order. */
  readonly calledAt: number[];
  /** How many of the writes have been placed, earliest first. */
  used: number;
}

/**
 * The writes whose outcome is unknown ("open" writes), grouped by effect. Writes with the same effect differ only in
 * call time, and the earliest is always the best one to place next, so one counter per effect is enough.
 */
class OpenWrites {
  readonly #effects: readonly Effect[];
  readonly #byValue = new Map<RegisterValue, Effect[]>();
  readonly #comparing: readonly Effect[];

  /** Ignores completed operations and reads. */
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
   * Returns the groups of open writes that are worth placing next, when the register holds `from`. A write must have
   * been called by `until`, and must write a `wanted` value or one that an open compare-and-set expects. If `anything`
   * is set, any new value will do, because it could explain a failed compare-and-set.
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

  /** Returns a memoisation key that encodes how many writes of each effect are placed. */
  memoKey(): string {
    return this.#effects.flatMap(({ used }, i) => (used === 0 ? [] : `${i}*${used}`)).join();
  }
}
