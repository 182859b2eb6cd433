// The usual remedies for each diagnosis, in a textbook's order. A replay decides which of them is shown.
import type { NodeId } from '#base/ids.ts';
import { nodesText } from '../../trace/story/statements/wording';
import { type DiagnosisTable, lookUp } from '../../trace/why/diagnosis';
import {
  avoidBadLinks,
  blindWrites,
  correctClock,
  currentMember,
  gossipMs,
  heal,
  mergeSiblings,
  otherNode,
  otherSide,
  RETRY_PRICE,
  readFirst,
  repairLinks,
  repairMs,
  replaceSlowDisks,
  restart,
  restartAnyOne,
  restartEntry,
  restore,
  retry,
  retryElsewhere,
  retryWrite,
  stallFollowUp,
  unblockRing,
  withRepairs,
} from './action-remedies';
import type { Question } from './question';
import { adding, type Remedy } from './remedy';
import {
  recoverLoss,
  redeletion,
  repairAfterRingChanges,
  repairLostCopies,
  wipeOutdatedNodes,
  withCatchUp,
} from './repair-remedies';
import {
  confirmedPurges,
  homeMajorities,
  localMajorities,
  lowerToMajority,
  majorities,
  reachableQuorum,
  readAll,
  readEverywhere,
  setting,
  threeReplicas,
  writeEverywhere,
} from './setting-remedies';

const REMEDIES: DiagnosisTable<Question, readonly Remedy[]> = {
  'no-context': (_, q) => [
    adding({ canResolve: true }, readFirst(blindWrites(q))),
    adding({ note: READ_ANYWAY }, mergeSiblings(q)),
  ],
  'outdated-context': (_, q) => [readFirst([q.request], 'again')],
  'stale-context': (_, q) => {
    const merge = mergeSiblings(q);
    const ofRead = q.staleRead ? remediesFor({ ...q.staleRead, run: q.run }) : [];
    return [...ofRead.map((remedy) => alsoAdvising(merge[0]?.advice, remedy)), merge];
  },
  'concurrent-writes': ({ loser }, q) => [
    loser ? setting(q, 'siblings', 'keep siblings, and merge them in the application') : mergeSiblings(q),
  ],
  'wrong-clock': (diagnosis, q) => [
    correctClock(diagnosis, q),
    setting(q, 'siblings', 'keep siblings, which needs no timestamps'),
  ],
  'plain-clocks': (_, q) => [setting(q, 'dotted'), mergeSiblings(q)],
  'truncated-clock': (_, q) => [setting(q, 'clockLimit'), mergeSiblings(q)],
  'duplicate-write': (_, q) => [q.answer.request?.hasSiblings ? mergeSiblings(q) : [], setting(q, 'timeouts')],
  'merge-kept-removal': (_, q) => [
    setting(q, 'builtInMerge', 'use a merge that applies removals, such as the built-in merge'),
    [{ advice: 'record removals in the value, as an observed-remove set does', price: 'values grow' }],
  ],

  'small-quorums': (_, q) =>
    withCatchUp(q, [withHealing(q, [...localMajorities(q), ...majorities(q), ...homeMajorities(q), ...readAll(q)])]),
  'fallback-counted': (_, q) => withCatchUp(q, [homeMajorities(q), heal(q)]),
  'local-quorums': (_, q) =>
    withCatchUp(q, [withHealing(q, readEverywhere(q)), withHealing(q, writeEverywhere(q)), heal(q)]),
  'unfinished-write': ({ write }, q) => [
    write.reported ? retryWrite(q, write) : [],
    setting(q, 'cp', 'use cp, whose reads copy their result to a majority'),
  ],
  'copy-lost': (diagnosis, q) => [repairLostCopies(diagnosis, q), [...majorities(q), ...readAll(q)]],
  'all-copies-lost': recoverLoss,
  'replicas-moved': (_, q) => [repairAfterRingChanges(q), majorities(q)],
  'early-purge': (diagnosis, q) =>
    [
      confirmedPurges(diagnosis, q),
      wipeOutdatedNodes(diagnosis, q),
      setting(q, 'grace', 'lengthen the grace period, and repair within it'),
    ].map((remedy) => alsoAdvising(redeletion(q), remedy)),
  'old-backup': (_, q) => {
    const prevention = 'rebuild a node from its peers if its backup is older than the grace period';
    return [[{ advice: [redeletion(q), prevention].filter(Boolean).join(', and ') }]];
  },
  'former-member': (diagnosis, q) => [
    currentMember(diagnosis, q),
    majorities(q),
    retry(q, gossipMs(q), 'the new ring has spread'),
  ],

  partition: (_, q) => partitionRemedies(q),
  'one-way-cut': (_, q) => partitionRemedies(q),
  'replicas-down': ({ nodes }, q) =>
    isDatacenterOutage(nodes, q)
      ? [lowerToMajority(q), restart(q), unblockRing(q)]
      : [
          restart(q),
          unblockRing(q),
          threeReplicas(q),
          lowerToMajority(q),
          setting(q, 'peerToPeer', 'let any replica coordinate'),
        ],
  'new-owner-down': (diagnosis, q) => [[...restartAnyOne(diagnosis, q), ...restart(q)], lowerToMajority(q)],
  'entry-down': (_, q) => [otherNode(q), restartEntry(q)],
  'coordinator-lost': (_, q) => [
    [...retryElsewhere(q), ...retry(q, 2 * q.run.settings.suspectAfterMs, 'the failure is detected')],
    restore(q),
  ],
  'coordinator-paused': ({ nodes }, q) => [
    [
      {
        advice: 'read the key, and write again if the first attempt did not take effect',
        followUp: stallFollowUp(nodes),
        price: 'the client waits longer',
      },
    ],
    setting(q, 'timeouts'),
  ],
  'disk-full': ({ nodes }) => [[{ advice: `free disk space on ${nodesText(nodes)}, or add nodes` }]],
  'hint-limit': (_, q) => [restore(q, ', so that the hints drain'), setting(q, 'hintLimit', 'raise the hint limit')],
  overloaded: (_, q) => [
    [
      ...setting(q, 'serviceRate', 'add capacity, or reduce the load'),
      { advice: 'reduce the load, and retry with backoff', price: 'clients wait longer' },
    ],
  ],
  rebuilding: (_, q) => [
    restore(q, ', so that the rebuild can finish'),
    unblockRing(q),
    retry(q, repairMs(q), 'the rebuild has finished'),
  ],
  'slow-replicas': (_, q) => [
    replaceSlowDisks(q),
    withRepairs(q, setting(q, 'timeouts')),
    avoidBadLinks(q),
    withRepairs(q, lowerToMajority(q)),
    repairLinks(q, 'slow'),
  ],
  'false-suspicion': (_, q) => [
    retry(q, gossipMs(q), 'gossip has caught up'),
    setting(q, 'suspicion', 'wait longer before suspecting a node'),
  ],
  'lost-messages': (_, q) => [
    repairLinks(q, 'lossy'),
    avoidBadLinks(q),
    lowerToMajority(q),
    [{ advice: 'retry the request', price: RETRY_PRICE }],
  ],
  'outdated-ring': (_, q) => [retry(q, gossipMs(q), 'the new ring has spread'), otherNode(q)],
};

export const remediesFor = (question: Question): readonly Remedy[] =>
  question.diagnosis ? lookUp(REMEDIES, question.diagnosis, question).filter(({ length }) => length > 0) : [];

const CAP = 'Until the partition is healed, this is CAP’s choice between consistency and availability.';
const READ_ANYWAY = 'Also read before each write, although that alone was not shown to be enough.';

const withHealing = ({ hasCuts }: Question, remedy: Remedy): Remedy =>
  adding(hasCuts ? { followUp: 'Also heal the partition.' } : {}, remedy);

/** Adds a task to what remains to be done after the remedy. */
function alsoAdvising(task: string | undefined, remedy: Remedy): Remedy {
  if (task === undefined) return remedy;
  return remedy.map((each) => ({ ...each, followUp: `${each.followUp ?? ''} Also ${task}.`.trim() }));
}

function partitionRemedies(q: Question): readonly Remedy[] {
  const smallerQuorum = [...lowerToMajority(q), ...reachableQuorum(q)];
  // In `ca`, no side of a partition that divides the replicas can serve the key.
  const others = q.run.settings.consistency === 'ca' ? [restore(q), smallerQuorum] : [smallerQuorum, restore(q)];
  return [otherSide(q), ...others].map((remedy) => adding({ note: CAP }, remedy));
}

function isDatacenterOutage(stopped: readonly NodeId[], { answer }: Question): boolean {
  const home = answer.rows.filter(({ isHome }) => isHome);
  return home.some(({ dc }) => dc && home.every((row) => row.dc !== dc || stopped.includes(row.node)));
}
