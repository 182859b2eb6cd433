// Provides one cluster view, live or historical, that all panels share so that they stay consistent. It refreshes at
// once after a user action, is throttled otherwise, and does not refresh in a hidden tab or during an import.

import { isLargeCluster } from '#base/cluster-size.ts';
import { type LabTime, labTime } from '#base/ids.ts';
import type { LabStatus, ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { isAutoSpeed, replayPace } from '#simulator/lab/playback/replay-pace.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { classOf, severityOf } from '#simulator/trace/events/event-class.ts';
import { isRoutine } from '#simulator/trace/events/routine.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { frameClock } from '../browser/frame-clock';
import { useIsImporting } from '../state/importing';
import { useUiStore, type ViewPosition } from '../state/ui-store';
import { clampPosition, viewAt } from '../state/view-at';
import { LoadMeter } from './load-meter';
import { playableUntil } from './rerun-playback';
import { playbackOf } from './store';

export interface ShownView {
  readonly view: ClusterView;
  readonly at: LabTime;
  /** False while viewing history. */
  readonly live: boolean;
  /** Increments on each refresh. Live views are mutated in place, so compare this to detect changes. */
  readonly tick: number;
  /** The `tick` of the last refresh that may have brought more than routine events and the passing of time. */
  readonly revision: number;
}

/** The time between refreshes: `quiet` while only background traffic arrives, and `loaded` under heavy traffic. */
const INTERVAL_MS = { normal: 110, quiet: 360, loaded: 1000 };
/** If no event arrives for this long, the view refreshes without waiting for the rest of its interval. */
const SETTLE_MS = 160;

export class ViewSource {
  private readonly listeners = new Set<() => void>();
  private readonly lab: ObservableLab;
  private readonly leader: ObservableLab | undefined;
  private shown: ShownView;
  private lastStatus: LabStatus;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private refreshedAtMs = Number.NEGATIVE_INFINITY;
  private framedAtMs = Number.NEGATIVE_INFINITY;
  /** The most notable kind of event since the last refresh. */
  private pending: 'background' | 'activity' | 'fault' = 'background';
  private isRoutineOnly = false;
  private readonly loadMeter = new LoadMeter();

  /** If `leader` is given, this view shows `lab` at the leader's time and does not drive the animation clock. */
  constructor(lab: ObservableLab, leader?: ObservableLab) {
    this.lab = lab;
    this.leader = leader;
    this.lastStatus = lab.status();
    this.shown = this.takeSnapshot();
  }

  /** The lab whose captions go with this view. */
  get narratedLab(): ObservableLab {
    return this.leader ?? this.lab;
  }

  readonly subscribe = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  readonly snapshot = (): ShownView => this.shown;
  readonly status = (): LabStatus => this.lastStatus;

  /** Subscribes to the lab and the playhead. Returns an unsubscribe function. */
  connect(): () => void {
    const onVisibility = () => document.hidden || this.refresh();
    document.addEventListener('visibilitychange', onVisibility);
    const stops = [
      () => document.removeEventListener('visibilitychange', onVisibility),
      useIsImporting.subscribe((isImporting) => (isImporting ? this.updateFrameClock() : this.refresh())),
      this.lab.on('events', (events) => this.onEvents(events)),
      this.lab.on('status', (status) => this.onStatus(status)),
      this.leader?.on('events', () => this.scheduleRefresh()) ?? (() => undefined),
      useUiStore.subscribe((now, before) => {
        if (now.viewPosition !== before.viewPosition) this.refresh();
      }),
      playbackOf(this.narratedLab).store.subscribe(({ tempo, pictureWait }, before) => {
        if (tempo !== before.tempo || pictureWait?.isHolding !== before.pictureWait?.isHolding) this.updateFrameClock();
      }),
    ];
    this.lastStatus = this.lab.status();
    this.refresh();
    return () => {
      for (const stop of stops) stop();
      clearTimeout(this.timer);
      this.timer = undefined;
    };
  }

  private onEvents(all: readonly LabEvent[]): void {
    // A large cluster's gossip is not load: it draws no messages.
    const isLarge = isLargeCluster(this.shown.view.nodes.size);
    const events = isLarge ? all.filter((event) => !isRoutine(event)) : all;
    this.isRoutineOnly &&= all.every(isRoutine);
    const load = isLarge ? events.filter(({ kind }) => kind !== 'VerdictLearned').length : events.length;
    this.loadMeter.addEvents(load, this.lab.status(), performance.now());
    for (const event of events) {
      if (classOf(event) === 'fault') this.pending = 'fault';
      else if (this.pending === 'background' && severityOf(event) !== 'noise') this.pending = 'activity';
    }
    this.onStatus(this.lab.status());
  }

  private isUnderLoad(): boolean {
    return this.loadMeter.isLoaded(this.lastStatus, performance.now());
  }

  private onStatus(status: LabStatus): void {
    const before = this.lastStatus;
    this.lastStatus = status;
    const playbackChanged =
      before.phase !== status.phase || before.transport !== status.transport || before.speed !== status.speed;
    if (playbackChanged) this.refresh();
    else {
      if (!this.isUnderLoad() && !this.isFrameRecent()) this.updateFrameClock();
      this.scheduleRefresh();
    }
  }

  /** Gossip at full speed is only a fading trail, which needs one frame between two refreshes. */
  private isFrameRecent(): boolean {
    if (this.intervalMs() !== INTERVAL_MS.quiet || this.lastStatus.pace < 1) return false;
    return performance.now() - this.framedAtMs < INTERVAL_MS.quiet / 2;
  }

  private scheduleRefresh(): void {
    const waitMs = this.refreshedAtMs + this.intervalMs() - performance.now();
    clearTimeout(this.timer);
    if (waitMs <= 0) this.refresh();
    else this.timer = setTimeout(() => this.refresh(), Math.min(this.settleMs(), waitMs + SETTLE_MS / 4));
  }

  /** While heavy traffic plays at full speed, a gap between events only means that the machine is slow. */
  private settleMs(): number {
    return this.isUnderLoad() && this.lastStatus.pace >= 1 ? Number.POSITIVE_INFINITY : SETTLE_MS;
  }

  private intervalMs(): number {
    if (this.pending === 'fault' || this.lastStatus.transport === 'paused') return INTERVAL_MS.normal;
    if (this.isUnderLoad()) return INTERVAL_MS.loaded;
    return this.pending === 'background' && this.lastStatus.transport === 'playing'
      ? INTERVAL_MS.quiet
      : INTERVAL_MS.normal;
  }

  private refresh(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if ((document.hidden || useIsImporting.getState()) && this.shown.tick > 0) return;
    this.refreshedAtMs = performance.now();
    this.pending = 'background';
    this.lastStatus = { ...this.lab.status() };
    this.shown = this.takeSnapshot(this.shown);
    // A paused cluster is stepped message by message, unless it is too large for its messages to be drawn.
    const skipsRoutine = this.lastStatus.transport === 'playing' || isLargeCluster(this.shown.view.nodes.size);
    this.isRoutineOnly = this.shown.live && skipsRoutine;
    this.updateFrameClock();
    for (const listener of this.listeners) listener();
  }

  private displayedPosition(): ViewPosition {
    const { viewPosition } = useUiStore.getState();
    if (this.leader === undefined) return clampPosition(this.lab, viewPosition);
    return clampPosition(this.lab, { at: viewPosition === 'live' ? this.leader.now() : viewPosition.at });
  }

  private updateFrameClock(): void {
    if (this.leader !== undefined) return;
    this.framedAtMs = performance.now();
    const position = this.displayedPosition();
    const { now, pace, speed, phase, transport } = this.lastStatus;
    if (position === 'live') {
      const hasTooManyMessages = this.isUnderLoad() || useIsImporting.getState();
      const moves = transport === 'playing' && phase === 'open' && !hasTooManyMessages;
      frameClock.setSource({
        motion: moves ? 'live' : 'still',
        pace: speed === 'max' ? Number.POSITIVE_INFINITY : pace,
        now,
      });
    } else if (playbackOf(this.lab).state.pictureWait?.isHolding) {
      frameClock.setSource({ motion: 'still', pace: 0, now: position.at });
    } else if (position.playing === true && position.stretch !== undefined) {
      const { to, tempo } = position.stretch;
      frameClock.setSource({ motion: 'past', pace: 1, now: to, from: position.at, tempo });
    } else if (position.playing === true) {
      const tempo = isAutoSpeed(speed) ? playbackOf(this.lab).state.tempo : undefined;
      frameClock.setSource({
        motion: 'past',
        pace: replayPace(speed, this.shown.view),
        now: labTime(Math.max(position.at, playableUntil(this.lab))),
        from: position.at,
        ...(tempo && { tempo }),
      });
    } else frameClock.setSource({ motion: 'still', pace: 0, now: position.at });
  }

  private takeSnapshot(before?: ShownView): ShownView {
    const position = this.displayedPosition();
    const live = position === 'live';
    const view = viewAt(this.lab, position);
    const tick = before === undefined ? 0 : before.tick + 1;

    // The trace replaces the live view's collections when it attaches an earlier session, or folds a backlog.
    const isSame = live && this.isRoutineOnly && view.nodes === before?.view.nodes;
    return { view, at: live ? this.lab.now() : position.at, live, tick, revision: isSame ? before.revision : tick };
  }
}
