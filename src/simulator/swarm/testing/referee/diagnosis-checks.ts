// Checks each kind of diagnosis against what happened: the commands, the messages and the disks.
import type { NodeId } from '#base/ids.ts';
import type { Row, Write } from '#simulator/trace/why/answer.ts';
import type { Diagnosis, DiagnosisKind, DiagnosisTable } from '#simulator/trace/why/diagnosis.ts';
import { hasSeen } from './client-history';
import { sendersOf, wasCutOneWay, wasHindered, wasOnlySilent } from './hindrance-checks';
import { areSame, type Claims, idsIn, type Moment } from './moment';
import { goesBackwards, isStale } from './response-checks';
import { entryOf, isNewOwner, possibleHomes, possibleNewHomes, startOf } from './why-row-checks';

/** `m` is the moment of the response or, if the diagnosis is about a write's fate, up to which that is followed. */
export const diagnosisClaims = (diagnosis: Diagnosis | undefined, m: Moment): Claims =>
  diagnosis ? { [`diagnosis ${diagnosis.kind}`]: holds(diagnosis, m) } : {};

const holds = <Kind extends DiagnosisKind>(diagnosis: Diagnosis<Kind>, m: Moment): boolean =>
  CHECKS[diagnosis.kind](diagnosis, m);

const ofEach =
  (isTrue: (node: NodeId, m: Moment) => boolean) =>
  ({ nodes }: { readonly nodes: readonly NodeId[] }, m: Moment): boolean =>
    nodes.length > 0 && nodes.every((node) => isTrue(node, m));

const wasStopped = (node: NodeId, m: Moment) => m.was(node, 'down', startOf(m)) || m.was(node, 'paused', startOf(m));

const wasHinderedBy =
  (...causes: readonly Parameters<typeof wasHindered>[2][]) =>
  (node: NodeId, m: Moment): boolean =>
    sendersOf(m).some((from) => causes.some((because) => wasHindered(node, from, because, m)));

const wasCutOff = wasHinderedBy('cut');

const hasReason = (m: Moment, code: RegExp, node?: NodeId) =>
  m
    .ownEvents('RequestAnswered')
    .some(({ reasonData: reason }) => reason && code.test(reason.code) && (!node || reason.args.flat().includes(node)));

const hasRejected = (node: NodeId, cause: string, m: Moment) =>
  m.ownEvents('ReplicaRefused').some(({ replica, because }) => replica === node && because === cause);

const hasRingChange = (m: Moment) => m.commands('AddNode', 0).length + m.commands('RemoveNode', 0).length > 0;

export function hadSeen(write: Write, other: Write['version'], m: Moment): boolean | undefined {
  const [own, seen] = [m.version(write.version), m.version(other)];
  return own && seen && hasSeen(own.created.context, seen.created.dot);
}

/** The requests of the acknowledged writes that the read missed. */
const missedWrites = (m: Moment): readonly Moment[] =>
  m.acknowledged.filter((write) => isStale(m, write)).map(({ attempt }) => m.with({ request: attempt.id }));

function isLocalTo(dc: string, m: Moment): boolean {
  const { r, w } = m.attempt?.received?.quorum ?? {};
  return (r ?? w) === 'local_quorum' && m.dcOf(entryOf(m) ?? '') === dc;
}

/** Whether the two requests would have shared a replica without fallbacks. A named level may be about datacenters. */
function wouldOverlap(read: Moment, write: Moment): boolean {
  const { all, quorum } = read.attempt?.received ?? {};
  const hasLevels = [quorum?.r, write.attempt?.received?.quorum?.w].every((level) => `${level}`.endsWith('_quorum'));
  return all === true || hasLevels || (read.needed ?? 0) + (write.needed ?? 0) > read.settings.n;
}

const respondedAsFallback = (node: NodeId, m: Moment) =>
  m.ownEvents('ReplicaAnswered').some(({ replica }) => replica === node) &&
  m.ownEvents('CoordinationStarted').some(({ preference }) => !preference.includes(node));

/** A slow link can also delay the heartbeats, so that the node is skipped. */
function wasLate(node: NodeId, m: Moment): boolean {
  const { end } = m.attempt ?? {};
  if (end?.kind === 'RequestAnswered' && end.outcome === 'ok') return false;

  const hasWaited = m.at - startOf(m) >= 1000 * m.settings.replicaTimeoutMs || end?.kind === 'ClientTimedOut';
  const hasTimedOut = hasWaited && sendersOf(m).some((from) => wasOnlySilent(node, from, m));
  return hasTimedOut || (m.was(node, 'up', startOf(m)) && wasHinderedBy('slow-link', 'slow-disk')(node, m));
}

/** Whether the version has a twin: by a retry of the same request, or by its client's next request. */
export function wasRepeated({ version: named, isRepeated }: Write, m: Moment): boolean {
  const version = m.version(named);
  if (version === undefined || !isRepeated) return (version?.operation.versions.length ?? 0) > 1;

  const { created, operation, attempt } = version;
  const isTwin = (other: typeof version) =>
    other.created.at > created.at &&
    other.created.value?.digest === created.value?.digest &&
    other.attempt.received?.client === attempt.received?.client &&
    !hasSeen(other.created.context, created.dot);
  return (operation.outcome === 'unknown' || operation.versions.length > 1) && m.versions.some(isTwin);
}

const hasTruncated = (node: NodeId, m: Moment) =>
  m.events('ClockTruncated', 0).some((each) => each.node === node && each.key === m.key);

/** Whether the response, or a node, has a version that a write has replaced. */
function hasReplacedVersion(m: Moment): boolean {
  const returned = idsIn(m.operation?.response);
  return m.versions.some(
    (old) =>
      (returned.includes(old.id) || (m.operation?.op === 'delete' && m.holders(old).length > 0)) &&
      m.versions.some(({ created }) => hasSeen(created.context, old.created.dot)),
  );
}

/** Whether the request belongs to a load whose clients read before they write. */
export const readsFirst = (m: Moment): boolean =>
  m.events('LoadStarted', 0).some(({ load, blind }) => !blind && m.subject.request?.startsWith(`${load}/`));

const coordinatorsOf = (m: Moment) => m.ownEvents('CoordinationStarted').map(({ node }) => node as NodeId);

const respondersOf = (m: Moment): readonly NodeId[] => m.ownEvents('ReplicaAnswered').map(({ replica }) => replica);

function wasBasedOnStaleRead({ write, read }: Diagnosis<'stale-context'>, m: Moment): boolean {
  const { created, operation, attempt } = m.version(write.version) ?? {};
  const get = m.with({ request: read.request?.request, at: read.at });
  const { op, endedAt, response } = get.operation ?? {};
  const missed = read.request?.missed?.version;
  if (!created || !operation || !response || !missed || op !== 'get') return false;

  const contextOf = (clock: typeof created.context) => clock.map(({ actor, counter }) => `${actor}:${counter}`);
  return (
    (endedAt ?? m.at) <= operation.sentAt &&
    get.attempt?.received?.client === attempt?.received?.client &&
    areSame(contextOf(response.context), contextOf(attempt?.received?.context ?? [])) &&
    (isStale(get, missed) || goesBackwards(get, missed)) &&
    idsIn(m.operation?.response).includes(missed.id ?? '')
  );
}

const STALE_READS: readonly unknown[] = ['small-quorums', 'fallback-counted', 'local-quorums', 'replicas-moved'];
const SILENCES: readonly unknown[] = [undefined, 'slow-replicas', 'false-suspicion', 'lost-messages'];

/** A diagnosis can be true, and still leave out what mattered more. `m` is the moment of the response. */
export function omissionClaims(diagnosis: Diagnosis | undefined, rows: readonly Row[], m: Moment): Claims {
  if (m.subject.request === undefined) return {};

  const since = startOf(m);
  const before = m.with({ at: m.at - 1 });
  const nodes = diagnosis && 'nodes' in diagnosis ? diagnosis.nodes : [];
  const isFormerMember = (node: NodeId) => m.with({ at: since - 1 }).isRemoved(node);
  const { end } = m.attempt ?? {};
  const hasFailed = end?.kind === 'RequestAnswered' && end.outcome !== 'ok';
  const wasPaused = (node: NodeId) =>
    before.commands('PauseNode', since + 1).some((each) => each.node === node) && before.was(node, 'paused', since);
  const isOneWay = (direction: 'in' | 'out') =>
    sendersOf(m).length === 1 &&
    nodes.every((node) => sendersOf(m).every((sender) => wasCutOneWay(node, sender, direction, m))) &&
    m.commands('Cut').length + m.with({ at: since }).commands('Heal').length === 0;

  const isShownStopped = ({ node, clauses }: Row) =>
    clauses.some(
      (clause) =>
        clause.kind === 'state' &&
        clause.at < m.at &&
        m.witness
          .state(node)
          .during(clause.at + 1, m.at)
          .every((state) => state === clause.what),
    );
  const countsAllNodes = rows.some(({ node, isHome }) => !isHome && nodes.includes(node));
  const counted = rows.filter(({ node, isHome, dc }) => (countsAllNodes ? !m.isRemoved(node) : isHome && !dc));

  return {
    namesAFormerMember: !STALE_READS.includes(diagnosis?.kind) || !respondersOf(m).some(isFormerMember),
    namesTheDirection: diagnosis?.kind !== 'partition' || !(isOneWay('in') || isOneWay('out')),
    namesAPause: !hasFailed || !SILENCES.includes(diagnosis?.kind) || !coordinatorsOf(m).slice(-1).some(wasPaused),
    countsAsTheRows:
      diagnosis?.kind !== 'replicas-down' || counted.filter(isShownStopped).every(({ node }) => nodes.includes(node)),
  };
}

const CHECKS: DiagnosisTable<Moment, boolean> = {
  'entry-down': (diagnosis, m) =>
    ofEach((node) => entryOf(m) === node || hasReason(m, /^node-down/, node))(diagnosis, m) &&
    [...diagnosis.nodes, ...diagnosis.others].every((node) => wasStopped(node, m)),
  'replicas-down': (diagnosis, m) =>
    ofEach(wasStopped)(diagnosis, m) &&
    possibleHomes(m).some((home) => home.some((node) => diagnosis.nodes.includes(node))),
  'new-owner-down': ({ nodes, replicas }, m) =>
    m.settings.consistency !== 'ap' &&
    nodes.some((node) => isNewOwner(node, m)) &&
    nodes.every((node) => wasStopped(node, m) && (isNewOwner(node, m) || replicas.includes(node))) &&
    (replicas.length === 0 || possibleNewHomes(m).some((home) => areSame(home, replicas))),
  'coordinator-paused': ofEach((node, m) => coordinatorsOf(m).includes(node) && m.was(node, 'paused', startOf(m))),
  'one-way-cut': ({ nodes, sender, direction, seesSenderUp }, m) =>
    sendersOf(m).includes(sender) &&
    ofEach((node) => wasCutOff(node, m) && wasCutOneWay(node, sender, direction, m))({ nodes }, m) &&
    (!seesSenderUp || nodes.every((node) => m.believes(node, sender, 'up'))),
  'former-member': ofEach(
    (node, m) => m.with({ at: startOf(m) }).isRemoved(node) && (entryOf(m) === node || respondersOf(m).includes(node)),
  ),
  'coordinator-lost': ofEach(
    (node, m) => m.sent('CoordinateWrite', undefined, node).length > 0 && (wasStopped(node, m) || wasCutOff(node, m)),
  ),
  partition: ofEach(wasCutOff),
  'disk-full': ofEach((node, m) => hasRejected(node, 'disk-full', m) || hasReason(m, /disk-full/, node)),
  'hint-limit': ofEach((node, m) => hasRejected(node, 'no-hint', m) || hasReason(m, /hint-limit/, node)),
  overloaded: ofEach(
    (node, m) =>
      hasRejected(node, 'overloaded', m) ||
      hasReason(m, /overloaded/, node) ||
      m.ownEvents('RequestQueued').some((event) => event.node === node),
  ),
  rebuilding: ofEach(
    (node, m) => m.ownEvents('ReadRefused').some(({ replica }) => replica === node) || hasReason(m, /rebuilding/, node),
  ),
  'false-suspicion': ofEach(wasHinderedBy('suspected')),
  'lost-messages': ofEach(wasHinderedBy('lossy-link', 'dropped')),
  'slow-replicas': ofEach(wasLate),
  'outdated-context': (_, m) =>
    hasReason(m, /^conflict/) &&
    m.versions.some(({ created }) => !hasSeen(m.attempt?.received?.context ?? [], created.dot)),
  'outdated-ring': (_, m) => hasRingChange(m) && hasReason(m, /ring-changed|not-a-|abandoned/),

  'no-context': ({ write }, m) =>
    m.version(write.version)?.created.context.length === 0 &&
    m.versions.length > 1 &&
    !readsFirst(m.with({ request: write.request })),
  'stale-context': wasBasedOnStaleRead,
  'concurrent-writes': ({ write, other, base, loser }, m) =>
    hadSeen(write, other.version, m) === false &&
    hadSeen(other, write.version, m) === false &&
    (base === undefined || [write, other].every((each) => hadSeen(each, base, m))) &&
    (loser === undefined || m.settings.conflicts === 'last-write-wins'),
  'wrong-clock': ({ winner, loser, node, ms }, m) => {
    const [first, second] = [winner, loser].map(({ version }) => m.version(version)?.created);
    if (first === undefined || second === undefined) return false;

    const isSkewed = [first, second].some((each) => {
      const changes = m.with({ at: each.at }).commands('SetClock', 0);
      const offsetMs = changes.findLast((change) => change.node === node)?.offsetMs ?? 0;
      return each.node === node && Math.abs(offsetMs - ms) < 1;
    });
    return isSkewed && first.at < second.at && first.writtenMs >= second.writtenMs;
  },
  'plain-clocks': (_, m) => {
    const siblings = idsIn(m.operation?.response).flatMap((id) => m.version({ id })?.created ?? []);
    return (
      m.settings.versioning === 'plain' &&
      siblings.some(({ dot }) => m.versions.some(({ created }) => hasSeen(created.context, dot)))
    );
  },
  'truncated-clock': (diagnosis, m) => ofEach(hasTruncated)(diagnosis, m) && hasReplacedVersion(m),
  'duplicate-write': ({ write }, m) => wasRepeated(write, m),
  'merge-kept-removal': ({ removedBy }, m) =>
    m.operation?.response?.merged !== undefined && idsIn(m.operation.response).includes(removedBy.id ?? ''),

  'small-quorums': ({ r, w }, m) =>
    r + w <= m.settings.n && m.needed === r && missedWrites(m).some(({ needed }) => needed === w),
  'fallback-counted': (diagnosis, m) =>
    missedWrites(m).some(
      (write) =>
        wouldOverlap(m, write) && ofEach(respondedAsFallback)(diagnosis, diagnosis.towards === 'read' ? m : write),
    ),
  'local-quorums': ({ writtenIn, readIn }, m) =>
    writtenIn !== readIn && isLocalTo(readIn, m) && missedWrites(m).some((write) => isLocalTo(writtenIn, write)),
  'unfinished-write': ({ write }, m) => goesBackwards(m, write.version) && !isStale(m, write.version),
  'copy-lost': (diagnosis, m) => {
    const { version, at } = diagnosis.write;
    const hasLost = (node: NodeId) =>
      m.holds(node, version, at) &&
      (!m
        .with({ at: startOf(m) })
        .holders(version)
        .includes(node) ||
        m
          .replica(node, startOf(m))
          .slice(1)
          .some((set) => !idsIn(set).includes(version.id ?? '')));
    const { stoppedHolder } = diagnosis;
    const isStranded = (node: NodeId) => wasStopped(node, m) && m.holders(version).join() === node;
    return ofEach(hasLost)(diagnosis, m) && (stoppedHolder === undefined || isStranded(stoppedHolder));
  },
  'all-copies-lost': ({ write, nodes }, m) =>
    m.holders(write.version).length === 0 && nodes.every((node) => m.holds(node, write.version, write.at)),
  'replicas-moved': ({ write }, m) =>
    hasRingChange(m) && (isStale(m, write.version) || goesBackwards(m, write.version)),
  'early-purge': (diagnosis, m) => {
    const purges = m.events('TombstoneReaped', 0).filter((each) => each.key === m.key && each.because === 'grace-only');
    const hadHint = (node: NodeId) =>
      m.records.some(
        (record) =>
          record.node === node && record.owner && purges.some(({ at }) => record.contents.during(at).some(Boolean)),
      );
    return (
      ofEach((node) => purges.some((each) => each.node === node))(diagnosis, m) && diagnosis.hintHolders.every(hadHint)
    );
  },
  'old-backup': ofEach((node, m) => m.commands('ImportDisk', 0).some((each) => each.node === node)),
};
