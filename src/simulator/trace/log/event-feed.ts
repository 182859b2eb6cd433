// The latest events of some classes, however long ago they were. Moving forward reads only the new events.
import { isLargeCluster } from '#base/cluster-size.ts';
import type { LabEvent } from '../events/event';
import { classOf, type EventClass } from '../events/event-class';
import { isRoutine } from '../events/routine';
import type { TraceLog } from './trace-log';

export interface FeedItem {
  /** The event's index in the trace. */
  readonly index: number;
  readonly event: LabEvent;
}

const MAX_ITEMS = 300;

export class EventFeed {
  private items: readonly FeedItem[] = [];
  /** The range of trace indexes that `items` was chosen from. */
  private read = { from: Number.POSITIVE_INFINITY, to: 0 };
  /** A large cluster's idle Merkle comparisons would fill the feed each second, so they are hidden with its gossip. */
  private readonly hidesRoutine: boolean;

  constructor(
    private readonly trace: TraceLog,
    private readonly hidden: readonly EventClass[],
    nodeCount: number,
  ) {
    this.hidesRoutine = isLargeCluster(nodeCount) && hidden.includes('gossip');
  }

  /** Returns the last MAX_ITEMS shown events before index `end`, oldest first. */
  before(end: number): readonly FeedItem[] {
    const { trace, read } = this;
    const { firstIndex } = trace;
    const continues = read.from <= firstIndex && (this.items.at(-1)?.index ?? firstIndex) < end;
    const start = continues ? Math.max(firstIndex, read.to) : firstIndex;

    const added: FeedItem[] = [];
    for (let index = end - 1; index >= start && added.length < MAX_ITEMS; index = trace.previousIndex(index)) {
      const event = trace.eventAt(index);
      if (event !== undefined && this.shows(event)) added.push({ index, event });
    }

    const kept = continues ? this.items.filter(({ index }) => trace.eventAt(index) !== undefined) : [];
    this.items = [...kept, ...added.reverse()].slice(-MAX_ITEMS);
    this.read = { from: firstIndex, to: end };
    return this.items;
  }

  private shows(event: LabEvent): boolean {
    return !(this.hidesRoutine && isRoutine(event)) && !this.hidden.includes(classOf(event));
  }
}
