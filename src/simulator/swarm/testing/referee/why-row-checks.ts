// Checks each row of an answer to "why?": the node's role, its reply and every clause.
import { defaultLink } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import type { LinkSettings } from '#simulator/cluster/wire/link.ts';
import type { Rejection } from '#simulator/trace/views/views.ts';
import type { Clause, MissReason, NodeChange, PeerChange, Row } from '#simulator/trace/why/answer.ts';
import { hasSeen, idOf, type Version } from './client-history';
import { areSame, type Claims, idsIn, idsOf, type Moment, ofAll } from './moment';

/** A row leaves out earlier clauses only when it has this many. */
const MAX_CLAUSES = 8;
const HINT_ENDS = {
  delivered: 'HintDeleted',
  expired: 'HintExpired',
  lost: 'HintLost',
  rejected: 'HintRefused',
} as const;
export const REQUESTS = ['ReadReplica', 'ReplicatePut', 'CoordinateWrite'] as const;

/** When the attempt was first sent. For a key, the moment of the answer. */
export function startOf(m: Moment): number {
  const kinds = ['RequestStalled', 'ClientFailedOver', 'RequestReceived'] as const;
  return Math.min(m.at, ...kinds.flatMap((kind) => m.ownEvents(kind).map(({ at }) => at)));
}

export const entryOf = (m: Moment) =>
  m.ownEvents('RequestStalled')[0]?.via ?? m.attempt?.received?.via ?? m.attempt?.via;

/** Returns the losses of the copies that the write sent to a node. */
function lossesOf(m: Moment, to: NodeId) {
  const sent = m.ownEvents('MessageSent').filter(({ type }) => type === 'ReplicatePut');
  return m
    .events('MessageLost', sent[0]?.at ?? m.at)
    .filter((loss) => loss.to === to && sent.some(({ id }) => id === loss.id));
}

/** Returns the times at which the request's coordinator learned that the node had rejected it for this reason. */
export function rejectionTimes(node: NodeId, because: Rejection, m: Moment): readonly number[] {
  const refused = (cause: string) => m.ownEvents('ReplicaRefused').filter((each) => each.because === cause);
  const rejections = {
    'hint-limit': refused('no-hint'),
    overloaded: refused('overloaded'),
    'disk-full': refused('disk-full'),
    rebuilding: m.ownEvents('ReadRefused'),
    'newer-ring': m.ownEvents('RequestOutdated'),
  }[because];
  return rejections.flatMap(({ replica, at }) => (replica === node ? at : []));
}

export function wasMissed(node: NodeId, write: Version, because: MissReason, end: Moment): boolean {
  const m = end.with({ request: write.attempt.id });
  const then = m.with({ at: write.created.at });
  const from = write.created.node as NodeId;
  const losses = lossesOf(m, node).map((loss) => loss.because);
  const wasLeftOut = m.ownEvents('CoordinationStarted').some(({ preference }) => !preference.includes(node));
  const homes = () => [then, then.with({ at: then.at - 1 })].map((each) => each.homeReplicas());

  const reasons: Readonly<Partial<Record<MissReason, () => boolean>>> = {
    down: () => then.is(node, 'down') || losses.includes('dead'),
    cut: () => then.wasCut(from, node) || losses.includes('cut'),
    paused: () => then.is(node, 'paused'),
    dropped: () => losses.includes('loss') || losses.includes('hand'),
    skipped: () => m.ownEvents('NodeSkipped').some(({ skipped }) => skipped === node) && then.is(node, 'up'),
    'not-replica': () => wasLeftOut && homes().some((home) => !home.includes(node)),
    'old-ring': () => wasLeftOut && homes().some((home) => home.includes(node)),
    unsent: () =>
      m.with({ at: m.at - 1 }).sent('ReplicatePut', undefined, node).length === 0 ||
      m.events('NodeCrashed', write.created.at).length > 0,
    stopped: () => m.was(node, 'down', write.created.at) || m.events('LabOpened', write.created.at).length > 0,
    'in-flight': () => m.sent('ReplicatePut', undefined, node).length > losses.length,
  };

  // If a commit fails, what the node did just before its crash never happened.
  const hasCrashed = m.events('NodeCrashed', write.created.at).some(({ subject }) => subject === node);
  const acknowledgements = m.with({ at: m.at - 1 }).sent('AcknowledgePut', node);
  const isUndone =
    hasCrashed && !m.ownEvents('MessageSent').some((sent) => sent.node === node && sent.type === 'AcknowledgePut');
  const isTheReason = reasons[because]?.() ?? rejectionTimes(node, because as Rejection, m).length > 0;
  return (acknowledgements.length === 0 || isUndone) && isTheReason;
}

function hasChanged(node: NodeId, what: NodeChange, m: Moment): boolean {
  const isCommanded = (kind: 'Wipe' | 'ImportDisk' | 'FlipBit' | 'ResumeNode') =>
    m.commands(kind).some((each) => each.node === node);
  const isReported = (kind: 'TombstoneReaped' | 'ClockTruncated' | 'RecordUnreadable') =>
    m.eventsOf(node, kind).some(({ key }) => key === m.key);
  const hasBooted = m.witness.boots.some((boot) => boot.node === node && boot.at === m.at);

  const changes: Readonly<Record<NodeChange, () => boolean>> = {
    wiped: () => isCommanded('Wipe'),
    imported: () => isCommanded('ImportDisk'),
    replaced: () => m.eventsOf(node, 'DiskPutAside').length > 0,
    flipped: () => isCommanded('FlipBit'),
    unreadable: () => isReported('RecordUnreadable'),
    'not-recovered': () => hasBooted && m.replica(node).includes(undefined),
    purged: () => isReported('TombstoneReaped') && m.replica(node).includes(undefined),
    'handed-off': () => m.eventsOf(node, 'KeyHandedOff').some(({ key, hintFor }) => key === m.key && !hintFor),
    truncated: () => isReported('ClockTruncated'),
    restarted: () => hasBooted,
    resumed: () => isCommanded('ResumeNode'),
  };
  return changes[what]();
}

/** A lasting state must still hold at `until`. */
function hasPeerChanged(node: NodeId, peer: NodeId, what: PeerChange, m: Moment, until: number): boolean {
  const isCutSince = (from: NodeId, to: NodeId) =>
    m.events('LinkCut').some((cut) => cut.from === from && cut.to === to) && m.with({ at: until }).wasCut(from, to);
  // Two directions that were cut together are named together, unless one of them was healed alone.
  const healsOf = (from: NodeId, to: NodeId) =>
    m.truth.events.flatMap((event) =>
      event.kind === 'LinkHealed' && event.from === from && event.to === to ? event.at : [],
    );
  const isCutAlike = (from: NodeId, to: NodeId) =>
    isCutSince(from, to) && `${healsOf(from, to)}` === `${healsOf(to, from)}`;
  const isBelievedSince = (status: string) =>
    m.witness.belief(peer, node).changeTimes.includes(m.at) && m.believes(peer, node, status);
  const isBetween = ({ from, to }: { from: NodeId; to: NodeId }) => areSame([from, to], [node, peer]);

  const changes: Readonly<Record<PeerChange, () => boolean>> = {
    cut: () => isCutSince(peer, node) && isCutSince(node, peer),
    'cut-in': () => isCutSince(peer, node) && !isCutAlike(node, peer),
    'cut-out': () => isCutSince(node, peer) && !isCutAlike(peer, node),
    healed: () => m.commands('Heal').some(({ links }) => links.some(isBetween)),
    dropped: () => m.events('MessageLost').some((loss) => isBetween(loss) && ['loss', 'hand'].includes(loss.because)),
    'ack-lost': () =>
      m
        .events('MessageLost')
        .some(
          ({ from, to, type, because }) =>
            from === node && to === peer && type === 'AcknowledgePut' && because === 'dead',
        ),
    delayed: () => m.events('MessageRetimed').some(isBetween),
    unanswered: () =>
      m.ownEvents('CoordinatorSilent').some((each) => each.at === m.at && each.node === peer && each.asked === node),
    suspected: () => isBelievedSince('suspected'),
    'marked-down': () => isBelievedSince('down'),
  };
  return changes[what]();
}

/** The coordinators that skip a node in this instant. */
const decidersAt = (m: Moment): readonly NodeId[] =>
  [...m.ownEvents('NodeSkipped'), ...m.ownEvents('RequestRefused')].flatMap(({ at, node }) =>
    at === m.at ? (node as NodeId) : [],
  );

const linkStates = (from: NodeId, to: NodeId, m: Moment): readonly LinkSettings[] =>
  (m.witness.links.get(`${from}>${to}`)?.during(m.at) ?? [undefined]).map(
    (link) => link ?? defaultLink(m.settings, m.dcOf(from), m.dcOf(to)),
  );

export const bothWays = (a: NodeId, b: NodeId, m: Moment) => [...linkStates(a, b, m), ...linkStates(b, a, m)];

export const isReliable = ({ loss, latency }: LinkSettings, m: Moment): boolean =>
  loss === 0 && latency.maxMs < m.settings.replicaTimeoutMs / 2;

function tookPartInPhase(node: NodeId, what: Extract<Clause, { kind: 'phase' }>['what'], end: Moment): boolean {
  const responses = end.ownEvents('ReplicaAnswered').filter(({ replica }) => replica === node);
  const hasRead = responses.some(({ found }) => found !== undefined);
  if (end.operation?.op !== 'get') return hasRead && what === 'version-read';

  const wasNeeded = end.ownEvents('StorePhaseStarted').some(({ held }) => !held.includes(node));
  return (
    hasRead &&
    wasNeeded &&
    what === (responses.some(({ found }) => found === undefined) ? 'written-back' : 'not-written-back')
  );
}

function isLeaving(node: NodeId, { delay }: Extract<Clause, { kind: 'leaving' }>, m: Moment): boolean {
  const { down = [], paused = [], cut = [] } = delay ?? {};
  return (
    (m.commands('RemoveNode', 0).some((each) => each.node === node) ||
      m.commands('AddNode', 0).some(({ replaces }) => replaces === node)) &&
    down.every((each) => m.is(each, 'down')) &&
    paused.every((each) => m.is(each, 'paused')) &&
    cut.every(([a, b]) => m.wasCut(a, b) || m.wasCut(b, a))
  );
}

function blocksPurge(node: NodeId, m: Moment): boolean {
  const [leader = node] = m.homeReplicas();
  const isDue = m.versions.some(
    ({ created }) => !created.value && created.at + 1000 * m.settings.tombstoneGraceMs < m.at,
  );
  return isDue && m.settings.tombstoneReap === 'confirmed' && (m.wasObstructed(leader, node) || m.wasCut(node, leader));
}

function wasStored(
  node: NodeId,
  { versions, gained, by, source }: Extract<Clause, { kind: 'stored' }>,
  m: Moment,
): boolean {
  const isOfKey = ({ key }: { key: string }) => key === m.key;
  const ids = idsOf(versions);
  const states = m.replica(node).map(idsIn);
  const nameOf = (cause: string) => (cause === 'read-repair' && m.settings.consistency === 'cp' ? 'write-back' : cause);

  return (
    (source === undefined ||
      m.received('SendRange', source, node).some(({ message }) => message.records.some(isOfKey))) &&
    states.some((state) => areSame(state, ids)) &&
    (by === 'recovered' ? [[]] : states).some((before: readonly unknown[]) =>
      areSame(
        idsOf(gained),
        ids.filter((id) => !before.includes(id)),
      ),
    ) &&
    m
      .eventsOf(node, 'VersionStored')
      .some((each) => isOfKey(each) && nameOf(each.cause) === by && areSame(idsIn(each), ids))
  );
}

function isInState(node: NodeId, what: Extract<Clause, { kind: 'state' }>['what'], m: Moment, until: number): boolean {
  if (what === 'full') return m.eventsOf(node, 'DiskFull').length > 0;
  if (what === 'rebuilding') return m.eventsOf(node, 'CopiesForgotten').length > 0;
  if (what === 'old-ring')
    return m
      .ownEvents('CoordinationStarted')
      .some((start) => start.node === node && start.at === m.at && !areSame(start.preference, m.homeReplicas()));
  if (what === 'reachable') {
    const works = (from: NodeId, to: NodeId) =>
      (!m.endsCut(from, to) || m.commands('Cut').length > 0) &&
      linkStates(from, to, m).some((link) => isReliable(link, m));
    return m.is(node, 'up') && decidersAt(m).some((by) => works(by, node) && works(node, by));
  }

  const states = m.witness.state(node);
  const hasBegun =
    states.changeTimes.includes(m.at) || m.events('LabOpened').length + m.eventsOf(node, 'NodeCrashed').length > 0;
  return hasBegun && m.is(node, what) && m.with({ at: until }).is(node, what);
}

function hasRingChanged(node: NodeId, { what, other }: Extract<Clause, { kind: 'ring' }>, m: Moment): boolean {
  const [before = [], after = []] = [m.with({ at: m.at - 1 }), m].map((each) => each.newestRing.configuration.changes);
  return after.slice(m.at === 0 ? 0 : before.length).some((change) => {
    const joined = change.kind === 'remove' ? undefined : change.member.id;
    const removed = change.kind === 'add' ? undefined : change.node;
    return what === 'joined' ? joined === node && removed === other : removed === node && joined === other;
  });
}

/** Whether the node's replica changed to the winner, from versions with lower timestamps that it had not seen. */
function wasOutranked(node: NodeId, { versions, winner }: Extract<Clause, { kind: 'discarded' }>, m: Moment): boolean {
  const states = m.replica(node).map(idsIn);
  const won = m.version(winner)?.created;
  return versions.every((version) => {
    const lost = m.version(version)?.created;
    const isLower = won !== undefined && lost !== undefined && lost.writtenMs <= won.writtenMs;
    const hasChanged = states.some((ids, i) => areSame(ids, [version.id]) && areSame(states[i + 1] ?? [], [winner.id]));
    return isLower && hasChanged && !hasSeen(won.context, lost.dot);
  });
}

/** A fault lasts until the request begins, unless a later clause of its row ends it. */
function lastsUntil(fault: Clause, { clauses }: Row, end: Moment): number {
  const ending =
    fault.kind === 'peer' ? 'healed' : 'what' in fault && fault.what === 'paused' ? 'resumed' : 'restarted';
  const recovery = clauses.find(
    (each) =>
      each.at > fault.at &&
      'what' in each &&
      (each.what === ending || (ending === 'resumed' && (each.what === 'down' || each.what === 'restarted'))),
  );
  return Math.max(fault.at, Math.min(recovery?.at ?? end.at, startOf(end)) - 1);
}

function isTrue(clause: Clause, row: Row, end: Moment): boolean {
  const { node } = row;
  const m = end.with({ at: clause.at });
  const isOfKey = ({ key }: { key: string }) => key === m.key;

  switch (clause.kind) {
    case 'stored':
      return wasStored(node, clause, m);
    case 'hinted':
      return (
        m.eventsOf(node, 'HintStored').some((each) => areSame(idsIn(each), idsOf(clause.versions))) &&
        m.records.some(
          ({ node: holder, owner, contents }) =>
            holder === node &&
            owner === clause.owner &&
            contents.changeTimes.includes(m.at) &&
            contents.during(m.at).some((set) => areSame(idsIn(set), idsOf(clause.versions))),
        )
      );
    case 'hint-ended':
      if (clause.how === 'handed-off')
        return m.eventsOf(node, 'KeyHandedOff').some((each) => isOfKey(each) && each.hintFor === clause.owner);
      return m.eventsOf(node, HINT_ENDS[clause.how]).some((each) => isOfKey(each) && each.owner === clause.owner);
    case 'hint-held':
      return m.records.some(
        (record) => record.node === node && record.owner === clause.owner && record.contents.during(m.at).some(Boolean),
      );
    case 'discarded':
      return (
        wasOutranked(node, clause, m) ||
        m
          .eventsOf(node, 'WriteOverruled')
          .some(
            ({ winner, losers }) =>
              idOf(winner.dot) === clause.winner.id &&
              clause.versions.every(({ id }) => idsIn({ siblings: losers }).includes(id ?? '')),
          )
      );
    case 'missed': {
      const write = m.version(clause.version);
      return (
        write?.created.at === m.at && write.created.node === clause.from && wasMissed(node, write, clause.because, end)
      );
    }
    case 'only-copy':
      return end.holds(node, clause.version) && end.holders(clause.version).every((holder) => holder === node);

    case 'changed':
      return hasChanged(node, clause.what, m);
    case 'ring':
      return hasRingChanged(node, clause, m);
    case 'state':
      return isInState(node, clause.what, m, lastsUntil(clause, row, end));
    case 'peer':
      return hasPeerChanged(node, clause.peer, clause.what, m, lastsUntil(clause, row, end));
    case 'slow-link':
      return bothWays(node, clause.peer, m).some(
        (link) => link.latency.maxMs === clause.maxMs && link.loss === clause.loss,
      );
    case 'past-link': {
      const history = m.witness.links.get(`${node}>${clause.peer}`);
      const link = history?.after(m.at);
      const isSetAt = (at: number) =>
        m
          .with({ at })
          .events('LinkChanged')
          .some(({ from, to }) => from === node && to === clause.peer);
      return link?.latency.maxMs === clause.maxMs && link.loss === clause.loss && [m.at, clause.until].every(isSetAt);
    }
    case 'unheard':
      return (
        m.is(node, 'up') &&
        clause.forMs === m.settings.suspectAfterMs &&
        decidersAt(m).some((by) => bothWays(node, by, m).some((link) => !isReliable(link, m)))
      );
    case 'phase':
      return tookPartInPhase(node, clause.what, end);
    case 'leaving':
      return isLeaving(node, clause, m);
    case 'new-owner':
      return isNewOwner(node, end);
    case 'blocks-purge':
      return blocksPurge(node, m);
    case 'slow-disk':
      return [m, m.with({ at: m.at - 1 })].some(
        (each) =>
          (each.commands('SetDisk', 0).findLast((set) => set.node === node)?.latency ?? m.settings.disk).maxMs ===
          clause.maxMs,
      );
    default:
      return m
        .ownEvents('RequestQueued')
        .some((each) => each.node === node && each.at === m.at && each.waitUs === clause.waitUs);
  }
}

function hasReplied({ node, reply }: Row, end: Moment): boolean {
  // A node that crashes at the end of a step never sends the messages of that step.
  const hasLeft = ({ from, at }: { from: string; at: number }) =>
    !end.events('NodeCrashed', at).some((crash) => crash.subject === from && crash.at <= at + 1);
  const isAsked =
    REQUESTS.some((kind) =>
      end
        .with({ at: end.at - 1 })
        .sent(kind, undefined, node)
        .some(hasLeft),
    ) ||
    end
      .ownEvents('CoordinationStarted')
      .some((start) => start.node === node && start.targets.some((each) => each.node === node));
  const answers = end.ownEvents('ReplicaAnswered').filter(({ replica }) => replica === node);

  if (reply.is === 'held') return end.replica(node).some((set) => areSame(idsIn(set), idsOf(reply.versions)));
  if (reply.is === 'not-asked') return !isAsked;
  if ((reply.is === 'silent') === 'afterUs' in reply) return false;
  if (!('afterUs' in reply)) {
    const isWanted = entryOf(end) === node || REQUESTS.some((kind) => end.sent(kind, undefined, node).length > 0);
    const isRead = end.operation?.op === 'get';
    return (isAsked || isWanted) && !answers.some(({ at, found }) => at < end.at && (isRead || found === undefined));
  }

  const at = startOf(end) + reply.afterUs;
  const m = end.with({ at });
  const isThen = (event: { at: number; replica?: NodeId; asked?: NodeId }) =>
    event.at === at && (event.replica ?? event.asked) === node;
  if (at > end.at) return false;
  if (reply.is === 'timed-out')
    return [...m.ownEvents('ReplicaTimedOut'), ...m.ownEvents('CoordinatorSilent')].some(isThen);
  if (reply.is === 'rejected' && reply.because) return rejectionTimes(node, reply.because, m).includes(at);
  if (reply.is === 'rejected')
    return (
      [
        ...m.ownEvents('RequestRefused'),
        ...m.ownEvents('RequestAnswered').filter(({ outcome }) => outcome !== 'ok'),
      ].some((each) => each.node === node && each.at === at) &&
      m.sent('ReadReplica', node).length + m.sent('ReplicatePut', node).length === 0
    );

  const answer = answers.find((each) => isThen(each) && (each.found !== undefined) === (reply.is === 'read'));
  if (answer === undefined) return false;
  if (reply.is !== 'read') return answer.node === node || m.received('AcknowledgePut', node).length > 0;
  if (reply.versions === undefined || reply.versions.length === 0)
    return answer.found === (reply.versions === undefined);

  const ids = idsOf(reply.versions);
  if (answer.node === node) return ids.every((id) => m.holds(node, { id }, startOf(end)));
  return m.received('ReturnReplica', node).some(({ message }) => areSame(idsIn(message.set), ids));
}

/** The key's home replicas as the request's last coordinator saw them, or else in any ring that some node has. */
export function possibleHomes(m: Moment): readonly (readonly NodeId[])[] {
  const starts = [...m.ownEvents('CoordinationStarted'), ...m.ownEvents('RequestRefused')];
  const deciders = starts.length > 0 ? starts.map(({ node }) => node as NodeId) : m.nodes;
  return deciders.flatMap((node) => m.knowledge(node, startOf(m)).map((known) => m.homeReplicas(known)));
}

/** The key's home replicas after each ring change that a coordinator of the request knew of. */
export function possibleNewHomes(m: Moment): readonly (readonly NodeId[])[] {
  const starts = [...m.ownEvents('CoordinationStarted'), ...m.ownEvents('RequestRefused')];
  return starts
    .flatMap((start) => m.knowledge(start.node as NodeId, startOf(m)))
    .flatMap((known) => (known.nextRing ? [m.homeReplicas({ ...known, ring: known.nextRing })] : []));
}

/** Whether the request's coordinator knew of a ring change that makes the node a home replica. */
export function isNewOwner(node: NodeId, m: Moment): boolean {
  const starts = [...m.ownEvents('CoordinationStarted'), ...m.ownEvents('RequestRefused')];
  return starts
    .flatMap((start) => m.knowledge(start.node as NodeId, startOf(m)))
    .some(
      (known) =>
        !m.homeReplicas(known).includes(node) &&
        m.homeReplicas({ ...known, ring: known.nextRing ?? known.ring }).includes(node),
    );
}

export function rowClaims(row: Row, m: Moment): Claims {
  const { node, dc, standsInFor, isCoordinator, clauses } = row;
  const starts = [...m.ownEvents('CoordinationStarted'), ...m.ownEvents('RequestRefused')].sort((a, b) => a.at - b.at);
  const members = [...m.settings.nodes, ...m.commands('AddNode', 0).map(({ member }) => member)];
  const isStandIn =
    m.sent('ReplicatePut', undefined, node).some(({ message }) => message.hintFor === standsInFor) ||
    m
      .ownEvents('CoordinationStarted')
      .some(({ targets }) => targets.some((each) => each.node === node && each.standsInFor === standsInFor)) ||
    [...m.ownEvents('ReplicaTimedOut'), ...m.ownEvents('ReplicaRefused')].some(
      ({ replacement }) => replacement === node,
    );

  return {
    isInThatDatacenter: dc === m.dcOf(node) || m.isRemoved(node),
    hasThatCapacity:
      row.capacity === undefined || members.some(({ id, capacity }) => id === node && capacity === row.capacity),
    isFull: !row.hasEarlier || clauses.length === MAX_CLAUSES,
    isTheCoordinator: isCoordinator
      ? starts.some((start) => start.node === node)
      : starts.length > 1 || starts.every((start) => start.node !== node || start.at === m.at),
    standsInForThatNode:
      standsInFor === undefined || (isStandIn && possibleHomes(m).some((home) => home.includes(standsInFor))),
    [`replied: ${row.reply.is}`]: hasReplied(row, m),
    ...ofAll(clauses, (clause) => ({
      [`${clause.kind} ${'what' in clause ? clause.what : 'because' in clause ? clause.because : ''}`]: isTrue(
        clause,
        row,
        m,
      ),
    })),
  };
}
