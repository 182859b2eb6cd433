// Checks the statements about lost, discarded and resurrected writes against the nodes' disks.
import type { NodeId } from '#base/ids.ts';
import type { FATE_WORDINGS, LateAttempt, LostWrite, Skew } from '#simulator/trace/story/statements/fate-statements.ts';
import type { Named, StatementOf } from '#simulator/trace/story/statements/terms.ts';
import type { Raw, Version } from './client-history';
import { type Checks, type Claims, idsIn, type Moment } from './moment';
import { isDuplicated, resurrectionClaims } from './response-checks';

/** A version is stamped before it is durable. */
const stampedAt = ({ clock, dot }: Raw<'VersionMinted'>): number =>
  1000 * (clock.find(({ actor }) => actor === dot.actor)?.timeMs ?? 0);

const isAcknowledged = (m: Moment, { id }: Named): boolean => m.acknowledged.some((write) => write.id === id);

/** Whether the node acknowledges, after now, a copy of the write that was already sent and met no fault. */
function arrivesLater(write: Version | undefined, node: NodeId, m: Moment): boolean {
  const later = m.with({ request: write?.attempt.id, at: Number.POSITIVE_INFINITY });
  const [copy] = later.sent('ReplicatePut', undefined, node);
  const [acknowledgement] = later.sent('AcknowledgePut', node);
  return copy !== undefined && copy.at <= m.at && (acknowledgement?.at ?? 0) > m.at && !m.wasCut(copy.from, node);
}

const lossClaims = (version: Named, m: Moment): Claims => ({
  wasAcknowledged: isAcknowledged(m, version),
  noNodeHasIt: m.holders(version).length === 0,
  noCopyArrivesLater: m.nodes.every((node) => !arrivesLater(m.version(version), node, m)),
});

function discardClaims(version: Named, by: Named | undefined, m: Moment): Claims {
  const [loser, winner] = [m.version(version), m.version(by)];
  const claims = {
    wasAcknowledged: isAcknowledged(m, version),
    isOrdered: m.settings.consistency === 'cp' || m.settings.conflicts === 'last-write-wins',
  };
  // A version from a load that is not traced is known only from the disks.
  if (loser === undefined || winner === undefined)
    return {
      ...claims,
      exist:
        by === undefined
          ? m.versions.some(
              (other) =>
                other.operation !== loser?.operation && other.created.writtenMs >= (loser?.created.writtenMs ?? 0),
            ) || loser === undefined
          : m.nodes.some((node) => m.holds(node, by, 0)),
    };

  const isCp = m.settings.consistency === 'cp';
  return {
    ...claims,
    winnerIsLater: isCp
      ? winner.created.dot.counter >= loser.created.dot.counter
      : winner.created.writtenMs >= loser.created.writtenMs,
    winnerIsAnotherOperation: winner.operation !== loser.operation,
  };
}

function skewClaims(version: Named, by: Named | undefined, { node, ms }: Skew, m: Moment): Claims {
  const [loser, winner] = [m.version(version)?.created, m.version(by)?.created];
  const [loserSentAt = 0, winnerSentAt = 0] = [version, by].map((each) => m.version(each)?.operation.sentAt);
  const stamped = [loser, winner].filter((created) => created?.node === node);
  const offsetOf = (at = 0) =>
    m
      .with({ at })
      .commands('SetClock', 0)
      .findLast((set) => set.node === node)?.offsetMs;
  return {
    // A paused coordinator creates its version long after the write that it stands for.
    wasWrittenLater: loser && winner && (loser.at >= winner.at || loserSentAt > winnerSentAt),
    clockWasOff: stamped.some((created) => Math.abs((offsetOf(created?.at) ?? 0) - ms) < 1),
  };
}

export const lostWriteClaims = ({ version, fate, by }: LostWrite, m: Moment): Claims =>
  fate === 'lost' ? lossClaims(version, m) : discardClaims(version, by, m);

export function lateAttemptClaims({ version, lateUs, isRepeat }: LateAttempt, m: Moment): Claims {
  const { created, attempt, operation } = m.version(version) ?? {};
  return {
    isThatLate: created !== undefined && created.at - lateUs === attempt?.end?.at,
    repeatsAnEarlierOne: !isRepeat || operation?.versions[0]?.created !== created,
  };
}

export const FATE_CHECKS: Checks<StatementOf<typeof FATE_WORDINGS>> = {
  'write-lost': ({ version, client }, m) => ({
    ...lossClaims(version, m),
    isThatClients: client === undefined || client === m.version(version)?.attempt.received?.client,
  }),
  'write-discarded': ({ version, by, isCp, client }, m) => ({
    isThatClients: client === undefined || client === m.version(version)?.attempt.received?.client,
    ...discardClaims(version, by, m),
    isThatRule: isCp ? m.settings.consistency === 'cp' : m.settings.conflicts === 'last-write-wins',
  }),
  'discard-explained': ({ version, by, skew }, m) => skewClaims(version, by, skew, m),
  'write-recovered': ({ version, holders }, m) => ({
    theyHaveIt: holders.length > 0 && holders.every((node) => m.holds(node, version)),
  }),
  'write-duplicated': ({ coordinators }, m) => ({ isDuplicated: isDuplicated(m, coordinators) }),

  'late-attempt': lateAttemptClaims,

  'tombstone-purged': ({ node, isConfirmed, behind }, m) => {
    const tombstones = m.replica(node).flatMap((set) => idsIn(set).flatMap((id) => m.version({ id }) ?? []));
    const hasValue = (peer: typeof node) => m.replica(peer).some((set) => set?.siblings.some(({ value }) => value));
    const graceUs = 1000 * (m.settings.tombstoneGraceMs - 1);
    return {
      isThatKindOfPurge: isConfirmed === (m.settings.tombstoneReap === 'confirmed'),
      isDeleted: m.replica(node).includes(undefined),
      graceIsOver: tombstones.some(
        ({ created }) => created.value === undefined && stampedAt(created) + graceUs <= m.at,
      ),
      everyReplicaHadIt:
        !isConfirmed ||
        m
          .knowledge(node)
          .some((known) => m.homeReplicas(known).every((peer) => tombstones.some((each) => m.hasSeen(peer, each, 0)))),
      theyHaveAValue: behind.every(hasValue),
    };
  },
  'key-resurrected': ({ version, holders, tombstone }, m) => ({
    ...resurrectionClaims(version, tombstone, m),
    theyHaveIt: holders.length > 0 && holders.every((node) => m.holds(node, version)),
  }),
  'resurrection-spread': ({ node, version }, m) => ({
    wasDeleted: resurrectionClaims(version, 'purged', m).wasDeleted,
    hadPurged:
      m.events('TombstoneReaped', 0).some((purge) => purge.key === m.key) &&
      m.eventsOf(node, 'KeyResurrected').length > 0,
    storesIt: m.replica(node).some((set) => idsIn(set).includes(version.id ?? '')),
  }),
  'hint-destroyed': ({ node, cause, count, owners }, m) => {
    const since = cause === 'import' ? (m.witness.commands.findLast(isImport(m))?.at ?? 0) : m.at;
    const hints = [...m.witness.records.values()].filter(
      ({ node: holder, owner, contents }) =>
        holder === node && owner !== undefined && contents.during(since)[0] && !contents.after(m.at),
    );
    return {
      heldThatMany: hints.length === count,
      wereForThoseOwners: owners.every((owner) => hints.some((hint) => hint.owner === owner)),
    };
  },
};

const isImport =
  (m: Moment) =>
  ({ at, command }: Moment['witness']['commands'][number]): boolean =>
    at <= m.at && command.kind === 'ImportDisk';
