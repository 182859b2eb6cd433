// Finds the first event at which two traces diverge.
import { type LabTime, labTime } from '../../base/ids';
import type { LabEvent } from '../events/event';
import type { TraceLog } from './trace-log';

export interface Difference {
  readonly at: LabTime;
  readonly one: LabEvent;
  readonly other: LabEvent;
}

export class Comparison {
  readonly #one: TraceLog;
  readonly #other: TraceLog;
  /** Index of the next event to compare. Event 0 is skipped because it only records the settings. */
  #same = 1;
  #found: Difference | undefined;

  constructor(one: TraceLog, other: TraceLog) {
    this.#one = one;
    this.#other = other;
  }

  /** Returns undefined if the traces match so far. Each call resumes where the last one stopped. */
  firstDifference(): Difference | undefined {
    while (this.#found === undefined) {
      const [one, other] = [this.#one.eventAt(this.#same), this.#other.eventAt(this.#same)];
      if (one === undefined || other === undefined) return undefined;
      if (JSON.stringify(one) === JSON.stringify(other)) this.#same++;
      else this.#found = { at: labTime(Math.min(one.at, other.at)), one, other };
    }
    return this.#found;
  }
}
