// Checks the reasons and the summary of `--check`. Their moment is the end of the run.
import type { NodeId } from '#base/ids.ts';
import { reasonWording } from '#base/reasons.ts';
import type { CheckReason, FailureCause, LostDisks } from '#simulator/checks/trace-model/check-reasons.ts';
import type { RequestName, SummaryStatement } from '#simulator/lab/guarantees/summary-statements.ts';
import { hasSeen, type Operation, type Version } from './client-history';
import { lateAttemptClaims, lostWriteClaims } from './fate-checks';
import { areSeparate } from './fault-checks';
import { type Checks, type Claims, idsIn, type Moment, ofAll } from './moment';
import { goesBackwards, isStale } from './response-checks';
import { atEndOf, endedSo } from './traffic-checks';

const operationOf = ({ request }: Pick<RequestName, 'request'>, m: Moment) =>
  m.with({ request }).operation as Operation;

/** Whether the read has no value, and the version is a delete that replaced every value written so far. */
const isHarmlessToMiss = ({ created: missed }: Version, read: Moment): boolean =>
  missed.value === undefined &&
  !read.operation?.response?.siblings?.some(({ value }) => value) &&
  read.versions.every(({ created }) => created.value === undefined || hasSeen(missed.context, created.dot));

function lostDisksClaims({ removed, abandoned, damaged }: LostDisks, m: Moment): Claims {
  const harmed = (['Wipe', 'FlipBit', 'ImportDisk'] as const).flatMap((kind) => m.commands(kind, 0));
  const asked = [
    ...m.commands('RemoveNode', 0).map(({ node }) => node),
    ...m.commands('AddNode', 0).map((add) => add.replaces),
  ];
  return {
    wereRemoved: [...removed, ...abandoned].every((node) => asked.includes(node)),
    wereDamaged: damaged.every((node) => harmed.some((command) => command.node === node)),
    someWereLost: removed.length + abandoned.length + damaged.length > 0,
  };
}

const wasStored = (version: Version, m: Moment): boolean =>
  m.nodes.some((node) => m.with({ key: version.created.key }).holds(node, version, 0));

/** Whether a disk had a value of the key after a purge, although that value is older than the purge. */
const hasOutlivedItsDelete = (m: Moment): boolean =>
  m
    .events('TombstoneReaped', 0)
    .some(
      ({ key, at }) =>
        key === m.key &&
        m.versions
          .filter(({ created }) => created.value !== undefined && created.at < at)
          .some((version) => m.nodes.some((node) => m.holds(node, version, at))),
    );

/** Whether this was true at some time during the attempt. */
function hasCause(cause: FailureCause, end: Moment): boolean {
  const { via, received } = end.attempt ?? {};
  const nodeResponse = end.events('RequestAnswered', 0).findLast(({ request }) => request === end.subject.request);
  const m = end.with({ at: nodeResponse?.at ?? end.at });
  const since = received?.at ?? 0;
  const entry = via as NodeId;
  const hasFaultSince = (from: number) => m.nodes.some((a) => m.nodes.some((b) => m.wasObstructed(a, b, from)));
  const isImpaired = m.nodes.some((node) =>
    m.knowledge(node, since).some((known) => known.isFull || known.isRebuilding),
  );
  const isChanging = m.commands('AddNode', 0).length + m.commands('RemoveNode', 0).length > 0;
  const isDoubted = m.nodes.some((a) =>
    m.nodes.some((b) =>
      m.witness
        .belief(a, b)
        .during(since, m.at)
        .some(({ status }) => status !== 'up'),
    ),
  );

  const { pr, pw } = m.attempt?.received?.quorum ?? {};
  const causes: Readonly<Record<FailureCause, boolean>> = {
    'entry-down': via === 'lab' || m.was(entry, 'down', since) || m.was(entry, 'paused', since) || isChanging,
    'no-quorum': hasFaultSince(since) || isImpaired || isChanging,
    'no-home-quorum': (hasFaultSince(since) || isImpaired || isChanging) && Boolean(pr ?? pw),
    conflict: m.settings.consistency !== 'ap',
    'coordinator-lost': hasFaultSince(since) && m.sent('CoordinateWrite').length > 0,
    'coordinator-unreachable': m
      .sent('CoordinateWrite')
      .some(({ from, to }) => m.wasObstructed(from, to, since) || m.wasCut(to, from, since)),
    'partial-partition': m.nodes.some((a) => m.nodes.some((b) => m.wasCut(a, b, since))),
    'ring-change': isChanging,
    'slow-or-lossy':
      m.commands('SetLink', 0).length + m.commands('SetDisk', 0).length + m.commands('Message', 0).length > 0 ||
      m.settings.replicasPerDc !== undefined,
    recovery: isDoubted && hasFaultSince(0),
    'false-suspicion': isDoubted,
    overload: m.settings.serviceRate !== null,
    deadline: m.at - since >= 1000 * m.settings.requestTimeoutMs - 1000 * m.settings.replicaTimeoutMs,
    unexplained: false,
  };
  return causes[cause];
}

/** Whether an acknowledged write is on no disk, although no other writer had seen it. */
const hasDroppedWrite = (m: Moment): boolean =>
  m.acknowledged.some(
    (write) =>
      m.holders(write).length === 0 && !m.versions.some(({ created }) => hasSeen(created.context, write.created.dot)),
  );

const FAULT_EVENTS = [
  'NodeKilled',
  'NodeCrashed',
  'NodeLeft',
  'NodeStarted',
  'NodeResumed',
  'LinkCut',
  'LinkHealed',
  'LinkChanged',
  'RingAdopted',
  'KeyHandedOff',
] as const;

const lastFaultAt = (m: Moment): number =>
  Math.max(0, ...FAULT_EVENTS.map((kind) => m.events(kind, 0).at(-1)?.at ?? 0));

/** The most pairs of a range and a peer that any node has compared since the last reload. */
function roundsOfCycle(m: Moment): number {
  const rounds = m.events('AntiEntropyStarted', m.events('LabOpened', 0).at(-1)?.at);
  const pairsOf = (node: NodeId) =>
    rounds.flatMap((round) => (round.node === node && !round.requested ? `${round.range} ${round.peer}` : []));
  return Math.max(1, ...m.nodes.map((node) => new Set(pairsOf(node)).size));
}

export const REASON_CHECKS: Checks<CheckReason> = {
  'no-repair': (_, { settings }) => ({ areOff: !settings.readRepair && !settings.antiEntropy }),
  'no-full-repair': (_, { settings }) => ({ isOff: settings.consistency === 'cp' && !settings.antiEntropy }),
  'not-cp': ({ consistency }, { settings }) => ({
    isTheMode: consistency === settings.consistency && consistency !== 'cp',
  }),
  'plain-clocks': (_, { settings }) => ({ arePlain: settings.versioning === 'plain' }),
  'last-write-wins': (_, m) => {
    const [write] = m.operation?.versions ?? [];
    const rivals = m.versions.filter(
      (other) => other !== write && other.created.writtenMs >= (write?.created.writtenMs ?? 0),
    );
    return {
      isTheRule: m.settings.conflicts === 'last-write-wins',
      hasARival: write === undefined || rivals.length > 0,
    };
  },
  register: (_, { settings }) => ({ isCp: settings.consistency === 'cp' }),
  'custom-routing': ({ name }, { settings }) => ({ isThatFunction: settings.customFunction?.name === name }),

  'disks-lost': (disks, m) => {
    const nodes = [...disks.removed, ...disks.abandoned, ...disks.damaged];
    const versions = m.operation?.versions ?? [];
    const isLost =
      versions.length > 0 &&
      !versions.some((version) => m.nodes.some((node) => !m.isGone(node) && m.hasSeen(node, version)));
    const hadIt = versions.some((version) => nodes.some((node) => m.hasSeen(node, version, 0)));
    // A reason that is not about one write can be about any.
    const started = versions.length > 0 ? m.ownEvents('CoordinationStarted') : m.events('CoordinationStarted', 0);
    return {
      ...lostDisksClaims(disks, m),
      isTheQuorum: disks.isDefault
        ? disks.w === m.settings.w && started.some(({ op, needed }) => op !== 'get' && disks.w < needed)
        : versions.length === 0 || disks.w === (m.needed ?? disks.w),
      isLimited: !disks.isDefault || m.events('RingAdopted', 0).length + m.events('HintExpired', 0).length > 0,
      areEnough: nodes.length >= disks.w,
      oneHadTheWrite: !isLost || hadIt,
    };
  },
  'register-lost': lostDisksClaims,
  'clock-truncated': ({ key }, m) => ({
    wasTruncated: m.events('ClockTruncated', 0).some((event) => event.key === key),
  }),
  'grace-only-purge': (_, m) => ({
    hasPurged: m
      .events('TombstoneReaped', 0)
      .some(({ key, because }) => because === 'grace-only' && (m.key || key) === key),
  }),
  'purge-forgotten': ({ key }, m) => ({
    wasPurged: m.events('TombstoneReaped', 0).some((purge) => purge.key === key),
    wasRestored: m.events('DiskImported', 0).length > 0,
  }),
  'retried-write': (_, m) => ({
    wasRetried: m.operations.some(
      ({ op, key, attempts }) => op !== 'get' && (m.key || key) === key && attempts.length > 1,
    ),
  }),
  'request-excused': ({ request, cause }, m) => ({ [`${cause} was true`]: hasCause(cause, m.with({ request })) }),

  'faults-active': ({ down, paused, abandoned, sides, cut, lossy }, m) => ({
    areStopped: down.every((node) => m.is(node, 'down')) && paused.every((node) => m.is(node, 'paused')),
    areAbandoned: abandoned.every((node) => m.commands('RemoveNode', 0).some((remove) => remove.node === node)),
    areCut: areSeparate(sides, m) && cut.every(([from, to]) => m.wasCut(from, to)),
    areLossy: lossy.every(([from, to]) => m.wasLossy(from, to)),
    linksStillExist: ![...cut, ...lossy].flat().some((node) => m.isRemoved(node) && m.is(node, 'down')),
  }),
  'repair-not-due': ({ quietMs, neededMs }, m) => {
    const { events } = m.truth;
    const { antiEntropy, antiEntropyIntervalMs, suspectAfterMs } = m.settings;
    const since = Math.round((events.at(-1)?.at ?? 0) - 1000 * quietMs);
    return {
      usesAntiEntropy: antiEntropy,
      isTooShort: quietMs < neededMs,
      beginsAtAnEvent: since === 0 || events.some(({ at }) => at === since),
      hasNoLaterFault: lastFaultAt(m) <= since,
      coversAllRanges: neededMs >= suspectAfterMs + antiEntropyIntervalMs * roundsOfCycle(m),
    };
  },
  'key-unread': ({ key }, end) => {
    const m = end.with({ key });
    const rejections = (['ReplicaRefused', 'DiskFull', 'DiskHasRoom'] as const).flatMap((kind) => m.events(kind, 0));
    const changes = m.records.flatMap(({ contents }) => contents.changeTimes.filter((at) => at <= m.at));
    const since = Math.max(lastFaultAt(m), ...rejections.map(({ at }) => at), ...changes);
    const isComplete = ({ id }: Operation) =>
      m.homeReplicas().every((node) =>
        m
          .with({ request: id })
          .ownEvents('ReplicaAnswered')
          .some(({ replica }) => replica === node),
      );
    return {
      onlyReadsRepair: !m.settings.antiEntropy,
      isUnread: !m.operations.some(
        (read) => read.op === 'get' && read.key === key && read.sentAt > since && isComplete(read),
      ),
    };
  },
  'repair-in-flight': ({ key, to }, m) => ({
    wasSent: m.events('ReadRepairSent', 0).some((repair) => repair.key === key && repair.to === to),
  }),
  untraced: ({ loads }, m) => ({
    areUntraced: loads.every((load) =>
      m.commands('Load', 0).some(({ plan }) => plan.load === load && plan.trace !== 'all'),
    ),
  }),
};

/** `--check` waits until the cluster is idle, which a plan does not. */
const NEED_AN_IDLE_RUN = ['acknowledged-writes-present', 'convergence', 'hint-accounting', 'resurrection'];

/** The cause in the reason that ended an attempt, without its notes. */
function clauseOf({ attempt }: Moment): string | undefined {
  const end = attempt?.end;
  return end?.kind === 'RequestAnswered' ? end.reasonData && reasonWording(end.reasonData).clause : undefined;
}

const isCutShort = ({ attempt }: Moment): boolean => attempt?.via !== 'lab' && attempt?.end?.node === 'lab';

const isFlawless = (m: Moment): boolean => m.operations.every(({ outcome }) => outcome === 'ok');

export const SUMMARY_CHECKS: Checks<SummaryStatement> = {
  'writes-lost': ({ writes }, m) =>
    ofAll(writes, (write) =>
      write.fate === 'beyond-guarantee'
        ? { wasAcknowledged: m.with({ request: write.request }).operation?.outcome === 'ok' }
        : lostWriteClaims(write, m.with({ key: write.key })),
    ),
  'attempts-late': ({ attempts }, m) =>
    ofAll(attempts, (attempt) => lateAttemptClaims(attempt, m.with({ key: attempt.key }))),
  'values-resurrected': ({ keys }, m) =>
    ofAll(keys, (key) => ({
      ...REASON_CHECKS['grace-only-purge']({ kind: 'grace-only-purge' }, m.with({ key })),
      hasOutlivedItsDelete: hasOutlivedItsDelete(m.with({ key })),
    })),
  'reads-miss': (statement, m) =>
    ofAll(statement.reads, (read) => {
      const { key, versions = [], response, op } = m.with({ request: read.earlier }).operation ?? {};
      const end = atEndOf(operationOf(read, m), m);
      const missed = versions.filter((version) => isStale(end, version));
      const hasMissed = statement.isStale
        ? missed.length > 0
        : op === 'get' && idsIn(response).some((id) => goesBackwards(end, { id }));
      return {
        missedThatRequestsVersion: key === read.key && hasMissed,
        saysWhetherItIsRight: statement.isStale
          ? missed.some((version) => isHarmlessToMiss(version, end) === (read.isRight === true))
          : read.isRight === undefined,
      };
    }),

  'requests-unanswered': ({ requests, cause }, m) => ({
    ...ofAll(requests, (request) => ({ hasNoAnswer: operationOf(request, m)?.outcome === undefined })),
    wasReloaded:
      cause?.obstacle !== 'reload' ||
      m.events('LabOpened', operationOf(requests[0] as RequestName, m).sentAt).some(({ session }) => session > 1),
    wasStalled: requests.every(
      ({ request }) =>
        (cause?.obstacle === 'down') ===
        m
          .with({ request })
          .ownEvents('RequestStalled')
          .some(({ because }) => because === 'down'),
    ),
    wentToThatNode:
      cause === undefined ||
      cause.obstacle === 'reload' ||
      requests.every(({ request }) => m.with({ request }).attempt?.via === cause.via),
    hadThatFault: !cause?.obstacle || cause.obstacle === 'reload' || m.was(cause.via as NodeId, cause.obstacle, 0),
  }),
  'requests-unsuccessful': ({ requests, label, end, isExample, isLastRejected, unknown, applied, storedOn }, m) => {
    const outcomes = requests.map((request) => operationOf(request, m).outcome);
    return {
      endedSo: endedSo(end, m.with({ request: requests[0]?.request })),
      othersEndedSo:
        isExample ===
        requests.some(
          ({ request }) => clauseOf(m.with({ request })) !== clauseOf(m.with({ request: requests[0]?.request })),
        ),
      isStoredThere: storedOn.every((node) =>
        operationOf(requests[0] as RequestName, m).versions.some((version) =>
          m.with({ key: version.created.key }).holds(node, version),
        ),
      ),
      wereRetried:
        !isLastRejected ||
        requests.every(
          (request) => operationOf(request, m).attempts.length > 1 && operationOf(request, m).outcome === 'unknown',
        ),
      countsTheUnknown: outcomes.filter((outcome) => outcome === 'unknown').length === unknown,
      countsTheApplied:
        requests.filter((request) => operationOf(request, m).versions.some((version) => wasStored(version, m)))
          .length === applied,
      isCalledATimeout: (label === 'Timed out') === 'gaveUpAfterMs' in end,
      isCalledCutShort: label !== 'Cut short' || requests.every(({ request }) => isCutShort(m.with({ request }))),
      isCalledUnknown: label !== 'Unknown' || outcomes.every((outcome) => outcome === 'unknown'),
      haveFailed: label !== 'Failed' || outcomes.every((outcome) => outcome === 'failed'),
    };
  },

  'handoff-waits': ({ owners }, m) =>
    ofAll(owners, (owner) => ({
      isDown: m.is(owner, 'down'),
      isAwaited: [...m.truth.recordsByKey.keys()].some((key) => {
        const home = m.with({ key }).homeReplicas();
        const keeps = (node: NodeId) =>
          !home.includes(node) &&
          m
            .with({ key })
            .replica(node)
            .some((set) => set);
        return home.includes(owner) && m.nodes.some(keeps);
      }),
    })),

  // The built-in algorithms keep the guarantees, so without a custom function a violation is a false accusation.
  'check-failed': ({ check, isUndecided }, m) =>
    m.settings.customFunction === undefined
      ? { isNoAccusation: isUndecided || (NEED_AN_IDLE_RUN.includes(check) && !m.truth.endsIdle) }
      : { aWriteWasDropped: [...m.truth.recordsByKey.keys()].some((key) => hasDroppedWrite(m.with({ key }))) },
  'not-checkable': ({ reason }, m) =>
    reason.kind === 'untraced' ? REASON_CHECKS.untraced(reason, m) : { isUntraced: false },
  'no-violation': ({ unanswered, requests, isClean }, m) => ({
    countsTheRequests: unanswered === 0 || requests === m.operations.length,
    countsTheUnanswered: unanswered === m.operations.filter(({ outcome }) => outcome === undefined).length,
    nothingWentWrong: !isClean || isFlawless(m),
  }),
};
