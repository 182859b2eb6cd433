// The event log. It can compute the cluster view at any past time by replaying the events up to that time.

import { assert } from '#base/assert.ts';
import { isLargeCluster } from '#base/cluster-size.ts';
import { type LabTime, labTime } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { type EventFilter, matchesFilter } from '../events/event-filter';
import { isRoutine } from '../events/routine';
import type { ClusterView } from '../views/views';
import { CHECKPOINT_LIMITS, type CheckpointLimits } from './checkpoints';
import { EventSequence, type SequenceStart } from './event-sequence';
import { type ThinnedData, ThinnedTrace } from './thinned-trace';

/** Above this limit, the oldest quarter of the events is thinned out: it loses its idle gossip. */
export const MAX_EVENTS = 400_000;

export interface TraceLimits {
  readonly events: number;
  /** Events are applied to the view lazily until this many are pending, and eagerly after that, to keep reads fast. */
  readonly unfolded: number;
  readonly checkpoints: CheckpointLimits;
}

export const TRACE_LIMITS: TraceLimits = { events: MAX_EVENTS, unfolded: 5_000, checkpoints: CHECKPOINT_LIMITS };

/** The part of a TraceLog that incremental readers need. */
export type GrowingTrace = Pick<TraceLog, 'length' | 'firstIndex' | 'eventAt' | 'nextIndex' | 'earliestView'> & {
  readonly beginsAt: number;
};

/** What precedes the complete part of a log, as plain data. */
export interface TraceHead {
  readonly thinned: ThinnedData | undefined;
  readonly start: SequenceStart;
  readonly sessionStarts: readonly number[];
}

/**
 * The trace of one or more sessions, each of which lasts until the page is reloaded. Earlier sessions can also be
 * prepended. Their events then get negative indexes, so that existing indexes stay valid.
 */
export class TraceLog {
  /** Set if the events were copied from another log that had already dropped some. */
  isPartialCopy = false;
  /** The newest events, including all routine ones. */
  private complete: EventSequence;
  /** What remains of the events before those. */
  private thinned: ThinnedTrace | undefined;
  /** The index of each session's first event, in ascending order. */
  private sessionStarts: number[];
  private readonly listeners = new Set<(events: readonly LabEvent[]) => void>();

  /** With a `head`, the log continues where another was `split`. */
  constructor(
    private readonly limits: TraceLimits = TRACE_LIMITS,
    head?: TraceHead,
  ) {
    this.complete = new EventSequence(limits.checkpoints, head?.start);
    this.thinned = head?.thinned && new ThinnedTrace(limits.checkpoints, head.thinned);
    this.sessionStarts = [...(head?.sessionStarts ?? [0])];
  }

  /** Total number of events appended, including dropped ones. */
  get length(): number {
    return this.complete.end;
  }

  /** Index of the oldest retained event; negative if earlier sessions were prepended. */
  get firstIndex(): number {
    return this.thinned?.firstIndex ?? this.completeFrom;
  }

  /** The index from which every event is retained, including the routine ones. */
  get completeFrom(): number {
    return this.complete.first;
  }

  /** The index of the last session's first event. */
  get sessionStart(): number {
    return this.sessionStarts.at(-1) ?? 0;
  }

  /** Whether events from before the last reload are retained. */
  get hasEarlierSessions(): boolean {
    return this.firstIndex < this.sessionStart;
  }

  /** The time of the last event; 0 in an empty trace. */
  get lastAt(): LabTime {
    return this.complete.events.at(-1)?.at ?? labTime(0);
  }

  /** The earliest time for which a view exists: the start of the trace, or the time of the last dropped event. */
  get beginsAt(): LabTime {
    return this.thinned?.sequence.beginsAt ?? this.complete.beginsAt ?? labTime(0);
  }

  /** REQUIRES: timestamps never decrease, within `events` or relative to the log. */
  append(events: readonly LabEvent[]): void {
    if (events.length === 0) return;

    let { lastAt, length: index } = this;
    for (const { at, kind } of events) {
      // Test the condition outside `assert`, so that the error message is not built for every event.
      if (at < lastAt) assert(false, `the trace must be in time order: ${kind} at ${at} after ${lastAt}`);
      if (kind === 'LabOpened' && index > this.sessionStart) this.sessionStarts.push(index);
      lastAt = at;
      index++;
    }

    this.complete.append(events);
    this.trim();
    this.complete.limitBacklog(this.limits.unfolded);
    for (const listener of this.listeners) listener(events);
  }

  /**
   * Takes over the log of the earlier sessions, whose views this session's then continue. Returns false if this log has
   * dropped events, because its views can then not be computed again. REQUIRES: `earlier` is not used afterwards.
   */
  prepend(earlier: TraceLog): boolean {
    if (this.completeFrom !== 0) return false;
    assert(earlier.lastAt <= this.beginsAt, 'sessions must be appended in order');

    const offset = -earlier.length;
    earlier.thinned?.renumber(offset);
    earlier.complete.renumber(offset);
    earlier.complete.append(this.complete.events);

    this.thinned = earlier.thinned;
    this.complete = earlier.complete;
    this.sessionStarts = [...earlier.sessionStarts.map((start) => start + offset), ...this.sessionStarts];
    this.trim();
    return true;
  }

  /** Returns a log of the sessions before the last, for `prepend`. Undefined if the last session has been thinned out. */
  copyEarlierSessions(): TraceLog | undefined {
    const { completeFrom, sessionStart } = this;
    if (completeFrom > sessionStart) return undefined;

    const { head, events } = this.split(Number.POSITIVE_INFINITY);
    const sessionStarts = head.sessionStarts.filter((index) => index < sessionStart);
    const earlier = new TraceLog(this.limits, { ...head, sessionStarts });
    earlier.append(events.slice(0, sessionStart - completeFrom));
    return earlier;
  }

  /** Thins out all but the last `count` events, and returns the log as data that another thread can receive. */
  split(count: number): { readonly head: TraceHead; readonly events: readonly LabEvent[] } {
    if (this.complete.events.length > count) this.thinBefore(this.length - count);

    const { start, events } = this.complete;
    const sessionStarts = this.sessionStarts.filter((index) => index <= start.index);
    return { head: { thinned: this.thinned?.toData(), start, sessionStarts }, events };
  }

  /** Returns undefined if the event was dropped or has not happened yet. */
  eventAt(index: number): LabEvent | undefined {
    const { thinned } = this;
    if (thinned === undefined || index >= this.completeFrom) return this.complete.eventAt(index);

    const position = thinned.positionOf(index);
    return thinned.indexAt(position) === index ? thinned.sequence.eventAt(position) : undefined;
  }

  /** Returns the index that follows `index`, skipping routine events that were dropped. */
  nextIndex(index: number): number {
    const { thinned, completeFrom } = this;
    if (thinned === undefined || index >= completeFrom) return index + 1;
    return thinned.indexAt(thinned.positionOf(index + 1)) ?? completeFrom;
  }

  /** The reverse of `nextIndex`. */
  previousIndex(index: number): number {
    const { thinned } = this;
    if (thinned === undefined || index > this.completeFrom) return index - 1;
    return thinned.indexAt(thinned.positionOf(index) - 1) ?? thinned.firstIndex - 1;
  }

  /**
   * Returns the matching retained events in order. The time range is inclusive, in µs. Earlier sessions are included
   * only if `from` reaches into them.
   */
  events(filter: EventFilter = {}): readonly LabEvent[] {
    const { thinned } = this;
    const { from = 0, to = Number.POSITIVE_INFINITY } = filter;
    const first = filter.from === undefined ? this.sessionStart : this.firstIndex;

    const newer = this.complete.between(first, from, to);
    const all = thinned?.sequence.between(thinned.positionOf(first), from, to).concat(newer) ?? newer;
    return (filter.node ?? filter.kind) === undefined ? all : all.filter((event) => matchesFilter(event, filter));
  }

  /** Returns the index after the last event at or before `time`. */
  indexAfter(time: number): number {
    const { thinned, complete } = this;
    if (thinned === undefined || time >= (complete.beginsAt ?? 0)) return complete.indexAfter(time);
    return (thinned.indexAt(thinned.sequence.indexAfter(time) - 1) ?? thinned.firstIndex - 1) + 1;
  }

  /** Returns the view before the oldest retained event. Unlike `at`, it invalidates no other view. */
  earliestView(): ClusterView {
    return (this.thinned?.sequence ?? this.complete).start.state;
  }

  /** Returns the view after all events at or before `time`. A time before `beginsAt` gives the earliest view. */
  at(time: number): ClusterView {
    return this.atIndex(this.indexAfter(time));
  }

  /** Returns the view after the first `count` events. It is valid until the next `at` or `atIndex` call. */
  atIndex(count: number): ClusterView {
    return this.viewAt(count, false);
  }

  /** Like `atIndex`, but returns a copy, which stays valid and invalidates no other view. */
  copyAtIndex(count: number): ClusterView {
    return this.viewAt(count, true);
  }

  /**
   * Returns the current view: the same object until an event is appended. Do not keep it; later calls may mutate it.
   */
  latest(): ClusterView {
    return this.complete.latest();
  }

  /** Calls the listener with each appended batch. Returns a function that unsubscribes. */
  subscribe(listener: (events: readonly LabEvent[]) => void): () => void {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  }

  private viewAt(count: number, isCopy: boolean): ClusterView {
    const { thinned } = this;
    if (thinned === undefined || count >= this.completeFrom) return this.complete.viewAt(count, isCopy);

    // Views use `counts.events` as an index into their session's trace, so it includes the dropped events.
    const index = Math.max(count, this.firstIndex);
    const view = thinned.sequence.viewAt(thinned.positionOf(index), isCopy);
    return { ...view, counts: { ...view.counts, events: index - this.startOfSessionBefore(index) } };
  }

  private startOfSessionBefore(index: number): number {
    return this.sessionStarts.findLast((start) => start < index) ?? index;
  }

  private get quarter(): number {
    return Math.max(1, Math.floor(this.limits.events / 4));
  }

  /** Quarters count from the start of their session, so a session's complete part does not depend on earlier ones. */
  private trim(): void {
    const least = this.length - this.limits.events;
    if (least <= this.completeFrom) return;

    const { quarter } = this;
    const start = this.startOfSessionBefore(least);
    const end = this.sessionStarts.find((index) => index >= least) ?? this.length;
    this.thinBefore(Math.min(end, start + Math.ceil((least - start) / quarter) * quarter));
  }

  // A small cluster keeps what would fit within the limit if it did not gossip, so nothing is left of the older events
  // when traffic fills the log. A large cluster has the whole limit again, because one partition can fill its log.
  private thinBefore(index: number): void {
    const { complete, limits } = this;
    const { start, events } = complete;
    const opened = events[0]?.kind === 'LabOpened' ? events[0].settings.nodes.length : 0;
    const isLarge = isLargeCluster(Math.max(opened, start.state.nodes.size));
    const active = events.filter((event) => !isRoutine(event));
    const room = limits.events - (isLarge ? 0 : active.length);

    if (room < this.quarter) this.thinned = undefined;
    else {
      this.thinned ??= new ThinnedTrace(limits.checkpoints, { start });
      this.thinned.add(complete, active, index, isLarge ? 0 : room / 2);
      this.thinned.keepLast(room);
    }
    complete.dropBefore(index);
  }
}
