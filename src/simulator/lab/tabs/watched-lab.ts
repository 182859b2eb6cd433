// Read-only viewing from a second tab, which receives the trace that the owning tab relays.

import type { ErrorCode } from '#base/error-code.ts';
import { labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import { realClock } from '../../cluster/wall-clock';
import type { LabEvent } from '../../trace/events/event';
import { TraceLog } from '../../trace/log/trace-log';
import type { ClusterView, ViewName } from '../../trace/views/views';
import type { EventFilter, ExecutorName, LabListeners, LabStatus, ObservableLab } from '../api/lab-api';
import { Listeners } from '../api/listeners';
import { viewOf } from '../api/view-lookup';
import { channelName, type Relay, relaySchema, VERSION } from './relay';
import { whenLockReleased, whenVisible } from './tab-lock';

/** Well below the minute after which the cluster of a hidden tab rests. */
const VISIBLE_INTERVAL_MS = 15_000;

/** Requests the trace from the owning tab. Rejects with LabError `nobody-answers` on timeout, or `other-version`. */
export async function watchLab(name: string, timeout: Promise<void>, onRewound?: () => void): Promise<WatchedLab> {
  const lab = await connectToOwningTab(name, timeout, onRewound);
  void whenLockReleased(name, lab.signal).then((how) => how === 'gone' && lab.markClosed());
  void lab.reportVisibility();
  return lab;
}

function connectToOwningTab(name: string, timeout: Promise<void>, onRewound?: () => void): Promise<WatchedLab> {
  const channel = new BroadcastChannel(channelName(name));
  return new Promise((resolve, reject) => {
    let lab: WatchedLab | undefined;
    const fail = (code: ErrorCode, message: string): void => {
      channel.close();
      reject(new LabError(code, message));
    };

    channel.onmessage = ({ data }) => {
      const parsed = relaySchema.safeParse(data);
      if (!parsed.success) return;
      const relay = parsed.data;
      if (relay.kind === 'snapshot' && lab === undefined && relay.version !== VERSION) {
        fail('other-version', 'The other tab runs a different version of Ringside. Reload both tabs to watch it.');
      } else if (relay.kind === 'snapshot' && lab === undefined) {
        lab = new WatchedLab(channel, settingsFrom(relay.settings), relay.seed, relay.executor, relay.status);
        lab.trace.isPartialCopy = relay.first > 0;
        lab.appendRelayedEvents(relay.first, relay.events, relay.status);
        resolve(lab);
      } else if (relay.kind === 'more') lab?.appendRelayedEvents(relay.first, relay.events, relay.status);
      else if (relay.kind === 'gone') lab?.markClosed();
      else if (relay.kind === 'rewound') {
        if (lab === undefined) channel.postMessage({ kind: 'hello' } satisfies Relay);
        else void lab.close().then(onRewound);
      }
    };
    channel.postMessage({ kind: 'hello' } satisfies Relay);
    void timeout.then(() => {
      if (lab !== undefined) return;
      fail(
        'nobody-answers',
        'The other tab runs the cluster but is not responding: bring it to the front, or take over here.',
      );
    });
  });
}

const rejectReadOnly = (): Promise<never> =>
  Promise.reject(new LabError('watching', 'This tab is read-only: take over to control the cluster.'));

export class WatchedLab implements ObservableLab {
  readonly trace = new TraceLog();
  private readonly listeners = new Listeners<LabListeners>();
  private readonly over = new AbortController();
  private expected: number | undefined;

  constructor(
    private readonly channel: BroadcastChannel,
    readonly config: Settings,
    readonly seed: number,
    readonly executor: ExecutorName,
    private current: LabStatus,
  ) {}

  /** Aborts when watching ends. */
  get signal(): AbortSignal {
    return this.over.signal;
  }

  /** Keeps the cluster from resting whenever this tab is visible, until watching ends. */
  async reportVisibility(): Promise<void> {
    await whenVisible();
    if (this.signal.aborted) return;

    this.channel.postMessage({ kind: 'visible' } satisfies Relay);
    realClock.after(VISIBLE_INTERVAL_MS, () => void this.reportVisibility());
  }

  /** Appends relayed events, skipping duplicates. `first` is the index of `events[0]` in the owning tab's trace. */
  appendRelayedEvents(first: number, events: readonly LabEvent[], status: LabStatus): void {
    const known = this.expected ?? first;
    const fresh = events.slice(Math.max(0, known - first));
    this.expected = Math.max(known, first + events.length);
    this.current = status;
    this.trace.append(fresh);
    if (fresh.length > 0) this.listeners.emit('events', fresh);
    this.listeners.emit('status', status);
  }

  /** Marks the watched lab as closed and stops listening, since a new lab may reuse the channel. */
  markClosed(): void {
    if (this.over.signal.aborted) return;
    void this.close();
    this.current = {
      ...this.current,
      phase: 'closed',
      pace: 0,
      problem: 'The tab that ran this cluster was closed or switched clusters: reload to resume or watch it.',
    };
    this.listeners.emit('status', this.current);
  }

  put = rejectReadOnly;
  get = rejectReadOnly;
  delete = rejectReadOnly;
  client = (name: string) => ({
    name,
    put: rejectReadOnly,
    get: rejectReadOnly,
    delete: rejectReadOnly,
    wait: rejectReadOnly,
  });
  load = rejectReadOnly;
  startLoad = rejectReadOnly;
  stopLoad = rejectReadOnly;
  kill = rejectReadOnly;
  start = rejectReadOnly;
  wipe = rejectReadOnly;
  flipBit = rejectReadOnly;
  exportDisk = rejectReadOnly;
  importDisk = rejectReadOnly;
  addNode = rejectReadOnly;
  removeNode = rejectReadOnly;
  replaceNode = rejectReadOnly;
  pauseNode = rejectReadOnly;
  resumeNode = rejectReadOnly;
  setDisk = rejectReadOnly;
  setClock = rejectReadOnly;
  flush = rejectReadOnly;
  compact = rejectReadOnly;
  repair = rejectReadOnly;
  cut = rejectReadOnly;
  heal = rejectReadOnly;
  partition = rejectReadOnly;
  killDatacenter = rejectReadOnly;
  startDatacenter = rejectReadOnly;
  isolateDatacenter = rejectReadOnly;
  healDatacenter = rejectReadOnly;
  setLink = rejectReadOnly;
  message = rejectReadOnly;
  play = rejectReadOnly;
  pause = rejectReadOnly;
  step = rejectReadOnly;
  speed = rejectReadOnly;
  runFor = rejectReadOnly;
  whenIdle = rejectReadOnly;
  traceHash = rejectReadOnly;
  now = () => labTime(this.current.now);
  status = (): LabStatus => this.current;
  events = (filter: EventFilter = {}): readonly LabEvent[] => this.trace.events(filter);
  inspect = (): Promise<never> =>
    Promise.reject(new LabError('watching', 'This tab is read-only: take over to inspect the nodes.'));
  commandLog = () => [];
  sessions = () => Promise.resolve(undefined);

  view<Name extends ViewName>(name: Name, at?: number): ClusterView[Name] {
    return viewOf(this.trace, name, at);
  }

  on<Name extends keyof LabListeners>(event: Name, listener: LabListeners[Name]): () => void {
    return this.listeners.add(event, listener);
  }

  close(): Promise<void> {
    this.channel.close();
    this.over.abort();
    return Promise.resolve();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}
