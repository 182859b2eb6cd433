// A node's queue of scheduled events. Events are ordered by time, source and sequence number, so the order does not
// depend on when they were enqueued.
import TinyQueue from 'tinyqueue';
import { getOrInsert } from '#base/collections.ts';
import type { LabTime, MessageId, NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { reasonFor } from '#base/reasons.ts';
import type { ClientRequest, Timer } from '#store/protocol/inputs.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { OperatorRequest } from '#store/protocol/operator/operation.ts';
import type { StorageCommand } from '#store/protocol/outputs.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import type { ClientTurn } from './load-clients';

interface Order {
  readonly at: LabTime;
  /** Breaks ties at the same instant: conductor commands, then own timers and storage, then messages by sender. */
  readonly source: number;
  /** Sequence number within one source. */
  readonly order: number;
}

export type QueuedEvent = Order &
  (
    | { readonly kind: 'Client'; readonly request: ClientRequest }
    | { readonly kind: 'ChangeRing'; readonly change: RingChange }
    | { readonly kind: 'Operate'; readonly request: OperatorRequest }
    | { readonly kind: 'Timer'; readonly timer: Timer }
    | { readonly kind: 'Storage'; readonly command: StorageCommand; readonly untraced: boolean }
    /** A load client is due to send a request. */
    | { readonly kind: 'Turn'; readonly turn: ClientTurn }
    | {
        readonly kind: 'Message';
        readonly from: NodeId;
        readonly id: MessageId;
        readonly message: Message;
        readonly untraced: boolean;
      }
  );

/** A node with more queued events than this crashes as overloaded. */
const MAX_QUEUED_EVENTS = 1_000_000;

export class EventQueue {
  #queue = new TinyQueue<QueuedEvent>([], compareEvents);
  /** FIFO queues ("lanes") for events that are pushed in time order. They are cheaper than the heap. */
  readonly #lanes: Lane<QueuedEvent>[] = [];
  readonly #lanesByName = new Map<string | number, Lane<QueuedEvent>>();
  #length = 0;
  readonly #limit: number;
  readonly #isObsolete: (event: QueuedEvent) => boolean;
  #overloaded = false;

  /** `isObsolete` identifies events in lanes that would have no effect, which the queue may discard early. */
  constructor(limit = MAX_QUEUED_EVENTS, isObsolete: (event: QueuedEvent) => boolean = () => false) {
    this.#limit = limit;
    this.#isObsolete = isObsolete;
  }

  /**
   * Adds an event. If the queue is full, drops the event and marks the queue as overloaded. Passing a `lane` uses a
   * FIFO instead of the heap; events in one lane must be pushed in time order.
   */
  push(event: QueuedEvent, lane?: string | number): void {
    if (this.#length >= this.#limit) {
      this.#overloaded = true;
      return;
    }
    this.#length++;
    if (lane === undefined) {
      this.#queue.push(event);
      return;
    }
    const fifo = getOrInsert(this.#lanesByName, lane, () => new Lane());
    if (this.#lanes.length < this.#lanesByName.size) this.#lanes.push(fifo);
    fifo.push(event);
    this.#length -= fifo.dropObsolete(this.#isObsolete);
  }

  /** Throws LabError `overload` if an event was dropped, because the node cannot continue without it. */
  throwIfOverloaded(): void {
    if (!this.#overloaded) return;
    throw new LabError('overload', reasonFor('event-queue-full', this.#limit));
  }

  popBefore(until: number): QueuedEvent | undefined {
    let next = this.#queue.peek();
    let from: Lane<QueuedEvent> | undefined;
    for (const lane of this.#lanes) {
      const { first } = lane;
      if (first === undefined || (next !== undefined && compareEvents(next, first) < 0)) continue;
      next = first;
      from = lane;
    }
    if (next === undefined || next.at >= until) return undefined;
    this.#length--;
    if (from === undefined) this.#queue.pop();
    else from.shift();
    return next;
  }

  takeMessage(id: MessageId): Extract<QueuedEvent, { kind: 'Message' }> | undefined {
    const waiting = this.#queue.data;
    const place = waiting.findIndex((event) => event.kind === 'Message' && event.id === id);
    const [taken] = place === -1 ? [] : waiting.splice(place, 1);
    this.#queue = new TinyQueue(waiting, compareEvents);
    if (taken?.kind !== 'Message') return undefined;
    this.#length--;
    return taken;
  }

  /** Returns the time of the next event that is not obsolete, and the sorted times of the obsolete ones before it. */
  upcoming(): { readonly nextAt: LabTime | undefined; readonly obsoleteAt: LabTime[] } {
    let nextAt = this.#queue.peek()?.at;
    const isEarlier = (at: LabTime): boolean => nextAt === undefined || at < nextAt;
    const obsoleteAt: LabTime[] = [];
    for (const lane of this.#lanes)
      for (let i = 0, event = lane.first; event !== undefined && isEarlier(event.at); event = lane.at(++i)) {
        if (this.#isObsolete(event)) obsoleteAt.push(event.at);
        else nextAt = event.at;
      }
    return { nextAt, obsoleteAt: obsoleteAt.filter(isEarlier).sort((a, b) => a - b) };
  }
}

const compareEvents = (a: QueuedEvent, b: QueuedEvent): number =>
  a.at - b.at || a.source - b.source || a.order - b.order;

/** A lane's array is not compacted until this many events have been removed from its front. */
const MAX_CONSUMED_SLOTS = 1024;
/** Shorter lanes are not swept for obsolete events. */
const MIN_SWEEP_LENGTH = 256;

/** A FIFO queue with amortised O(1) `shift`. */
class Lane<T> {
  #events: (T | undefined)[] = [];
  #head = 0;
  #sweepAt = MIN_SWEEP_LENGTH;

  get length(): number {
    return this.#events.length - this.#head;
  }

  get first(): T | undefined {
    return this.#events[this.#head];
  }

  at(index: number): T | undefined {
    return this.#events[this.#head + index];
  }

  push(event: T): void {
    this.#events.push(event);
  }

  /** Removes obsolete events once the lane has grown enough to justify a sweep. Returns the number removed. */
  dropObsolete(isObsolete: (event: T) => boolean): number {
    const { length } = this;
    if (length < this.#sweepAt) return 0;
    this.#events = this.#events.slice(this.#head).filter((event) => event !== undefined && !isObsolete(event));
    this.#head = 0;
    this.#sweepAt = Math.max(MIN_SWEEP_LENGTH, 2 * this.length);
    return length - this.length;
  }

  shift(): void {
    this.#events[this.#head++] = undefined;
    if (this.#head < MAX_CONSUMED_SLOTS || 2 * this.#head < this.#events.length) return;
    this.#events = this.#events.slice(this.#head);
    this.#head = 0;
  }
}
