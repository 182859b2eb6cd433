// The story of a run: a projection of its trace into beats.

import type { NodeId, RequestId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { isCut } from '../facts/faults';
import { SessionOpening } from '../facts/session-opening';
import { isReplacement } from '../projections/versions';
import type { ClusterView } from '../views/views';
import type { Beat } from './beat';
import { BeatList } from './beat-list';
import { ClusterFacts, type NodeEvent } from './cluster-facts';
import { DatacenterBeats } from './datacenter-beats';
import { FateBeats } from './fate-beats';
import { FaultBeats } from './fault-beats';
import { MembershipBeats } from './membership-beats';
import { MerkleBeats, type SelectedReplicas } from './merkle-beats';
import { RepairBeats } from './repair-beats';
import { RequestBeats } from './request-beats';
import { RingBeats } from './ring-beats';
import { addReadBeats, addStorageBeat } from './storage-beats';
import { isAntiEntropy, TrafficBeats } from './traffic-beats';

/** What the user is looking at, which decides the routine background work that is narrated. */
export interface StoryFocus {
  readonly view?: string | undefined;
  /** The node whose storage is narrated. By default, the first that has a beat. */
  readonly node?: NodeId | undefined;
}

interface StoryScope {
  /** The view before the first event, if that is not the beginning of the run. */
  readonly start?: ClusterView;
  /** Narrates this request in full, even if it is a load's, and no other. */
  readonly only?: RequestId;
  /** Chooses the background beats that later ones do not evict. */
  readonly keeps?: (beat: Beat) => boolean;
  /**
   * The selection chooses the rounds of gossip and anti-entropy, and a get's steps in an engine have beats. A lesson and
   * the command line have no such user.
   */
  readonly followsUser?: boolean;
}

export class Story {
  private readonly list: BeatList;
  private readonly facts: ClusterFacts;
  private readonly only: RequestId | undefined;
  private readonly traffic: TrafficBeats;
  private readonly requests: RequestBeats;
  private readonly faults: FaultBeats;
  private readonly fates: FateBeats;
  private readonly followsUser: boolean;
  private readonly rounds: MerkleBeats;
  private readonly repairs: RepairBeats;
  private readonly membership: MembershipBeats;
  private readonly ring: RingBeats;
  private readonly datacenters: DatacenterBeats;
  private readonly opening = new SessionOpening();

  /** With many requests or repairs at once, those of `key` are followed. Only the last `limit` beats are kept. */
  constructor(
    key?: string,
    limit = Number.POSITIVE_INFINITY,
    { start, only, keeps, followsUser = false }: StoryScope = {},
  ) {
    const facts = new ClusterFacts(start);
    this.facts = facts;
    this.only = only;
    this.list = new BeatList(key, limit, keeps);
    this.traffic = new TrafficBeats(this.list, facts, followsUser);
    this.requests = new RequestBeats(this.list, facts);
    this.faults = new FaultBeats(this.list, facts);
    this.fates = new FateBeats(this.list, facts, this.requests);
    this.followsUser = followsUser;
    this.rounds = new MerkleBeats(this.list, facts, this.requests, followsUser);
    this.repairs = new RepairBeats(this.list, facts, this.requests, this.rounds);
    this.membership = new MembershipBeats(this.list, facts, followsUser);
    this.ring = new RingBeats(this.list, facts);
    this.datacenters = new DatacenterBeats(this.list, facts);
  }

  get key(): string | undefined {
    return this.list.selectedKey;
  }

  /** Applies to later events. Unless `dependsOnKey`, the beats so far are also those of the new key. */
  set key(key: string | undefined) {
    this.list.selectedKey = key;
  }

  /** Applies to later events, like `key`. */
  selectReplicas(replicas: SelectedReplicas): void {
    this.rounds.selected = replicas;
  }

  /** Narrates the next round of gossip: that of `sender`, if it is running. */
  narrateGossip(sender: NodeId | undefined): void {
    this.membership.narrateRound(sender);
  }

  /** Increments whenever a beat changes. */
  get revision(): number {
    return this.list.revision;
  }

  /** Whether another key could have given other beats. */
  get dependsOnKey(): boolean {
    return this.list.dependsOnKey;
  }

  /** Whether other replicas could have made the story follow another round. */
  get dependsOnReplicas(): boolean {
    return this.rounds.dependsOnReplicas;
  }

  /** REQUIRES: events are added in trace order; `index` is the event's trace index, and `next` follows it, if any does. */
  add(labEvent: LabEvent, index: number, next: LabEvent | undefined): void {
    const event = labEvent as NodeEvent; // the lab's own events name their node in `subject`
    const { list } = this;
    // The Merkle view needs a key as its example, even a generated one.
    list.moveTo(event.at, index, isAntiEntropy(event) && this.traffic.isAftermath(event) ? 'merkle' : undefined);
    this.fates.prepare(event);
    if (this.isLeftOut(event)) {
      this.facts.apply(event);
      this.traffic.add(event);
      if (this.only === undefined) this.fates.addLoadEvent(event);
      this.traffic.addEffects(event);
      this.datacenters.add(event, next);
      if (event.kind === 'VersionStored') this.ring.add(event, index); // counts the keys that a ring change copies
      return;
    }

    const isNews = this.isNews(event);
    if (isNews) this.rounds.add(event);
    if (isNews) this.repairs.add(event);
    this.facts.apply(event);
    this.traffic.add(event);
    this.requests.add(event);
    this.membership.add(event, index);
    if (!isNews || isReplacement(event, next)) return; // the next event says why the disk went

    this.faults.add(event, next);
    this.ring.add(event, index);
    addStorageBeat(event, list, this.requests, this.facts);
    if (this.followsUser && event.kind === 'ReadServed') addReadBeats(event, list, this.requests, this.facts);
    this.fates.add(event);
    this.datacenters.add(event, next);
    this.traffic.addEffects(event);
    if (event.kind === 'MessageSent') list.attach(event, isCut(this.facts.view, event.node, event.to));
  }

  /** Ends the story with the counts of traffic that is still running. REQUIRES: no event is added afterwards. */
  finish(): void {
    this.traffic.finish();
  }

  beats({ view, node }: StoryFocus = {}): readonly Beat[] {
    const all = this.list
      .all()
      .filter(({ onlyIn = view, exceptIn }) => onlyIn === view && !(view && exceptIn === view));
    const storageNode = node ?? all.find(({ onlyIn }) => onlyIn === 'storage')?.nodes[0];
    return all.filter(({ onlyIn, nodes }) => onlyIn !== 'storage' || nodes[0] === storageNode);
  }

  private isLeftOut(event: NodeEvent): boolean {
    if (this.only === undefined) return this.traffic.absorbs(event);
    return 'request' in event && event.request !== undefined && event.request !== this.only;
  }

  /** A session opens by restating its cut links and stopped nodes, and then starts the others. None of that is news. */
  private isNews(event: NodeEvent): boolean {
    if (event.kind === 'LabOpened' && event.session > 1)
      this.list.add({ statement: { kind: 'reloaded' }, topic: 'fault', nodes: [] });
    if (!this.opening.includes(event)) return true;

    // The picture of the reload has its nodes running again.
    const reload = event.kind === 'NodeStarted' ? this.list.current(({ kind }) => kind === 'reloaded') : undefined;
    if (reload !== undefined) this.list.extend(reload, reload);
    return false;
  }
}

/** Returns a trace's beats. `firstIndex` is the trace index of the first event, and `start` the view before it. */
export function beatsOf(
  events: readonly LabEvent[],
  {
    key,
    firstIndex = 0,
    start,
    ...focus
  }: StoryFocus & {
    readonly key?: string | undefined;
    readonly firstIndex?: number;
    readonly start?: ClusterView;
  } = {},
): readonly Beat[] {
  const story = new Story(key, undefined, start && { start });
  for (const [offset, event] of events.entries()) story.add(event, firstIndex + offset, events[offset + 1]);
  story.finish();
  return story.beats(focus);
}
