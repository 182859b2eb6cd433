// Decides whether a failed request had to succeed (rule 46). The real faults decide whether a quorum was reachable. An
// exception then discounts only the nodes that it affected, and applies only if the rest are too few.
import { type NodeId, usFromMs } from '#base/ids.ts';
import type { EventOf } from '../../trace/events/event';
import type { Exception, FailureCause } from '../trace-model/check-reasons';
import type { AdoptedRing } from '../trace-model/ring-history';
import type { Run } from '../trace-model/run';
import type { Attempt } from './attempt';
import type { ClusterHistory } from './cluster-history';
import { findQuorum, preferenceLists } from './reachable-quorum';
import { hadTimeToSearch, mustTrySuspected, searchResultSince } from './required-search';

export interface Failure extends Attempt {
  readonly run: Run;
  /** The history up to the response. */
  readonly history: ClusterHistory;
  readonly answered: EventOf<'RequestAnswered'>;
  /** Counts the operations that may have queued with this one for the key's lock on a node (rule 12). */
  readonly countRivals: (node: NodeId) => number;
}

export interface Diagnosis {
  readonly cause: FailureCause;
  /** The working nodes that the entry node could reach, if they were enough. */
  readonly quorum?: readonly NodeId[];
}

/** A replica needs at most this many disk accesses to respond. */
const DISK_ACCESSES = 3;
/** The `suspectAfterMs` periods within which gossip must show a reachable node as up. */
const RECOVERY_PERIODS = 3;
/** Further gossip intervals for each unreachable member, because gossip sent to it is wasted. */
const INTERVALS_PER_UNREACHABLE_NODE = 10;

export function diagnoseFailure(failure: Failure): Diagnosis {
  const { run, history, received, answered, entry, entryRing } = failure;
  if (answered.reasonData?.code === 'conflict') return { cause: 'conflict' };
  if (history.wasStopped(entry, received.at) || !isEntryMember(failure)) return { cause: 'entry-down' };

  const quorum = findQuorum(run, received, entryRing, (node) => isWorking(failure, entry, node));
  if (quorum === undefined)
    return { cause: answered.reasonData?.code === 'ring-changed' ? 'ring-change' : shortageOf(failure) };
  if (wasMisrouted(failure)) return { cause: 'unexplained', quorum };

  return {
    cause: coordinatorException(failure) ?? replicaException(failure) ?? ringException(failure) ?? 'unexplained',
    quorum,
  };
}

/** Distinguishes a request that lacked only the home replicas for its PR or PW. */
function shortageOf(failure: Failure): FailureCause {
  const { run, received, entry, entryRing } = failure;
  const relaxed = { ...received, quorum: { ...received.quorum, pr: undefined, pw: undefined } };
  return findQuorum(run, relaxed, entryRing, (node) => isWorking(failure, entry, node))
    ? 'no-home-quorum'
    : 'no-quorum';
}

function isEntryMember({ run, received, entry, entryRing }: Failure): boolean {
  const { current, next = [] } = preferenceLists(run, received.key, entryRing);
  return (current.includes(entry) || next.includes(entry)) && !isAbandoned(run, entryRing, entry);
}

/** True if the entry node forwarded the write to a node that it knew to be abandoned or down. */
function wasMisrouted(failure: Failure): boolean {
  const { run, history, received, answered, entry, entryRing, coordinator, forwardedAt } = failure;
  const suspectedFrom = history.suspectedFrom(entry, coordinator, answered.at) ?? forwardedAt;
  // A ring change can reset a node's view of a member without an event.
  const isKnownDown = entryRing === undefined && suspectedFrom < forwardedAt;
  const isLastResort = history.hasPinged(entry, searchResultSince(run, received));

  return (isKnownDown && !isLastResort) || isAbandoned(run, entryRing, coordinator);
}

const isAbandoned = ({ settings }: Run, ring: AdoptedRing | undefined, node: NodeId): boolean =>
  settings.consistency === 'cp' && ring?.extras?.abandoned?.includes(node) === true;

/** True if `from` could reach the node throughout the request, and the node had the data or the space to serve it. */
function isWorking({ run, history, received, rejections }: Failure, from: NodeId, node: NodeId): boolean {
  const { at, op } = received;
  if (!history.wereConnected(from, node, at) || rejections.get(node) === 'no-hint') return false;

  const hadToStore = op !== 'get' || rejections.get(node) === 'disk-full';
  if (hadToStore && history.wasFull(node, at)) return false;
  if (run.settings.consistency !== 'cp') return true;

  const isExcludedBy = (ring: AdoptedRing | undefined): boolean =>
    isAbandoned(run, ring, node) || isAbandoned(run, ring, from) || ring?.extras?.unfilled?.includes(node) === true;
  return !history.wasRebuilding(node, at) && !isExcludedBy(history.ringAt(from)) && !isExcludedBy(history.ringAt(node));
}

const COORDINATOR_REJECTIONS = ['coordinators-disk-full', 'coordinator-hint-limit', 'coordinator-rebuilding'];

/** True if the entry node was still looking for a coordinator, which it must do until none is left (rule 7). */
function lacksCoordinator({ run, entry, coordinator, silentCoordinators, forwardedAt, answered }: Failure): boolean {
  const { consistency, replicaTimeoutMs } = run.settings;
  const code = answered.reasonData?.code ?? '';
  if (coordinator === entry) return false;
  if (COORDINATOR_REJECTIONS.includes(code)) return true;
  if (consistency !== 'ap' || code !== 'coordinator-timeout') return false;

  return silentCoordinators.includes(coordinator) || answered.at - forwardedAt <= usFromMs(replicaTimeoutMs);
}

function coordinatorException(failure: Failure): Exception | undefined {
  const { run, history, received, answered, entry, coordinator, forwardedAt } = failure;
  const code = answered.reasonData?.code;
  if (code === 'overloaded' || code === 'key-overloaded' || code === 'coordinator-overloaded') return 'overload';
  if (lacksCoordinator(failure)) return undefined;

  if (!history.wereConnected(entry, coordinator, forwardedAt))
    return failure.silentCoordinators.includes(coordinator) ? 'coordinator-unreachable' : 'coordinator-lost';

  if (code === 'coordinator-rebuilding' && coordinator === entry && answered.at > received.at)
    return 'coordinator-lost';

  const isRingRejected = code === 'not-a-home-replica' || isAbandoned(run, history.ringAt(entry), coordinator);
  if (isRingRejected && ringsDiffer(failure, coordinator)) return 'ring-change';

  if (!ranOutOfTime(failure)) return undefined;
  if (isSlowOrLossy(failure, entry, coordinator, received.at)) return 'slow-or-lossy';
  return isContended(failure, entry, coordinator) ? 'overload' : undefined;
}

function replicaException(failure: Failure): Exception | undefined {
  const { run, history, received, entry } = failure;
  const sender = lacksCoordinator(failure) ? entry : failure.coordinator;
  const ring = lacksCoordinator(failure) ? failure.entryRing : failure.coordinatorRing;

  const { current, next = [] } = preferenceLists(run, received.key, ring);
  const usable = new Set([...current, ...next].filter((node) => isWorking(failure, sender, node)));
  const hasQuorum = (overloaded?: readonly NodeId[]): boolean =>
    findQuorum(run, received, ring, (node) => usable.has(node), overloaded) !== undefined;
  if (!hasQuorum()) return ringsDiffer(failure, sender) ? 'ring-change' : 'partial-partition';

  const unreachable = current.filter((node) => !usable.has(node)).length;
  const mayTrustGossip =
    lacksCoordinator(failure) || !mustTrySuspected(run, received, current, history.countSuspected(sender, received.at));
  for (const node of usable) {
    const late = responseException(failure, sender, node);
    const missed =
      pingException(failure, sender, node) ??
      (mayTrustGossip ? suspicionException(failure, sender, node, unreachable) : undefined);

    // A busy key does not explain why the sender never tried the node.
    const exception = late === 'overload' && !failure.queuedUs.has(node) ? (missed ?? late) : (late ?? missed);
    if (exception === undefined) continue;

    usable.delete(node);
    if (!hasQuorum()) return exception;
  }

  const overloaded = [...failure.rejections].flatMap(([node, because]) => (because === 'overloaded' ? node : []));
  if (!hasQuorum(overloaded)) return 'overload';

  if (!ranOutOfTime(failure) || hadTimeToSearch(run, failure, current, failure.answered.at)) return undefined;
  return deadlineException(failure, sender, usable);
}

/** Returns why a working node was allowed to reject the request or respond late, if it did. */
function responseException(failure: Failure, sender: NodeId, node: NodeId): Exception | undefined {
  const { rejections, timedOut, silentCoordinators, duplicates, answered, entry, received } = failure;
  if (rejections.get(node) === 'outdated-ring') return 'ring-change';

  // A fallback that coordinates in place of a node that was late to the entry node counts as one with that node.
  const isReplaced = duplicates.includes(node) && silentCoordinators.includes(node);
  const foundNoCoordinator = COORDINATOR_REJECTIONS.includes(answered.reasonData?.code ?? '');
  const isLate = (foundNoCoordinator ? silentCoordinators : timedOut).includes(node) || ranOutOfTime(failure);
  const waiting = [...(isReplaced ? [entry] : []), ...(isLate ? [sender] : [])];

  if (waiting.some((from) => isSlowOrLossy(failure, from, node, received.at))) return 'slow-or-lossy';
  return waiting.some((from) => isContended(failure, from, node)) ? 'overload' : undefined;
}

/** Returns why the sender's search for fallbacks was allowed to miss a working node, if it searched (rule 48). */
function pingException(failure: Failure, sender: NodeId, node: NodeId): Exception | undefined {
  const { run, history, received } = failure;
  const since = searchResultSince(run, received);
  if (node === sender || !history.hasPinged(sender, since)) return undefined;

  if (!history.wereConnected(sender, node, since)) return 'recovery';
  return history.slowestRoundTripMs(sender, node, since) >= run.settings.replicaTimeoutMs ? 'slow-or-lossy' : undefined;
}

/** Returns why the sender was allowed to suspect a working node, if it did. A suspicion that lasts is no excuse. */
function suspicionException(
  failure: Failure,
  sender: NodeId,
  node: NodeId,
  unreachable: number,
): Exception | undefined {
  const { run, history, received } = failure;
  const suspectedFrom = history.suspectedFrom(sender, node, received.at);
  if (suspectedFrom === undefined) return undefined;

  const { suspectAfterMs, gossipIntervalMs } = run.settings;
  const allowedMs = RECOVERY_PERIODS * suspectAfterMs + INTERVALS_PER_UNREACHABLE_NODE * unreachable * gossipIntervalMs;
  const since = Math.max(run.events[0]?.at ?? 0, received.at - usFromMs(allowedMs));

  if (!history.wereConnected(sender, node, since)) return 'recovery';
  if (isSlowOrLossy(failure, sender, node, since)) return 'slow-or-lossy';
  return suspectedFrom >= since ? 'false-suspicion' : undefined;
}

function ringException({ history, received, answered, entry, coordinator }: Failure): Exception | undefined {
  const wasSwitching = [entry, coordinator].some((node) => history.wasSwitchingRings(node, received.at, answered.at));
  return wasSwitching ? 'ring-change' : undefined;
}

function ringsDiffer({ history, entry, entryRing, coordinatorRing }: Failure, node: NodeId): boolean {
  const rings = [entryRing, coordinatorRing, history.ringAt(entry), history.ringAt(node)];
  return rings.some((ring) => ring?.term !== entryRing?.term || ring?.epoch !== entryRing?.epoch);
}

const slowestResponseMs = ({ history }: Failure, from: NodeId, node: NodeId, since: number, accesses: number): number =>
  history.slowestRoundTripMs(from, node, since) + accesses * history.slowestDiskMs(node, since);

const isSlowOrLossy = (failure: Failure, from: NodeId, node: NodeId, since: number): boolean =>
  slowestResponseMs(failure, from, node, since, DISK_ACCESSES) >= failure.run.settings.replicaTimeoutMs;

// Each rival holds the key's lock for a read and a write. A get takes the lock only to write back, in `cp`.
function isContended(failure: Failure, from: NodeId, node: NodeId): boolean {
  const { run, received } = failure;
  if (failure.queuedUs.has(node) && ranOutOfTime(failure)) return true;
  if (received.op === 'get' && run.settings.consistency !== 'cp') return false;

  const accesses = DISK_ACCESSES + 2 * failure.countRivals(node);
  return slowestResponseMs(failure, from, node, received.at, accesses) >= run.settings.replicaTimeoutMs;
}

const ranOutOfTime = ({ run, received, answered }: Failure): boolean =>
  answered.at - received.at >= usFromMs(run.settings.requestTimeoutMs);

// Each faulty node that is tried costs one replica timeout. The attempt that succeeds needs up to two more.
function deadlineException(failure: Failure, sender: NodeId, usable: ReadonlySet<NodeId>): Exception | undefined {
  const { run, received, entry, silentCoordinators, timedOut, rejections } = failure;
  const isFaulty = (node: NodeId): boolean =>
    !isWorking(failure, entry, node) || isSlowOrLossy(failure, entry, node, received.at);

  const coordinators = silentCoordinators.filter(isFaulty);
  const replicas = [...timedOut, ...rejections.keys()].filter((node) => node !== sender && !usable.has(node));
  const { replicaTimeoutMs, requestTimeoutMs } = run.settings;
  const neededMs = (coordinators.length + replicas.length + 2) * replicaTimeoutMs;
  if (neededMs > requestTimeoutMs) return 'deadline';

  // A wait in a queue extends that node's timeout by whole replica timeouts (rule 47).
  const extensions = [...failure.queuedUs.values()].reduce(
    (sum, us) => sum + Math.ceil(us / usFromMs(replicaTimeoutMs)),
    0,
  );
  return neededMs + extensions * replicaTimeoutMs > requestTimeoutMs ? 'overload' : undefined;
}
