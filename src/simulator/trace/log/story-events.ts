// Selects the trace events that a sequence diagram of some keys can show. Moving forward reads only the new events.

import { countWhile } from '#base/collections.ts';
import type { MessageId, NodeId, RequestId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { isRoutine, isRoutineMessage } from '../events/routine';
import { keyStateOf, type ReplicaStatus, replicaStatus, responseStatus } from '../facts/replicas';
import { FactTracker } from '../projections/fact-tracker';
import type { VersionNode } from '../views/views';
import { FaultHistory } from './fault-history';
import type { GrowingTrace, TraceLog } from './trace-log';

/** What a node stored or responded, compared with the key's current versions at that moment. */
export interface Held {
  readonly versions: readonly VersionNode[];
  readonly status: ReplicaStatus['status'];
}

export interface StoryEvent {
  readonly event: LabEvent;
  readonly index: number;
  /** A running count of gossip messages. Only differences are meaningful. NaN where the trace has dropped some. */
  readonly gossip: number;
  /** Set if a node stores a version or responds to a read. */
  readonly held: Held | undefined;
  /** The nodes that are down or paused after the event. */
  readonly stopped: FaultHistory['stopped'];
}

/** After a jump in the trace, events are selected from at most this many before the new position, besides routine ones. */
export const MAX_EVENTS_READ = 50_000;
/** Above this many selected events, the older half is dropped. */
export const MAX_STORY_EVENTS = 4000;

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
  private facts = new FactTracker();
  private readonly faults = new FaultHistory();
  private stopped = this.faults.stopped;
  private gossip = 0;
  /** The next index to read. */
  private next = Number.POSITIVE_INFINITY;
  /** `selected` cannot serve a position before this one. */
  private validFrom = Number.POSITIVE_INFINITY;
  private result: readonly StoryEvent[] = [];

  /** `reach` is how many events are read after a jump. */
  constructor(
    private readonly trace: GrowingTrace & Pick<TraceLog, 'atIndex' | 'previousIndex' | 'completeFrom'>,
    private readonly keys: readonly string[],
    private readonly reach = MAX_EVENTS_READ,
  ) {}

  /** Returns the selected events before `index`; the same array as long as they are the same. */
  before(index: number): readonly StoryEvent[] {
    if (index < this.validFrom || index - this.next > this.reach) this.restartBefore(index);
    for (; this.next < index; this.next = this.trace.nextIndex(this.next)) {
      const event = this.trace.eventAt(this.next);
      if (event === undefined) continue;
      const isSelected = this.selects(event);
      if (!isSelected && isRoutine(event)) continue;
      // After a restart, the number of recovered keys shows whether a key that was not reported is missing.
      const isRecovery = event.kind === 'VersionStored' && event.cause === 'recovered';
      if (isRecovery || this.concernsKeys(event) !== false) this.facts.apply(event);
      if (!isSelected) continue;
      const held = this.heldAt(event);
      const stopped = this.stoppedAfter(event);
      const gossip = this.next < this.trace.completeFrom ? Number.NaN : this.gossip;
      this.selected.push({ event, index: this.next, gossip, held, stopped });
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
    this.stopped = new Map();
    const middle = this.stepBack(index, this.reach / 2);
    this.next = this.stepBack(middle, this.reach / 2);
    this.facts = new FactTracker(this.trace.atIndex(this.next));
    this.validFrom = this.next === this.trace.firstIndex ? this.next : middle;
  }

  /** Returns the index that lies `count` events before `end`. Routine events do not count. */
  private stepBack(end: number, count: number): number {
    const { trace } = this;
    let index = end;
    for (let left = count; left > 0 && index > trace.firstIndex;) {
      index = trace.previousIndex(index);
      const event = trace.eventAt(index);
      if (event !== undefined && !isRoutine(event)) left--;
    }
    return Math.max(index, trace.firstIndex);
  }

  private stoppedAfter(event: LabEvent): FaultHistory['stopped'] {
    // A first start ends no outage. Skipping it saves a list of the waiting nodes for each node of a large cluster.
    if (event.kind !== 'NodeStarted' || this.stopped.has(event.subject))
      this.stopped = this.faults.readUntil(this.trace, this.next + 1).stopped;
    return this.stopped;
  }

  private heldAt(event: LabEvent): Held | undefined {
    const { view } = this.facts;
    const node = event.node as NodeId;
    const isResponse =
      (event.kind === 'MessageSent' && event.type === 'ReturnReplica') ||
      (event.kind === 'ReplicaAnswered' && event.replica === node && event.found !== undefined);
    const read = isResponse && event.request !== undefined ? view.requests.recent.get(event.request) : undefined;
    const key = event.kind === 'VersionStored' ? event.key : read?.key;
    if (key === undefined) return undefined;
    const state = keyStateOf(view, key);
    const { status, holds } = isResponse ? responseStatus(view, key, node) : replicaStatus(state, node);
    const versions = holds.flatMap((id) => state.key?.versions.get(id) ?? []);
    return { versions, status };
  }

  private selects(event: LabEvent): boolean {
    switch (event.kind) {
      case 'MessageSent':
      case 'MessageCopied': {
        if (event.type === 'Gossip') this.gossip++;
        const isSelected = this.concernsKeys(event) ?? !isRoutineMessage(event.type);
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
      case 'LabOpened':
        return event.session > 1;
      case 'RequestStalled':
        return event.key !== undefined && this.keys.includes(event.key);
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
