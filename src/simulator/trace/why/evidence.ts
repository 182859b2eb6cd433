// Replays a part of the trace from a checkpoint, and notes what happened at each node to one key and one request.

import { getOrInsert } from '#base/collections.ts';
import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import { versionText } from '#store/protocol/ring/configuration.ts';
import { covers, versionId } from '../events/causality';
import { type Clock, type EventOf, LAB, type LabEvent, type RingChange, type SiblingSummary } from '../events/event';
import { changesFaults, isCut } from '../facts/faults';
import { linksBetween, skippedContact, stopOf, USUAL_DISK_MS, USUAL_LINK_MS } from '../facts/hindrances';
import { homeReplicasOf, nextHomeReplicasOf } from '../facts/home-replicas';
import { descendsFrom, isOverwrite } from '../facts/overwrite';
import { rejectionOf } from '../facts/rejection';
import { keyStateOf, responseStatus } from '../facts/replicas';
import type { TraceLog } from '../log/trace-log';
import { contactWith, isRequestMessage } from '../projections/exchanges';
import { FactTracker } from '../projections/fact-tracker';
import { isReplacement } from '../projections/versions';
import type { Named } from '../story/statements/terms';
import type { Contact, Exchange, FactView, RequestView, VersionNode } from '../views/views';
import { type Clause, type MissReason, type NodeChange, type Reply, subjectOf } from './answer';
import { endedLinkFaults, isEndedBy, isRecovery, type Recovery, recoveryClause } from './recoveries';

const CHANGES: Partial<Record<LabEvent['kind'], NodeChange>> = {
  DiskWiped: 'wiped',
  DiskImported: 'imported',
  DiskPutAside: 'replaced',
  BitFlipped: 'flipped',
  TombstoneReaped: 'purged',
  ClockTruncated: 'truncated',
};
const HINT_ENDS = {
  HintDeleted: 'delivered',
  HintExpired: 'expired',
  HintLost: 'lost',
  HintRefused: 'rejected',
} as const;
const LOSSES = { dead: 'down', cut: 'cut', loss: 'dropped', hand: 'dropped' } as const;
/** Only the first of these is noted for a node. */
const NOTED_ONCE = ['dropped', 'delayed', 'reachable', 'unheard', 'old-ring', 'slow-link', 'slow-disk'];
const STOPS: ReadonlySet<LabEvent['kind']> = new Set(['NodePaused', 'NodeKilled', 'NodeCrashed']);
const KEYLESS: ReadonlySet<LabEvent['kind']> = new Set(['HintsRecovered', 'BitFlipped', 'DiskImported', 'RingAdopted']);

export interface Inquiry {
  readonly key: string;
  readonly request: RequestId | undefined;
  /** The versions whose history is wanted, their ids, and the requests that wrote them. */
  readonly followed: readonly VersionNode[];
  readonly ids: ReadonlySet<string>;
  readonly writes: ReadonlySet<RequestId>;
  readonly name: (version: SiblingSummary) => Named;
  /** The context that a successful read returned. */
  readonly context: Clock | undefined;
}

export class Evidence {
  readonly view: FactView;
  readonly clauses = new Map<NodeId, Clause[]>();
  readonly replies = new Map<NodeId, Reply>();
  merge: EventOf<'SiblingsMerged'> | undefined;
  /** How each write's message to a node ended, by `r1 n2`. */
  readonly deliveries = new Map<string, MissReason | 'arrived'>();
  /** The writes' requests, which the views may have dropped by the end, and the responses to their clients. */
  readonly requests = new Map<RequestId, RequestView>();
  readonly responses = new Map<RequestId, EventOf<'RequestAnswered'>>();
  /** The home replicas in the newest ring when each version was created. */
  readonly homes = new Map<string, readonly NodeId[]>();
  /** In `cp`: each node's part in the phase that its reply does not show. */
  readonly phases = new Map<NodeId, Extract<Clause, { kind: 'phase' }>>();
  /** The nodes that the request involved, or skipped, only because a ring change is moving the key to them. */
  newOwners: readonly NodeId[] = [];
  /** The index of the event at which each clause was noted, which orders those of one instant. */
  readonly order = new Map<Clause, number>();
  /** The nodes that were skipped although no event reports it. */
  private readonly skips = new Map<NodeId, Contact>();
  private linkChanges: readonly LabEvent[] | undefined;
  private readonly recoveries = new Map<Recovery, number>();
  private readonly tracker: FactTracker;
  private readonly messages = new Map<MessageId, RequestId>();
  /** What each node has held since it was asked to read. It may have read any of these. */
  private readonly readable = new Map<NodeId, (readonly SiblingSummary[] | undefined)[]>();
  private readonly rangeSenders = new Map<NodeId, Set<NodeId>>();
  private readonly haveRead = new Set<NodeId>();
  private readonly haveForwarded = new Set<NodeId>();
  private startedAt: LabTime | undefined;
  /** The time of the latest fault, until its instant is over. */
  private faultAt: LabTime | undefined;
  private isOpen = true;

  constructor(
    private readonly trace: TraceLog,
    private index: number,
    readonly inquiry: Inquiry,
  ) {
    this.tracker = new FactTracker(trace.copyAtIndex(index));
    this.view = this.tracker.view;
  }

  /** Reads the events before `end`. The request's own events count only in the first call. */
  readUntil(end: number): void {
    for (; this.index < end; this.index = this.trace.nextIndex(this.index)) {
      const event = this.trace.eventAt(this.index);
      if (event !== undefined) this.read(event);
    }
    this.isOpen = false;
  }

  private get exchanges(): readonly Exchange[] {
    const { request } = this.inquiry;
    return (request && this.view.requests.exchanges.get(request)) ?? [];
  }

  /** Returns undefined if the request has not come near the node. */
  contactOf(node: NodeId): Contact | undefined {
    return contactWith(this.exchanges, node) ?? this.skips.get(node);
  }

  skip(from: NodeId, node: NodeId): void {
    this.skips.set(node, skippedContact(this.view, from, node));
  }

  note(node: NodeId, clause: Clause, index = this.index): void {
    const known = getOrInsert(this.clauses, node, () => []);
    const isRepeatable = NOTED_ONCE.includes(subjectOf(clause));
    const identity = (each: Clause) => JSON.stringify({ ...each, at: isRepeatable ? undefined : each.at });
    if (known.some((each) => identity(each) === identity(clause))) return;

    known.push(clause);
    this.order.set(clause, index);
  }

  /** Notes the end of each fault that has been noted. */
  noteRecoveries(): void {
    for (const [node, clauses] of this.clauses) {
      for (const clause of [...clauses]) {
        const end = [...this.recoveries.keys()].find((each) => each.at > clause.at && isEndedBy(clause, node, each));
        if (end !== undefined) this.note(node, recoveryClause(node, end), this.recoveries.get(end));
      }
    }
  }

  /** Notes that the node is down or paused, or has a full or lost disk. */
  noteState(node: NodeId, at: LabTime): void {
    const { since = at, full, rebuilding } = this.view.nodes.get(node) ?? {};
    const stop = this.view.nodes.has(node) && stopOf(this.view, node);
    if (stop) this.note(node, { kind: 'state', what: stop, at: since });
    if (full) this.note(node, { kind: 'state', what: 'full', at: full.since });
    if (rebuilding && rebuilding.because !== 'disk-replaced')
      this.note(node, { kind: 'state', what: 'rebuilding', at: rebuilding.since });
  }

  /** Notes the fault behind what has become of the request at the node. */
  noteContact(node: NodeId, at: LabTime): void {
    const { from: peer, because } = this.contactOf(node) ?? {};
    this.noteState(node, at);
    if (peer === undefined) return;

    if (because === 'cut') this.noteCut(node, peer);
    if (because === 'slow-link' || because === 'lossy-link') this.noteLink(node, peer, at, true);
  }

  /** Notes the state of a node that has a copy to send to `peer` or to get from it, and of the link between the two. */
  noteTransfer(node: NodeId, peer: NodeId, at: LabTime): void {
    this.noteState(node, at);
    if (!this.noteCut(node, peer)) this.noteLatencies(node, peer, at);
  }

  /** Returns whether either direction is cut. */
  private noteCut(node: NodeId, peer: NodeId): boolean {
    const [inward, outward] = [`${peer}>${node}`, `${node}>${peer}`].map(
      (link) => this.view.links.cut.get(link)?.since,
    );
    if (inward !== undefined)
      this.note(node, { kind: 'peer', peer, what: inward === outward ? 'cut' : 'cut-in', at: inward });
    if (outward !== undefined && outward !== inward)
      this.note(node, { kind: 'peer', peer, what: 'cut-out', at: outward });
    return (inward ?? outward) !== undefined;
  }

  /** These explain how long a response takes, whether or not it comes in time. */
  private noteLatencies(node: NodeId, peer: NodeId, at: LabTime): void {
    if (stopOf(this.view, node)) return;

    const disk = this.view.nodes.get(node)?.disk ?? this.view.cluster.settings?.disk;
    if (disk && disk.maxMs > USUAL_DISK_MS) this.note(node, { kind: 'slow-disk', maxMs: disk.maxMs, at });
    if (!isCut(this.view, peer, node)) this.noteLink(node, peer, at, false);
  }

  /** With `isCause`, the link lost a message or was too slow, even if its latency is the usual one. */
  private noteLink(node: NodeId, peer: NodeId, at: LabTime, isCause: boolean): void {
    const links = linksBetween(this.view, peer, node);
    const unusual = links.filter(({ latency, loss }) => latency.maxMs > USUAL_LINK_MS || (isCause && loss > 0));
    for (const { latency, loss } of isCause && unusual.length === 0 ? links : unusual)
      this.note(node, { kind: 'slow-link', peer, maxMs: latency.maxMs, loss, at });
  }

  /** Notes when the node joined the ring, which may be before the first event that was read. */
  noteJoin(node: NodeId): void {
    for (const event of this.trace.events({ kind: 'RingAdopted' })) {
      if (event.kind !== 'RingAdopted') continue;
      const change = event.changes.find((each) => each.kind !== 'remove' && each.member.id === node);
      if (change === undefined) continue;

      const isNews = event.node !== LAB && !this.trace.earliestView().ring.members.some(({ id }) => id === node);
      if (isNews) this.noteCompletedJoin(change, event);
      return;
    }
  }

  /** Notes the node's join if its own removal or replacement completed it. */
  noteJoinWithoutData(node: NodeId): void {
    const rings = this.trace.events({ kind: 'RingAdopted' });
    if (rings.some((ring) => ring.kind === 'RingAdopted' && hasJustJoinedWithoutData(ring, node))) this.noteJoin(node);
  }

  private noteCompletedJoin(change: RingChange, { extras, at }: EventOf<'RingAdopted'>): void {
    if (change.kind === 'remove' || change.isDropped) return;

    const { id } = change.member;
    const other = change.kind === 'replace' ? change.node : undefined;
    this.note(id, {
      kind: 'ring',
      what: 'joined',
      other,
      ...(extras?.unfilled?.includes(id) && { lacksData: true }),
      at,
    });
  }

  private read(event: LabEvent): void {
    if (this.faultAt !== undefined && event.at > this.faultAt) {
      this.noteHintHolders(this.faultAt);
      this.faultAt = undefined;
    }
    if (changesFaults(event)) this.faultAt = event.at;
    if (event.kind === 'MessageDelivered' && event.type === 'SendRange')
      getOrInsert(this.rangeSenders, event.node as NodeId, () => new Set()).add(event.from);

    const { key, request: asked, writes } = this.inquiry;
    const request = 'request' in event ? event.request : 'id' in event ? this.messages.get(event.id) : undefined;
    const isOwn = request !== undefined && request === asked && this.isOpen;
    const isOfWrite = request !== undefined && writes.has(request);
    const isOfKey = 'key' in event && event.key === key && (request === undefined || event.kind === 'VersionMinted');
    // After a restart, the number of recovered keys shows whether a key that was not reported is missing.
    const isRecovered = event.kind === 'VersionStored' && event.cause === 'recovered';
    if (!(isOwn || isOfWrite || isOfKey || isRecovered || changesFaults(event) || KEYLESS.has(event.kind))) return;

    const node = 'subject' in event ? event.subject : (event.node as NodeId);
    const had = this.heldBy(node);
    const hadHint = event.kind === 'DiskWiped' && responseStatus(this.view, key, node).holds.length > 0;
    const wasOverwrite = event.kind === 'WriteOverruled' && isOverwrite(this.view.versions, event);
    const changesBefore = this.view.ring.changes.length;
    const contactsBefore = this.exchanges.map(({ contact }) => contact);
    this.tracker.apply(event);

    if (isRecovery(event)) this.recoveries.set(event, this.index);
    if (event.kind === 'RingAdopted')
      for (const change of this.view.ring.changes.slice(changesBefore)) this.noteCompletedJoin(change, event);
    if (event.kind === 'LabOpened') this.messages.clear();
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed' || event.kind === 'LabOpened')
      for (const [id, how] of this.deliveries)
        if (how === 'in-flight' && (event.kind === 'LabOpened' || id.endsWith(` ${node}`)))
          this.deliveries.set(id, 'stopped');
    if (event.kind === 'MessageSent' && request !== undefined) this.messages.set(event.id, request);
    for (const exchange of this.isOpen ? this.exchanges : [])
      if (!contactsBefore.includes(exchange.contact)) this.noteContact(exchange.node, exchange.at);
    if (this.isOpen && STOPS.has(event.kind) && this.isServedBy(node)) this.noteState(node, event.at);
    if (isOfWrite) this.readWrite(event, request);
    if (isOwn) this.readRequest(event, node);
    else if (event.kind === 'DiskWiped' && !hadHint) return;
    else if ((isOfKey || !('key' in event)) && request === undefined && !wasOverwrite)
      this.readChange(event, node, had);
  }

  /** Whether the node is the request's entry node or coordinator, whose part goes on after it has stored its own copy. */
  private isServedBy(node: NodeId): boolean {
    const { via, coordinator } = (this.inquiry.request && this.view.requests.recent.get(this.inquiry.request)) ?? {};
    return node === via || node === coordinator;
  }

  private heldBy(node: NodeId): readonly string[] {
    return this.view.versions.get(this.inquiry.key)?.holders.get(node)?.holds ?? [];
  }

  private readChange(event: LabEvent, node: NodeId, had: readonly string[]): void {
    const { at } = event;
    const { ids, name, key } = this.inquiry;
    const has = this.heldBy(node);
    const isWanted = ({ dot }: Pick<SiblingSummary, 'dot'>) => ids.has(versionId(dot));
    if (!this.haveRead.has(node)) this.readable.get(node)?.push(this.responseOf(node));

    switch (event.kind) {
      case 'VersionStored':
        if ([...ids].some((id) => had.includes(id) !== has.includes(id))) this.noteStored(event, node, had);
        return;
      case 'HintStored':
        if (event.siblings.some(isWanted))
          this.note(node, { kind: 'hinted', versions: event.siblings.map(name), owner: event.owner, at });
        return;
      case 'HintDeleted':
      case 'HintExpired':
      case 'HintLost':
      case 'HintRefused':
        this.note(node, { kind: 'hint-ended', owner: event.owner, how: HINT_ENDS[event.kind], at });
        return;

      case 'KeyHandedOff':
        if (event.hintFor === undefined) this.note(node, { kind: 'changed', what: 'handed-off', at });
        else this.note(node, { kind: 'hint-ended', owner: event.hintFor, how: 'handed-off', at });
        return;

      case 'WriteOverruled': {
        const known = this.view.versions.get(key)?.versions;
        const named = ({ dot }: Pick<SiblingSummary, 'dot'>) => [known?.get(versionId(dot)) ?? []].flat().map(name);
        const [winner] = named(event.winner);
        const versions = event.losers.filter(isWanted).flatMap(named);
        if (winner && versions.length > 0) this.note(node, { kind: 'discarded', versions, winner, at });
        return;
      }

      case 'RecordUnreadable':
        if (
          event.what === 'copy' &&
          !this.clauses.get(node)?.some((each) => 'what' in each && each.what === 'unreadable')
        )
          this.note(node, { kind: 'changed', what: 'unreadable', at });
        return;
      case 'HintsRecovered':
        if (had.length > has.length) this.note(node, { kind: 'changed', what: 'not-recovered', at });
        return;
      default: {
        const what = CHANGES[event.kind];
        if (what && !isReplacement(event, this.trace.eventAt(this.index + 1)))
          this.note(node, { kind: 'changed', what, at });
      }
    }
  }

  private noteStored({ siblings, cause, at }: EventOf<'VersionStored'>, node: NodeId, had: readonly string[]): void {
    const { ids, name, key } = this.inquiry;
    const { versions, cluster } = this.view;
    // No event says which transfer brought a key. It is known if only one of the sources has the key.
    const sources = [...(this.rangeSenders.get(node) ?? [])].filter((sender) => this.heldBy(sender).length > 0);
    const source = cause === 'streamed' && sources.length === 1 ? sources[0] : undefined;
    const gained = siblings.filter(({ dot }) => cause === 'recovered' || !had.includes(versionId(dot))).map(name);
    const by = cause === 'read-repair' && cluster.settings?.consistency === 'cp' ? 'write-back' : cause;
    this.note(node, { kind: 'stored', versions: siblings.map(name), gained, by, source, at });

    // A replica reports no decision by timestamp if the winner's clock already covers the loser.
    const [winner, old] = [this.heldBy(node), had].map(([id = '']) => versions.get(key)?.versions.get(id));
    const isMerge = cluster.settings?.conflicts === 'last-write-wins' && cause !== 'recovered';
    if (isMerge && winner && old?.overruled && old !== winner && ids.has(old.id) && !descendsFrom(winner, old))
      this.note(node, { kind: 'discarded', versions: [name(old)], winner: name(winner), at });
  }

  private readWrite(event: LabEvent, request: RequestId): void {
    const write = this.view.requests.recent.get(request);
    if (write !== undefined) this.requests.set(request, write);
    if (event.kind === 'VersionMinted') this.homes.set(versionId(event.dot), homeReplicasOf(this.view, event.key));
    if (event.kind === 'RequestAnswered' && (event.node === write?.via || event.node === LAB))
      this.responses.set(request, event);

    const end = (node: NodeId, how: MissReason | 'arrived') => {
      if (this.deliveries.get(`${request} ${node}`) !== 'arrived') this.deliveries.set(`${request} ${node}`, how);
    };
    if (event.kind === 'MessageSent' && event.type === 'ReplicatePut') end(event.to, 'in-flight');
    if (event.kind === 'MessageLost' && event.type === 'ReplicatePut') end(event.to, LOSSES[event.because]);
    if (event.kind === 'MessageSent' && event.type === 'AcknowledgePut') end(event.node as NodeId, 'arrived');
    const isOwnAck =
      event.kind === 'MessageLost' && event.type === 'AcknowledgePut' && request === this.inquiry.request;
    if (isOwnAck && event.because === 'dead' && this.responses.get(request)?.outcome !== 'ok')
      this.note(event.from, { kind: 'peer', peer: event.to, what: 'ack-lost', at: event.at });
    if (event.kind === 'ReplicaRefused') end(event.replica, rejectionOf(event));
  }

  private readRequest(event: LabEvent, node: NodeId): void {
    const { at } = event;
    this.startedAt ??= at;
    const afterUs = at - this.startedAt;

    switch (event.kind) {
      case 'CoordinationStarted':
        this.noteState(node, at);
        this.noteLatencies(node, node, at);
        this.beginRead(node);
        this.newOwners = event.gainers?.filter((owner) => event.targets.every((target) => target.node !== owner)) ?? [];
        if (homeReplicasOf(this.view, event.key).some((home) => !event.preference.includes(home)))
          this.note(node, { kind: 'state', what: 'old-ring', at });
        if (event.targets.some((target) => target.node === node)) this.reply(node, { is: 'silent' });
        return;
      case 'StorePhaseStarted':
        this.beginStorePhase(event);
        return;
      case 'NodeSkipped':
        this.noteBelief(node, { ...event, node: event.skipped }, at);
        return;
      case 'RequestRefused':
        for (const belief of event.skipped) this.noteBelief(node, belief, at);
        this.noteSkippedFallbacks(node, at);
        if (event.reached.length >= event.needed) this.noteSkippedNewOwners(node, event.preference, at);
        this.reply(node, { is: 'rejected', afterUs, because: undefined });
        return;
      case 'RequestAnswered': {
        const isRejection = event.outcome !== 'ok' && !this.readable.has(node) && !this.haveForwarded.has(node);
        if (isRejection && event.node !== LAB) this.reply(node, { is: 'rejected', afterUs, because: undefined });
        return;
      }
      case 'RequestForwarded':
        this.haveForwarded.add(node);
        return;
      case 'SiblingsMerged':
        this.merge = event;
        return;
      case 'RequestQueued':
        this.note(node, { kind: 'queued', waitUs: event.waitUs, at });
        return;

      case 'MessageSent':
        if (event.type === 'ReturnReplica') this.haveRead.add(node);
        if (!isRequestMessage(event.type)) return;
        this.noteLatencies(event.to, node, at);
        if (!this.replies.has(event.to)) this.replies.set(event.to, { is: 'silent' });
        return;
      case 'MessageDelivered':
        if (event.type === 'ReadReplica') this.beginRead(node);
        return;
      case 'MessageLost':
      case 'MessageRetimed':
        this.readMishap(event);
        return;

      case 'ReplicaAnswered':
        if (this.phases.get(event.replica)?.what === 'not-written-back')
          this.phases.set(event.replica, { kind: 'phase', what: 'written-back', at });
        if (event.found !== undefined) this.reply(event.replica, { is: 'read', versions: this.readBy(event), afterUs });
        else this.reply(event.replica, { is: 'acknowledged', afterUs });
        return;
      case 'ReplicaTimedOut':
      case 'CoordinatorSilent':
      case 'ReplicaRefused':
      case 'ReadRefused':
      case 'RequestOutdated': {
        const replica = 'replica' in event ? event.replica : event.asked;
        if (event.kind === 'CoordinatorSilent')
          this.note(replica, { kind: 'peer', peer: node, what: 'unanswered', at });
        // With two coordinators, one can give up on a replica that has acknowledged the other's write.
        if (event.kind === 'ReplicaTimedOut' && this.replies.get(replica)?.is === 'acknowledged') return;
        if ('afterUs' in event) this.reply(replica, { is: 'timed-out', afterUs });
        else this.reply(replica, { is: 'rejected', afterUs, because: rejectionOf(event) });
        return;
      }
      default:
    }
  }

  private beginStorePhase({ request, held, needed, at }: EventOf<'StorePhaseStarted'>): void {
    const isRead = this.view.requests.recent.get(request)?.op === 'get';
    for (const [replica, { is }] of this.replies) {
      if (is !== 'read') continue;

      if (!isRead) {
        this.replies.set(replica, { is: 'silent' });
        this.phases.set(replica, { kind: 'phase', what: 'version-read', at });
      } else if (held.length < needed && !held.includes(replica))
        this.phases.set(replica, { kind: 'phase', what: 'not-written-back', at });
    }
  }

  /** In `cp`, a replica that has responded to a read is asked again to store the result. Its first response stands. */
  private reply(node: NodeId, reply: Reply): void {
    if (this.replies.get(node)?.is !== 'read') this.replies.set(node, reply);
  }

  private readMishap(event: EventOf<'MessageLost' | 'MessageRetimed'>): void {
    const { from, to, at } = event;
    const [node, peer] = isRequestMessage(event.type) ? [to, from] : [from, to];

    if (event.kind === 'MessageRetimed') this.note(node, { kind: 'peer', peer, what: 'delayed', at });
    else if (LOSSES[event.because] === 'dropped') this.note(node, { kind: 'peer', peer, what: 'dropped', at });
  }

  /** A rejection lists only the home replicas that were skipped. The coordinator did not trust its fallbacks either. */
  private noteSkippedFallbacks(coordinator: NodeId, at: LabTime): void {
    const { settings } = this.view.cluster;
    if (settings?.consistency !== 'ap' || !settings.hintedHandoff) return;

    this.noteSkipped(coordinator, at, () => true);
  }

  /** Nor does it list the new owners, of which a strict quorum needs some during a ring change. */
  private noteSkippedNewOwners(coordinator: NodeId, preference: readonly NodeId[], at: LabTime): void {
    const { cluster, ring } = this.view;
    const knowsRing = ring.followed.get(coordinator) === versionText(ring);
    if (cluster.settings?.consistency === 'ap' || !knowsRing) return;

    const next = nextHomeReplicasOf(this.view, this.inquiry.key);
    this.newOwners = next.filter((node) => !preference.includes(node));
    this.noteSkipped(coordinator, at, (node) => this.newOwners.includes(node));
  }

  private noteSkipped(coordinator: NodeId, at: LabTime, isCandidate: (node: NodeId) => boolean): void {
    const beliefs = [...(this.trace.atIndex(this.index).membership.get(coordinator) ?? [])];
    for (const [node, { status, statusSince }] of beliefs) {
      if (status === 'up' || this.contactOf(node) || !isCandidate(node)) continue;

      this.skip(coordinator, node);
      this.noteBelief(coordinator, { node, because: status, since: statusSince }, at);
    }
  }

  /** Notes what keeps a node from delivering its hint, once all faults of an instant have happened. */
  private noteHintHolders(at: LabTime): void {
    for (const { holder, owner, key, holds } of this.view.hints.held.values())
      if (key === this.inquiry.key && holds.some((id) => this.inquiry.ids.has(id)))
        this.noteTransfer(holder, owner, at);
  }

  /** Notes what the coordinator believed of a node that it skipped, beside what was true. */
  private noteBelief(peer: NodeId, belief: EventOf<'RequestRefused'>['skipped'][number], at: LabTime): void {
    const { node, because } = belief;
    // The coordinator reports the time of its latest verdict, but may have marked an earlier incarnation down too.
    const entry = because === 'down' ? this.trace.atIndex(this.index).membership.get(peer)?.get(node) : undefined;
    const since = entry?.status === 'down' ? entry.statusSince : (belief.since as LabTime);
    this.note(node, { kind: 'peer', peer, what: because === 'down' ? 'marked-down' : because, at: since });
    this.noteContact(node, at);

    const truth = this.contactOf(node)?.because;
    if (truth === 'down' || truth === 'paused' || truth === 'cut') return;

    const believed: Clause = { kind: 'peer', peer, what: 'suspected', at };
    for (const event of this.trace.events({ from: since, to: at }))
      if (isRecovery(event) && isEndedBy(believed, node, event)) this.note(node, recoveryClause(node, event));

    const { settings } = this.view.cluster;
    if (settings === undefined || !this.view.nodes.has(node)) return;

    this.linkChanges ??= this.trace.events({ kind: 'LinkChanged', to: at });
    for (const fault of endedLinkFaults(this.linkChanges, [node, peer], since, settings)) this.note(node, fault);

    if (truth === 'suspected') this.note(node, { kind: 'state', what: 'reachable', at });
    else this.note(node, { kind: 'unheard', forMs: settings.suspectAfterMs, at });
  }

  /** Undefined if the node must merge a hint after a clock was truncated: that merge can keep false siblings. */
  private responseOf(node: NodeId): readonly SiblingSummary[] | undefined {
    const { key } = this.inquiry;
    const isTruncated = this.view.versions.get(key)?.notes.some(({ kind }) => kind === 'truncated');
    if (isTruncated && keyStateOf(this.view, key).hints.some(({ holder }) => holder === node)) return undefined;

    return responseStatus(this.view, key, node).holds.flatMap(
      (id) => this.view.versions.get(key)?.versions.get(id) ?? [],
    );
  }

  private beginRead(node: NodeId): void {
    getOrInsert(this.readable, node, () => [this.responseOf(node)]);
  }

  /** No event has the contents of a response. They are known if only one state of the replica fits the result. */
  private readBy({ replica, found }: EventOf<'ReplicaAnswered'>): readonly Named[] | undefined {
    if (!found) return [];

    const { context, name } = this.inquiry;
    const readable = this.readable.get(replica) ?? [];
    if (!readable.every((state) => state !== undefined)) return undefined;

    const states = readable.filter(
      (state) => state.length > 0 && state.every(({ dot }) => context === undefined || covers(context, dot)),
    );
    const distinct = new Set(states.map((state) => state.map(({ dot }) => versionId(dot)).join()));
    return distinct.size === 1 ? states[0]?.map(name) : undefined;
  }
}

function hasJustJoinedWithoutData({ changes, extras }: EventOf<'RingAdopted'>, node: NodeId): boolean {
  const last = changes.at(-1);
  return last?.kind !== 'remove' && last?.member.id === node && extras?.unfilled?.includes(node) === true;
}
