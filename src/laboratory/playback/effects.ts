// Runs one lab's playback: feeds `step` with inputs, and performs its effects. No other module of the UI may call the
// lab's `play`, `pause`, `speed` or `narrate`.
import { createStore, type StoreApi } from 'zustand';
import { assertUnreachable } from '#base/assert.ts';
import { LabError } from '#base/lab-error.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { MAX_REPAIR_US, reconnects } from '#simulator/trace/facts/pending-repair.ts';
import { unreadBeats } from './caption';
import type { Effect, Input } from './messages';
import {
  type FeatureHold,
  initialPlayback,
  type Now,
  type Page,
  type Playback,
  type StoryView,
  type Turn,
} from './playback';
import { queuedActions } from './queue';
import { step } from './step';

/** What playback needs from the page, or from a test. */
export interface PlaybackHost {
  nowMs(): number;
  /** Returns a function that cancels the timer. */
  after(delayMs: number, run: () => void): () => void;
  page(): Page;
  setReplay(isPlaying: boolean): void;
  showError(thrown: unknown): void;
}

/** The shortest interval between two steps for the lab's updates, while nothing waits for them. */
const UNPACED_UPDATE_MS = 250;

interface PendingAction {
  readonly start: () => Promise<void>;
  readonly reject: (error: LabError) => void;
}

export class PlaybackRunner {
  readonly store: StoreApi<Playback>;
  private readonly inputs: Input[] = [];
  private readonly actions = new Map<number, PendingAction>();
  private readonly holders = new Set<{ readonly reason: FeatureHold }>();
  private lastActionId = 0;
  private readStory: (() => StoryView) | undefined;
  /** The present as the last full step saw it. */
  private last: Now;
  private timer: { readonly atMs: number; readonly cancel: () => void } | undefined;

  constructor(
    private readonly lab: ObservableLab,
    private readonly host: PlaybackHost,
  ) {
    this.last = this.present();
    this.store = createStore(() => initialPlayback(this.last));

    lab.on('status', () => this.onLabUpdate());
    lab.on('events', (events) => {
      this.dispatch({ kind: 'EventsArrived', events });

      // A command or a step in a paused lab gets its caption at once, so that Next starts from the caption on screen.
      const isOneInstant = events[0]?.at === events.at(-1)?.at;
      if (isOneInstant && lab.status().transport === 'paused') this.dispatch({ kind: 'Tick' });
      else this.onLabUpdate();
    });

    // A branch can begin in the middle of a repair.
    const recent = lab.events({ from: Math.max(0, lab.now() - MAX_REPAIR_US) });
    this.dispatch({ kind: 'EventsArrived', events: recent.filter(reconnects) });
  }

  get state(): Playback {
    return this.store.getState();
  }

  /** Handles the input synchronously. An input that an effect causes waits until the remaining effects have started. */
  dispatch(input: Input): void {
    this.inputs.push(input);
    if (this.inputs.length > 1) return;

    try {
      for (const next of this.inputs) {
        if (next.kind !== 'EventsArrived') this.last = this.present();
        const { state, effects } = step(this.state, next, this.last);
        this.store.setState(state, true);
        for (const effect of effects) this.perform(effect);
      }
    } finally {
      this.inputs.length = 0;
    }
  }

  /** Calls `act` in its turn. Rejects with LabError `too-many-requests` if it cannot join the queue. */
  act<T>(turn: Turn, act: () => Promise<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const id = ++this.lastActionId;
      this.actions.set(id, { reject, start: () => (async () => act())().then(resolve, reject) });
      this.dispatch({ kind: 'Act', id, turn });
    });
  }

  /** Takes the last action that has not begun out of the queue, and returns it. Its `act` rejects with `cancelled`. */
  dropLastQueued(): Turn | undefined {
    const action = queuedActions(this.state.queue).at(-1);
    if (action?.id === undefined) return undefined;

    this.takeAction(action.id)?.reject(new LabError('cancelled', 'The action was undone before it began.'));
    this.dispatch({ kind: 'DropAction', id: action.id });
    return action;
  }

  /** Stops the clock. Returns a function that withdraws this hold, and no other with the same reason. */
  hold(reason: FeatureHold): () => void {
    const holder = { reason };
    this.holders.add(holder);
    this.dispatch({ kind: 'Hold', reason });

    return () => {
      this.holders.delete(holder);
      if (![...this.holders].some((other) => other.reason === reason)) this.dispatch({ kind: 'Release', reason });
    };
  }

  /** Starts captioning the story that `read` returns, or stops captioning. If `read` throws, only the captions end. */
  setStory(read: (() => StoryView) | undefined): void {
    this.readStory = read;
    this.dispatch({ kind: 'Tick' });
  }

  hasUnreadCaption(): boolean {
    this.dispatch({ kind: 'Tick' });
    return unreadBeats(this.state.caption, this.last).length > 0;
  }

  private present(): Now {
    const { lab, host } = this;
    return { ms: host.nowMs(), status: lab.status(), trace: lab.trace, page: host.page(), story: this.story() };
  }

  private story(): StoryView | undefined {
    try {
      return this.readStory?.();
    } catch (thrown) {
      this.readStory = undefined;
      this.host.showError(thrown);
      return undefined;
    }
  }

  private onLabUpdate(): void {
    const { pace, queue, clock } = this.state;
    const status = this.lab.status();
    const isAwaited = pace.isInteractive || queue.wait !== undefined || clock.stopsAfter !== undefined;
    const hasChanged = (['transport', 'speed', 'phase'] as const).some((key) => status[key] !== this.last.status[key]);

    const dueMs = this.last.ms + UNPACED_UPDATE_MS;
    if (isAwaited || hasChanged || this.host.nowMs() >= dueMs) this.dispatch({ kind: 'Tick' });
    else this.wakeAt(dueMs);
  }

  private wakeAt(atMs: number): void {
    if (this.timer !== undefined && this.timer.atMs <= atMs) return;

    this.timer?.cancel();
    const cancel = this.host.after(atMs + 1 - this.host.nowMs(), () => {
      this.timer = undefined;
      this.dispatch({ kind: 'Tick' });
    });
    this.timer = { atMs, cancel };
  }

  private takeAction(id: number): PendingAction | undefined {
    const action = this.actions.get(id);
    this.actions.delete(id);
    return action;
  }

  // A closed or failed lab reports that in its status, so only the failure of a call that the user asked for is shown.
  private perform(effect: Effect): void {
    const { lab, host } = this;
    switch (effect.kind) {
      case 'SetTransport':
        void (effect.transport === 'playing' ? lab.play() : lab.pause())
          .catch((thrown: unknown) => effect.reportsError && host.showError(thrown))
          .then(() => this.dispatch({ kind: 'TransportSet' }));
        break;
      case 'SetSpeed':
        lab.speed(effect.speed).catch(host.showError);
        break;
      case 'Narrate':
        lab.narrate?.(effect.narration).catch(() => undefined);
        break;
      case 'SetReplay':
        host.setReplay(effect.isPlaying);
        break;
      case 'StartAction':
        void this.takeAction(effect.id)
          ?.start()
          .then(() => this.dispatch({ kind: 'ActionEnded', id: effect.id }));
        break;
      case 'RejectAction':
        this.takeAction(effect.id)?.reject(new LabError('too-many-requests', effect.message));
        break;
      case 'Wake':
        this.wakeAt(effect.atMs);
        break;
      default:
        assertUnreachable(effect);
    }
  }
}
