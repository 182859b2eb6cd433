// Checks the statements about hints, read repair, anti-entropy and regions that catch up.
import type { NodeId } from '#base/ids.ts';
import type { Finding, REPAIR_WORDINGS } from '#simulator/trace/story/statements/repair-statements.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { VersionSet } from '#store/protocol/versions/version-set.ts';
import { hasSeen, idOf, type Version } from './client-history';
import { areDistinct, areSame, type Checks, idsIn, idsOf, type Moment } from './moment';

type Pair = { readonly node: NodeId; readonly peer: NodeId };

const SOURCES = {
  'hint-delivery': ['DeliverHint'],
  'read-repair': ['RepairReplica', 'ReturnReplica'],
  'anti-entropy': ['ExchangeCopies', 'ReturnCopies'],
} as const;

const hintStates = (m: Moment, node: NodeId, owner: NodeId) =>
  m.records.find((record) => record.node === node && record.owner === owner)?.contents.during(m.at) ?? [];

const latestAnswer = ({ node, peer }: Pair, m: Moment) => m.received('AnswerMerkle', peer, node).at(-1)?.message;

/** Whether a copy of the write that was sent before now is still to arrive, or to become durable. */
function isOnItsWay(write: Version, node: NodeId, m: Moment): boolean {
  const now = m.with({ request: write.attempt.id });
  const copy = now.sent('ReplicatePut', undefined, node).at(-1);
  const responses = (['AcknowledgePut', 'RejectOverloaded', 'RefuseWrite'] as const).flatMap((kind) =>
    now.sent(kind, node),
  );
  if (copy === undefined || responses.length > 0) return false;

  const arrival = now.with({ at: Number.POSITIVE_INFINITY }).received('ReplicatePut', undefined, node).at(-1);
  if (arrival !== undefined) return !m.was(node, 'down', Math.min(arrival.at, m.at));
  const isLost = m.wasObstructed(copy.from, node, copy.at) || m.wasLossy(copy.from, node, copy.at);
  return !isLost && copy.at >= m.at - 1000 * m.settings.replicaTimeoutMs;
}

const purgesOn = (node: NodeId, { created }: Version, m: Moment) =>
  m.events('TombstoneReaped', created.at).filter((purge) => purge.node === node && purge.key === m.key);

/** Whether a node of the region has purged a delete with a later timestamp. */
const isDeletedIn = (dc: string, write: Version, m: Moment): boolean =>
  m
    .nodesIn(dc)
    .flatMap((node) => purgesOn(node, write, m).flatMap(({ dots }) => dots))
    .some((dot) => (m.version({ id: idOf(dot) })?.created.writtenMs ?? 0) >= write.created.writtenMs);

/** The acknowledged writes of the key that a home replica in the region lacks, and that are not on their way to it. */
function lackedIn(dc: string, m: Moment): readonly Version[] {
  const { acknowledged } = m;
  const replicas = m.homeReplicas().filter((node) => m.dcOf(node) === dc && !m.isGone(node));
  const isReplaced = ({ created }: Version) =>
    acknowledged.some((other) => hasSeen(other.created.context, created.dot));
  const isPurgedOn = (node: NodeId, write: Version) =>
    purgesOn(node, write, m).some(({ at }) => m.with({ at }).hasSeen(node, write)) && !isUndoneOn(node, write);
  const isUndoneOn = (node: NodeId, { created }: Version) =>
    m.replica(node).some((set) => set?.siblings.some(({ dot }) => hasSeen(created.context, dot)));

  return acknowledged.filter(
    (write) =>
      !(isReplaced(write) && m.holders(write).length === 0) &&
      replicas.some((node) => !m.hasSeen(node, write) && !isPurgedOn(node, write) && !isOnItsWay(write, node, m)),
  );
}

const isPurged = ({ id }: Version, m: Moment): boolean =>
  m.events('TombstoneReaped', 0).some(({ key, dots }) => key === m.key && dots.map(idOf).includes(id));

/** Whether none of the region's nodes runs, or all its links to or from another region are cut. */
function isOut(dc: string, m: Moment): boolean {
  const own = m.nodesIn(dc).filter((node) => !m.isGone(node));
  const others = [...new Set(m.nodes.map((node) => m.dcOf(node) ?? ''))].filter((other) => other !== dc);
  const added = m.commands('AddNode', 0).map(({ member }) => member.id);
  const bridges = added.filter((a) => !m.nodes.some((b) => m.endsCut(a, b) || m.endsCut(b, a)));
  const endsIn = (name: string) => {
    const members = m.nodesIn(name).filter((node) => !m.isGone(node));
    const earlier = members.filter((node) => !bridges.includes(node));
    return earlier.length > 0 ? earlier : members;
  };
  const isCutFrom = (other: string) =>
    endsIn(dc).every((a) => endsIn(other).every((b) => m.endsCut(a, b) || m.endsCut(b, a)));
  return own.every((node) => m.witness.state(node).after(m.at) === 'down') || others.some(isCutFrom);
}

/** The times at which the region came back. */
function returnsOf(dc: string, m: Moment): readonly number[] {
  const times = new Set([...m.witness.states.values(), ...m.witness.cuts.values()].flatMap((each) => each.changeTimes));
  return [...times]
    .sort((a, b) => a - b)
    .filter((at) => at <= m.at && isOut(dc, m.with({ at: at - 1 })) && !isOut(dc, m.with({ at })));
}

/** Whether the region's replicas have seen the writes from before its return. One that is on its way does not count. */
function hasStoredEarlierWrites(dc: string, m: Moment): boolean {
  const hasForgotten = m.events('TombstoneReaped', 0).length + m.events('ClockTruncated', 0).length > 0;
  if (hasForgotten || m.settings.conflicts === 'last-write-wins') return true; // clocks then do not show it

  const since = (returnsOf(dc, m).at(-1) ?? 0) - 1000 * m.settings.replicaTimeoutMs;
  const present = m.nodes.filter((node) => !m.isGone(node));
  const replicas = m.homeReplicas().filter((node) => m.dcOf(node) === dc && present.includes(node));
  return m.acknowledged
    .filter((write) => write.operation.endedAt < since && present.some((node) => m.hasSeen(node, write)))
    .every((write) => replicas.every((node) => write.operation.versions.some((version) => m.hasSeen(node, version))));
}

/** `held` are the states with which a replica may have responded to a read. */
function isFoundSo(finding: Finding, held: readonly (VersionSet | undefined)[], m: Moment): boolean {
  const isOrdered = m.settings.conflicts === 'last-write-wins' || m.settings.consistency === 'cp';
  const isConcurrent = (a: Version, b: Version) =>
    !hasSeen(a.created.context, b.created.dot) && !hasSeen(b.created.context, a.created.dot);

  return held.some((set) => {
    const own = idsIn(set).flatMap((id) => m.version({ id }) ?? []);
    const lacked = m.versions.filter((version) => !own.includes(version));
    const mayBeUntraced =
      own.length < idsIn(set).length || m.commands('Load', 0).some(({ plan }) => plan.trace !== 'all');
    if (finding === 'stale') return lacked.length > 0 || mayBeUntraced;
    if (finding === 'sibling')
      return (
        !isOrdered &&
        own.length > 0 &&
        lacked.some((a) =>
          own.some(
            (b) => isConcurrent(a, b) || m.settings.versioning === 'plain' || m.events('ClockTruncated', 0).length > 0,
          ),
        )
      );
    return finding !== 'losing' || (isOrdered && own.length > 0 && lacked.length > 0);
  });
}

export const REPAIR_CHECKS: Checks<StatementOf<typeof REPAIR_WORDINGS>> = {
  'hint-stored': ({ node, owner, versions, cause }, m) => ({
    areThoseVersions: areSame(idsIn(m.described('HintStored')[0]), idsOf(versions)),
    isOnItsDisk: hintStates(m, node, owner).some((set) => areSame(idsIn(set), idsOf(versions))),
    ownerHasIt: cause !== 'unacknowledged' || versions.every((version) => m.holds(owner, version)),
    ownerWasUnreachable:
      cause !== 'healed' ||
      m.nodes.some(
        (peer) => m.wasObstructed(peer, owner, m.operation?.sentAt) || m.wasCut(owner, peer, m.operation?.sentAt),
      ),
  }),
  'hint-retried': ({ node, owner, obstacle }, m) => ({
    tries: m.sent('DeliverHint', node, owner).at(-1)?.at === m.at,
    hasThatObstacle: {
      down: m.is(owner, 'down'),
      paused: m.is(owner, 'paused'),
      cut: m.wasCut(node, owner),
      full: m.knowledge(owner).some(({ isFull }) => isFull),
    }[obstacle],
  }),
  'hint-sent': ({ node, owner, key, versions, isOutdated }, m) => {
    const sent = m
      .sent('DeliverHint', node, owner)
      .filter(({ at, message }) => at === m.at && message.key === key.name);
    return {
      areReplaced:
        !isOutdated ||
        versions?.every((named) => {
          const old = m.version(named)?.created;
          return old !== undefined && m.versions.some(({ created }) => hasSeen(created.context, old.dot));
        }) === true,
      canReachIt: !m.wasObstructed(node, owner) || m.is(owner, 'up'),
      hasThoseVersions: sent.some(({ message }) => !versions || areSame(idsIn(message.set), idsOf(versions))),
    };
  },
  'hint-deleted': ({ node, owner }, m) => ({
    isAcknowledged: m.received('AcknowledgeHint', owner, node).some(({ message }) => message.key === m.key),
    isDeleted: hintStates(m, node, owner).includes(undefined),
  }),
  'hint-dropped': ({ node, owner, because }, m) => ({
    isDeleted: because === 'unreadable' || hintStates(m, node, owner).includes(undefined),
    hasThatCause:
      because === 'expired'
        ? m.at >= 1000 * Math.min(m.settings.hintWindowMs, m.settings.tombstoneGraceMs)
        : m.commands('FlipBit', 0).length > 0,
  }),

  'read-repair-sent': ({ node, to, areEmpty, held, sent, finding }, m) => {
    const peers = to.filter((peer) => peer !== node);
    const responseOf = (peer: NodeId) => m.received('ReturnReplica', peer, node).map(({ message }) => message.set);
    return {
      repairsThose: to.every((peer) => m.described('ReadRepairSent').some((each) => each.to === peer)),
      isUncertainOnlyIfCustom:
        (finding === 'unknown') ===
        (m.described('ReadRepairSent').findLast((each) => each.to === to.at(-1))?.had === undefined),
      areFoundSo:
        areEmpty ||
        to.every((peer) =>
          isFoundSo(finding, peer === node ? m.stored(node, m.operation?.sentAt) : responseOf(peer), m),
        ),
      isEnabled: m.settings.readRepair || m.settings.consistency === 'cp',
      isSent: peers.every((peer) => m.sent('RepairReplica', node, peer).at(-1)?.at === m.at),
      sendsThose:
        !sent ||
        peers.every((peer) =>
          m.sent('RepairReplica', node, peer).some(({ message }) => areSame(idsIn(message.set), idsOf(sent))),
        ),
      hadNoValue: !areEmpty || peers.every((peer) => responseOf(peer).some((set) => idsIn(set).length === 0)),
      hadOnlyThose: !held || peers.every((peer) => responseOf(peer).some((set) => areSame(idsIn(set), idsOf(held)))),
    };
  },
  'replica-repaired': ({ node, by, versions, isUnchanged, replaced, missed }, m) => {
    const states = m.replica(node).map(idsIn);
    const write = m.version(versions[0]);
    const from = write?.created.node as NodeId;
    const then = m.with({ at: write?.created.at ?? 0 });
    return {
      hasThatCause: m.described('VersionStored').some(({ cause }) => cause === by),
      keptThem: !isUnchanged || areSame(states[0] ?? [], idsOf(versions)) || states.length > 2,
      hasThoseVersions: states.some((ids) => areSame(ids, idsOf(versions))),
      cameThatWay:
        SOURCES[by].some((kind) => m.received(kind, undefined, node).length > 0) ||
        (by === 'hint-delivery' && m.records.some((record) => record.node === node && record.owner !== undefined)),
      hadThemBefore: !isUnchanged || states.filter((ids) => areSame(ids, idsOf(versions))).length >= states.length - 1,
      hadTheReplaced: replaced === undefined || states.some((ids) => areSame(ids, idsOf(replaced))),
      neverHadIt:
        missed === undefined ||
        !m
          .with({ at: m.at - 1 })
          .replica(node, then.at)
          .some((set) => idsIn(set).includes(write?.id ?? '')),
      hadThatFault:
        missed === undefined ||
        missed === 'unknown' ||
        (missed === 'cut' ? then.wasCut(from, node) : then.is(node, missed)),
    };
  },
  'siblings-stored': ({ node, versions }, m) => ({
    hasThoseVersions: versions.length > 1 && m.replica(node).some((set) => areSame(idsIn(set), idsOf(versions))),
  }),
  'outdated-stored': ({ node, version, by, isNew }, m) => {
    const [old, write] = [m.version(version), m.version(by)];
    if (old === undefined || write === undefined) return { exist: false };

    const states = m.replica(node);
    return {
      wasReplaced: hasSeen(write.created.context, old.created.dot),
      lacksTheWrite: states.some((set) => idsIn(set).includes(old.id) && !hasSeen(set?.clock ?? [], write.created.dot)),
      isNew: !isNew || states.some((set) => !idsIn(set).includes(old.id)),
    };
  },

  'merkle-roots-agree': (pair, m) => ({ agree: latestAnswer(pair, m)?.differing?.length === 0 }),
  'merkle-roots-differ': (pair, m) => ({
    isThatPeer: m.described('MerkleLevelCompared').some(({ peer }) => peer === pair.peer),
    differ: (latestAnswer(pair, m)?.differing?.length ?? 0) > 0,
  }),
  'merkle-all-agree': ({ node, peer, ranges }, m) => {
    const totals = m.described('OperationEnded')[0]?.totals;
    const requested = m.events('AntiEntropyEnded', 0).filter((end) => end.requested && end.node === node);
    const rounds = requested.filter((end) => end.peer === peer).slice(-ranges);
    return {
      comparedThoseRanges: totals?.ranges === ranges && new Set(rounds.map(({ range }) => range)).size === ranges,
      isThatPeer: m.described('OperationEnded').some((end) => end.action === 'repair' && end.peer === peer),
      allAgreed: rounds.every(({ outcome }) => outcome === 'agreed'),
    };
  },
  'merkle-level': ({ level, differing, compared, empty, isLast }, m) => ({
    isTheLastLevel: isLast === (2 ** level === m.settings.merkleBuckets),
    isThatAnswer: m.received('AnswerMerkle').some(({ at, from, to, message }) => {
      if (at !== m.at || message.differing?.length !== differing) return false;
      const asked = m
        .sent('CompareMerkle', to, from)
        .findLast((each) => each.message.round === message.round && each.message.step === message.step)?.message;
      const isEqual = (index: number) => !message.differing?.some((each) => each.index === index);
      const bothEmpty = asked?.nodes.filter(({ index, hash }) => hash === undefined && isEqual(index));
      return asked?.level === level && asked.nodes.length === compared && bothEmpty?.length === empty;
    }),
  }),
  'merkle-keys-found': ({ node, peer, example, count }, m) => {
    const answers = m.received('AnswerBucket', peer, node).map(({ message }) => message);
    const ofRound = answers.filter(({ round }) => round === answers.at(-1)?.round);
    const keys = ofRound.flatMap(({ differing = [] }) => differing.map(({ key }) => key));
    return { differs: keys.includes(example.name), countsTheKeys: count === undefined || count === keys.length };
  },
  'merkle-repaired': ({ node, peer, repairs, hashes, sentBytes, fullCopyBytes }, m) => {
    const asked = m.sent('CompareMerkle', node, peer).map(({ message }) => message);
    const end = m.eventsOf(node, 'AntiEntropyEnded').find((each) => each.peer === peer);
    const ofRound = [
      ...new Map(asked.filter(({ round }) => round === end?.round).map((each) => [each.level, each])).values(),
    ];
    return {
      countsTheBytes: end?.sentBytes === sentBytes && end.fullCopyBytes === fullCopyBytes,
      countsTheHashes: ofRound.reduce((sum, { nodes }) => sum + nodes.length, 0) === hashes,
      countsTheRepairs: end !== undefined && end.repairedHere + end.repairedThere === repairs,
    };
  },
  'merkle-overtaken': ({ node, peer, holder, owner }, m) => {
    const end = m.eventsOf(node, 'AntiEntropyEnded').find((each) => each.peer === peer);
    const startedAt =
      m.sent('CompareMerkle', node, peer).find(({ message }) => message.round === end?.round)?.at ?? m.at;
    return {
      repairedNothing: end !== undefined && end.repairedHere + end.repairedThere === 0,
      isOneOfThePair: owner === node || owner === peer,
      storedAHint: m
        .events('VersionStored', startedAt)
        .some((each) => each.node === owner && each.cause === 'hint-delivery'),
      cameFromThere: holder === undefined || holder === owner || m.received('DeliverHint', holder, owner).length > 0,
    };
  },
  'merkle-abandoned': ({ node, peer }, m) => ({
    isSilent: m.eventsOf(node, 'AntiEntropyEnded').some((end) => end.peer === peer && end.outcome === 'silent'),
  }),

  'datacenter-behind': ({ regions }, m) => ({
    namesEachOnce: areDistinct(regions.map(({ dc }) => dc)),
    hasBeenOut: regions.every(({ dc }) => returnsOf(dc, m).length > 0),
    lacksThoseKeys: regions.every(({ dc, keys }) =>
      keys.every((key) => [m.at, m.at + 1].some((at) => lackedIn(dc, m.with({ key, at })).length > 0)),
    ),
  }),
  'datacenter-caught-up': ({ dc }, m) => {
    const keys = [...m.truth.clients.versions.keys()].map((key) => m.with({ key }));
    return {
      lacksNothing: keys.every((each) =>
        lackedIn(dc, each).every(
          (write) => each.holders(write).length === 0 || isPurged(write, each) || isDeletedIn(dc, write, each),
        ),
      ),
      hasStoredThem: keys.every((each) => hasStoredEarlierWrites(dc, each)),
      hasBeenOut: returnsOf(dc, m).length > 0,
    };
  },
};
