// A doubly linked list of a history's calls and returns in time order. The search removes and restores an operation in
// constant time (Wing and Gong 1993; Lowe 2017, section 3).
import type { Operation } from './history';

/** An entry of the list: the call of operation i is 2i, its return 2i + 1. */
export type Entry = number;

export const operationIndexOf = (entry: Entry): number => entry >>> 1;
export const isReturnEntry = (entry: Entry): boolean => (entry & 1) === 1;
const callEntryOf = (operation: number): Entry => operation * 2;
const returnEntryOf = (operation: number): Entry => operation * 2 + 1;

export class Timeline {
  readonly #next: Int32Array;
  readonly #previous: Int32Array;
  readonly #head: Entry;
  #size: number;

  /** REQUIRES: every operation has returned. */
  constructor(operations: readonly Operation[]) {
    this.#head = operations.length * 2;
    this.#next = new Int32Array(this.#head + 1);
    this.#previous = new Int32Array(this.#head + 1);
    this.#size = operations.length;
    const entries = operations.flatMap(({ calledAt, returnedAt = calledAt }, i) => [
      { entry: callEntryOf(i), at: calledAt },
      { entry: returnEntryOf(i), at: returnedAt },
    ]);
    // At equal times calls sort before returns, so that the operations count as concurrent.
    entries.sort((a, b) => a.at - b.at || (a.entry & 1) - (b.entry & 1) || a.entry - b.entry);
    let last = this.#head;
    for (const { entry } of entries) {
      this.#link(last, entry);
      last = entry;
    }
    this.#link(last, this.#head);
  }

  /** The number of operations in the list. If it is positive, the list contains at least one return entry. */
  get size(): number {
    return this.#size;
  }

  get first(): Entry {
    return this.nextEntry(this.#head);
  }

  nextEntry(entry: Entry): Entry {
    return this.#next[entry] ?? this.#head;
  }

  /** Removes an operation. `nextEntry` still works on its call entry, so iteration can continue. */
  removeOperation(operation: number): void {
    this.#unlink(returnEntryOf(operation));
    this.#unlink(callEntryOf(operation));
    this.#size--;
  }

  /** REQUIRES: operations are restored in reverse order of removal. */
  restoreOperation(operation: number): void {
    this.#relink(callEntryOf(operation));
    this.#relink(returnEntryOf(operation));
    this.#size++;
  }

  #link(entry: Entry, next: Entry): void {
    this.#next[entry] = next;
    this.#previous[next] = entry;
  }

  #unlink(entry: Entry): void {
    this.#link(this.#previous[entry] ?? this.#head, this.nextEntry(entry));
  }

  #relink(entry: Entry): void {
    this.#next[this.#previous[entry] ?? this.#head] = entry;
    this.#previous[this.nextEntry(entry)] = entry;
  }
}
