// The truth at the moment of a statement, as the questions that the checks ask. A state counts if it held at any point
// of that instant.
import type { NodeId } from '#base/ids.ts';
import type { Command } from '#simulator/cluster/conductor/commands/command.ts';
import type { LabEvent } from '#simulator/cluster/wire/lab-event.ts';
import type { Message } from '#store/protocol/messages.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import { type Attempt, ClientHistory, hasSeen, idOf, type Operation, type Raw, type Version } from './client-history';
import type { DiskRecord, Knowledge, NodeState, Transmission, Witness } from './witness';

/** What a statement claims, by name, and whether each claim is true. */
export type Claims = Readonly<Record<string, boolean | undefined>>;

/** One check for each kind of statement. */
export type Checks<Statement extends { readonly kind: string }> = {
  readonly [Kind in Statement['kind']]: (statement: Extract<Statement, { readonly kind: Kind }>, m: Moment) => Claims;
};

type MessageOf<Kind extends Message['kind']> = Extract<Message, { readonly kind: Kind }>;
type CommandOf<Kind extends Command['kind']> = Extract<Command, { readonly kind: Kind }>;
type Named = { readonly id: string | undefined };

export const idsIn = (
  set: { readonly siblings?: readonly { dot: Version['created']['dot'] }[] | undefined } | undefined,
) => (set?.siblings ?? []).map(({ dot }) => idOf(dot));

export const areSame = (a: readonly unknown[], b: readonly unknown[]): boolean =>
  a.length === b.length && a.every((item) => b.includes(item)) && b.every((item) => a.includes(item));

export const areEqual = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);

export const areDistinct = (items: readonly unknown[]): boolean => new Set(items).size === items.length;

export const idsOf = (versions: readonly Named[]) => versions.map(({ id }) => id);

/** Merges the claims about several items. A claim is false if it is false of any. */
export function ofAll<Item>(items: readonly Item[], claimsOf: (item: Item) => Claims): Claims {
  const all = items.flatMap((item) => Object.entries(claimsOf(item)));
  return Object.fromEntries(all.toSorted(([, a], [, b]) => Number(b === true) - Number(a === true)));
}

/** Everything that is known of a whole run. */
export class Truth {
  readonly clients: ClientHistory;
  readonly eventsByKind: ReadonlyMap<string, readonly LabEvent[]>;
  readonly eventsByRequest: ReadonlyMap<string | undefined, readonly LabEvent[]>;
  readonly recordsByKey: ReadonlyMap<string, readonly DiskRecord[]>;
  readonly datacenters = new Map<string, string | undefined>();

  constructor(
    readonly settings: Settings,
    readonly events: readonly LabEvent[],
    readonly witness: Witness,
    /** Whether the run ended with no work in progress. */
    readonly endsIdle: boolean,
  ) {
    this.clients = new ClientHistory(events);
    this.eventsByKind = Map.groupBy(events, ({ kind }) => kind);
    this.eventsByRequest = Map.groupBy(events, (event) => ('request' in event && event.request) || '');
    this.recordsByKey = Map.groupBy([...witness.records.values()], ({ key }) => key);

    const added = witness.commands.flatMap(({ command }) => (command.kind === 'AddNode' ? command.member : []));
    for (const { id, dc } of [...settings.nodes, ...added]) this.datacenters.set(id, dc);
  }
}

/** What a statement is about, where its own fields do not say. `events` are those that a summary counts. */
export interface Subject {
  readonly key?: string | undefined;
  readonly request?: string | undefined;
  readonly events?: readonly LabEvent[];
}

export class Moment {
  readonly settings: Settings;
  readonly witness: Witness;
  readonly key: string;

  constructor(
    readonly truth: Truth,
    readonly at: number,
    readonly subject: Subject = {},
  ) {
    this.settings = truth.settings;
    this.witness = truth.witness;
    this.key = subject.key ?? '';
  }

  /** Returns another moment, or the same one with another subject. */
  with({ at = this.at, ...subject }: Subject & { readonly at?: number }): Moment {
    return new Moment(this.truth, at, { ...this.subject, ...subject });
  }

  // Commands and raw events. Each list has those from `since` until now.

  commands<Kind extends Command['kind']>(kind: Kind, since = this.at): readonly CommandOf<Kind>[] {
    return this.witness.commands.flatMap(({ at, command }) =>
      command.kind === kind && since <= at && at <= this.at ? [command as CommandOf<Kind>] : [],
    );
  }

  events<Kind extends LabEvent['kind']>(kind: Kind, since = this.at): readonly Raw<Kind>[] {
    const all = (this.truth.eventsByKind.get(kind) ?? []) as readonly Raw<Kind>[];
    return all.filter(({ at }) => since <= at && at <= this.at);
  }

  /** Returns the node's events of this instant. */
  eventsOf<Kind extends LabEvent['kind']>(node: NodeId, kind: Kind): readonly Raw<Kind>[] {
    return this.events(kind).filter((event: LabEvent) => ('subject' in event ? event.subject : event.node) === node);
  }

  /** Returns the events of this kind that the statement's beat describes. */
  described<Kind extends LabEvent['kind']>(kind: Kind): readonly Raw<Kind>[] {
    return (this.subject.events ?? []).filter((event): event is Raw<Kind> => event.kind === kind);
  }

  /** Returns the events of the statement's request so far. */
  ownEvents<Kind extends LabEvent['kind']>(kind: Kind): readonly Raw<Kind>[] {
    const all = this.truth.eventsByRequest.get(this.subject.request) ?? [];
    return all.filter((event): event is Raw<Kind> => event.kind === kind && event.at <= this.at);
  }

  // Faults.

  get nodes(): readonly NodeId[] {
    return [...this.witness.states.keys()].filter((node) => this.was(node, 'up', 0));
  }

  is(node: NodeId, state: NodeState): boolean {
    return this.was(node, state, this.at);
  }

  was(node: NodeId, state: NodeState, since: number): boolean {
    return this.witness.state(node).during(since, this.at).includes(state);
  }

  runs(node: NodeId): boolean {
    return this.is(node, 'up') || this.is(node, 'paused');
  }

  wasCut(from: NodeId, to: NodeId, since = this.at): boolean {
    return this.witness.cuts.get(`${from}>${to}`)?.during(since, this.at).includes(true) === true;
  }

  /** Whether no message can pass between the two nodes, directly or through other nodes that are up. */
  areSeparated(a: NodeId, b: NodeId): boolean {
    const relays = this.nodes.filter((node) => node === b || !(this.is(node, 'down') || this.is(node, 'paused')));
    const reached = new Set([a]);
    for (const from of reached)
      for (const to of relays) if (!this.wasCut(from, to) || !this.wasCut(to, from)) reached.add(to);
    return !reached.has(b);
  }

  /** Whether the link is cut once all of this instant's commands have been applied. */
  endsCut(from: NodeId, to: NodeId): boolean {
    return this.witness.cuts.get(`${from}>${to}`)?.after(this.at) === true;
  }

  wasLossy(from: NodeId, to: NodeId, since = this.at): boolean {
    const changed = this.witness.links.get(`${from}>${to}`)?.during(since, this.at) ?? [undefined];
    return changed.some((link) => (link ?? this.settings.link).loss > 0);
  }

  /** Whether a fault kept `to` from handling messages of `from` at some time. */
  wasObstructed(from: NodeId, to: NodeId, since = this.at): boolean {
    return this.was(to, 'down', since) || this.was(to, 'paused', since) || this.wasCut(from, to, since);
  }

  dcOf(node: string): string | undefined {
    return this.truth.datacenters.get(node);
  }

  nodesIn(dc: string): readonly NodeId[] {
    return this.nodes.filter((node) => this.dcOf(node) === dc);
  }

  // Beliefs.

  believes(node: NodeId, of: NodeId, ...statuses: readonly string[]): boolean {
    const beliefs = this.witness.belief(node, of).during(this.at);
    return beliefs.some(({ status }) => statuses.includes(status));
  }

  knowledge(node: NodeId, since = this.at): readonly Knowledge[] {
    return this.witness
      .knowledge(node)
      .during(since, this.at)
      .flatMap((known) => known ?? []);
  }

  /** What the node with the most completed ring changes knows. */
  get newestRing(): Knowledge {
    const all = this.nodes.flatMap((node) => this.witness.knowledge(node).after(this.at) ?? []);
    const progress = ({ configuration: { changes, joint } }: Knowledge) => changes.length + (joint ? 0.5 : 0);
    return all.reduce((newest, known) => (progress(known) > progress(newest) ? known : newest));
  }

  homeReplicas({ ring } = this.newestRing): readonly NodeId[] {
    return ring.preference(ring.tokenOf(this.key), this.settings.n);
  }

  isRemoved(node: NodeId): boolean {
    return this.newestRing.configuration.changes.some((change) => change.kind !== 'add' && change.node === node);
  }

  /** Whether the node's disk no longer counts, because it is down and no longer in the ring, or is abandoned in `cp`. */
  isGone(node: NodeId): boolean {
    const { abandoned = [] } = this.newestRing.configuration;
    const isFenced = this.settings.consistency === 'cp' && abandoned.includes(node);
    return this.isRemoved(node) && (this.is(node, 'down') || isFenced);
  }

  // Messages. If the statement is about a request, they are that request's.

  sent<Kind extends Message['kind']>(kind: Kind, from?: NodeId, to?: NodeId): Transmission<MessageOf<Kind>>[] {
    return this.#select(this.witness.sent.get(kind), from, to);
  }

  received<Kind extends Message['kind']>(kind: Kind, from?: NodeId, to?: NodeId): Transmission<MessageOf<Kind>>[] {
    return this.#select(this.witness.received.get(kind), from, to);
  }

  #select<Sent extends Message>(all: readonly Transmission[] = [], from?: NodeId, to?: NodeId): Transmission<Sent>[] {
    const { request } = this.subject;
    return all.filter(
      (each) =>
        each.at <= this.at &&
        (from ?? each.from) === each.from &&
        (to ?? each.to) === each.to &&
        (request === undefined || !('request' in each.message) || each.message.request === request),
    ) as Transmission<Sent>[];
  }

  // The key's data.

  get records(): readonly DiskRecord[] {
    return this.truth.recordsByKey.get(this.key) ?? [];
  }

  /** Returns the states of the node's replica, which has no versions while it does not exist. */
  replica(node: NodeId, since = this.at): readonly (VersionSet | undefined)[] {
    const record = this.records.find((each) => each.node === node && each.owner === undefined);
    return record?.contents.during(since, this.at) ?? [undefined];
  }

  /** Returns the states of the node's replica and hints. */
  stored(node: NodeId, since = this.at): readonly (VersionSet | undefined)[] {
    return this.records.flatMap((record) => (record.node === node ? record.contents.during(since, this.at) : []));
  }

  holds(node: NodeId, { id }: Named, since = this.at): boolean {
    return this.stored(node, since).some((set) => idsIn(set).includes(id ?? ''));
  }

  /** The nodes that count and that store the version throughout the instant. */
  holders({ id }: Named): readonly NodeId[] {
    const records = this.records.filter(({ contents }) =>
      contents.during(this.at).every((set) => idsIn(set).includes(id ?? '')),
    );
    return [...new Set(records.map(({ node }) => node))].filter((node) => !this.isGone(node));
  }

  /** Whether the node has stored the version, or one that it knows to be newer. */
  hasSeen(node: NodeId, { created }: Version, since = this.at): boolean {
    return this.stored(node, since).some((set) => set !== undefined && hasSeen(set.clock, created.dot));
  }

  get versions(): readonly Version[] {
    return (this.truth.clients.versions.get(this.key) ?? []).filter(({ created }) => created.at <= this.at);
  }

  version(named: Named | undefined): Version | undefined {
    return this.versions.findLast(({ id }) => id === named?.id);
  }

  // Clients.

  get attempt(): Attempt | undefined {
    return this.truth.clients.attempts.get(this.subject.request ?? '');
  }

  get operation(): Operation | undefined {
    return this.attempt?.operation;
  }

  /** The number of responses that the request's last coordinator waited for. */
  get needed(): number | undefined {
    return this.ownEvents('CoordinationStarted').at(-1)?.needed;
  }

  get operations(): readonly Operation[] {
    return [...this.truth.clients.operations.values()].filter(({ sentAt }) => sentAt <= this.at);
  }

  /** The key's writes whose client has been told that they succeeded. */
  get acknowledged(): readonly Version[] {
    return this.versions.filter(
      ({ attempt, operation }) => operation.response?.request === attempt.id && operation.endedAt <= this.at,
    );
  }
}
