// Checks the statements about the steps of a request against the messages that nodes sent and received.
import type { NodeId } from '#base/ids.ts';
import type { ClientOperation, REQUEST_WORDINGS } from '#simulator/trace/story/statements/request-statements.ts';
import type { Quorum, StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { Message } from '#store/protocol/messages.ts';
import { digestOf } from '#store/protocol/value.ts';
import { hasSeen, idOf } from './client-history';
import { areEqual, areSame, type Checks, type Claims, idsIn, idsOf, type Moment } from './moment';

const REJECTIONS: Readonly<Record<string, Message['kind']>> = {
  'disk-full': 'RefuseWrite',
  'no-hint': 'RefuseHint',
  overloaded: 'RejectOverloaded',
  rebuilding: 'RefuseRead',
  'newer-ring': 'RefuseOutdated',
};

const commandOf = (m: Moment) =>
  m.commands('Request', 0).find(({ request }) => request.request === m.subject.request)?.request;

export function operationClaims({ client, op, key, value }: ClientOperation, m: Moment): Claims {
  const request = commandOf(m);
  return {
    isWhatTheClientSent: request?.op === op && request.key === key.name && request.client === client,
    hasItsValue: value?.digest === (request?.op === 'put' ? digestOf(request.value) : undefined),
  };
}

/** A ring change adds to what a strict quorum needs, so only a stable ring's quorum is compared. */
export function isQuorumRight({ name, needed, level, homeLevel }: Quorum, m: Moment): boolean {
  const { consistency, n, r, w } = m.settings;
  const { op, quorum } = m.attempt?.received ?? {};
  const asked = quorum?.[name === 'R' ? 'r' : 'w'];
  const isItsOwn =
    (name === 'R') === (op === 'get') && level === asked && homeLevel === quorum?.[name === 'R' ? 'pr' : 'pw'];
  const decisions = [
    ...m.ownEvents('CoordinationStarted'),
    ...m.ownEvents('RequestRefused'),
    ...m.ownEvents('RequestAnswered'),
    ...m.ownEvents('ReplicaAnswered'),
  ];
  if (!isItsOwn || !decisions.some((each) => each.needed === needed)) return false;

  if (asked !== undefined) return level === asked && (typeof asked !== 'number' || needed === asked);
  if (consistency === 'ap') return needed === Math.max(name === 'R' ? r : w, Number(homeLevel ?? 0));
  return consistency === 'ca' || needed > n / 2;
}

const requestsTo = (m: Moment, from: NodeId, to: NodeId) => [
  ...m.sent('ReplicatePut', from, to),
  ...m.sent('ReadReplica', from, to),
];

/** Whether the node has sent the request to `to`, or does so once its own write is durable. */
const turnsTo = (m: Moment, node: NodeId, to: NodeId): boolean =>
  to === node || requestsTo(m.with({ at: m.at + 1000 * m.settings.requestTimeoutMs }), node, to).length > 0;

/** Whether the coordinator counted the replica's response so, at this instant. */
const isCountedSo = (
  { node, replica, answered, needed }: { node: NodeId; replica: NodeId; answered: number; needed: number },
  m: Moment,
): boolean =>
  m
    .described('ReplicaAnswered')
    .some((each) => areEqual([each.node, each.replica, each.answered, each.needed], [node, replica, answered, needed]));

export const REQUEST_CHECKS: Checks<StatementOf<typeof REQUEST_WORDINGS>> = {
  'request-sent': (sent, m) => ({
    ...operationClaims(sent, m),
    reachesItsNode:
      sent.via === undefined ||
      sent.via === m.witness.clientInputs.find(({ request }) => request === m.subject.request)?.node,
    waitedAtAPausedNode: !sent.wasStalled || m.was(sent.via as NodeId, 'paused', m.operation?.sentAt ?? m.at),
  }),
  'write-interrupted': (write, m) => ({
    ...operationClaims(write, m),
    isAReload: m.events('LabOpened').some(({ session }) => session > 1),
    hasNoResponse: m.attempt?.end === undefined,
  }),
  'request-forwarded': ({ node, to, isNoReplica }, m) => ({
    isSent: m.sent('CoordinateWrite', node, to).length > 0,
    isNoReplica:
      !isNoReplica || [undefined, ...m.knowledge(node)].some((known) => !m.homeReplicas(known).includes(node)),
  }),
  'request-queued': ({ node, waitUs }, m) => ({
    hasLimitedCapacity: m.settings.serviceRate !== null,
    waitsThatLong: m.eventsOf(node, 'RequestQueued').some((queued) => queued.waitUs === waitUs),
  }),

  'write-replaces': ({ client, value, replaced, concurrent, seenIn, isOwn, isOutdated, areKept }, m) => {
    const { created, attempt } = m.version(value) ?? {};
    const earlier = m.operations.filter(
      ({ op, key, endedAt, attempts }) =>
        op === seenIn &&
        key === m.key &&
        endedAt <= m.at &&
        attempts.some(({ received }) => received?.client === client),
    );
    const areAmong = (ids: readonly unknown[]) => replaced.every(({ id }) => ids.includes(id));
    const keepsAll = m.settings.versioning === 'plain' && created?.replaced.length === 0;
    const states = created ? m.with({ at: created.at }).replica(created.node as NodeId) : [];
    return {
      saysWhetherTheyStay: states.some((set) => areKept === (keepsAll && areAmong(idsIn(set)))),
      isTheRequestsVersion: attempt === m.attempt && attempt?.received?.client === client,
      replacesThem: replaced.every((old) => {
        const dot = m.version(old)?.created.dot;
        return dot !== undefined && hasSeen(created?.context ?? [], dot);
      }),
      keepsTheConcurrent: concurrent.every((other) => {
        const dot = m.version(other)?.created.dot;
        return dot !== undefined && !hasSeen(created?.context ?? [], dot);
      }),
      wereAlreadyReplaced:
        !isOutdated ||
        replaced.every((old) => {
          const dot = m.version(old)?.created.dot;
          return m.versions.some((other) => dot && other.created !== created && hasSeen(other.created.context, dot));
        }),
      areTheNewestItSaw: replaced.every((old) => {
        const dot = m.version(old)?.created.dot;
        const seen = m.versions.filter(
          (other) => hasSeen(created?.context ?? [], other.created.dot) && !idsOf(replaced).includes(other.id),
        );
        return !seen.some((other) => dot && hasSeen(other.created.context, dot));
      }),
      hasSeenThem: earlier.some(({ attempts }) =>
        attempts.some(({ end }) => end?.kind === 'RequestAnswered' && areAmong(idsIn(end))),
      ),
      wroteIt: !isOwn || earlier.some(({ versions }) => areAmong(idsOf(versions))),
    };
  },
  'write-stored': ({ node, value, keeps, isUncertain, to, quorum }, m) => {
    const carries = (peer: NodeId) =>
      m
        .sent('ReplicatePut', node, peer)
        .some(({ message }) => isUncertain || idsIn(message.set).includes((keeps ?? value).id ?? ''));
    const timestampOf = (named: typeof keeps) => m.version(named)?.created.writtenMs ?? Number.NaN;
    return {
      isUncertainOnlyIfUntraced: !isUncertain || m.commands('Load', 0).some(({ plan }) => plan.trace !== 'all'),
      isTheRequestsVersion: m.version(value)?.attempt === m.attempt,
      isOnItsDisk: isUncertain || m.holds(node, keeps ?? value, m.version(value)?.created.at),
      isSent: to.every(carries),
      keepsALaterTimestamp: keeps === undefined || timestampOf(keeps) >= timestampOf(value),
      needsThatQuorum: isQuorumRight(quorum, m),
    };
  },
  'version-created': ({ node, version, clock, replaced }, m) => {
    const created = m.version(version)?.created;
    if (created === undefined) return { exists: false };

    const after = m.with({ at: created.at }).stored(node).map(idsIn);
    return {
      hasThatClock: areEqual(clock, created.clock),
      replacesThose: areSame(idsOf(replaced), created.replaced.map(idOf)),
      isItsCoordinator: created.node === node,
      clockCoversIt: hasSeen(clock, created.dot),
      replacedAreGone: after.some((ids) => replaced.every(({ id }) => !ids.includes(id ?? ''))),
    };
  },
  'write-acknowledged': ({ node, replica, answered, surplus, dc, needed }, m) => ({
    isCountedSo: isCountedSo({ node, replica, answered, needed }, m),
    isReceived: m.received('AcknowledgePut', replica, node).length > 0,
    isInThatDatacenter: dc === m.dcOf(replica),
    countsNoMoreThanArrived:
      m.settings.consistency === 'cp' || answered <= m.received('AcknowledgePut', undefined, node).length + 1,
    isRemote: surplus !== 'remote' || m.dcOf(replica) !== m.dcOf(m.attempt?.via ?? ''),
    isAFallback: surplus !== 'fallback' || m.sent('ReplicatePut', node, replica).some(({ message }) => message.hintFor),
  }),

  'read-sent': ({ node, to, key }, m) => ({
    isSent: to.every((peer) => m.sent('ReadReplica', node, peer).some(({ message }) => message.key === key.name)),
  }),
  'read-answered': ({ node, replica, versions, isHint, answered, needed, dc, waitsForAll }, m) => {
    const since = m.operation?.sentAt ?? 0;
    const responses = m.received('ReturnReplica', replica, node).map(({ message }) => idsIn(message.set));
    const isOwn = replica === node;
    const ids = versions && idsOf(versions);
    const holdsThem = versions?.length === 0 ? m.replica(node, since).includes(undefined) : undefined;
    return {
      isCountedSo: isCountedSo({ node, replica, answered, needed }, m),
      isInThatDatacenter: dc === m.dcOf(replica),
      waitsForAll: waitsForAll === (m.attempt?.received?.all === true),
      isReceived: isOwn || responses.length > 0,
      hasThoseVersions:
        ids === undefined ||
        (isOwn
          ? (holdsThem ?? ids.every((id) => m.holds(node, { id }, since)))
          : responses.some((each) => areSame(each, ids))),
      hasNoReplica: !isHint || m.replica(replica, since).includes(undefined),
    };
  },
  'newest-sent': ({ node, to, hasMajority, isAlsoLocal }, m) => {
    const isTarget = m
      .ownEvents('CoordinationStarted')
      .some(({ targets }) => targets.some((each) => each.node === node));
    const isHolder = m.ownEvents('StorePhaseStarted').at(-1)?.held.includes(node);
    const [newest] = idsIn(m.sent('ReplicatePut', node, to[0]).at(-1)?.message.set);
    const holders = m.nodes.filter((each) => m.holds(each, { id: newest }, m.operation?.sentAt));
    return {
      isSent: to.every((peer) => m.sent('ReplicatePut', node, peer).length > 0),
      namesItsOwnCopy: hasMajority || isAlsoLocal === (isTarget && !isHolder),
      waitsForAQuorum: hasMajority || m.ownEvents('StorePhaseStarted').some(({ held, needed }) => held.length < needed),
      aMajorityHasIt: !hasMajority || holders.length > m.settings.n / 2,
    };
  },

  'node-skipped': ({ node, skipped, fallbacks }, m) => ({
    skipsThose: areSame(
      skipped,
      m.described('NodeSkipped').map((each) => each.skipped),
    ),
    usesThose: areSame(
      fallbacks,
      m.described('NodeSkipped').flatMap(({ standIn }) => standIn ?? []),
    ),
    isItsBelief: skipped.every((peer) => m.believes(node, peer, 'suspected', 'down')),
    fallbacksAreNotHome: m.knowledge(node).some((known) => !fallbacks.some((id) => m.homeReplicas(known).includes(id))),
  }),
  'timed-out': ({ node, silent, owners, wereUnreachable, afterUs, fallbacks, next }, m) => {
    const isSilent = (peer: NodeId) => {
      const isUnanswered = (asked: readonly { at: number }[], responses: readonly { at: number }[]) =>
        asked.some(({ at }) => at <= m.at - afterUs && !responses.some((each) => at < each.at && each.at < m.at));
      return (
        peer === node ||
        isUnanswered(m.sent('ReplicatePut', node, peer), m.received('AcknowledgePut', peer, node)) ||
        isUnanswered(m.sent('ReadReplica', node, peer), m.received('ReturnReplica', peer, node))
      );
    };
    return {
      waitedThatLong: m.described('ReplicaTimedOut').at(-1)?.afterUs === afterUs,
      areThoseNodes: areSame(
        silent,
        m.described('ReplicaTimedOut').map(({ replica }) => replica),
      ),
      areThoseFallbacks: areSame(
        fallbacks,
        m.described('ReplicaTimedOut').flatMap(({ replacement }) => replacement ?? []),
      ),
      stoodInForThose:
        !['write-done', 'hint'].includes(next) ||
        owners.every(
          (owner, i) =>
            m.sent('ReplicatePut', node, silent[i]).some(({ message }) => message.hintFor === owner) ||
            silent[i] === node,
        ),
      hasAFallbackIfItSaysSo: fallbacks.length > 0 === ['read', 'earlier-write', 'write-done', 'hint'].includes(next),
      isOfThatOperation: !fallbacks.length || (next === 'read') === (m.operation?.op === 'get'),
      faultIsOver:
        !wereUnreachable ||
        silent.every(
          (peer) => m.isGone(peer) || (m.is(peer, 'up') && (!m.endsCut(node, peer) || m.commands('Cut').length > 0)),
        ),
      haveBeenSilentThatLong: silent.every(isSilent),
      wereUnreachable:
        !wereUnreachable ||
        silent.every(
          (peer) => m.wasObstructed(node, peer, m.operation?.sentAt) || m.wasCut(peer, node, m.operation?.sentAt),
        ),
      turnsToTheFallbacks: fallbacks.every((peer) => turnsTo(m, node, peer)),
      isThatMode: (next !== 'cp' && next !== 'ca') || m.settings.consistency === next,
      handoffIsOff: next !== 'no-handoff' || !m.settings.hintedHandoff,
      hasItsResult: (next !== 'read-done' && next !== 'write-done') || m.operation?.outcome === 'ok',
    };
  },
  'coordinator-silent': ({ node, asked, hasAccepted, afterUs, next }, m) => ({
    waitedThatLong: m.described('CoordinatorSilent').some((each) => each.afterUs === afterUs && each.next === next),
    wasAskedThatLongAgo: m.sent('CoordinateWrite', node, asked).some(({ at }) => at <= m.at - afterUs),
    acceptanceIsRight: m.received('AcceptWrite', asked, node).length > 0 === hasAccepted,
    turnsToTheNext: next === undefined || next === node || m.sent('CoordinateWrite', node, next).length > 0,
  }),
  'replica-rejected': ({ node, replica, because, next }, m) => ({
    isThatReplica: m.subject.events?.some(
      (event) =>
        'replica' in event &&
        event.replica === replica &&
        ('replacement' in event ? event.replacement : undefined) === next,
    ),
    isReceived:
      replica === node ||
      [REJECTIONS[because] as Message['kind'], 'ReportWrite' as const].some(
        (kind) => m.received(kind, replica, node).length > 0,
      ),
    diskIsFull: because !== 'disk-full' || m.knowledge(replica, m.operation?.sentAt).some(({ isFull }) => isFull),
    isRebuilding:
      because !== 'rebuilding' || m.knowledge(replica, m.operation?.sentAt).some(({ isRebuilding }) => isRebuilding),
  }),
  'message-lost': ({ from, to, type, because, isLastWriteWins }, m) => {
    const since = m.operation?.sentAt ?? 0;
    const hasCause = {
      cut: (peer: NodeId) => m.wasCut(from, peer, since),
      dead: (peer: NodeId) => m.is(peer, 'down'),
      restarted: (peer: NodeId) => m.was(peer, 'down', since) && (m.is(peer, 'up') || m.is(peer, 'paused')),
      loss: (peer: NodeId) => m.wasLossy(from, peer, since),
    };
    const stores = () => m.operation?.versions.some((version) => m.hasSeen(from, version, since));
    return {
      isThatMessage: to.every((peer) =>
        m.described('MessageLost').some((lost) => areEqual([lost.from, lost.to, lost.type], [from, peer, type])),
      ),
      isThatLoss: m.described('MessageLost').at(-1)?.because === (because === 'restarted' ? 'dead' : because),
      isTheRule: isLastWriteWins === (m.settings.conflicts === 'last-write-wins'),
      wasSent: to.every((peer) => m.sent(type, from, peer).length > 0),
      hasThatCause: to.every(hasCause[because]),
      hasStoredTheWrite:
        type !== 'AcknowledgePut' || isLastWriteWins || m.operation?.versions.length === 0 || stores() === true,
    };
  },
};
