// Consecutively numbered events, and the cluster view after any of them.
import { append, countWhile } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { applyEvent, copyState, countStateEntries, type FoldState } from '../projections/cluster-fold';
import { pushBounded } from '../views/bounded';
import type { ClusterView } from '../views/views';
import { type ApplyAt, type Checkpoint, type CheckpointLimits, Checkpoints } from './checkpoints';

/** The trail's spacing grows by its usual size for this many entries of the state, which each checkpoint copies. */
const ENTRIES_PER_TRAIL_STEP = 10_000;

/** The index of a sequence's first event, and the view before it. */
export interface SequenceStart extends Checkpoint {
  /** The time from which that view is valid. Undefined if nothing precedes the first event. */
  readonly at: LabTime | undefined;
}

export class EventSequence {
  private kept: LabEvent[] = [];
  private droppedAt: LabTime | undefined;
  private readonly checkpoints: Checkpoints;
  /** Added to the indexes of the checkpoints and cursors, which count from the first event ever appended. */
  private origin: number;
  /** Separate cursors for the present and for history, so that seeking does not disturb the live view. */
  private live: Cursor;
  private readonly past: Cursor;
  /** Applies a backlog of events without changing the view that callers hold. `latest` swaps it with `live`. */
  private lookahead: Cursor;

  constructor(
    limits: CheckpointLimits,
    start?: SequenceStart,
    private readonly apply = applyEvent,
  ) {
    this.origin = start?.index ?? 0;
    this.droppedAt = start?.at;
    this.checkpoints = new Checkpoints(limits, start?.state);
    this.live = this.newCursor();
    this.past = this.newCursor(true);
    this.lookahead = this.newCursor();
  }

  get events(): readonly LabEvent[] {
    return this.kept;
  }

  /** The index of `events[0]`. */
  get first(): number {
    return this.origin + this.checkpoints.base.index;
  }

  /** The index after the last event. */
  get end(): number {
    return this.first + this.kept.length;
  }

  get start(): SequenceStart {
    return { index: this.first, state: this.checkpoints.base.state, at: this.droppedAt };
  }

  get beginsAt(): LabTime | undefined {
    return this.droppedAt ?? this.kept[0]?.at;
  }

  append(events: readonly LabEvent[]): void {
    append(this.kept, events);
  }

  /** Adds `offset` to all indexes. */
  renumber(offset: number): void {
    this.origin += offset;
  }

  /** Drops the events before `index`, and keeps the view that they lead to. */
  dropBefore(index: number): void {
    const count = index - this.first;
    this.checkpoints.rebase(index - this.origin, this.applyAt);
    this.droppedAt = this.kept[count - 1]?.at;
    this.kept = this.kept.slice(count);
  }

  /** Applies the new events to the view now if there are more than `limit`, so that `latest` stays fast. */
  limitBacklog(limit: number): void {
    const end = this.end - this.origin;
    const applied = Math.max(this.checkpoints.base.index, this.live.position, this.lookahead.position);
    if (end - applied > limit) this.lookahead.viewAt(end);
  }

  eventAt(index: number): LabEvent | undefined {
    return this.kept[index - this.first];
  }

  /** Returns the index after the last event at or before `time`. */
  indexAfter(time: number): number {
    return this.first + countWhile(this.kept, (event) => event.at <= time);
  }

  /** Returns the events from index `first` on that lie in an inclusive time range. */
  between(first: number, from: number, to: number): readonly LabEvent[] {
    const start = Math.max(
      first - this.first,
      countWhile(this.kept, (event) => event.at < from),
    );
    return this.kept.slice(start, this.indexAfter(to) - this.first);
  }

  /** Returns the view before the event `index`. Unless it is a copy, it is valid only until the next call. */
  viewAt(index: number, isCopy: boolean): ClusterView {
    const cursor = isCopy ? this.newCursor() : this.past;
    return cursor.viewAt(Math.min(Math.max(index, this.first), this.end) - this.origin);
  }

  latest(): ClusterView {
    if (this.lookahead.position > this.live.position) [this.live, this.lookahead] = [this.lookahead, this.live];
    return this.live.viewAt(this.end - this.origin);
  }

  private readonly applyAt: ApplyAt = (state, index) =>
    this.apply(state, this.kept[index - this.checkpoints.base.index] as LabEvent);

  private newCursor(stepsBack = false): Cursor {
    return new Cursor(this.checkpoints, this.applyAt, stepsBack);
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
    private readonly applyAt: ApplyAt,
    /** A cursor that only moves forward needs no trail. */
    private readonly stepsBack: boolean,
  ) {
    const start = checkpoints.base;
    this.index = start.index;
    this.state = copyState(start.state);
    this.view = { ...this.state };
  }

  /** Number of events applied. */
  get position(): number {
    return this.index;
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
      this.applyAt(this.state, this.index);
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
