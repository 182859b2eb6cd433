// Checks the statements about responses against what the clients were told and what the responders stored.

import type { NodeId } from '#base/ids.ts';
import type { QuorumGap } from '#simulator/trace/facts/stale-reads.ts';
import type { Anomaly } from '#simulator/trace/story/anomaly-text.ts';
import type { Miss, RESPONSE_WORDINGS, ReadResult } from '#simulator/trace/story/statements/response-statements.ts';
import type { Named, StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { Failure } from '#simulator/trace/story/statements/wording.ts';
import type { Clock } from '#store/protocol/versions/clock.ts';
import { hasSeen, idOf, type Operation, outcomeOf, type Version } from './client-history';
import { droppedClaims } from './dropped-checks';
import { areDistinct, areEqual, areSame, type Checks, type Claims, idsIn, idsOf, type Moment } from './moment';
import { isQuorumRight, operationClaims } from './request-checks';

export function ancestorIds(context: Clock, m: Moment): ReadonlySet<string> {
  const contexts = new Set([context]);
  const ids = new Set<string>();
  for (const each of contexts)
    for (const { id, created } of m.versions.filter((version) => hasSeen(each, version.created.dot))) {
      ids.add(id);
      contexts.add(created.context);
    }
  return ids;
}

type Nodes = readonly NodeId[];

export const returnedBy = ({ response }: Operation, m: Moment): readonly Version[] =>
  idsIn(response).flatMap((id) => m.version({ id }) ?? []);

/** Whether the version was created after its client had stopped waiting for that attempt. */
export const isLate = ({ created, attempt }: Version): boolean =>
  outcomeOf(attempt) === 'unknown' && (attempt.end?.at ?? created.at) < created.at;

/** Whether the read shows neither the write nor a later operation that had seen it. */
function misses(read: Operation | undefined, write: Version | undefined, m: Moment): boolean {
  if (read?.response === undefined || write === undefined) return false;

  const returned = returnedBy(read, m);
  if (returned.some(({ operation }) => operation === write.operation)) return false;
  const { counter, actor } = write.created.dot;
  const isNewerRegister =
    m.settings.consistency === 'cp' &&
    returned.some((each) => {
      const { dot, at } = each.created;
      const isMadeLater = write.operation.outcome === 'ok' && at > write.operation.endedAt && !isLate(each);
      return isMadeLater || dot.counter > counter || (dot.counter === counter && dot.actor > actor);
    });
  // After a loss of disks, a write can replace another without having seen it.
  const isNewerTimestamp =
    m.settings.conflicts === 'last-write-wins' &&
    returned.some(({ created }) => created.writtenMs > write.created.writtenMs);
  if (!hasSeen(read.response.context, write.created.dot) && !isNewerRegister && !isNewerTimestamp) return true;
  return returned.length > 0 && returned.every(({ attempt }) => (attempt.end?.at ?? m.at) < write.operation.sentAt);
}

/** Whether the read misses a write that was acknowledged before it began. */
export function isStale(m: Moment, write?: Pick<Named, 'id'>): boolean {
  const read = m.operation;
  const began = (m.attempt?.received?.at ?? 0) - (read?.oneWayUs ?? 0);
  const before = m.acknowledged.filter(({ operation }) => operation.endedAt + operation.oneWayUs <= began);
  return before.some((each) => (write === undefined || each.id === write.id) && misses(read, each, m));
}

function earlierReads(m: Moment): readonly Operation[] {
  const began = m.attempt?.received?.at ?? 0;
  return m.operations.filter(({ op, key, endedAt }) => op === 'get' && key === m.key && endedAt <= began);
}

/** The write of a load that records only counts has no version in the trace, but a read that returns it has its dot. */
function missesUntracedWrite(m: Moment): boolean {
  const context = m.operation?.response?.context;
  const dots = earlierReads(m).flatMap(({ response }) => response?.siblings?.map(({ dot }) => dot) ?? []);
  return (
    context !== undefined && dots.some((dot) => m.version({ id: idOf(dot) }) === undefined && !hasSeen(context, dot))
  );
}

/** Whether the read misses a version that another read had returned before it began. */
export function goesBackwards(m: Moment, version?: Pick<Named, 'id'>): boolean {
  const seen = earlierReads(m).flatMap((read) => returnedBy(read, m));
  return seen.some((each) => (version === undefined || each.id === version.id) && misses(m.operation, each, m));
}

function readClaims({ node, values }: ReadResult, m: Moment): Claims {
  const { response } = m.operation ?? {};
  const { siblings = [], merged } = response ?? {};
  const digests = (merged === undefined ? siblings : [merged]).flatMap(({ value }) => value?.digest ?? []);
  return {
    isItsResponse: response?.node === node && response.at === m.at,
    hasThoseValues: areSame(
      digests,
      values.map(({ digest }) => digest),
    ),
  };
}

function writeClaims(by: Nodes, m: Moment): Claims {
  const { versions = [], sentAt = 0, outcome, endedAt } = m.operation ?? {};
  // A register acknowledges a write also if it has a newer one.
  const hasNewer = (node: NodeId) => m.settings.consistency === 'cp' && m.sent('AcknowledgePut', node).length > 0;
  // A register's write reads first, and a response to that read is no acknowledgement.
  const acknowledgements = m.ownEvents('ReplicaAnswered').filter(({ found, at }) => found === undefined && at <= m.at);
  return {
    isAcknowledged: outcome === 'ok' && endedAt === m.at,
    theyResponded: by.every((node) => acknowledgements.some(({ replica }) => replica === node)),
    theyStoredIt: by.every((node) => versions.some((version) => m.hasSeen(node, version, sentAt)) || hasNewer(node)),
  };
}

const haveResponded = (by: Nodes, m: Moment): boolean =>
  by.every(
    (node) =>
      (node === m.attempt?.via && m.ownEvents('ReplicaAnswered').some(({ replica }) => replica === node)) ||
      m.received('ReturnReplica', node).length + m.received('AcknowledgePut', node).length > 0,
  );

const areOutstanding = (stragglers: Nodes, m: Moment): boolean =>
  stragglers.every(
    (node) =>
      m.sent('ReplicatePut', undefined, node).length + m.sent('ReadReplica', undefined, node).length > 0 &&
      !haveResponded([node], m.with({ at: m.at - 1 })),
  );

/** The nodes whose responses had reached the request's coordinator when it ended. */
const respondersOf = (m: Moment): Nodes => [
  ...new Set(
    m.ownEvents('ReplicaAnswered').flatMap(({ at, replica }) => (at <= (m.operation?.endedAt ?? at) ? replica : [])),
  ),
];

export function gapClaims(gap: QuorumGap, write: Version | undefined, read: Moment): Claims {
  const written = read.with({ request: write?.attempt.id });
  if (gap.kind === 'small-quorums')
    return {
      areTheQuorums: gap.r === read.needed && gap.w === written.needed && gap.n === read.settings.n,
      areSmall: gap.r + gap.w <= gap.n && !read.attempt?.received?.all,
    };

  const m = gap.towards === 'read' ? read : written;
  if (gap.kind === 'local-quorum') {
    const { r, w } = m.attempt?.received?.quorum ?? {};
    return { wasLocalThere: (r ?? w) === 'local_quorum' && m.dcOf(m.attempt?.via ?? '') === gap.dc };
  }

  const isFallback = (node: NodeId) =>
    m.ownEvents('CoordinationStarted').some(({ preference }) => !preference.includes(node));
  return {
    countedAsFallbacks:
      areDistinct(gap.nodes) && gap.nodes.every((node) => isFallback(node) && respondersOf(m).includes(node)),
  };
}

function missClaims({ missed, readers, writers, gap }: Miss, m: Moment): Claims {
  const write = m.version(missed);
  if (write === undefined) return { isStale: missed === undefined && isStale(m) };

  const acknowledgers = respondersOf(m.with({ request: write.attempt.id }));
  return {
    isStale: isStale(m, missed),
    readersResponded:
      areDistinct(readers) && haveResponded(readers, m) && readers.every((node) => respondersOf(m).includes(node)),
    writersStoredIt:
      areDistinct(writers) &&
      writers.every((node) => acknowledgers.includes(node) && m.hasSeen(node, write, write.operation.sentAt)),
    ...(gap && gapClaims(gap, write, m)),
  };
}

/** `m` is when the label is shown. That of a read is about the read's own moment. */
export function labelClaims({ is, label }: { is: Anomaly['kind']; label: string }, m: Moment): Claims {
  const { op, endedAt = m.at, versions = [], response } = m.operation ?? {};
  const then = m.with({ at: Math.min(endedAt, m.at) });
  const values = response?.siblings?.filter(({ value }) => value).length ?? 0;
  const isOrdered = m.settings.conflicts === 'last-write-wins' || m.settings.consistency === 'cp';
  const missesGoneWrite = () =>
    then.acknowledged.some((write) => isStale(then, write) && then.holders(write).length === 0);

  // The coordinator's response is shown while it travels to the entry node.
  if (response === undefined || endedAt > m.at)
    return { succeededAtItsCoordinator: m.ownEvents('RequestAnswered').some(({ outcome }) => outcome === 'ok') };
  const labels = {
    stale: op === 'get' && isStale(then) && 'stale',
    backward:
      op === 'get' &&
      (then.versions.some((version) => goesBackwards(then, version)) || missesUntracedWrite(then)) &&
      'goes backwards',
    resurrected:
      op === 'get' &&
      idsIn(response).some((id) => resurrectionClaims({ id, digest: undefined, text: id }, 'lost', then).wasDeleted) &&
      'resurrected',
    lost:
      op === 'get'
        ? missesGoneWrite() && 'misses a lost write'
        : (isOrdered || versions.some((each) => m.holders(each).length === 0)) && 'ok, but lost',
    siblings: op === 'put' && `now ${values} siblings`,
    undeleted: op === 'delete' && (values === 1 ? 'a value survives' : `${values} values survive`),
  };
  return { isTrue: labels[is] === (isOrdered ? label.replace(' to last-write-wins', '') : label) };
}

/** Compares a failure with the reason that its client got. */
function failureClaims({ reported }: { reported: Failure }, m: Moment): Claims {
  const end = m.attempt?.end;
  if (end?.kind !== 'RequestAnswered') return { wasAnswered: false };

  return { isItsReason: reported.reason === end.reason && areEqual(reported.reasonData, end.reasonData) };
}

export const RESPONSE_CHECKS: Checks<StatementOf<typeof RESPONSE_WORDINGS>> = {
  'write-succeeded': ({ node, by, stopped, stragglers, quorum, value }, m) => ({
    isItsVersion: value === undefined || m.version(value)?.operation === m.operation,
    ...writeClaims(by, m),
    areOutstanding: areOutstanding(stragglers, m) && areDistinct([...by, ...stragglers]),
    haveStopped: stopped.every((node) => m.is(node, 'down') || m.is(node, 'paused')),
    isTheEntryNode: m.attempt?.via === node,
    isThatQuorum: isQuorumRight(quorum, m) && (by.length === 0 || by.length >= quorum.needed),
  }),
  'routine-write': (write, m) => ({
    ...operationClaims(write, m),
    ...writeClaims(write.by, m),
    isThatQuorum: isQuorumRight(write.quorum, m),
    wasForwardedSo: areEqual(
      m.ownEvents('RequestForwarded').map(({ node, to }) => [node, to]),
      write.forwarding ? [[write.forwarding.node, write.forwarding.to]] : [],
    ),
  }),
  'routine-read': (read, m) => ({
    ...readClaims(read, m),
    haveResponded: haveResponded(read.by, m),
    isThatQuorum: isQuorumRight(read.quorum, m),
  }),

  'read-returned': (read, m) => ({
    ...readClaims(read, m),
    haveResponded: haveResponded(read.by, m),
    areOutstanding: areOutstanding(read.stragglers, m) && areDistinct([...read.by, ...read.stragglers]),
    haveStopped: read.stopped.every((node) => m.is(node, 'down') || m.is(node, 'paused')),
    isThatQuorum: isQuorumRight(read.quorum, m),
    usesTimestamps: read.choice !== 'latest-timestamp' || m.settings.conflicts === 'last-write-wins',
  }),
  'read-resurrected': (read, m) => ({
    ...readClaims(read, m),
    ...resurrectionClaims(read.values[0], read.tombstone, m),
  }),
  'read-survivor': (read, m) => {
    const survivor = m.version(read.values[0])?.created;
    const deletes = returnedBy(m.operation as Operation, m).filter(({ created }) => created.value === undefined);
    return {
      ...readClaims(read, m),
      wasNotSeen: survivor !== undefined && deletes.some(({ created }) => !hasSeen(created.context, survivor.dot)),
    };
  },
  'read-reveals-write': (read, m) => ({
    ...readClaims(read, m),
    wasUnknown: m.version(read.values[0])?.operation.outcome === 'unknown',
  }),
  'read-overlaps-write': (read, m) => {
    const write = m.version(read.write)?.operation;
    const beganAt = m.attempt?.received?.at ?? Number.NaN;
    return {
      ...readClaims(read, m),
      wasOnItsWay: write !== undefined && write.sentAt < beganAt && write.endedAt > beganAt,
      isNotReturned: !read.values.some(({ id }) => id === read.write.id),
    };
  },
  'read-merged': (read, m) => ({
    ...readClaims(read, m),
    mergesThatMany: m.operation?.response?.siblings?.length === read.siblings,
  }),
  'read-siblings': (read, m) => ({ ...readClaims(read, m), areSeveral: read.values.length > 1 }),
  'merge-failed': ({ node, outcome }, m) => ({
    returnsSiblings: m.operation?.response?.merged === undefined,
    isItsReason: m.eventsOf(node, 'SiblingsMerged').some((merge) => merge.outcome === outcome),
  }),

  'read-stale': (read, m) => ({
    isThatQuorum: isQuorumRight(read.quorum, m),
    returnsALaterWrite:
      !read.isConcurrent ||
      returnedBy(m.operation as Operation, m).some(
        ({ created }) => created.at > (m.version(read.missed)?.created.at ?? 0),
      ),
    ...readClaims(read, m),
    isStale: isStale(m, read.missed),
    noNodeHasIt: !read.isLost || (read.missed !== undefined && m.holders(read.missed).length === 0),
  }),
  'stale-read-explained': missClaims,
  'read-went-back': ({ missed, holders }, m) => ({
    goesBackwards: goesBackwards(m, missed),
    theyHaveIt: holders.every((node) => m.holds(node, missed)),
    onlyTheyHaveIt: m.holders(missed).every((node) => holders.includes(node)),
  }),

  'conflict-accepted': ({ write, other }, m) => {
    const own = m.version(write);
    const theirs = m.version(other);
    if (own === undefined || theirs === undefined) return { areVersions: false };

    const here = own.created.node as NodeId;
    const there = theirs.created.node as NodeId;
    const isSeen = ({ created }: Version) =>
      m.acknowledged.some((later) => hasSeen(later.created.context, created.dot) && m.holders(later).length > 0);
    return {
      isItsVersion: own.operation === m.operation,
      wereAccepted: [own, theirs].every(
        ({ attempt }) => outcomeOf(attempt) === 'ok' && (attempt.end?.at ?? m.at) <= m.at,
      ),
      areConcurrent:
        !hasSeen(own.created.context, theirs.created.dot) && !hasSeen(theirs.created.context, own.created.dot),
      areNotReplaced: !isSeen(own) && !isSeen(theirs),
      areOnTwoSides: m.areSeparated(here, there),
      wereWrittenApart: [own, theirs].every(({ created }) => m.with({ at: created.at }).wasCut(there, here)),
    };
  },
  'changes-dropped': droppedClaims,
  'siblings-explained': ({ client, later, unseen, isBlind, isUnanswered, successor }, m) => {
    const [one, other] = [m.version(later), m.version(unseen)];
    if (one === undefined || other === undefined) return { exist: false };

    const next = m.version(successor)?.created;
    const { context = [], client: writer } = one.attempt.received ?? {};
    return {
      isThatClients: writer === client,
      hadNotReadIt: !hasSeen(context, other.created.dot),
      hadNoContext: !isBlind || context.length === 0,
      wasUnanswered:
        !isUnanswered ||
        (other.attempt.received?.client === writer &&
          other.operation.sentAt <= one.operation.sentAt &&
          (other.operation.outcome !== 'ok' || other.operation.endedAt > one.operation.sentAt)),
      hasThatUnseenSuccessor:
        successor === undefined ||
        (next !== undefined && hasSeen(next.context, other.created.dot) && !hasSeen(context, next.dot)),
      areTwoOperations: one.operation !== other.operation,
    };
  },
  'siblings-from-retry': ({ coordinators }, m) => ({ isDuplicated: isDuplicated(m, coordinators) }),
  'siblings-from-truncation': ({ later, ancestor }, m) => {
    const [write, old] = [m.version(later)?.created, m.version(ancestor)?.created];
    if (write === undefined || old === undefined) return { exist: false };

    return {
      descendsFromIt: ancestorIds(write.context, m).has(ancestor.id ?? ''),
      itsEntryWasDropped: m
        .events('ClockTruncated', old.at)
        .some(({ key, dropped }) => key === old.key && hasSeen(dropped, old.dot)),
      areSiblings:
        m.nodes.some((node) => m.holds(node, later)) && m.nodes.some((node) => m.holds(node, ancestor, write.at)),
    };
  },
  'duplicate-survives': ({ duplicate, write }, m) => {
    const { context = [] } = m.version(write)?.created ?? {};
    const twins = m.version(duplicate)?.operation.versions ?? [];
    const replaced = twins.filter(({ created }) => hasSeen(context, created.dot));
    return { replacedOnlyTheOther: replaced.length > 0 && !idsOf(replaced).includes(duplicate.id) };
  },

  'request-failed': (failure, m) => ({
    hasFailed: m.operation?.outcome === 'failed',
    neverTakesEffect: m.operation?.versions.length === 0,
    ...failureClaims(failure, m),
  }),
  'request-unknown': (failure, m) => ({
    isUnknown: m.operation?.outcome === 'unknown',
    wasForwardedThereInCp:
      failure.silent === undefined ||
      (m.settings.consistency === 'cp' && m.ownEvents('RequestForwarded').at(-1)?.to === failure.silent),
    ...failureClaims(failure, m),
  }),
  'quorum-explained': ({ option }, m) => ({ wasAskedFor: option in (m.attempt?.received?.quorum ?? {}) }),
};

/** Whether each of these nodes has made a version of one operation. */
export const isDuplicated = (m: Moment, coordinators: Nodes): boolean =>
  m.versions.some(
    ({ operation: { versions } }) =>
      versions.length > 1 &&
      coordinators.every(
        (node) =>
          versions.filter(({ created }) => created.node === node).length >=
          coordinators.filter((each) => each === node).length,
      ),
  );

export function resurrectionClaims(value: Named | undefined, tombstone: 'purged' | 'lost', m: Moment): Claims {
  const put = m.version(value)?.created;
  const purged = m.events('TombstoneReaped', 0).flatMap(({ key, dots }) => (key === m.key ? dots.map(idOf) : []));
  const deletes = m.versions.filter(
    ({ created }) => put && created.value === undefined && (hasSeen(created.context, put.dot) || created.at > put.at),
  );
  return {
    wasDeleted: deletes.length > 0,
    tombstoneWent: deletes.some((each) =>
      tombstone === 'purged' ? purged.includes(each.id) : m.holders(each).length === 0,
    ),
  };
}
