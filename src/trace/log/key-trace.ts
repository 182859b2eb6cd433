// Indexes the trace for one key: what each node held after every change, with the faults and reads in between. Each
// event is scanned once, so an update costs only the new events.

import { countWhile } from '../../base/collections';
import type { LabTime, MessageId, NodeId, RequestId } from '../../base/ids';
import { versionId } from '../events/causality';
import type { EventOf, LabEvent, SiblingSummary, StoreCause } from '../events/event';
import { changesFaults } from '../facts/faults';
import { FactTracker } from '../projections/fact-tracker';
import { hintKey } from '../projections/hints';
import type { ClusterView } from '../views/views';
import { FaultHistory } from './fault-history';
import type { TraceLog } from './trace-log';

/** How a replica or hint (one lane of the diagram) came to hold its versions, or how it lost them. */
export type Arrival = StoreCause | 'hint' | 'purged' | 'moved' | 'lost' | 'wiped' | 'untraced';

/** The versions that a node holds in its own replica or, if `owner` is set, in a hint for `owner`. */
export interface Holding {
  readonly node: NodeId;
  readonly owner: NodeId | undefined;
  readonly holds: readonly string[];
  readonly how: Arrival;
  readonly at: LabTime;
}

/** The state after one event that concerns the key. */
export interface Frame {
  /** The event's position in the trace. */
  readonly index: number;
  readonly at: LabTime;
  /** The diagram column that shows this frame. Related frames share a column, e.g. one write reaching each replica. */
  readonly step: number;
  readonly lanes: ReadonlyMap<string, Holding>;
  readonly cut: FaultHistory['cut'];
  readonly stopped: FaultHistory['stopped'];
  /** Set if the event was the response to a get. */
  readonly read: RequestId | undefined;
}

/** An event that can explain a conflict or a stale read, but does not change what any replica or hint holds. */
export type Clue = { readonly index: number; readonly at: LabTime } & (
  | { readonly kind: 'response'; readonly client: string; readonly isRead: boolean; readonly ids: readonly string[] }
  | { readonly kind: 'loss'; readonly request: RequestId; readonly to: NodeId }
  | { readonly kind: 'skew'; readonly node: NodeId; readonly offsetMs: number }
);

/** The key's history up to the playhead. The arrays may also contain entries from after the playhead. */
export interface KeyPast {
  readonly frames: readonly Frame[];
  /** The frames of the playhead's session are those from `first` up to, but excluding, `end`. */
  readonly first: number;
  readonly end: number;
  readonly clues: readonly Clue[];
  readonly cluesEnd: number;
  /** False if the session's start was dropped from the trace, so a node without a lane may still have held versions. */
  readonly isComplete: boolean;
}

export const laneId = (node: NodeId, owner?: NodeId): string => (owner === undefined ? node : `${node}>${owner}`);

export const sameIds = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((id, i) => id === b[i]);

/** Changes that are further apart in time than this go in separate diagram columns. */
const STEP_US = 500_000;
const NOTHING: Pick<Frame, 'lanes' | 'cut' | 'stopped'> = { lanes: new Map(), cut: new Map(), stopped: new Map() };
/** How a replica lost its versions, by the kind of event that removed them. */
const REMOVALS: Partial<Readonly<Record<LabEvent['kind'], Arrival>>> = {
  TombstoneReaped: 'purged',
  KeyHandedOff: 'moved',
  NodeLeft: 'moved',
  DiskWiped: 'wiped',
  NodeStarted: 'wiped',
};
const idsOf = (siblings: readonly SiblingSummary[]) => siblings.map(({ dot }) => versionId(dot));

export class KeyTrace {
  private frames: Frame[] = [];
  private clues: Clue[] = [];
  /** The trace has been scanned from `from` up to, but excluding, `next`. */
  private from = Number.POSITIVE_INFINITY;
  private next = 0;
  private state = NOTHING;
  private readonly faults = new FaultHistory();
  private facts = new FactTracker();
  private step = { number: 0, topic: '', at: 0, lanes: new Set<string>() };
  /** Maps each session number to the trace index of the session's first event. */
  private readonly sessions = new Map<number, number>();
  private readonly requests = new Map<RequestId, EventOf<'RequestReceived'>>();
  private readonly writesInFlight = new Map<MessageId, RequestId>();

  constructor(
    private readonly trace: TraceLog,
    private readonly key: string,
  ) {}

  /** Returns the history that led to `view`, which must come from the same trace. */
  historyUpTo(view: ClusterView): KeyPast {
    this.scanNewEvents();
    const opened = this.sessions.get(view.cluster.session);
    const playhead = (opened ?? 0) + view.counts.events;
    const { frames, clues } = this;
    const end = countBefore(frames, 'index', playhead);
    const cluesEnd = countBefore(clues, 'index', playhead);
    return { frames, first: 0, end, clues, cluesEnd, isComplete: opened !== undefined };
  }

  private scanNewEvents(): void {
    const { firstIndex, length } = this.trace;
    if (firstIndex < this.from || firstIndex > this.next) {
      // Start over: this is the first scan, earlier sessions were restored, or unscanned events were dropped.
      [this.frames, this.clues, this.next] = [[], [], firstIndex];
      this.sessions.clear();
      this.reset();
    } else if (firstIndex > this.from) {
      this.frames = this.frames.slice(Math.max(0, countBefore(this.frames, 'index', firstIndex) - 1));
      this.clues = this.clues.slice(countBefore(this.clues, 'index', firstIndex));
    }
    this.from = firstIndex;
    for (; this.next < length; this.next = this.trace.nextIndex(this.next)) {
      const event = this.trace.eventAt(this.next);
      if (event === undefined) continue;
      if (changesFaults(event)) this.recordFaults(event);
      if (!('key' in event)) this.applyClusterEvent(event);
      else if (event.key === this.key) this.applyKeyEvent(event);
      // After a restart, the number of recovered keys shows whether a key that was not reported is missing.
      else if (event.kind === 'VersionStored' && event.cause === 'recovered') this.facts.apply(event);
    }
  }

  private reset(): void {
    const { cut, stopped } = this.faults.readUntil(this.trace, this.next);
    this.state = { lanes: new Map(), cut, stopped };
    this.facts = new FactTracker();
    for (const map of [this.requests, this.writesInFlight]) map.clear();
  }

  private applyKeyEvent(event: LabEvent): void {
    this.recordHoldings(event);
    if (event.kind === 'RequestReceived' && !this.requests.has(event.request)) this.requests.set(event.request, event);
    else if (event.kind === 'RequestAnswered') this.recordResponse(event);
    else if (event.kind === 'MessageSent' && event.type === 'ReplicatePut' && event.request !== undefined)
      this.writesInFlight.set(event.id, event.request);
  }

  private applyClusterEvent(event: LabEvent): void {
    const { at } = event;
    switch (event.kind) {
      case 'MessageDelivered':
      case 'MessageLost':
        if (event.type === 'ReplicatePut') this.recordWriteMessageOutcome(event);
        return;
      case 'LabOpened':
        this.sessions.set(event.session, this.next);
        for (const map of [this.requests, this.writesInFlight]) map.clear();
        return;
      case 'NodeStarted':
      case 'DiskWiped':
      case 'NodeLeft':
        this.recordHoldings(event);
        return;
      case 'HintsRecovered':
        this.recordHoldings({ ...event, hints: event.hints.filter(({ key }) => key === this.key) });
        return;
      case 'NodeClockSet':
        this.clues.push({ kind: 'skew', index: this.next, at, node: event.subject, offsetMs: event.offsetMs });
        return;
      default:
    }
  }

  /** Applies an event to the tracker, and records each replica and hint that it has changed. */
  private recordHoldings(event: LabEvent): void {
    const { at, kind } = event;
    const { view } = this.facts;
    this.facts.apply(event);
    const holders = view.versions.get(this.key)?.holders;
    for (const { node, owner } of this.state.lanes.values()) {
      if (owner === undefined ? holders?.has(node) : view.hints.held.has(hintKey(node, owner, this.key))) continue;
      const how = owner === undefined ? (REMOVALS[kind] ?? 'lost') : 'hint-delivery';
      this.recordLaneVersions({ node, owner, holds: [], how, at });
    }
    for (const [node, { holds, cause }] of holders ?? [])
      this.recordLaneVersions({ node, owner: undefined, holds, how: cause, at });
    for (const { holder, owner, holds } of view.hints.held.values())
      this.recordLaneVersions({ node: holder, owner, holds, how: 'hint', at });
  }

  private recordResponse(event: EventOf<'RequestAnswered'>): void {
    const received = this.requests.get(event.request);
    if (received === undefined || (event.node !== received.node && event.node !== 'lab')) return;
    this.requests.delete(event.request);
    const { at, siblings } = event;
    if (siblings === undefined) return;
    const isRead = event.op === 'get';
    const { client } = received;
    if (client !== undefined)
      this.clues.push({ kind: 'response', index: this.next, at, client, isRead, ids: idsOf(siblings) });
    if (isRead) this.appendFrame(at, event.request, true, event.request);
  }

  private recordWriteMessageOutcome(event: EventOf<'MessageDelivered' | 'MessageLost'>): void {
    const request = this.writesInFlight.get(event.id);
    if (request === undefined) return;
    this.writesInFlight.delete(event.id);
    if (event.kind === 'MessageLost')
      this.clues.push({ kind: 'loss', index: this.next, at: event.at, request, to: event.to });
  }

  private recordLaneVersions(holding: Holding): void {
    const id = laneId(holding.node, holding.owner);
    if (sameIds(this.state.lanes.get(id)?.holds ?? [], holding.holds)) return;
    this.state = { ...this.state, lanes: new Map(this.state.lanes).set(id, holding) };
    const { how, at } = holding;
    const topic = how === 'coordinated' || how === 'replicated' || how === 'hint' ? 'write' : how;
    this.appendFrame(at, topic, how === 'coordinated' || this.step.lanes.has(id) || at - this.step.at > STEP_US);
    this.step.lanes.add(id);
  }

  private recordFaults({ kind, at }: LabEvent): void {
    // A partition changes many links at one instant. They share one frame, so the cut links are copied only once.
    const next = this.trace.eventAt(this.next + 1);
    if (kind.startsWith('Link') && next?.at === at && next.kind === kind) return;
    const { cut, stopped } = this.faults.readUntil(this.trace, this.next + 1);
    if (cut === this.state.cut && stopped === this.state.stopped) return;
    const topic = cut === this.state.cut ? 'nodes' : 'links';
    this.state = { ...this.state, cut, stopped };
    this.appendFrame(at, topic, at !== this.step.at);
  }

  private appendFrame(at: LabTime, topic: string, startsStep: boolean, read?: RequestId): void {
    if (startsStep || topic !== this.step.topic)
      this.step = { number: this.step.number + 1, topic, at, lanes: new Set() };
    this.frames.push({ ...this.state, index: this.next, at, step: this.step.number, read });
  }
}

/** Counts the entries whose `field` is below `limit`. REQUIRES: `entries` is sorted by `field`. */
export function countBefore(entries: readonly (Frame | Clue)[], field: 'index' | 'at', limit: number): number {
  return countWhile(entries, (entry) => entry[field] < limit);
}
