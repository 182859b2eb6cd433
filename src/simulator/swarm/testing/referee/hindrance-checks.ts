// Checks what is said to have hindered a request at a node, against the faults and the request's own messages.
import type { NodeId } from '#base/ids.ts';
import type { OneWayCut, Row } from '#simulator/trace/why/answer.ts';
import type { Claims, Moment } from './moment';
import { bothWays, entryOf, isReliable, REQUESTS, rejectionTimes, startOf } from './why-row-checks';

type Contact = NonNullable<Row['contact']>;
type Hindrance = NonNullable<Contact['because']>;

/** The nodes that sent the request on, or would have. */
export const sendersOf = (m: Moment) =>
  [entryOf(m), ...m.ownEvents('RequestForwarded').map(({ to }) => to)] as readonly NodeId[];

/** The moments at which `from` left the node out. A rejection does not list the fallbacks, or a primary. */
function skipsOf(node: NodeId, from: NodeId, m: Moment): readonly Moment[] {
  const rejections = [
    ...m.ownEvents('RequestRefused'),
    ...m.ownEvents('RequestAnswered').filter(({ reasonData }) => reasonData?.code === 'unavailable-primary'),
  ];
  return [...m.ownEvents('NodeSkipped').filter(({ skipped }) => skipped === node), ...rejections]
    .filter((event) => event.node === from)
    .map(({ at }) => m.with({ at }))
    .filter((then) => then.believes(from, node, 'suspected', 'down'));
}

/** The messages between the two, from the last time that `from` asked the node. */
function exchangeOf(node: NodeId, from: NodeId, m: Moment) {
  const isRequest = (type: string) => REQUESTS.some((kind) => kind === type);
  const sent = m
    .ownEvents('MessageSent')
    .filter((each) =>
      isRequest(each.type) ? each.node === from && each.to === node : each.node === node && each.to === from,
    );
  const last = sent.findLastIndex(({ type }) => isRequest(type));
  return last < 0 ? [] : sent.slice(last);
}

function lossesOf(node: NodeId, from: NodeId, m: Moment): readonly string[] {
  const ids = exchangeOf(node, from, m).map(({ id }) => id);
  return m.events('MessageLost', startOf(m)).flatMap(({ id, because }) => (ids.includes(id) ? because : []));
}

/** The slowest that the node's disk was during the request. */
function diskMsOf(node: NodeId, m: Moment): number {
  const ofNode = (moment: Moment, since: number) =>
    moment.commands('SetDisk', since).filter((set) => set.node === node);
  const before = ofNode(m.with({ at: startOf(m) - 1 }), 0).at(-1)?.latency ?? m.settings.disk;
  return Math.max(before.maxMs, ...ofNode(m, startOf(m)).map(({ latency }) => latency.maxMs));
}

/** Whether the node was running and no link with `from` was cut, at some point of the instant. */
const wasReachable = (node: NodeId, from: NodeId, m: Moment): boolean =>
  m.is(node, 'up') && (!(m.endsCut(from, node) || m.endsCut(node, from)) || m.commands('Cut').length > 0);

function hadSlowLink(node: NodeId, from: NodeId, m: Moment): boolean {
  const slowestMs = (then: Moment) => Math.max(...bothWays(node, from, then).map(({ latency }) => latency.maxMs));
  const timeoutMs = m.settings.replicaTimeoutMs;

  const isSkipped = skipsOf(node, from, m).some(
    (then) =>
      wasReachable(node, from, then) &&
      2 * slowestMs(then) >= timeoutMs &&
      (bothWays(node, from, then).every(({ loss }) => loss === 0) || then.commands('SetLink').length > 0),
  );
  const isTooFar = exchangeOf(node, from, m).some(
    ({ at }) => 2 * slowestMs(m.with({ at })) + 3 * diskMsOf(node, m) >= timeoutMs,
  );
  return isSkipped || (isTooFar && lossesOf(node, from, m).length === 0);
}

export function wasHindered(node: NodeId, from: NodeId, because: Hindrance, m: Moment): boolean {
  const skips = () => skipsOf(node, from, m);
  const losses = () => lossesOf(node, from, m);

  switch (because) {
    case 'down':
    case 'paused':
      return m.was(node, because, startOf(m));
    case 'cut':
      return (
        m.was(node, 'up', startOf(m)) &&
        (losses().includes('cut') || skips().some((then) => then.wasCut(from, node) || then.wasCut(node, from)))
      );
    case 'suspected':
      return skips().some(
        (then) =>
          wasReachable(node, from, then) &&
          (bothWays(node, from, then).every((link) => isReliable(link, m)) || then.commands('SetLink').length > 0),
      );
    case 'dropped':
      return losses().includes('hand');
    case 'lossy-link':
      return (
        losses().includes('loss') ||
        skips().some(
          (then) => wasReachable(node, from, then) && bothWays(node, from, then).some(({ loss }) => loss > 0),
        )
      );
    case 'slow-link':
      return hadSlowLink(node, from, m);
    case 'slow-disk':
      return diskMsOf(node, m) > 1 && wasAsked(node, from, m) && losses().length === 0;
    case 'delayed':
      return m
        .events('MessageRetimed', startOf(m))
        .some(({ id }) => exchangeOf(node, from, m).some((sent) => sent.id === id));
    case 'queued':
      return m.ownEvents('RequestQueued').some((event) => event.node === node);
    default:
      return rejectionTimes(node, because, m).length > 0;
  }
}

const wasAsked = (node: NodeId, from: NodeId, m: Moment): boolean =>
  node === from || exchangeOf(node, from, m).length > 0;

/** Whether the node was asked, and neither stopped nor lost a message. */
export const wasOnlySilent = (node: NodeId, from: NodeId, m: Moment): boolean =>
  wasAsked(node, from, m) && lossesOf(node, from, m).length === 0 && m.was(node, 'up', startOf(m));

function endedSo(node: NodeId, from: NodeId, is: Contact['is'], m: Moment): boolean {
  const isOfPair = (event: { node: string; replica?: NodeId; asked?: NodeId }) =>
    event.node === from && (event.replica ?? event.asked) === node;
  const before = m.with({ at: m.at - 1 });
  const isUnderWay = () => lossesOf(node, from, before).length === 0 || exchangeOf(node, from, m)[0]?.at === m.at;

  const endings = {
    'not-asked': () => exchangeOf(node, from, before).length === 0 || skipsOf(node, from, m).length > 0,
    waiting: isUnderWay,
    lost: () => lossesOf(node, from, m).length > 0 || m.was(node, 'down', startOf(m)),
    refused: () =>
      [...m.ownEvents('ReplicaRefused'), ...m.ownEvents('ReadRefused'), ...m.ownEvents('RequestOutdated')].some(
        isOfPair,
      ),
    late: () => isUnderWay() && [...m.ownEvents('ReplicaTimedOut'), ...m.ownEvents('CoordinatorSilent')].some(isOfPair),
    answered: () => m.ownEvents('ReplicaAnswered').some(isOfPair),
  };
  return endings[is]();
}

/** Whether, during the request, only this direction of the link between the two was cut. */
export function wasCutOneWay(node: NodeId, sender: NodeId, direction: OneWayCut['direction'], m: Moment): boolean {
  const [from, to] = direction === 'in' ? [sender, node] : [node, sender];
  const since = startOf(m);
  return m.wasCut(from, to, since) && !m.with({ at: Math.max(since, m.at - 1) }).wasCut(to, from, since + 1);
}

/** The answer for a key has no request, and its rows have a contact only for a node that blocks a purge. */
export function contactClaims({ node, contact, oneWayCut }: Row, m: Moment): Claims {
  if (contact === undefined) return {};

  const { is, from = node, because } = contact;
  if (m.subject.request !== undefined)
    return {
      [`contact: ${is}`]: endedSo(node, from, is, m),
      [`hindered: ${because}`]: because === undefined || wasHindered(node, from, because, m),
      isCutOneWay: oneWayCut === undefined || wasCutOneWay(node, from, oneWayCut.direction, m),
      seesTheSenderUp:
        !oneWayCut || m.believes(node, from, ...(oneWayCut.seesSenderUp ? ['up'] : ['suspected', 'down'])),
    };

  const isCut = because === 'cut' && (m.wasCut(from, node) || m.wasCut(node, from));
  return { [`hindered: ${because}`]: because === 'down' || because === 'paused' ? m.is(node, because) : isCut };
}
