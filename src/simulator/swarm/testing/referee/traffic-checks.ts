// Checks the statements about generated traffic against the clients' own history.
import type { NodeId } from '#base/ids.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { AttemptEnd, TRAFFIC_WORDINGS } from '#simulator/trace/story/statements/traffic-statements.ts';
import type { Conditions, TrafficPeriod } from '#simulator/trace/views/views.ts';
import type { Operation, Version } from './client-history';
import { areRegions, areSeparate } from './fault-checks';
import { areDistinct, areEqual, areSame, type Checks, type Claims, idsIn, type Moment, ofAll } from './moment';
import { goesBackwards, isLate, isStale, returnedBy } from './response-checks';

/** Looks at an operation as it ended. */
export const atEndOf = ({ attempts, key, endedAt }: Operation, m: Moment): Moment =>
  m.with({ at: endedAt, key, request: attempts.at(-1)?.id });

/** The referee does not know the requests of a load that records only its counts. */
export const isUntraced = (m: Moment): boolean => m.commands('Load', 0).some(({ plan }) => plan.trace !== 'all');

const ATTEMPT_STARTS = ['RequestStalled', 'ClientFailedOver', 'RequestReceived'] as const;

/** Returns when a paused or stopped node, or a reload, left the request's latest attempt without a response. */
function stalledAt({ attempts, sentAt }: Operation, m: Moment): number | undefined {
  const own = attempts.map(({ id }) => m.with({ request: id }));
  const latest = own.findLast((each) => ATTEMPT_STARTS.some((kind) => each.ownEvents(kind).length > 0));
  const { received, via, end } = latest?.attempt ?? {};
  const stall = latest?.ownEvents('RequestStalled')[0];
  if (end !== undefined && end.at < m.at) return undefined; // its client is about to retry
  if (received === undefined || received.at > m.at) return stall?.at;

  const pause = m.events('NodePaused', received.at).find(({ subject }) => subject === via);
  if (pause !== undefined) return pause.at;
  const isReloaded = m.events('LabOpened', received.at).some(({ session }) => session > 1);
  return stall?.at ?? (isReloaded ? sentAt : undefined);
}

/** Whether some acknowledged write is on no disk, or has a lower timestamp than one that is. */
const hasGoneWrite = (m: Moment): boolean =>
  [...m.truth.clients.versions.keys()].some((key) => {
    const ofKey = m.with({ key });
    const stored = ofKey.versions.filter((version) => ofKey.holders(version).length > 0);
    return ofKey.acknowledged.some((write) => !stored.includes(write) || stored.length > 1);
  });

/** Whether clocks and timestamps leave no doubt that a read which misses this version is behind. */
function isNewer({ created, operation }: Version, read: Moment): boolean {
  const forgotten = [...read.events('ClockTruncated', 0), ...read.events('TombstoneReaped', 0)];
  if (forgotten.some(({ key }) => key === read.key) || operation.versions.length > 1) return false;
  if (read.events('ClientFailedOver', 0).length > 0) return false;

  const returned = returnedBy(read.operation as Operation, read);
  // A write with an unknown outcome may take effect at any time. A register can order it after a later write.
  const isUndecided = (each: Version) => read.settings.consistency === 'cp' && each.operation.outcome === 'unknown';
  if (returned.some((each) => isLate(each) || isUndecided(each))) return false;
  return (
    read.settings.conflicts !== 'last-write-wins' ||
    returned.every((each) => each.created.writtenMs < created.writtenMs)
  );
}

/** A request that ends at the very start or end of the period may count on either side, unless a crash ended it. */
function countClaims({ from, counts, postponed }: TrafficPeriod, m: Moment): Claims {
  if (isUntraced(m)) return {};

  const isCutShort = ({ attempts, endedAt: at }: Operation) => {
    const { end } = attempts.at(-1) ?? {};
    return end?.kind === 'RequestAnswered' && end.node === 'lab' && m.with({ at }).events('NodeKilled').length > 0;
  };
  const ended = m.operations.filter(
    (each) =>
      each.endedAt === from ||
      (from < each.endedAt && each.endedAt <= m.at && (each.endedAt < m.at || !isCutShort(each))),
  );
  const inside = ended.filter((each) => isCutShort(each) || (from < each.endedAt && each.endedAt < m.at));
  const isCountOf = (count: number, matches: (operation: Operation) => boolean) =>
    inside.filter(matches).length <= count && count <= ended.filter(matches).length;
  const isRead = ({ op, outcome }: Operation) => op === 'get' && outcome === 'ok';
  const isCountOfReads = (count: number, misses: typeof isStale) => {
    const [least, most] = [inside, ended].map((all) => all.filter(isRead).map((read) => atEndOf(read, m)));
    const mustCount = (read: Moment) => read.versions.some((write) => isNewer(write, read) && misses(read, write));
    return (
      (least?.filter(mustCount).length ?? 0) <= count && count <= (most?.filter((read) => misses(read)).length ?? 0)
    );
  };

  const unanswered = counts.unanswered + postponed;
  const stalled = (edge: number) =>
    m.operations.filter((operation) => {
      const at = stalledAt(operation, m) ?? -1;
      return from <= at && at <= m.at - edge && operation.endedAt >= m.at + edge;
    }).length;

  return {
    requests: isCountOf(counts.requests, () => true),
    succeeded: isCountOf(counts.requests - counts.failed, ({ outcome }) => outcome === 'ok'),
    failed: isCountOf(counts.failed - counts.unknown, ({ outcome }) => outcome === 'failed'),
    unknown: isCountOf(counts.unknown, ({ outcome }) => outcome === 'unknown'),
    reads: isCountOf(counts.reads, isRead),
    writes: isCountOf(counts.writes + counts.unchecked, ({ op, outcome }) => op !== 'get' && outcome === 'ok'),
    stale: isCountOfReads(counts.stale, isStale),
    backward: isCountOfReads(counts.backward, goesBackwards),
    siblings: isCountOf(
      counts.siblings,
      ({ response }) => response?.merged === undefined && idsIn(response).length > 1,
    ),
    unanswered: stalled(1) <= unanswered && unanswered <= stalled(0),
    someWriteIsGone: counts.requests + unanswered > 0 || hasGoneWrite(m),
  };
}

/** Whether the node was removed after the load had put clients on it. */
const isLostHost = (node: NodeId, m: Moment): boolean =>
  m.isRemoved(node) && !m.with({ at: m.events('LoadStarted', 0).at(-1)?.at ?? 0 }).isRemoved(node);

/** The conditions that held just after the instant `from`. */
function conditionClaims(conditions: Conditions, from: number, m: Moment): Claims {
  const start = m.with({ at: from });
  const stateOf = (node: NodeId) => m.witness.state(node).after(from);
  const named = (state: string) => conditions.faults.flatMap(({ node, kind }) => (kind === state ? node : []));
  const stopped = start.nodes.filter((node) => stateOf(node) !== 'up' && !start.isGone(node));
  const present = start.nodes.filter((node) => !start.isGone(node));
  const hasCut = present.some((a) => present.some((b) => start.endsCut(a, b)));
  const cutOff = conditions.sides
    .toSorted((a, b) => b.length - a.length)
    .slice(1)
    .flat();
  const wasSet = (kind: 'SetDisk' | 'SetClock') => (node: NodeId) =>
    start.commands(kind, 0).some((set) => set.node === node);
  const wasReported = (kind: 'DiskFull' | 'CopiesForgotten' | 'DiskPutAside') => (node: NodeId) =>
    start.events(kind, 0).some((event) => ('subject' in event ? event.subject : event.node) === node);

  return {
    namesEachFaultOnce: areDistinct(conditions.faults.map(({ node, kind }) => `${node} ${kind}`)),
    namedAreStopped: ['down', 'paused'].every((state) => named(state).every((node) => stateOf(node) === state)),
    stoppedAreNamed: stopped.every((node) => named(stateOf(node)).includes(node)),
    sidesAreSeparate: areSeparate(conditions.sides, start),
    regionsAreDown: conditions.downDcs === undefined || areRegions(conditions.downDcs, named('down'), start),
    regionsAreCutOff: conditions.cutOffDcs === undefined || areRegions(conditions.cutOffDcs, cutOff, start),
    linksAreCut:
      conditions.cutLinks === 0 ? !hasCut : start.nodes.some((a) => start.nodes.some((b) => start.endsCut(a, b))),
    linksAreChanged: conditions.changedLinks === 0 || start.commands('SetLink', 0).length > 0,
    countsTheMembers: start.nodes.some((node) =>
      start.knowledge(node).some(({ ring }) => ring.nodes.length === conditions.members),
    ),
    areJoining: conditions.joining.every((node) =>
      start.commands('AddNode', 0).some(({ member }) => member.id === node),
    ),
    haveThoseFaults:
      [...named('slow-disk'), ...named('fast-disk')].every(wasSet('SetDisk')) &&
      named('clock-skew').every(wasSet('SetClock')) &&
      named('full').every(wasReported('DiskFull')) &&
      named('rebuilding').every((node) => wasReported('CopiesForgotten')(node) || wasReported('DiskPutAside')(node)),
  };
}

function periodClaims({ from, conditions, counts, wiped, damaged, overloaded }: TrafficPeriod, m: Moment): Claims {
  const start = m.with({ at: from });
  const isFaultFree = conditions.faults.length + conditions.cutLinks + conditions.changedLinks === 0;
  const rates = start.commands('Load', 0).flatMap(({ plan }) => plan.perSecond ?? []);

  return {
    wereWiped: areSame([...new Set(wiped)], [...new Set(start.events('DiskWiped').map(({ subject }) => subject))]),
    wereDamaged: damaged.every((node) => start.commands('FlipBit', 0).some((flip) => flip.node === node)),
    isTheRate: conditions.perSecond === undefined || rates.length > 1 || conditions.perSecond === rates[0],
    canBeOverloaded: overloaded === 0 || m.settings.serviceRate !== null,
    silenceHasAFault:
      counts.unanswered === 0 || isUntraced(m) || !isFaultFree || start.nodes.some((node) => isLostHost(node, start)),
  };
}

export function endedSo(end: AttemptEnd, m: Moment): boolean {
  const real = m.attempt?.end;
  if (real?.kind === 'ClientTimedOut') return 'gaveUpAfterMs' in end && end.gaveUpAfterMs === real.afterMs;
  return 'reported' in end && end.reported.reason === real?.reason;
}

const hintsOn = (m: Moment) =>
  [...m.witness.records.values()].filter(
    ({ node, owner, contents }) => owner && contents.after(m.at) && !m.isGone(node),
  );

/** The keys whose home replicas differ throughout the instant. */
const differingKeys = (m: Moment) =>
  [...m.truth.recordsByKey.keys()].filter((key) => {
    const ofKey = m.with({ key });
    const replicas = ofKey.homeReplicas().filter((node) => !m.isGone(node));
    const [first = [], ...others] = replicas.map((node) => ofKey.replica(node).map((set) => idsIn(set).join()));
    return !first.some((state) => others.every((states) => states.includes(state)));
  });

export const TRAFFIC_CHECKS: Checks<StatementOf<typeof TRAFFIC_WORDINGS>> = {
  'load-started': ({ plan, isFirst }, m) => ({
    isThatEvent: m.described('LoadStarted').some((event) => areEqual(event, plan)),
    followsAnother: isFirst || m.events('LoadStarted', 0).length > 1,
    isCommanded: m
      .commands('Load')
      .some((load) => (['perSecond', 'clients', 'keys'] as const).every((field) => load.plan[field] === plan[field])),
  }),
  'load-ended': (_, m) => {
    const next = m.witness.commands.find(({ at, command }) => at >= m.at && command.kind === 'Load')?.at;
    const all = [...m.truth.clients.operations.values()].filter(({ id }) => id.startsWith('load'));
    return { sendsNoMore: !all.some(({ sentAt }) => sentAt > m.at && sentAt < (next ?? Number.POSITIVE_INFINITY)) };
  },

  'traffic-period': ({ period, before }, m) => ({
    ...ofAll(before === period.conditions ? [period.from] : [period.from - 1, period.from], (from) =>
      conditionClaims(from === period.from ? period.conditions : before, from, m),
    ),
    ...periodClaims(period, m),
    ...countClaims(period, m),
  }),
  'period-counts': ({ period }, m) => countClaims(period, m),
  'traffic-bottleneck': ({ nodes, members }, m) => ({
    countsTheMembers: m.nodes.some((node) => m.knowledge(node, 0).some(({ ring }) => ring.nodes.length === members)),
    haveRejectedWork: nodes.every((node) =>
      m.events('UtilisationReported', 0).some((report) => report.node === node && report.rejected > 0),
    ),
  }),

  'traffic-failed': ({ isUnknown, isLastRejected, end }, m) => ({
    wasRetried: !isLastRejected || (isUnknown && (m.operation?.attempts.length ?? 0) > 1),
    hasThatOutcome: m.operation?.outcome === (isUnknown ? 'unknown' : 'failed'),
    neverTakesEffect: isUnknown || m.operation?.versions.length === 0,
    endedSo: endedSo(end, m),
  }),
  'traffic-unanswered': ({ via, isPaused }, m) => ({
    isStopped: m.is(via, isPaused ? 'paused' : 'down'),
    wasAMemberWhenTheLoadBegan: !m.isRemoved(via) || isLostHost(via, m),
  }),
  'traffic-anomaly': ({ beat }, m) => ({
    isThatAnomaly: {
      'traffic-stale': isStale(m),
      'traffic-backward': goesBackwards(m),
      'traffic-siblings': idsIn(m.operation?.response).length > 1,
    }[beat],
  }),
  'traffic-lost': ({ holders }, m) => {
    const { versions = [], outcome } = m.operation ?? {};
    return {
      wasAcknowledged: outcome === 'ok',
      theyHaveIt: holders.every((node) => versions.some((version) => m.holds(node, version))),
      noNodeHasIt: holders.length > 0 || versions.some((version) => m.holders(version).length === 0),
    };
  },

  'traffic-retry': ({ end }, m) => ({
    endedSo: endedSo(end, m),
    isSentAgain: m.operation?.attempts.at(-1) !== m.attempt || m.operation?.outcome === undefined,
  }),
  'traffic-duplicate': (_, m) => {
    const end = m.attempt?.end;
    const writers = idsIn(end?.kind === 'RequestAnswered' ? end : undefined).map((id) => m.version({ id })?.operation);
    return { returnsOneWriteTwice: new Set(writers).size < writers.length };
  },
  'retries-add-load': ({ from, requests, retries }, m) => {
    const periods = [0, 1].map((edge) =>
      m.operations.filter(({ endedAt }) => from + edge <= endedAt && endedAt <= m.at - edge),
    );
    const [most = 0, least = 0] = periods.map((ended) => ended.reduce((sum, { attempts }) => sum + attempts.length, 0));
    return {
      isOverloaded: m.events('UtilisationReported', 0).some(({ rejected }) => rejected > 0),
      madeThatMany: isUntraced(m) || (least <= requests + retries && requests + retries <= most),
    };
  },
  'traffic-failover': ({ from, to, isOnlyOther, addedUs }, m) => ({
    addsThatMuch: m.described('ClientFailedOver').some(({ oneWayUs }) => addedUs === 2 * oneWayUs),
    noNodeRuns: m.nodesIn(from).every((node) => m.is(node, 'down')),
    hasNoOtherChoice: !isOnlyOther || m.nodes.every((node) => [from, to].includes(m.dcOf(node) ?? '')),
    goesThere: m.events('ClientFailedOver').some(({ via }) => m.dcOf(via) === to),
  }),

  'traffic-hints': ({ node, owner }, m) => ({
    isOnItsDisk: hintsOn(m).some((hint) => hint.node === node && hint.owner === owner),
  }),
  'hint-limit': ({ node, limit }, m) => ({
    isTheLimit: limit === m.settings.hintLimit,
    rejects: m.eventsOf(node, 'HintRefused').length > 0,
  }),
  'gossip-marked-down': ({ node, of, isPartition }, m) => ({
    isCutOff: !isPartition || m.wasCut(of, node),
    isItsBelief: m.believes(node, of, 'down'),
    isUnreachable: !isPartition || m.wasObstructed(of, node) || m.wasObstructed(node, of),
  }),
  'traffic-hints-drained': ({ differ }, m) => ({
    noHintWaits: hintsOn(m).every(({ contents }) => contents.during(m.at).includes(undefined)),
    replicasDiffer: !differ || [m.at - 1, m.at, m.at + 1].some((at) => differingKeys(m.with({ at })).length > 0),
  }),
  'traffic-converged': (_, m) => ({ replicasAgree: differingKeys(m).length === 0 }),
};
