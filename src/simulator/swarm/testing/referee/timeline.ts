// A value that changes over lab time. Nodes run in windows, so the order of changes within one instant is not known.

export class Timeline<Value> {
  #changes: { readonly at: number; readonly value: Value }[];

  constructor(initial: Value) {
    this.#changes = [{ at: Number.NEGATIVE_INFINITY, value: initial }];
  }

  get latest(): Value {
    return this.#changes.at(-1)?.value as Value;
  }

  /** REQUIRES: `at` does not decrease. */
  set(at: number, value: Value): void {
    if (value !== this.latest) this.#changes.push({ at, value });
  }

  /** Forgets the changes from `from` until just before `to`. */
  undo(from: number, to: number): void {
    this.#changes = this.#changes.filter(({ at }) => at < from || at >= to);
  }

  /** Returns the value at the end of the instant. */
  after(at: number): Value {
    return this.#changes.findLast((change) => change.at <= at)?.value as Value;
  }

  /** Returns every value from the start of the instant `from` to the end of the instant `to`. */
  during(from: number, to = from): readonly Value[] {
    const first = this.#changes.findLastIndex(({ at }) => at < from);
    return this.#changes.slice(Math.max(0, first)).flatMap(({ at, value }) => (at <= to ? [value] : []));
  }

  get changeTimes(): readonly number[] {
    return this.#changes.slice(1).map(({ at }) => at);
  }
}
