// The event log. It can compute the cluster view at any past time by replaying the events up to that time.

import { assert } from '../../base/assert';
import { isLargeCluster } from '../../base/cluster-size';
import { countWhile } from '../../base/collections';
import { type LabTime, labTime } from '../../base/ids';
import type { LabEvent } from '../events/event';
import { type EventFilter, matchesFilter } from '../events/event-filter';
import { applyEvent, copyState, countStateEntries, type FoldState } from '../projections/cluster-fold';
import { pushBounded } from '../views/bounded';
import type { ClusterView } from '../views/views';
import { CHECKPOINT_LIMITS, type Checkpoint, type CheckpointLimits, Checkpoints } from './checkpoints';
import { ThinnedTrace } from './thinned-trace';

/**
 * Above this limit, the oldest quarter of the events is applied to the base checkpoint and then dropped. Gossip fills a
 * large cluster's log in seconds, so there the events that are not routine move to a second log with the same limit.
 */
export const MAX_EVENTS = 400_000;

/** The trail's spacing grows by its usual size for this many entries of the state, which each checkpoint copies. */
const ENTRIES_PER_TRAIL_STEP = 10_000;

export interface TraceLimits {
  readonly events: number;
  /** Events are applied to the view lazily until this many are pending, and eagerly after that, to keep reads fast. */
  readonly unfolded: number;
  readonly checkpoints: CheckpointLimits;
}

export const TRACE_LIMITS: TraceLimits = { events: MAX_EVENTS, unfolded: 5_000, checkpoints: CHECKPOINT_LIMITS };

/** The part of a TraceLog that incremental readers need. */
export type GrowingTrace = Pick<TraceLog, 'length' | 'firstIndex' | 'eventAt' | 'earliestView'> & {
  readonly beginsAt: number;
};

/**
 * The trace of one session, which lasts until the page is reloaded. Logs of earlier sessions can be prepended. Their
 * events get negative indexes, so existing indexes stay valid, and this session's views then continue theirs.
 */
export class TraceLog {
  /** Set if the events were copied from another log that had already dropped some. */
  isPartialCopy = false;
  private earlier: TraceLog | undefined;
  /** What remains of the events before `first`. Only a large cluster has it. */
  private thinned: ThinnedTrace<TraceLog> | undefined;
  private kept: LabEvent[] = [];
  /** Index of `kept[0]` among all events of the session. */
  private first = 0;
  private droppedAt: LabTime | undefined;
  private checkpoints: Checkpoints;
  /** Separate cursors for the present and for history, so that seeking does not disturb the live view. */
  private live: Cursor;
  private past: Cursor;
  /** Applies a backlog of events without changing the view that callers hold. `latest` swaps it with `live`. */
  private lookahead: Cursor;
  private readonly listeners = new Set<(events: readonly LabEvent[]) => void>();

  /**
   * `start` is the view before the first event, if earlier events have been left out. A log that is itself
   * thinned has `thins` off.
   */
  constructor(
    private readonly limits: TraceLimits = TRACE_LIMITS,
    start?: FoldState,
    private readonly thins = true,
  ) {
    this.checkpoints = new Checkpoints(limits.checkpoints, start);
    this.live = this.newCursor();
    this.past = this.newCursor(true);
    this.lookahead = this.newCursor();
  }

  /** Total number of events appended, including dropped ones. */
  get length(): number {
    return this.first + this.kept.length;
  }

  /** Index of the oldest retained event; negative if earlier sessions are attached. */
  get firstIndex(): number {
    return this.thinned?.firstIndex ?? this.completeFrom;
  }

  /** The index from which every event is retained, including the routine ones. */
  get completeFrom(): number {
    return this.first - this.countEarlierEvents();
  }

  /** The time of the last event; 0 in an empty trace. */
  get lastAt(): LabTime {
    return this.kept.at(-1)?.at ?? labTime(0);
  }

  /** The earliest time for which a view exists: the start of the trace, or the time of the last dropped event. */
  get beginsAt(): LabTime {
    const older = this.older?.length === 0 ? undefined : this.older;
    return older?.beginsAt ?? this.droppedAt ?? this.kept[0]?.at ?? labTime(0);
  }

  /** REQUIRES: timestamps never decrease, within `events` or relative to the log. */
  append(events: readonly LabEvent[]): void {
    if (events.length === 0) return;
    let lastAt = this.lastAt;
    for (const event of events) {
      // Test the condition outside `assert`, so that the error message is not built for every event.
      if (event.at < lastAt)
        assert(false, `the trace must be in time order: ${event.kind} at ${event.at} after ${lastAt}`);
      lastAt = event.at;
      this.kept.push(event);
    }
    this.trim();
    if (this.length - Math.max(this.first, this.live.position, this.lookahead.position) > this.limits.unfolded)
      this.lookahead.viewAt(this.length);
    for (const listener of this.listeners) listener(events);
  }

  /**
   * Attaches the previous session's log. Returns false if none of it fits within the event limit. REQUIRES: nothing is
   * appended to `earlier` afterwards.
   */
  prepend(earlier: TraceLog): boolean {
    assert(this.first === 0 && earlier.lastAt <= this.beginsAt, 'sessions must be appended in order');
    this.earlier = earlier;
    this.dropSessionsOverLimit();
    if (this.earlier === undefined) return false;
    earlier.latest();
    this.checkpoints = new Checkpoints(this.limits.checkpoints, earlier.live.snapshot());
    [this.live, this.past, this.lookahead] = [this.newCursor(), this.newCursor(true), this.newCursor()];
    return true;
  }

  /** Returns undefined if the event was dropped or has not happened yet. */
  eventAt(index: number): LabEvent | undefined {
    const { thinned } = this;
    if (thinned !== undefined && index < this.first) {
      const position = thinned.positionOf(index);
      return thinned.indexAt(position) === index ? thinned.log.eventAt(position) : undefined;
    }

    return index < 0 ? this.earlier?.eventAt(index + this.earlier.length) : this.kept[index - this.first];
  }

  /** Returns the index that follows `index`, skipping routine events that were dropped. */
  nextIndex(index: number): number {
    const { thinned } = this;
    if (thinned === undefined || index >= this.first) return index + 1;
    return thinned.indexAt(thinned.positionOf(index + 1)) ?? this.first;
  }

  /** The reverse of `nextIndex`. */
  previousIndex(index: number): number {
    const { thinned } = this;
    if (thinned === undefined || index > this.first) return index - 1;
    return thinned.indexAt(thinned.positionOf(index) - 1) ?? thinned.firstIndex - 1;
  }

  /**
   * Returns the matching retained events in order. The time range is inclusive, in µs. Earlier sessions are included
   * only if `from` reaches into them.
   */
  events(filter: EventFilter = {}): readonly LabEvent[] {
    const { from, to } = filter;
    const start = from === undefined ? 0 : countWhile(this.kept, (event) => event.at < from);
    const end = to === undefined ? this.kept.length : countWhile(this.kept, (event) => event.at <= to);
    const between = this.kept.slice(start, Math.max(start, end));
    const own =
      filter.node === undefined && filter.kind === undefined
        ? between
        : between.filter((event) => matchesFilter(event, filter));
    const before = (from === undefined ? this.thinned?.log : this.older)?.events(filter);
    return before === undefined ? own : [...before, ...own];
  }

  /** Returns the index after the last event at or before `time`. */
  indexAfter(time: number): number {
    const count = countWhile(this.kept, (event) => event.at <= time);
    const { thinned } = this;
    if (thinned !== undefined && time < (this.droppedAt ?? 0))
      return (thinned.indexAt(thinned.log.indexAfter(time) - 1) ?? thinned.firstIndex - 1) + 1;
    if (count > 0 || this.earlier === undefined) return this.first + count;
    return this.earlier.indexAfter(time) - this.earlier.length;
  }

  /** Returns the view before the oldest retained event. Unlike `at`, it invalidates no other view. */
  earliestView(): ClusterView {
    return this.older?.earliestView() ?? this.checkpoints.nearest(this.first).state;
  }

  /** Returns the view after all events at or before `time`. A time before `beginsAt` gives the earliest view. */
  at(time: number): ClusterView {
    return this.atIndex(this.indexAfter(time));
  }

  /** Returns the view after the first `count` events. It is valid until the next `at` or `atIndex` call. */
  atIndex(count: number): ClusterView {
    if (count <= 0 && this.earlier !== undefined) return this.earlier.atIndex(count + this.earlier.length);
    return this.thinnedView('atIndex', count) ?? this.past.viewAt(Math.min(Math.max(count, this.first), this.length));
  }

  /** Like `atIndex`, but returns a copy, which stays valid and invalidates no other view. */
  copyAtIndex(count: number): ClusterView {
    if (count <= 0 && this.earlier !== undefined) return this.earlier.copyAtIndex(count + this.earlier.length);
    return (
      this.thinnedView('copyAtIndex', count) ??
      this.newCursor().viewAt(Math.min(Math.max(count, this.first), this.length))
    );
  }

  /**
   * Returns the current view: the same object until an event is appended. Do not keep it; later calls may mutate it.
   */
  latest(): ClusterView {
    if (this.lookahead.position > this.live.position) [this.live, this.lookahead] = [this.lookahead, this.live];
    return this.live.viewAt(this.length);
  }

  /** Calls the listener with each appended batch. Returns a function that unsubscribes. */
  subscribe(listener: (events: readonly LabEvent[]) => void): () => void {
    this.listeners.add(listener);
    return () => {
      this.listeners.delete(listener);
    };
  }

  /** The log before `kept`. Earlier sessions are dropped before any event is thinned. */
  private get older(): TraceLog | undefined {
    return this.thinned?.log ?? this.earlier;
  }

  /** Views use `counts.events` as a trace index, so it includes the dropped events. */
  private thinnedView(method: 'atIndex' | 'copyAtIndex', count: number): ClusterView | undefined {
    if (this.thinned === undefined || count >= this.first) return undefined;

    const view = this.thinned.log[method](this.thinned.positionOf(count));
    return { ...view, counts: { ...view.counts, events: Math.max(count, this.firstIndex) } };
  }

  private newCursor(stepsBack = false): Cursor {
    return new Cursor(this.checkpoints, (index) => this.kept[index - this.first] as LabEvent, stepsBack);
  }

  private countEarlierEvents(): number {
    return this.earlier === undefined ? 0 : this.earlier.length - this.earlier.firstIndex;
  }

  private dropSessionsOverLimit(): void {
    while (this.earlier !== undefined && this.countEarlierEvents() + this.kept.length > this.limits.events) {
      this.dropOldestSession();
    }
  }

  /** Drops the oldest attached session; returns false if there is none. */
  private dropOldestSession(): boolean {
    if (this.earlier === undefined) return false;
    if (!this.earlier.dropOldestSession()) this.earlier = undefined;
    return true;
  }

  private trim(): void {
    this.dropSessionsOverLimit();
    const above = this.kept.length - this.limits.events;
    if (above <= 0) return;
    const quarter = Math.max(1, Math.floor(this.limits.events / 4));
    const dropped = Math.ceil(above / quarter) * quarter;
    const start = this.checkpoints.nearest(this.first).state;
    this.checkpoints.rebase(this.first + dropped, (index) => this.kept[index - this.first] as LabEvent);

    if (this.thins && isLargeCluster(this.checkpoints.nearest(this.first).state.nodes.size))
      this.thinned ??= new ThinnedTrace(
        new TraceLog({ ...this.limits, unfolded: this.limits.events }, start, false),
        this.first,
      );
    this.thinned?.add(this.kept.slice(0, dropped), this.first);

    this.droppedAt = this.kept[dropped - 1]?.at;
    this.kept = this.kept.slice(dropped);
    this.first += dropped;
  }
}

/**
 * A position in the trace with the view at that position. Moving forward applies events one by one. Moving back or far
 * ahead restarts from the nearest checkpoint and records finer checkpoints (the trail).
 */
class Cursor {
  private index: number;
  private state: FoldState;
  /** A new object after every move, so that consumers can detect changes with `===`. */
  private view: ClusterView;
  /** Extra checkpoints after the nearest shared one, in ascending order. They make stepping backwards cheap. */
  private trail: Checkpoint[] = [];

  constructor(
    private readonly checkpoints: Checkpoints,
    private readonly eventAt: (index: number) => LabEvent,
    /** A cursor that only moves forward needs no trail. */
    private readonly stepsBack: boolean,
  ) {
    const start = checkpoints.nearest(0);
    this.index = start.index;
    this.state = copyState(start.state);
    this.view = { ...this.state };
  }

  /** Number of events applied. */
  get position(): number {
    return this.index;
  }

  snapshot(): FoldState {
    return copyState(this.state);
  }

  /** Returns the view after `target` events, valid until the next call. REQUIRES: `target` is in the retained trace. */
  viewAt(target: number): ClusterView {
    if (target !== this.index) {
      this.moveTo(target);
      this.view = { ...this.state };
    }
    return this.view;
  }

  private moveTo(target: number): void {
    const { trailSpacing, trailCount } = this.checkpoints.limits;
    const start = this.replayStartFor(target);
    const restored = target < this.index || start.index > this.index;
    if (restored) {
      this.index = start.index;
      this.state = copyState(start.state);
    }
    let trailAt = this.index + trailSpacing - (this.index % trailSpacing);
    while (this.index < target) {
      applyEvent(this.state, this.eventAt(this.index));
      this.index++;
      this.checkpoints.saveIfDue(this.index, this.state);
      if (restored && this.stepsBack && this.index < target && this.index === trailAt) {
        pushBounded(this.trail, { index: this.index, state: copyState(this.state) }, trailCount);
        trailAt += trailSpacing * Math.ceil(countStateEntries(this.state) / ENTRIES_PER_TRAIL_STEP);
      }
    }
  }

  // Returns the closest checkpoint from which to replay to `target`. Drops the trail entries that are after the target
  // or before the nearest shared checkpoint.
  private replayStartFor(target: number): Checkpoint {
    const checkpoint = this.checkpoints.nearest(target);
    this.trail = this.trail.filter(({ index }) => checkpoint.index < index && index <= target);
    return this.trail.at(-1) ?? checkpoint;
  }
}
