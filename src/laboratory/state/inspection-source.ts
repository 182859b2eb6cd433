// Keeps the result of a query about the nodes' stored data in sync with the playhead. Live data comes from the nodes,
// and past data from a replay. The query runs at most once a second during playback, and again when playback stops.
import type { LabTime } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { PastInspector } from '#simulator/lab/inspection/past-inspector.ts';
import type { Query, ResultOf } from '#simulator/lab/inspection/queries.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { classOf } from '#simulator/trace/events/event-class.ts';

const PLAYING_INTERVAL_MS = 1000;
/** With more events than this between two positions, querying again is cheaper than scanning them for changes. */
const MAX_CHECKED_EVENTS = 20_000;

export interface Inspection<Q extends Query> {
  /** The latest result of this query. While `pending`, it describes an earlier position of the playhead. */
  readonly result: ResultOf<Q> | undefined;
  /** The lab time at which `result` was taken. */
  readonly at: LabTime | undefined;
  readonly pending: boolean;
  /** A user-facing message that explains why there is no result. */
  readonly problem: string | undefined;
}

export interface InspectedPosition {
  readonly at: LabTime;
  /** The number of trace events applied at this position. */
  readonly index: number;
  readonly live: boolean;
  readonly isPlaying: boolean;
  /** True while the load generator runs. Its writes may change data without emitting trace events. */
  readonly hasLoad: boolean;
}

export const NOT_INSPECTED = { result: undefined, at: undefined, pending: false, problem: undefined } as const;

export class InspectionSource<Q extends Query> {
  #state: Inspection<Q> = { ...NOT_INSPECTED, pending: true };
  readonly #listeners = new Set<() => void>();
  #wanted: InspectedPosition | undefined;
  /** The position of the latest query, whether or not its result has arrived. */
  #asked: InspectedPosition | undefined;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #inFlight: InspectedPosition | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    private readonly lab: Pick<ObservableLab, 'inspect' | 'trace'>,
    private readonly past: Pick<PastInspector, 'inspect'>,
    private readonly query: Q,
  ) {}

  readonly snapshot = (): Inspection<Q> => this.#state;

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  setPosition(position: InspectedPosition): void {
    this.#wanted = position;
    clearTimeout(this.#timer);
    if (this.#asked !== undefined && !this.#mayDataDiffer(this.#asked, position)) {
      this.#asked = position;
      return;
    }
    // Let a running query finish, or playback would cancel every replay before it ends. Only a replay is superseded,
    // and only once the playhead has stopped.
    if (this.#inFlight !== undefined && (position.isPlaying || this.#inFlight.live)) return;
    const waitMs = position.isPlaying ? this.#askedAtMs + PLAYING_INTERVAL_MS - performance.now() : 0;
    if (waitMs > 0) this.#timer = setTimeout(() => this.setPosition(position), waitMs);
    else void this.#requestInspection(position);
  }

  /** Ignores the pending result and sends no query until the next `setPosition`. */
  stop(): void {
    clearTimeout(this.#timer);
    this.#asked = undefined;
    this.#inFlight = undefined;
  }

  async #requestInspection(position: InspectedPosition): Promise<void> {
    const request = { ...position };
    [this.#asked, this.#inFlight, this.#askedAtMs] = [request, request, performance.now()];
    if (!position.isPlaying && !this.#state.pending) this.#setState({ ...this.#state, pending: true });
    const answer = await this.#runInspection(position);
    if (this.#inFlight !== request) return;
    this.#inFlight = undefined;
    this.#setState(answer);
    if (this.#wanted !== undefined) this.setPosition(this.#wanted);
  }

  async #runInspection({ live, at }: InspectedPosition): Promise<Inspection<Q>> {
    try {
      if (live) return { ...NOT_INSPECTED, ...(await this.lab.inspect(this.query)) };
      return { ...NOT_INSPECTED, at, result: await this.past.inspect(this.query, at) };
    } catch (thrown) {
      return { ...NOT_INSPECTED, problem: thrownMessage(thrown) };
    }
  }

  #mayDataDiffer(a: InspectedPosition, b: InspectedPosition): boolean {
    if (a.live !== b.live) return true;
    if (a.at !== b.at && (a.hasLoad || b.hasLoad)) return true;
    const from = Math.min(a.index, b.index);
    const to = Math.max(a.index, b.index);
    if (to - from > MAX_CHECKED_EVENTS) return true;
    for (let index = from; index < to; index++) if (mayChangeData(this.lab.trace.eventAt(index))) return true;
    return false;
  }

  #setState(state: Inspection<Q>): void {
    this.#state = state;
    for (const listener of this.#listeners) listener();
  }
}

const READ_ONLY_KINDS: ReadonlySet<LabEvent['kind']> = new Set([
  'AntiEntropyStarted',
  'MerkleLevelCompared',
  'AntiEntropyEnded',
]);

/** Whether an event can change stored data. False for the background events of an idle cluster. */
const mayChangeData = (event: LabEvent | undefined): boolean =>
  event === undefined || !(READ_ONLY_KINDS.has(event.kind) || ['gossip', 'network'].includes(classOf(event)));
