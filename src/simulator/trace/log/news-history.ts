// The spread of the news about one node, at any position of the trace. Moving forward reads only the new events.
import type { NodeId } from '#base/ids.ts';
import { NewsSpread } from '../facts/news-spread';
import type { TraceLog } from './trace-log';

export class NewsHistory {
  /** The time from which verdicts are counted. Earlier ones were no longer in the trace. */
  since = 0;
  private spread: NewsSpread | undefined;
  /** The number of events that `spread` reflects. */
  private index = 0;

  constructor(
    private readonly trace: TraceLog,
    private readonly subject: NodeId,
  ) {}

  /** Returns the spread after the first `index` events. The next call may change it. */
  seek(index: number): NewsSpread {
    const { trace } = this;
    if (this.spread === undefined || index < this.index || this.index < trace.firstIndex) {
      this.spread = new NewsSpread(this.subject, trace.earliestView());
      this.index = trace.firstIndex;
      this.since = trace.firstIndex > 0 ? trace.beginsAt : 0;
    }

    for (let next = this.index; next < index; next = trace.nextIndex(next)) {
      const event = trace.eventAt(next);
      if (event !== undefined) this.spread.apply(event);
    }
    this.index = index;
    return this.spread;
  }
}
