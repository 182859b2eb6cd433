// Adapts a Conductor to ConductorPort. Emits one ordered feed, and resolves a call only after emitting its events.

import { append } from '#base/collections.ts';
import { Conductor } from '../../cluster/conductor/conductor';
import type { ConductorPorts, OpenedSession, OpenOptions } from '../../cluster/conductor/conductor-api';
import type { TimedReply } from '../../cluster/wire/grant';
import type { LabEvent } from '../../trace/events/event';
import type {
  CallArguments,
  CallName,
  CallResult,
  ConductorPort,
  Feed,
  FeedPosition,
  OpenResult,
} from './conductor-port';

type FeedListener = (part: Feed) => void | PromiseLike<void>;

/** Backpressure limit on events that the façade has not consumed, about as many as a page handles in one frame. */
const MAX_PENDING_EVENTS = 1000;

/** A large partition has an event for each link. They are sent in parts of this size, so the page can respond between. */
const MAX_LINK_EVENTS = 5000;

const REPLAYING_HISTORY = {
  phase: 'open',
  problem: undefined,
  transport: 'paused',
  speed: 'auto',
  pace: 0,
  unsaved: undefined,
} as const;

export class ConductorService implements ConductorPort {
  private readonly conductor: Conductor;
  private opened: OpenedSession | undefined;
  /** Set until the conductor has started the nodes of its own session. */
  private starting: Promise<void> | undefined;
  private events: LabEvent[] = [];
  private replies: TimedReply[] = [];
  private part: FeedPosition = 0;
  /** Number of events sent to the façade but not yet consumed. */
  private unconsumed = 0;
  /** Whether anything has changed since the last part was sent. */
  private hasUpdate = false;
  /** A program that awaits each call may not return to the event loop for long, so it needs only one such flush. */
  private isFlushScheduled = false;
  private delivered: Promise<void> = Promise.resolve();

  private constructor(
    private readonly feed: FeedListener,
    private readonly ports: ConductorPorts,
  ) {
    this.conductor = new Conductor(ports);
  }

  /** Rejects with a LabError if a node's storage cannot be opened. */
  static async open(options: OpenOptions, feed: FeedListener, ports: ConductorPorts): Promise<ConductorService> {
    const { settings } = options.cluster;
    if (options.resume === undefined && settings.mergeFunction !== undefined) {
      const { validateMergeFunction } = await import('../settings/validate-merge-function');
      await validateMergeFunction(settings);
    }
    const service = new ConductorService(feed, ports);
    await new Promise<void>((resolve, reject) => {
      service.starting = service.start(options, resolve);
      service.starting.then(resolve, reject);
    });
    return service;
  }

  get opening(): OpenResult {
    if (this.opened === undefined) throw new Error('broken invariant: the service must be open');
    return { value: this.opened, part: this.part };
  }

  async call<Name extends CallName>(name: Name, ...args: CallArguments<Name>): Promise<CallResult<Name>> {
    if (this.starting !== undefined) await this.starting;
    const method = this.conductor[name] as (...args: CallArguments<Name>) => Promise<CallResult<Name>['value']>;
    const value = await method.apply(this.conductor, args);
    this.flush();
    return { value, part: this.part };
  }

  close(): Promise<void> {
    return this.conductor.close();
  }

  private async start(options: OpenOptions, onHistory: () => void): Promise<void> {
    this.opened = await this.conductor.open(options, {
      events: (events) => this.bufferUpdate(() => append(this.events, events)),
      replies: (replies) => this.bufferUpdate(() => append(this.replies, replies)),
      status: () => this.bufferUpdate(() => undefined),
      history: (events, opened) => {
        const before = this.delivered;
        const status = { ...REPLAYING_HISTORY, now: (events.at(-1) as LabEvent).at };
        this.opened = opened;
        this.send(events, [], { status, resumeAt: status.now, isHistory: true });
        onHistory();
        return before;
      },
    });
    this.starting = undefined;
    this.flush();
  }

  private bufferUpdate(add: () => void): void | Promise<void> {
    add();
    this.hasUpdate = true;
    if (!this.isFlushScheduled) void this.flushInNextTask();
    return this.events.length > 0 && this.unconsumed + this.events.length > MAX_PENDING_EVENTS
      ? this.flushAndWait()
      : undefined;
  }

  private async flushInNextTask(): Promise<void> {
    this.isFlushScheduled = true;
    await this.ports.clock.yieldToEventLoop();
    this.isFlushScheduled = false;
    if (this.hasUpdate) this.flush();
  }

  /**
   * Sends the buffered events, but waits only until the previous part is consumed, so both threads can keep working.
   */
  private flushAndWait(): Promise<void> {
    const before = this.delivered;
    this.flush();
    return before;
  }

  private flush(): void {
    this.hasUpdate = false;
    const { events, replies } = this;
    this.events = [];
    this.replies = [];

    let start = 0;
    let links = 0;
    events.forEach(({ kind }, index) => {
      if ((kind !== 'LinkCut' && kind !== 'LinkHealed') || ++links % MAX_LINK_EVENTS !== 0) return;
      this.send(events.slice(start, index), []);
      start = index;
    });
    this.send(start === 0 ? events : events.slice(start), replies);
  }

  private send(
    events: readonly LabEvent[],
    replies: readonly TimedReply[],
    state: Pick<Feed, 'status' | 'resumeAt' | 'isHistory'> = {
      status: this.conductor.state(),
      resumeAt: this.conductor.resumeAt(),
    },
  ): void {
    this.part += 1;
    const fed = this.feed({ part: this.part, events, replies, ...state });
    this.unconsumed += events.length;
    this.delivered = Promise.resolve(fed).finally(() => {
      this.unconsumed -= events.length;
    });
  }
}
