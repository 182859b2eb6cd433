// The steps by which the requests projection follows a request's exchanges with its replicas. The causes come from the
// request's own messages. For a node that was skipped or is silent, they come from its state at that moment.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../events/event';
import { delayOf, skippedContact, stopOf } from '../facts/hindrances';
import { rejectionOf } from '../facts/rejection';
import type { Contact, Exchange, FactView, Hindrance } from '../views/views';

type Exchanges = readonly Exchange[];

const LOSS_CAUSES = { dead: 'down', cut: 'cut', loss: 'lossy-link', hand: 'dropped' } as const;
const NO_MESSAGES: Exchange['messages'] = [];

/** Whether the message asks a node to serve a client's request. */
export const isRequestMessage = (type: string): boolean =>
  type === 'ReadReplica' || type === 'ReplicatePut' || type === 'CoordinateWrite';

/** Messages that only say that the work goes on. */
const isInterim = (type: string): boolean => type === 'AcceptWrite' || type === 'ExtendTimeout';

/** Returns undefined if the request has not come near the node. */
export const contactWith = (exchanges: Exchanges | undefined, node: NodeId): Contact | undefined =>
  exchanges?.findLast((each) => each.node === node)?.contact;

/** Applies an event of the request. Returns the same list if nothing changes. `view` must include the event's faults. */
export function afterRequestEvent(exchanges: Exchanges, event: LabEvent, view: FactView): Exchanges {
  const { at } = event;
  const self = event.node as NodeId;

  switch (event.kind) {
    case 'RequestStalled':
      return begin(exchanges, event.via, { is: 'waiting', from: undefined, because: stopOf(view, event.via) }, at);
    case 'NodeSkipped':
      return skip(exchanges, view, self, event.skipped, at);
    case 'RequestRefused':
      return event.skipped.reduce((list, { node }) => skip(list, view, self, node, at), exchanges);
    case 'CoordinationStarted':
      return event.targets.some(({ node }) => node === self) ? askItself(exchanges, view, self, at) : exchanges;
    case 'StorePhaseStarted':
      return between(exchanges, self, self) && !event.held.includes(self)
        ? askItself(exchanges, view, self, at)
        : exchanges;
    case 'MessageSent':
      return afterSending(exchanges, event, view);

    case 'RequestQueued': {
      const awaited = awaitedAt(exchanges, self);
      if (awaited.length === 0)
        return begin(exchanges, self, { is: 'waiting', from: undefined, because: 'queued' }, at);
      return awaited.reduce((list, each) => update(list, each, each.contact.is, 'queued', at), exchanges);
    }
    case 'ReplicaAnswered':
      return begin(exchanges, event.replica, { is: 'answered', from: self, because: undefined }, at);
    case 'ReplicaRefused':
    case 'ReadRefused':
    case 'RequestOutdated':
      return begin(exchanges, event.replica, { is: 'refused', from: self, because: rejectionOf(event) }, at);
    case 'ReplicaTimedOut':
    case 'CoordinatorSilent': {
      const exchange = between(exchanges, self, 'replica' in event ? event.replica : event.asked);
      if (exchange === undefined) return exchanges;

      const { is, because } = exchange.contact;
      return update(exchanges, exchange, is === 'lost' ? is : 'late', because, at);
    }
    default:
      return exchanges;
  }
}

const skip = (exchanges: Exchanges, view: FactView, from: NodeId, node: NodeId, at: LabTime): Exchanges =>
  begin(exchanges, node, skippedContact(view, from, node), at);

const askItself = (exchanges: Exchanges, view: FactView, node: NodeId, at: LabTime): Exchanges =>
  begin(exchanges, node, waitingContact(view, node, node), at);

function afterSending(exchanges: Exchanges, event: EventOf<'MessageSent'>, view: FactView): Exchanges {
  const { id, to, type, at } = event;
  const self = event.node as NodeId;
  if (isRequestMessage(type)) return begin(exchanges, to, waitingContact(view, self, to), at, [id]);

  const asked = between(exchanges, to, self);
  if (asked === undefined || !isOpen(asked.contact)) return exchanges;

  const { is, because } = asked.contact;
  const exchange: Exchange = {
    node: self,
    contact: asked.contact,
    at: asked.at,
    hasResponded: asked.hasResponded || !isInterim(type),
    messages: [...asked.messages, id],
  };
  if (because === undefined) return update(exchanges, exchange, is, delayOf(view, to, self), at);
  return exchanges.with(exchanges.indexOf(asked), exchange);
}

/** Applies the delivery, loss or delay of one of the request's messages. */
export function afterMessageEvent(
  exchanges: Exchanges,
  event: EventOf<'MessageLost' | 'MessageDelivered' | 'MessageRetimed'>,
  view: FactView,
): Exchanges {
  // A delivery is by far the most frequent event, and matters only if the node was down.
  if (event.kind === 'MessageDelivered' && !exchanges.some(isWithDownNode)) return exchanges;

  const exchange = exchanges.find(({ messages }) => messages.includes(event.id));
  if (exchange === undefined) return exchanges;

  const { node, contact } = exchange;
  const set = (is: Contact['is'], because: Hindrance | undefined) => update(exchanges, exchange, is, because, event.at);
  if (event.kind === 'MessageRetimed') return set(contact.is, contact.because ?? 'delayed');

  // If the node was down, it has restarted while the message was on its way.
  if (event.kind === 'MessageDelivered')
    return isWithDownNode(exchange) ? set(contact.is, delayOf(view, event.from, node)) : exchanges;

  if (event.to === node) return set('lost', stopOf(view, node) ?? LOSS_CAUSES[event.because]);
  return set('lost', event.because === 'dead' ? undefined : LOSS_CAUSES[event.because]);
}

/** Applies the crash or pause of a node that may still owe the request a response. */
export function afterStop(
  exchanges: Exchanges,
  { kind, subject, at }: EventOf<'NodeKilled' | 'NodeCrashed' | 'NodePaused'>,
): Exchanges {
  return awaitedAt(exchanges, subject).reduce(
    (list, each) =>
      kind === 'NodePaused'
        ? update(list, each, each.contact.is, 'paused', at)
        : update(list, each, 'lost', 'down', at),
    exchanges,
  );
}

const isWithDownNode = ({ contact }: Exchange): boolean => contact.because === 'down';

const isOpen = ({ is }: Contact): boolean => is === 'waiting' || is === 'late';

const awaitedAt = (exchanges: Exchanges, node: NodeId): Exchanges =>
  exchanges.filter((each) => each.node === node && isOpen(each.contact) && !each.hasResponded);

const isBetween = (exchange: Exchange, from: NodeId | undefined, node: NodeId): boolean =>
  exchange.node === node && exchange.contact.from === from;

const between = (exchanges: Exchanges, from: NodeId | undefined, node: NodeId): Exchange | undefined =>
  exchanges.find((each) => isBetween(each, from, node));

const waitingContact = (view: FactView, from: NodeId, node: NodeId): Contact => ({
  is: 'waiting',
  from,
  because: stopOf(view, node) ?? delayOf(view, from, node),
});

const begin = (exchanges: Exchanges, node: NodeId, contact: Contact, at: LabTime, messages = NO_MESSAGES): Exchanges =>
  withLatest(exchanges, { node, contact, at, hasResponded: false, messages });

function update(
  exchanges: Exchanges,
  exchange: Exchange,
  is: Contact['is'],
  because: Hindrance | undefined,
  at: LabTime,
): Exchanges {
  const { node, hasResponded } = exchange;
  const contact = { is, from: exchange.contact.from, because };
  const messages = isOpen(contact) ? exchange.messages : NO_MESSAGES;
  return withLatest(exchanges, { node, contact, at, hasResponded, messages });
}

/** Replaces any earlier exchange of the same two nodes. Most messages of a request pass here, so it is a plain loop. */
function withLatest(exchanges: Exchanges, latest: Exchange): Exchanges {
  const list: Exchange[] = [];
  for (const each of exchanges) if (!isBetween(each, latest.contact.from, latest.node)) list.push(each);
  list.push(latest);
  return list;
}
