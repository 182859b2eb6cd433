// Checks the statements about responses against what the clients were told and what the responders stored.
import type { NodeId } from '../../../base/ids';
import type {
  FailureCause,
  Miss,
  RESPONSE_WORDINGS,
  ReadResult,
} from '../../../trace/story/statements/response-statements';
import type { Named, StatementOf } from '../../../trace/story/statements/terms';
import { hasSeen, idOf, type Operation, outcomeOf, type Version } from './client-history';
import { areSame, type Checks, type Claims, idsIn, idsOf, type Moment } from './moment';
import { isQuorumRight, operationClaims } from './request-checks';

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
    returned.some(({ created: { dot } }) => dot.counter > counter || (dot.counter === counter && dot.actor > actor));
  if (!hasSeen(read.response.context, write.created.dot) && !isNewerRegister) return true;
  return returned.length > 0 && returned.every(({ attempt }) => (attempt.end?.at ?? m.at) < write.operation.sentAt);
}

/** Whether the read misses a write that was acknowledged before it began. */
export function isStale(m: Moment, write?: Named): boolean {
  const read = m.operation;
  const began = (m.attempt?.received?.at ?? 0) - (read?.oneWayUs ?? 0);
  const before = m.acknowledged.filter(({ operation }) => operation.endedAt + operation.oneWayUs <= began);
  return before.some((each) => (write === undefined || each.id === write.id) && misses(read, each, m));
}

/** Whether the read misses a version that another read had returned before it began. */
export function goesBackwards(m: Moment, version?: Named): boolean {
  const began = m.attempt?.received?.at ?? 0;
  const earlier = m.operations.filter(({ op, key, endedAt }) => op === 'get' && key === m.key && endedAt <= began);
  const seen = earlier.flatMap((read) => returnedBy(read, m));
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
  return {
    isAcknowledged: outcome === 'ok' && endedAt === m.at,
    theyStoredIt: by.every((node) => versions.some((version) => m.hasSeen(node, version, sentAt)) || hasNewer(node)),
  };
}

const haveResponded = (by: Nodes, m: Moment): boolean =>
  by.every(
    (node) =>
      node === m.attempt?.via ||
      m.received('ReturnReplica', node).length + m.received('AcknowledgePut', node).length > 0,
  );

const areOutstanding = (stragglers: Nodes, m: Moment): boolean =>
  stragglers.every(
    (node) =>
      m.sent('ReplicatePut', undefined, node).length + m.sent('ReadReplica', undefined, node).length > 0 &&
      !haveResponded([node], m.with({ at: m.at - 1 })),
  );

const isFallback = (m: Moment, node: NodeId, since: number): boolean =>
  m.nodes.some((each) => m.knowledge(each, since).some((known) => !m.homeReplicas(known).includes(node)));

export function missClaims(
  { missed, acknowledgedAt, readers, obstacle, r, writers, w, cause }: Miss,
  m: Moment,
): Claims {
  const write = m.version(missed);
  if (write === undefined) return { isStale: missed === undefined && isStale(m) };

  const readAt = m.operation?.sentAt ?? 0;
  const writtenAt = write.operation.sentAt;
  const then = m.with({ at: write.created.at });
  const hadObstacle = (node: NodeId) =>
    obstacle === 'cut' ? then.wasCut(write.created.node as NodeId, node) : !obstacle || then.is(node, obstacle);
  const claims = {
    readersHadThatObstacle: readers.every(hadObstacle),
    isStale: isStale(m, missed),
    wasAcknowledgedThen: write.operation.endedAt === acknowledgedAt,
    readersResponded: haveResponded(readers, m),
    writersStoredIt: writers.every((node) => m.hasSeen(node, write, writtenAt)),
  };
  const hadIt = (nodes: Nodes) => nodes.every((node) => m.hasSeen(node, write, writtenAt));
  const isDisjoint = !readers.some((node) => writers.includes(node));

  switch (cause?.kind) {
    case undefined:
      return claims;
    case 'lost':
      return { ...claims, noNodeHasIt: m.holders(write).length === 0 };
    case 'late-attempt':
      return { ...claims, returnsALateAttempt: returnedBy(m.operation as Operation, m).every(isLate) };
    case 'forgotten': {
      const wiped = (['Wipe', 'FlipBit', 'ImportDisk'] as const)
        .flatMap((kind) => m.commands(kind, writtenAt))
        .map(({ node }) => node);
      const wereWiped = !cause.isWithDisk || cause.nodes.every((node) => wiped.includes(node));
      return { ...claims, hadStoredIt: hadIt(cause.nodes), wereWiped };
    }
    case 'hints-delivered': {
      const delivered = cause.nodes.every((node) => m.received('AcknowledgeHint', undefined, node).length > 0);
      return { ...claims, hadStoredIt: hadIt(cause.nodes), delivered };
    }
    case 'silent':
      return { ...claims, wereSilent: !cause.nodes.some((node) => m.received('ReturnReplica', node).length > 0) };
    case 'ring-changed': {
      const rings = m.nodes.flatMap((node) => m.knowledge(node, writtenAt));
      return { ...claims, homeChanged: rings.some((known) => !areSame(m.homeReplicas(known), m.homeReplicas())) };
    }
    case 'read-fallback':
    case 'write-fallback': {
      const since = cause.kind === 'read-fallback' ? readAt : writtenAt;
      return { ...claims, isDisjoint, wereFallbacks: cause.nodes.every((node) => isFallback(m, node, since)) };
    }
    default:
      return { ...claims, isDisjoint, areSmall: r + w <= m.settings.n };
  }
}

/** Whether the node believes that no more than `count` of the key's home replicas are up. */
const believesAtMost = (m: Moment, node: NodeId, count: number, dc: string | null = null): boolean =>
  m.knowledge(node, m.operation?.sentAt).some((known) => {
    const replicas = m.homeReplicas(known).filter((peer) => dc === null || m.dcOf(peer) === dc);
    const then = m.with({ at: m.events('RequestRefused', 0).findLast((each) => each.node === node)?.at ?? m.at });
    return replicas.filter((peer) => !then.believes(node, peer, 'suspected', 'down')).length <= count;
  });

function causeClaims(cause: FailureCause | undefined, m: Moment): Claims {
  const responders = new Set([...m.received('AcknowledgePut'), ...m.received('ReturnReplica')].map(({ from }) => from));

  if (cause === undefined) return {};

  switch (cause.kind) {
    case 'overloaded':
      return { canBeOverloaded: m.settings.serviceRate !== null };
    case 'conflict':
      return { rejectsConflicts: m.settings.consistency !== 'ap' };
    case 'condition': {
      const { dc, count, needed } = cause.unmet;
      return { isTooFew: count < needed, isItsBelief: !cause.isUpFront || believesAtMost(m, cause.node, count, dc) };
    }
    case 'too-few-up':
      return { isTooFew: cause.count < cause.needed, isItsBelief: believesAtMost(m, cause.node, cause.count) };
    default:
      return { isTooFew: cause.count < cause.needed, haveResponded: cause.count <= responders.size + 1 };
  }
}

export const RESPONSE_CHECKS: Checks<StatementOf<typeof RESPONSE_WORDINGS>> = {
  'write-succeeded': ({ node, by, stopped, stragglers, quorum }, m) => ({
    ...writeClaims(by, m),
    areOutstanding: areOutstanding(stragglers, m),
    haveStopped: stopped.every((node) => m.is(node, 'down') || m.is(node, 'paused')),
    isTheEntryNode: m.attempt?.via === node,
    isThatQuorum: isQuorumRight(quorum, m) && (by.length === 0 || by.length >= quorum.needed),
  }),
  'routine-write': (write, m) => ({ ...operationClaims(write, m), ...writeClaims(write.by, m) }),
  'routine-read': (read, m) => ({ ...readClaims(read, m), haveResponded: haveResponded(read.by, m) }),

  'read-returned': (read, m) => ({
    ...readClaims(read, m),
    haveResponded: haveResponded(read.by, m),
    areOutstanding: areOutstanding(read.stragglers, m),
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
    ...readClaims(read, m),
    isStale: isStale(m, read.missed),
    noNodeHasIt: !read.isLost || (read.missed !== undefined && m.holders(read.missed).length === 0),
  }),
  'stale-read-explained': missClaims,
  'miss-explained': missClaims,
  'read-went-back': ({ missed, holders }, m) => ({
    goesBackwards: goesBackwards(m, missed),
    theyHaveIt: holders.every((node) => m.holds(node, missed)),
    onlyTheyHaveIt: m.holders(missed).every((node) => holders.includes(node)),
  }),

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
  'duplicate-survives': ({ duplicate, write }, m) => {
    const { context = [] } = m.version(write)?.created ?? {};
    const twins = m.version(duplicate)?.operation.versions ?? [];
    const replaced = twins.filter(({ created }) => hasSeen(context, created.dot));
    return { replacedOnlyTheOther: replaced.length > 0 && !idsOf(replaced).includes(duplicate.id) };
  },

  'request-failed': ({ op, cause }, m) => ({
    hasFailed: m.operation?.outcome === 'failed' && m.operation.op === op,
    neverTakesEffect: m.operation?.versions.length === 0,
    ...causeClaims(cause, m),
  }),
  'request-unknown': ({ cause }, m) => ({
    isUnknown: m.operation?.outcome === 'unknown',
    isNotCalledRejected: cause?.kind !== 'conflict',
    ...causeClaims(cause, m),
  }),
  'quorum-explained': ({ option }, m) => ({ wasAskedFor: option in (m.attempt?.received?.quorum ?? {}) }),
};

/** Whether each of these nodes has made a version of one operation. */
export const isDuplicated = (m: Moment, coordinators: Nodes): boolean =>
  m.versions.some(
    ({ operation: { versions } }) =>
      versions.length > 1 && coordinators.every((node) => versions.some(({ created }) => created.node === node)),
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
