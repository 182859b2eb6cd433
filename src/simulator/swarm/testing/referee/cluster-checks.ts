// Checks the statements about failure detection and ring changes against each node's membership table and ring.
import type { NodeId } from '#base/ids.ts';
import type { MEMBERSHIP_WORDINGS } from '#simulator/trace/story/statements/membership-statements.ts';
import type { RING_WORDINGS } from '#simulator/trace/story/statements/ring-statements.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import { areDistinct, areSame, type Checks, type Moment } from './moment';

const hasConfirmed = (m: Moment, by: NodeId, node: NodeId, of: NodeId): boolean =>
  m.received('AnswerSuspicion', by, node).some(({ message }) => message.suspect === of && message.confirms);

const runningBesides = (m: Moment, of: NodeId) => m.nodes.filter((node) => node !== of && m.runs(node));

export const MEMBERSHIP_CHECKS: Checks<StatementOf<typeof MEMBERSHIP_WORDINGS>> = {
  'node-suspected': ({ node, suspects, silenceUs }, m) => {
    // A node that resumes can change its mind several times in one instant.
    const silences = suspects.map((of) => {
      const belief = m.witness.belief(node, of);
      const beliefs = belief.changeTimes.includes(m.at) ? belief.during(m.at) : [];
      return beliefs.flatMap(({ status, lastHeartbeatAt }) => (status === 'up' ? [] : m.at - lastHeartbeatAt));
    });
    const isTheShortest =
      silences.every((own) => own.some((us) => us >= silenceUs)) && silences.flat().includes(silenceUs);
    return { suspectsAfterThatSilence: areDistinct(suspects) && isTheShortest };
  },
  'suspicion-confirmed': ({ node, of, by, needed, count }, m) => ({
    countsThem: m.described('SuspicionConfirmed').some((each) => each.count === count && each.needed === needed),
    hasConfirmed: hasConfirmed(m, by, node, of),
    needsThatMany: needed <= m.settings.confirmations,
  }),
  'marked-down': ({ node, of, confirmers, isPartition }, m) => ({
    isPartitioned: !isPartition || (m.is(of, 'up') && m.areSeparated(node, of)),
    isItsBelief: m.believes(node, of, 'down'),
    haveConfirmed: confirmers.length > 0 && confirmers.every((by) => hasConfirmed(m, by, node, of)),
  }),
  'seen-up': ({ node, of, isDown, was }, m) => ({
    isThatNode: m.described('NodeSeenUp').some((seen) => seen.of === of),
    wasItsBelief: m.eventsOf(node, 'NodeSeenUp').some((seen) => seen.of === of && seen.was === was),
    isItsBelief: m.believes(node, of, 'up'),
    isTrue: isDown ? m.is(of, 'down') : m.runs(of),
  }),

  'gossip-sent': ({ node, heartbeat, to }, m) => ({
    isSent: to.every((peer) =>
      m
        .sent('Gossip', node, peer)
        .some(
          ({ at, message }) =>
            at === m.at && message.table.some((row) => row.node === node && row.heartbeat === heartbeat),
        ),
    ),
  }),
  'gossip-merged': ({ node, from, risen, silent }, m) => ({
    thoseHaveRisen: m.witness.merges.some(
      (merge) =>
        merge.at === m.at &&
        merge.to === node &&
        merge.from === from &&
        risen.every((each) => merge.risen.includes(each)),
    ),
    isDown: silent === undefined || m.is(silent, 'down'),
  }),

  'news-spreading': ({ of, isMostlyKnown }, m) => {
    const audience = runningBesides(m, of);
    const informed = audience.filter((node) => m.believes(node, of, 'down'));
    return { thatManyKnow: informed.length > (isMostlyKnown ? audience.length / 2 : 0) };
  },
  'news-complete': ({ of, running, afterUs }, m) => ({
    allKnow: runningBesides(m, of).every((node) => m.believes(node, of, 'down')),
    countsTheRunning: runningBesides(m, of).length === running,
    countsFromTheFirst: m.nodes.some((node) => m.witness.belief(node, of).changeTimes.includes(m.at - afterUs)),
  }),
  'more-marked-down': ({ count }, m) => ({
    thatManyAreMarked: new Set(m.events('NodeDeclaredDown', 0).map(({ of }) => of)).size > count,
  }),
};

const isSame = (a: RingChange | undefined, b: RingChange): boolean => JSON.stringify(a) === JSON.stringify(b);

/** Whether one of the nodes that a wait for a majority names has since confirmed the ring to the claimant. */
function hasConfirmedRing(claimant: NodeId, reason: string | undefined, m: Moment): boolean {
  const wait = m.events('RingChangeWaits', 0).findLast((each) => each.node === claimant && each.reason === reason);
  if (wait?.reasonData?.code !== 'awaiting-majority') return false;

  const missing = wait.reasonData.args[1] as readonly NodeId[];
  const returnedUs = wait.at + 1000 * m.settings.gossipIntervalMs;
  return missing.some(
    (node) =>
      m.received('AcknowledgeRing', node, claimant).some(({ at }) => wait.at < at && at < returnedUs) &&
      !m.wasObstructed(claimant, node, wait.at) &&
      !m.wasObstructed(node, claimant, wait.at),
  );
}

const isChanging = (m: Moment): boolean => m.nodes.some((node) => m.knowledge(node).some(({ nextRing }) => nextRing));

/** Whether some ring change that the user asked for was unfinished when the instant began. */
const isRequested = (m: Moment): boolean =>
  m.commands('AddNode', 0).length + m.commands('RemoveNode', 0).length >
  m.with({ at: m.at - 1 }).newestRing.configuration.changes.length;

export const RING_CHECKS: Checks<StatementOf<typeof RING_WORDINGS>> = {
  'node-added': ({ node, seed, replaces }, m) => ({
    isCommanded: m
      .commands('AddNode')
      .some((add) => add.member.id === node && add.seed === seed && add.replaces === replaces),
  }),
  'node-bridges': ({ node }, m) => ({
    hasNoCutLink: m.nodes.every((other) => !m.endsCut(node, other) && !m.endsCut(other, node)),
    othersAreCutOff: m.nodes.some((a) => m.nodes.some((b) => m.wasCut(a, b))),
  }),
  'removal-proposed': ({ leaving }, m) => ({
    isThatNode: m
      .described('RingChangeProposed')
      .some(({ change }) => change.kind === 'remove' && change.node === leaving),
    isCommanded: m.commands('RemoveNode', 0).some(({ node }) => node === leaving),
  }),
  'ring-change-begun': ({ node, change, moduloShare, gainers }, m) => ({
    isThatShare: moduloShare === undefined || moduloShare === m.described('RingChangeBegun')[0]?.ownedShare,
    theyGainRanges: m.described('RingChangeBegun').some((begun) =>
      areSame(
        gainers,
        begun.gains.map((gain) => gain.node),
      ),
    ),
    hasBegun: m.knowledge(node).some(({ configuration }) => isSame(configuration.joint?.change, change)),
    usesModulo: moduloShare === undefined || m.settings.placement === 'modulo',
  }),
  'ring-change-rejected': ({ node, reported }, m) => ({
    isItsReason: m.eventsOf(node, 'RingChangeRefused').some(({ reason }) => reason === reported.reason),
  }),

  'ring-change-waits': ({ node, reported, change }, m) => ({
    hasNoConfirmationSince: !hasConfirmedRing(node, reported.reason, m),
    isUnfinished: isRequested(m),
    isItsReason: m
      .described('RingChangeWaits')
      .some(
        (wait) => wait.node === node && wait.reason === reported.reason && (!change || isSame(wait.change, change)),
      ),
  }),
  'ring-change-blocked': ({ down, paused, cut }, m) => ({
    isUnfinished: isRequested(m),
    areInForce:
      down.every((node) => m.is(node, 'down')) &&
      paused.every((node) => m.is(node, 'paused')) &&
      cut.every(([a, b]) => m.wasCut(a, b) || m.wasCut(b, a)),
  }),
  'claimant-awaited': ({ node, from, obstacle }, m) => ({
    isUnfinished: isRequested(m),
    isTheClaimant: m.nodes.some((each) =>
      m.knowledge(each).some(({ configuration }) => configuration.claimant === node),
    ),
    isOutOfReach: obstacle === 'cut' ? m.wasCut(from, node) : m.is(node, obstacle),
  }),
  'claimant-appointed': ({ node, because }, m) => ({
    hasThatReason: m.described('ClaimantAppointed').some((each) => each.because === because),
    isAppointed: m.eventsOf(node, 'ClaimantAppointed').length > 0,
  }),
  'node-abandoned': ({ nodes }, m) => ({
    areInARing: m.nodes.some((each) =>
      m.knowledge(each).some(({ configuration }) => nodes.every((node) => configuration.abandoned?.includes(node))),
    ),
  }),

  'stream-started': ({ node }, m) => ({
    asks: m.sent('StreamRange', node).at(-1)?.at === m.at,
    isChanging: isChanging(m),
  }),
  'keys-sent': ({ to }, m) => ({ isSent: m.sent('SendRange', undefined, to).length > 0 }),
  'key-copied': ({ node }, m) => ({
    isOnItsDisk: m.replica(node).some((set) => set !== undefined),
    isInItsRanges: m
      .knowledge(node)
      .some((known) => m.homeReplicas({ ...known, ring: known.nextRing ?? known.ring }).includes(node)),
  }),
  'key-handed-off': ({ node, to }, m) => ({
    isDeleted: m.replica(node).includes(undefined),
    areItsHome: m.knowledge(node).some((known) => m.homeReplicas(known).every((home) => to.includes(home))),
    isNotItsOwn: !to.includes(node),
  }),

  'ring-changed': ({ change, copied, moduloKeys, lacksData }, m) => {
    const begun = m.events('RingChangeBegun', 0).findLast((event) => isSame(event.change, change));
    const batches = m.received('SendRange').filter(({ at }) => at >= (begun?.at ?? 0));
    const keys = new Set(batches.flatMap(({ message }) => message.records.map(({ key }) => key)));
    const stored = m.events('VersionStored', begun?.at).filter(({ cause }) => cause === 'streamed');
    return {
      isFinished: m.newestRing.configuration.changes.some((done) => isSame(done, change)),
      hasItsDataOrSaysSo:
        lacksData ===
        (change.kind !== 'remove' && (m.newestRing.configuration.unfilled ?? []).includes(change.member.id)),
      thatManyWereSent: (copied ?? 0) <= keys.size,
      thatManyWereStored: copied === undefined || copied === new Set(stored.map(({ key }) => key)).size,
      countsAllKeys:
        moduloKeys === undefined ||
        moduloKeys === [...m.truth.clients.versions.keys()].filter((key) => m.with({ key }).versions.length > 0).length,
    };
  },
  'data-left-behind': ({ node, reported }, m) => ({
    isRemoved: m.isRemoved(node),
    isItsReason: m.eventsOf(node, 'CopiesLeftBehind').some(({ reason }) => reason === reported.reason),
  }),
  'node-left': ({ node, hasHandedOff }, m) => {
    const kept = [...m.witness.records.values()].filter(
      (record) => record.node === node && record.contents.after(m.at - 1) && record.contents.during(m.at).length < 2,
    );
    return { stops: m.runs(node) && m.is(node, 'down'), keptNothing: !hasHandedOff || kept.length === 0 };
  },
};
