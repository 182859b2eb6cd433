// Selects the trace events that a sequence diagram of some keys can show. Moving forward reads only the new events.
import { countWhile } from '../../../base/collections';
import type { MessageId, RequestId } from '../../../base/ids';
import type { LabEvent, MessageKind } from '../../../trace/events/event';
import type { GrowingTrace } from '../../../trace/log/timeline-tracks';

export interface StoryEvent {
  readonly event: LabEvent;
  readonly index: number;
  /** A running count of gossip messages. Only differences are meaningful. */
  readonly gossip: number;
}

/** A jump in the trace reads at most this many events before the new position. */
export const MAX_EVENTS_READ = 50_000;
/** Above this many selected events, the older half is dropped. */
export const MAX_STORY_EVENTS = 4000;

const ROUTINE_MESSAGES: ReadonlySet<MessageKind> = new Set(['Gossip', 'CompareMerkle', 'AnswerMerkle']);
const CLUSTER_EVENTS: ReadonlySet<LabEvent['kind']> = new Set([
  'NodeStarted',
  'NodeKilled',
  'NodeCrashed',
  'NodePaused',
  'NodeResumed',
  'NodeAdded',
  'NodeLeft',
  'DiskWiped',
  'LinkCut',
  'LinkHealed',
  'NodeSuspected',
  'NodeDeclaredDown',
]);

export class StoryEvents {
  private selected: StoryEvent[] = [];
  private readonly requests = new Set<RequestId>();
  private readonly inFlight = new Set<MessageId>();
  private gossip = 0;
  /** The next index to read. */
  private next = Number.POSITIVE_INFINITY;
  /** `selected` cannot serve a position before this one. */
  private validFrom = Number.POSITIVE_INFINITY;
  private result: readonly StoryEvent[] = [];

  constructor(
    private readonly trace: GrowingTrace,
    private readonly keys: readonly string[],
  ) {}

  /** Returns the selected events before `index`; the same array as long as they are the same. */
  before(index: number): readonly StoryEvent[] {
    if (index < this.validFrom || index - this.next > MAX_EVENTS_READ) this.restartBefore(index);
    for (; this.next < index; this.next++) {
      const event = this.trace.eventAt(this.next);
      if (event === undefined || !this.selects(event)) continue;
      this.selected.push({ event, index: this.next, gossip: this.gossip });
      if (this.selected.length <= MAX_STORY_EVENTS) continue;
      this.selected = this.selected.slice(-MAX_STORY_EVENTS / 2);
      this.validFrom = this.next;
    }
    const count = countWhile(this.selected, (each) => each.index < index);
    if (count !== this.result.length || this.selected[count - 1] !== this.result.at(-1))
      this.result = this.selected.slice(0, count);
    return this.result;
  }

  private restartBefore(index: number): void {
    this.selected = [];
    this.requests.clear();
    this.inFlight.clear();
    this.next = Math.max(this.trace.firstIndex, index - MAX_EVENTS_READ);
    this.validFrom = this.next === this.trace.firstIndex ? this.next : index - MAX_EVENTS_READ / 2;
  }

  private selects(event: LabEvent): boolean {
    switch (event.kind) {
      case 'MessageSent':
      case 'MessageCopied': {
        if (event.type === 'Gossip') this.gossip++;
        const isSelected = this.concernsKeys(event) ?? !ROUTINE_MESSAGES.has(event.type);
        if (isSelected) this.inFlight.add(event.id);
        return isSelected;
      }
      case 'MessageRetimed':
        return this.inFlight.has(event.id);
      case 'MessageDelivered':
      case 'MessageLost':
        return this.inFlight.delete(event.id);
      case 'RequestReceived':
        if (this.keys.includes(event.key)) this.requests.add(event.request);
        return this.requests.has(event.request);
      default:
        return this.concernsKeys(event) ?? CLUSTER_EVENTS.has(event.kind);
    }
  }

  /** Returns undefined for an event that names neither a request nor a key. */
  private concernsKeys(event: LabEvent): boolean | undefined {
    if ('request' in event && event.request !== undefined) return this.requests.has(event.request);
    return 'key' in event && typeof event.key === 'string' ? this.keys.includes(event.key) : undefined;
  }
}
