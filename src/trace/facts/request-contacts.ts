// What became of one request at each node. The causes come from the request's own messages. For a node that was skipped
// or is silent, they come from the state of that node, and of the link with its sender, at that moment.
import { defaultLink } from '../../base/default-link';
import type { MessageId, NodeId, RequestId } from '../../base/ids';
import type { EventOf, LabEvent, LinkSettings, Settings } from '../events/event';
import type { FactView, Rejection } from '../views/views';
import { isCut, isDown, isResponsive } from './faults';
import { rejectionOf } from './rejection';

/** `suspected`: it was believed to be down, although reachable. `dropped` and `delayed`: the user did that to a message. */
export type Hindrance =
  | Rejection
  | 'down'
  | 'paused'
  | 'cut'
  | 'suspected'
  | 'dropped'
  | 'delayed'
  | 'lossy-link'
  | 'slow-link'
  | 'slow-disk'
  | 'queued';

export interface Contact {
  /** `lost`: the message or its response was. `late`: the sender gave up on it. `waiting`: none of these, so far. */
  readonly is: 'not-asked' | 'waiting' | 'lost' | 'refused' | 'late' | 'answered';
  /** The node that sent the request there, or skipped it. Undefined for the client, or if no node got that far. */
  readonly from: NodeId | undefined;
  /** Undefined if nothing hindered the request there, or the trace does not show what did. */
  readonly because: Hindrance | undefined;
}

/** Latencies up to these are those of a default cluster. */
export const USUAL_LINK_MS = 15;
export const USUAL_DISK_MS = 1;
/** A replica that stores a write needs up to this many disk accesses (rule 46). */
const DISK_ACCESSES = 3;

const LOSS_CAUSES = { dead: 'down', cut: 'cut', loss: 'lossy-link', hand: 'dropped' } as const;

export const isRequestMessage = (type: string): boolean =>
  type === 'ReadReplica' || type === 'ReplicatePut' || type === 'CoordinateWrite';

/** Messages that only say that the work goes on. */
const isInterim = (type: string): boolean => type === 'AcceptWrite' || type === 'ExtendTimeout';

/** Whether the link can lose a message, or take half of the time that a coordinator waits for a round trip. */
export const isUnreliable = ({ loss, latency }: LinkSettings, { replicaTimeoutMs }: Settings): boolean =>
  loss > 0 || 2 * latency.maxMs >= replicaTimeoutMs;

/** Returns the settings of both directions. */
export function linksBetween({ nodes, links, cluster }: FactView, a: NodeId, b: NodeId): readonly LinkSettings[] {
  if (a === b || cluster.settings === undefined) return [];

  const unchanged = defaultLink(cluster.settings, nodes.get(a)?.dc, nodes.get(b)?.dc);
  return [`${a}>${b}`, `${b}>${a}`].map((direction) => links.changed.get(direction)?.link ?? unchanged);
}

export function stopOf(view: FactView, node: NodeId): 'down' | 'paused' | undefined {
  if (isResponsive(view, node)) return undefined;
  return isDown(view, node) ? 'down' : 'paused';
}

/** Says why `from` does not hear from a node that it believes to be down. */
function skippedContact(view: FactView, from: NodeId, node: NodeId): Contact {
  const { settings } = view.cluster;
  const faulty = linksBetween(view, from, node).filter((link) => settings && isUnreliable(link, settings));

  let because: Hindrance = 'suspected';
  if (isCut(view, from, node) || isCut(view, node, from)) because = 'cut';
  else if (faulty.some(({ loss }) => loss > 0)) because = 'lossy-link';
  else if (faulty.length > 0) because = 'slow-link';
  return { is: 'not-asked', from, because: stopOf(view, node) ?? because };
}

/** Returns what is slow enough to delay a response that `from` requests now. */
function delayOf(view: FactView, from: NodeId, node: NodeId): Hindrance | undefined {
  const { settings } = view.cluster;
  if (settings === undefined) return undefined;

  const { maxMs } = view.nodes.get(node)?.disk ?? settings.disk;
  const diskMs = DISK_ACCESSES * maxMs;
  const roundTripMs = linksBetween(view, from, node).reduce((sum, { latency }) => sum + latency.maxMs, 0);
  if (roundTripMs > diskMs && roundTripMs + diskMs >= settings.replicaTimeoutMs) return 'slow-link';
  return maxMs > USUAL_DISK_MS ? 'slow-disk' : undefined;
}

/** One node's request to another, or to itself. */
interface Exchange {
  readonly node: NodeId;
  contact: Contact;
  /** The response is on its way, so the state of the node no longer matters. */
  hasResponded: boolean;
}

export class RequestContacts {
  /** In the order of their latest change. A node that coordinates a forwarded write has two. */
  private readonly exchanges = new Map<string, Exchange>();
  private readonly messages = new Map<MessageId, Exchange>();
  private changed: NodeId[] = [];

  /** `view` must include each event by the time that it is applied here. */
  constructor(
    private readonly request: RequestId | undefined,
    private readonly view: FactView,
  ) {}

  /** Returns undefined if the request has not come near the node. */
  of(node: NodeId): Contact | undefined {
    return [...this.exchanges.values()].findLast((each) => each.node === node)?.contact;
  }

  /** Accepts any event. Returns the nodes whose contact it has changed. */
  apply(event: LabEvent): readonly NodeId[] {
    this.changed = [];
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed') this.stop(event.subject, 'lost', 'down');
    else if (event.kind === 'NodePaused') this.stop(event.subject, 'waiting', 'paused');
    else if (event.kind === 'MessageLost' || event.kind === 'MessageDelivered' || event.kind === 'MessageRetimed')
      this.follow(event);
    else if ('request' in event && event.request === this.request) this.read(event, event.node as NodeId);
    return this.changed;
  }

  /** Records a skip that no event reports. */
  skip(from: NodeId, node: NodeId): void {
    this.begin(node, skippedContact(this.view, from, node));
  }

  private read(event: LabEvent, self: NodeId): void {
    switch (event.kind) {
      case 'RequestStalled':
        this.begin(event.via, { is: 'waiting', from: undefined, because: stopOf(this.view, event.via) });
        return;
      case 'NodeSkipped':
        this.skip(self, event.skipped);
        return;
      case 'RequestRefused':
        for (const { node } of event.skipped) this.skip(self, node);
        return;
      case 'CoordinationStarted':
        if (event.targets.some(({ node }) => node === self)) this.ask(self, self);
        return;
      case 'StorePhaseStarted':
        if (this.between(self, self) && !event.held.includes(self)) this.ask(self, self);
        return;
      case 'MessageSent':
        this.send(event, self);
        return;

      case 'RequestQueued':
        if (this.awaited(self).length === 0) this.begin(self, { is: 'waiting', from: undefined, because: 'queued' });
        for (const each of this.awaited(self)) this.update(each, each.contact.is, 'queued');
        return;
      case 'ReplicaAnswered':
        this.begin(event.replica, { is: 'answered', from: self, because: undefined });
        return;
      case 'ReplicaRefused':
      case 'ReadRefused':
      case 'RequestOutdated':
        this.begin(event.replica, { is: 'refused', from: self, because: rejectionOf(event) });
        return;
      case 'ReplicaTimedOut':
      case 'CoordinatorSilent': {
        const exchange = this.between(self, 'replica' in event ? event.replica : event.asked);
        if (exchange) this.update(exchange, exchange.contact.is === 'lost' ? 'lost' : 'late', exchange.contact.because);
        return;
      }
      default:
    }
  }

  private send({ id, to, type }: EventOf<'MessageSent'>, self: NodeId): void {
    const exchange = isRequestMessage(type) ? this.ask(self, to) : this.between(to, self);
    if (exchange === undefined) return;

    this.messages.set(id, exchange);
    if (isRequestMessage(type) || !isOpen(exchange)) return;

    const { is, because } = exchange.contact;
    exchange.hasResponded ||= !isInterim(type);
    if (because === undefined) this.update(exchange, is, delayOf(this.view, to, self));
  }

  private follow(event: EventOf<'MessageLost' | 'MessageDelivered' | 'MessageRetimed'>): void {
    const exchange = this.messages.get(event.id);
    if (exchange === undefined || !isOpen(exchange)) return;

    const { node, contact } = exchange;
    if (event.kind === 'MessageRetimed') this.update(exchange, contact.is, contact.because ?? 'delayed');
    else if (event.kind === 'MessageDelivered') {
      // It has restarted while the message was on its way.
      if (contact.because === 'down') this.update(exchange, contact.is, delayOf(this.view, event.from, node));
    } else if (event.to === node) this.update(exchange, 'lost', stopOf(this.view, node) ?? LOSS_CAUSES[event.because]);
    else this.update(exchange, 'lost', event.because === 'dead' ? undefined : LOSS_CAUSES[event.because]);
  }

  private stop(node: NodeId, is: 'lost' | 'waiting', because: Hindrance): void {
    for (const each of this.awaited(node)) this.update(each, is === 'lost' ? is : each.contact.is, because);
  }

  private awaited(node: NodeId): readonly Exchange[] {
    return [...this.exchanges.values()].filter((each) => each.node === node && isOpen(each) && !each.hasResponded);
  }

  private between(from: NodeId, node: NodeId): Exchange | undefined {
    return this.exchanges.get(`${from}>${node}`);
  }

  private ask(from: NodeId, node: NodeId): Exchange {
    return this.begin(node, {
      is: 'waiting',
      from,
      because: stopOf(this.view, node) ?? delayOf(this.view, from, node),
    });
  }

  private begin(node: NodeId, contact: Contact): Exchange {
    const exchange = { node, contact, hasResponded: false };
    this.messages.forEach((earlier, id) => {
      if (earlier.node === node && earlier.contact.from === contact.from) this.messages.delete(id);
    });
    this.update(exchange, contact.is, contact.because);
    return exchange;
  }

  private update(exchange: Exchange, is: Contact['is'], because: Hindrance | undefined): void {
    const { node, contact } = exchange;
    const id = `${contact.from}>${node}`;
    exchange.contact = { is, from: contact.from, because };

    this.exchanges.delete(id);
    this.exchanges.set(id, exchange);
    this.changed.push(node);
  }
}

const isOpen = ({ contact }: Exchange): boolean => contact.is === 'waiting' || contact.is === 'late';
