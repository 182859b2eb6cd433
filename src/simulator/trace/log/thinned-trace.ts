// The older part of a trace, without the routine events of its idle stretches. The others keep their trace indexes.
import { countWhile } from '#base/collections.ts';
import type { LabEvent } from '../events/event';
import { applyEvent } from '../projections/cluster-fold';
import { forgetHeartbeats } from '../projections/membership';
import type { CheckpointLimits } from './checkpoints';
import { EventSequence, type SequenceStart } from './event-sequence';

/** Routine events this close to another event are not idle: they show, for example, how a failure was detected. */
const NEARBY_US = 10_000_000;

/** A ThinnedTrace as plain data. */
export interface ThinnedData {
  readonly start: SequenceStart;
  readonly events?: readonly LabEvent[];
  readonly indexes?: readonly number[];
  readonly beforeGaps?: readonly LabEvent[];
}

/** A *position* is an index into `sequence`, which has no gaps. */
export class ThinnedTrace {
  readonly sequence: EventSequence;
  /** The trace index after the last event that `sequence` has dropped. */
  firstIndex: number;
  /** The trace index of each event in `sequence`. */
  private indexes: number[];
  /** The events after which gossip is missing, so that the heartbeats are no longer known. */
  private readonly beforeGaps: WeakSet<LabEvent>;
  /** The place in `indexes` of the last lookup. Readers mostly ask for neighbouring indexes. */
  private place = 0;
  /** The routine messages and anti-entropy rounds whose beginning was kept, so that their end must be kept too. */
  private readonly unfinished = new Set<string>();
  /** The time of the last event that was not routine. */
  private activeAt = Number.NEGATIVE_INFINITY;
  private knowsHeartbeats = true;

  constructor(limits: CheckpointLimits, { start, events = [], indexes = [], beforeGaps }: ThinnedData) {
    this.firstIndex = start.index;
    this.indexes = [...indexes];
    this.beforeGaps = new WeakSet(beforeGaps);
    this.sequence = new EventSequence(limits, start, (state, event) => {
      applyEvent(state, event);
      if (this.beforeGaps.has(event)) forgetHeartbeats(state.membership, state.nodes);
    });
    this.sequence.append(events);
  }

  toData(): ThinnedData {
    const { start, events } = this.sequence;
    const beforeGaps = events.filter((event) => this.beforeGaps.has(event));
    return { start: { ...start, index: this.firstIndex }, events, indexes: this.indexes, beforeGaps };
  }

  /**
   * Adds the events of `source` before index `end`. A repair keeps its whole round. Other routine events are kept only
   * near other activity, and only while there are fewer than `routineLimit` events. `active` has all events of
   * `source` that are not routine.
   */
  add(source: EventSequence, active: readonly LabEvent[], end: number, routineLimit: number): void {
    const repairs = new Set<unknown>(
      active.filter((event) => event.kind === 'BucketsExchanged').map(({ round }) => round),
    );

    let next = 0;
    for (let index = source.first; index < end; index++) {
      const event = source.eventAt(index) as LabEvent;
      const isActive = event === active[next];
      if (isActive) {
        this.activeAt = event.at;
        next++;
      }

      const distance = Math.min(event.at - this.activeAt, (active[next]?.at ?? Number.POSITIVE_INFINITY) - event.at);
      const isNearby = distance <= NEARBY_US && this.indexes.length < routineLimit;
      if (isActive || ('round' in event && repairs.has(event.round)) || this.keepsRoutine(event, isNearby)) {
        this.indexes.push(index);
        this.sequence.append([event]);
      }
    }
  }

  /** Drops the oldest events, so that at most `count` remain. */
  keepLast(count: number): void {
    const excess = this.indexes.length - count;
    if (excess <= 0) return;

    this.sequence.dropBefore(this.sequence.first + excess);
    this.firstIndex = (this.indexes.splice(0, excess).at(-1) as number) + 1;
    this.place = 0;
  }

  /** Adds `offset` to all trace indexes. */
  renumber(offset: number): void {
    this.firstIndex += offset;
    this.indexes = this.indexes.map((index) => index + offset);
  }

  /** Returns the position of the first event at or after a trace index. */
  positionOf(index: number): number {
    const { indexes, place } = this;
    const isSame = (indexes[place - 1] ?? index) < index && index <= (indexes[place] ?? index);
    if (!isSame) this.place = countWhile(indexes, (each) => each < index);
    return this.sequence.first + this.place;
  }

  /** Returns the trace index of the event at a position, if there is one. */
  indexAt(position: number): number | undefined {
    return this.indexes[position - this.sequence.first];
  }

  private keepsRoutine(event: LabEvent, isNearby: boolean): boolean {
    switch (event.kind) {
      case 'MessageSent':
      case 'AntiEntropyStarted':
        if (isNearby) this.unfinished.add(event.kind === 'MessageSent' ? event.id : event.round);
        return isNearby;
      case 'MessageDelivered':
      case 'MessageLost':
        return this.unfinished.delete(event.id);
      case 'MerkleLevelCompared':
        return this.unfinished.has(event.round);
      case 'AntiEntropyEnded':
        return this.unfinished.delete(event.round);
      default:
        return this.keepsHeartbeat(isNearby);
    }
  }

  private keepsHeartbeat(isNearby: boolean): boolean {
    const last = this.sequence.events.at(-1);
    if (last === undefined) return true; // a gap needs an event to follow

    if (this.knowsHeartbeats && !isNearby) this.beforeGaps.add(last);
    this.knowsHeartbeats = isNearby;
    return isNearby;
  }
}
