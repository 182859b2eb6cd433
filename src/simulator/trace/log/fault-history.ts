// When each fault began and ended. It runs the same projections as the trace log and reads their result through the
// fault table, so that a bar in a thumbnail, in Gossip or in Versions cannot contradict the ring.

import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { changesFaults, faultsOfNode, type NodeFaultKind, stopsNode } from '../facts/faults';
import { applyToViews, type FoldState, initialState } from '../projections/cluster-fold';
import { linksProjection } from '../projections/links';
import { pushWithLimit } from '../views/bounded';
import { MAX_LISTED_LINKS } from '../views/cut-matrix';
import type { GrowingTrace } from './trace-log';

/** A period in which a node is down or degraded. `to` is undefined while it lasts. */
export interface Downtime {
  readonly node: NodeId;
  readonly from: LabTime;
  to: LabTime | undefined;
  readonly why: Exclude<NodeFaultKind, 'disk-latency' | 'clock-skew'> | 'left';
}

export interface CutBar {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly since: LabTime;
  until: LabTime | undefined;
}

export interface FaultPeriod {
  readonly kind: 'cut' | 'down' | 'paused';
  readonly from: LabTime;
  to: LabTime | undefined;
}

/** Above this length, a list loses its oldest quarter. */
const MAX_PERIODS = 4_000;
const NAMES = ['cluster', 'nodes', 'links'] as const;

export class FaultHistory {
  /** Both lists are sorted by start time. */
  readonly downtimes: Downtime[] = [];
  readonly cuts: CutBar[] = [];
  private state: FoldState = initialState();
  private readonly openDowntimes = new Map<NodeId, Downtime[]>();
  /** Only the first MAX_LISTED_LINKS links of a large partition get a bar. */
  private readonly openCuts = new Map<string, CutBar>();
  /** The downtimes that the latest page reload interrupted. One that is reported again continues. */
  private interrupted: Downtime[] = [];
  /** The `down` periods of nodes that are about to be started for the first time in a session. */
  private readonly starting = new WeakSet<Downtime>();
  /** The events from `first` up to, but excluding, `next` have been read. None from `changedUntil` on was a fault. */
  private first = Number.POSITIVE_INFINITY;
  private next = 0;
  private changedUntil = 0;
  private snapshot: ReadonlyMap<NodeId, Downtime> | undefined;

  /** The nodes that are down or paused now. The map is never modified, and is replaced only if one of them changes. */
  get stopped(): ReadonlyMap<NodeId, Downtime> {
    this.snapshot ??= new Map(
      [...this.openDowntimes.values()].flat().flatMap((one) => (stopsNode(one.why) ? [[one.node, one]] : [])),
    );
    return this.snapshot;
  }

  /** Makes the history cover the events before index `end`. Reads only new events, unless `end` precedes a fault. */
  readUntil(trace: GrowingTrace, end: number): this {
    const { firstIndex } = trace;
    const isRestart = firstIndex < this.first || end < this.changedUntil;
    if (isRestart) this.clear();
    if (isRestart || firstIndex > this.next) this.skipToStart(trace);
    for (; this.next < end; this.next = trace.nextIndex(this.next)) {
      const event = trace.eventAt(this.next);
      if (event === undefined || !changesFaults(event)) continue;
      this.changedUntil = this.next + 1;
      this.apply(event);
    }
    return this;
  }

  /** Returns when the node was down, was paused or had a cut link, sorted by start time. */
  periodsOf(node: NodeId): readonly FaultPeriod[] {
    const stops = this.downtimes.flatMap(({ node: each, why, from, to }): FaultPeriod[] =>
      each === node && (stopsNode(why) || why === 'left') ? [{ kind: why === 'paused' ? why : 'down', from, to }] : [],
    );
    const cuts = cutPeriods(this.cuts.filter(({ from, to }) => from === node || to === node));
    return [...cuts, ...stops].sort((a, b) => a.from - b.from);
  }

  private clear(): void {
    for (const list of [this.downtimes, this.cuts, this.interrupted]) list.length = 0;
    for (const open of [this.openDowntimes, this.openCuts]) open.clear();
    this.snapshot = undefined;
  }

  // A fault that began in the dropped part of the trace is recorded from the trace's first retained time.
  private skipToStart(trace: GrowingTrace): void {
    const { cluster, nodes, links } = trace.earliestView() as FoldState;
    const copied = linksProjection.copy(links);
    this.state = { ...initialState(), cluster: { ...cluster }, nodes: new Map(nodes), links: copied };
    [this.first, this.next, this.changedUntil] = [trace.firstIndex, trace.firstIndex, trace.firstIndex];
    const at = trace.beginsAt as LabTime;
    for (const node of new Set([...this.openDowntimes.keys(), ...nodes.keys()])) this.updateNode(node, at);
    for (const link of this.openCuts.keys()) this.updateLink(link, at);
    for (const link of links.cut.keys()) {
      if (this.openCuts.size >= MAX_LISTED_LINKS) break;
      this.updateLink(link, at);
    }
  }

  private apply(event: LabEvent): void {
    const { at, kind } = event;
    applyToViews(this.state, event, NAMES);

    if (kind === 'LinkCut' || kind === 'LinkHealed') {
      const mayHaveBar = kind === 'LinkCut' ? this.openCuts.size < MAX_LISTED_LINKS : this.openCuts.size > 0;
      if (mayHaveBar) this.updateLink(`${event.from}>${event.to}`, at);
    } else if (kind === 'LabOpened') {
      this.interrupted = [...this.openDowntimes.values()].flat();
      for (const node of this.state.nodes.keys()) this.updateNode(node, at, true);
    } else if ('subject' in event) this.updateNode(event.subject, at, kind === 'NodeAdded');
    else if (event.node !== 'lab') this.updateNode(event.node, at);
    if (kind === 'NodeLeft') for (const link of this.openCuts.keys()) this.updateLink(link, at);
  }

  private updateNode(node: NodeId, at: LabTime, isStarting = false): void {
    const view = this.state.nodes.get(node);
    const kinds = view === undefined ? (['left'] as const) : faultsOfNode(view);
    const wanted = kinds.filter((why) => why !== 'disk-latency' && why !== 'clock-skew');
    const before = this.openDowntimes.get(node) ?? [];
    const ended = before.filter(({ why }) => !wanted.includes(why));
    for (const downtime of ended) {
      downtime.to = at;
      const index = downtime.from === at && this.starting.has(downtime) ? this.downtimes.lastIndexOf(downtime) : -1;
      if (index >= 0) this.downtimes.splice(index, 1);
    }
    const open = wanted.map((why) => before.find((one) => one.why === why) ?? this.begin(node, why, at, isStarting));
    this.openDowntimes.set(node, open);
    if ([...ended, ...open.filter((one) => !before.includes(one))].some(({ why }) => stopsNode(why)))
      this.snapshot = undefined;
  }

  private begin(node: NodeId, why: Downtime['why'], at: LabTime, isStarting: boolean): Downtime {
    const continued = this.interrupted.find((one) => one.node === node && one.why === why && one.to === at);
    const downtime = continued ?? { node, from: at, to: undefined, why };
    downtime.to = undefined;
    if (continued === undefined) pushWithLimit(this.downtimes, downtime, MAX_PERIODS);
    if (isStarting) this.starting.add(downtime);
    return downtime;
  }

  private updateLink(link: string, at: LabTime): void {
    const cut = this.state.links.cut.get(link);
    const bar = this.openCuts.get(link);
    if ((cut === undefined) === (bar === undefined)) return;
    if (bar !== undefined) bar.until = at;
    this.openCuts.delete(link);
    if (cut === undefined) return;
    const begun: CutBar = { from: cut.from, to: cut.to, since: at, until: undefined };
    this.openCuts.set(link, begun);
    pushWithLimit(this.cuts, begun, MAX_PERIODS);
  }
}

/** Returns the periods in which at least one of the links is cut. REQUIRES: `cuts` is sorted by start time. */
export function cutPeriods(cuts: readonly CutBar[]): readonly FaultPeriod[] {
  const periods: FaultPeriod[] = [];
  for (const { since, until } of cuts) {
    const last = periods.at(-1);
    if (last === undefined || since > (last.to ?? since)) periods.push({ kind: 'cut', from: since, to: until });
    else if (last.to !== undefined && (until === undefined || until > last.to)) last.to = until;
  }
  return periods;
}
