// The older part of a large cluster's trace, without its routine events. The others keep their trace indexes.
import { countWhile } from '../../base/collections';
import type { LabEvent } from '../events/event';
import { isRoutine } from '../events/routine';

interface Log {
  readonly firstIndex: number;
  append(events: readonly LabEvent[]): void;
}

/** A *position* is an index into `log`, which has no gaps and its own limit. */
export class ThinnedTrace<Kept extends Log> {
  /** The trace index after the last event that `log` has dropped. */
  firstIndex: number;
  /** The trace index of each event that `log` retains. */
  private readonly indexes: number[] = [];
  /** The place in `indexes` of the last lookup. Readers mostly ask for neighbouring indexes. */
  private place = 0;

  constructor(
    readonly log: Kept,
    firstIndex: number,
  ) {
    this.firstIndex = firstIndex;
  }

  /** Adds consecutive events, of which the first has the trace index `first`. A repair keeps its whole round. */
  add(events: readonly LabEvent[], first: number): void {
    const repairs = new Set<unknown>(
      events.filter((event) => event.kind === 'BucketsExchanged').map(({ round }) => round),
    );
    const kept = events.filter((event, offset) => {
      const isKept = !isRoutine(event) || ('round' in event && repairs.has(event.round));
      if (isKept) this.indexes.push(first + offset);
      return isKept;
    });

    const before = this.log.firstIndex;
    this.log.append(kept);
    const lastDropped = this.indexes.splice(0, this.log.firstIndex - before).at(-1);
    if (lastDropped !== undefined) this.firstIndex = lastDropped + 1;
  }

  /** Returns the position of the first event at or after a trace index. */
  positionOf(index: number): number {
    const { indexes, place } = this;
    const isSame = (indexes[place - 1] ?? index) < index && index <= (indexes[place] ?? index);
    if (!isSame) this.place = countWhile(indexes, (each) => each < index);
    return this.log.firstIndex + this.place;
  }

  /** Returns the trace index of the event at a position, if there is one. */
  indexAt(position: number): number | undefined {
    return this.indexes[position - this.log.firstIndex];
  }
}
