// @module-tag long
import { expect, it } from 'vitest';
import { tryAlterations } from './alterations';
import { generateStoryPlan } from './generate-story-plan';
import { falseClaimsOf, hearPlan, type Utterance } from './referee';
import { isUntraced } from './traffic-checks';

/** With one of these altered, the sentence says less, or says the same in other words. */
const VAGUER = [
  'attempts-late.attempts.isRepeat',
  'gossip-marked-down.isPartition',
  'hint-sent.isOutdated',
  'key-handed-off.isClockwise',
  'late-attempt.isRepeat',
  'link-changed.extent',
  'link-healed.isLastCut',
  'marked-down.isPartition',
  'no-violation.isClean',
  'node-left.hasHandedOff',
  'node-restarted.disk',
  'read-repair-sent.areEmpty',
  'read-repair-sent.finding',
  'read-stale.isConcurrent',
  'read-stale.isLost',
  'request-forwarded.isNoReplica',
  'siblings-explained.isBlind',
  'timed-out.next',
  'timed-out.wereUnreachable',
  'traffic-failover.isOnlyOther',
  'traffic-period.before.perSecond',
  'why.slow-link.at',
  'why.writes.base',
  'why.writes.omitsAncestor',
  'write-lost.isKeyNamed',
  'write-replaces.isOutdated',
  'write-replaces.isOwn',
  'writes-lost.writes.fate',
];

/** These name one example, and the altered sentence can be true of another node, version, request, quorum or cause. */
const ALSO_TRUE = [
  'datacenter-caught-up.dc',
  'disks-lost.w',
  'key-unread.key',
  'read-repair-sent.to',
  'reads-miss.reads.request',
  'request-excused.cause',
  'routine-write.by',
  'traffic-anomaly.beat',
  'why.only-copy.version',
  'why.peer.peer',
  'why.request.missed.version',
  'why.slow-link.peer',
  'why.writes.unseen',
  'write-replaces.seenIn',
  'write-succeeded.stragglers',
  'writes-lost.writes.version',
];

/** The trace does not have the requests behind the counts of a load that records only its metrics. */
const canBeChecked = ({ statement, moment }: Utterance) => !('period' in statement && isUntraced(moment));

/** The seeds are fixed, because a new one may bring another sentence that happens to stay true. */
function expectRejections(seeds: number, perField: number, leastTrials: number) {
  const utterances = Array.from({ length: seeds }, (_, i) => hearPlan(generateStoryPlan(i + 1)).utterances).flat();
  const trials = tryAlterations(utterances.filter(canBeChecked), perField);
  const isListed = (field: string) => VAGUER.includes(field) || ALSO_TRUE.includes(field);

  expect(trials.filter(({ field, isAccepted }) => isAccepted && !isListed(field))).toEqual([]);
  expect(trials.filter(({ isAccepted }) => !isAccepted).length).toBeGreaterThan(leastTrials);
  return trials;
}

it('rejects a statement with one altered field, in a sample', () => void expectRejections(8, 4, 500), 120_000);

it('rejects a statement with one altered field', { tags: 'nightly', timeout: 600_000 }, () => {
  const trials = expectRejections(80, 12, 4000);

  // An older version is a true base too, but one that the write had not seen is not.
  expect(trials).toContainEqual(expect.objectContaining({ field: 'why.writes.base', isAccepted: false }));
  // A failure can have two causes, but a cause that did not hold is rejected.
  expect(trials).toContainEqual(expect.objectContaining({ field: 'request-excused.cause', isAccepted: false }));
});

const NODE_PROBLEMS = ['replicas-down', 'partition', 'false-suspicion', 'lost-messages', 'slow-replicas'] as const;

/** A few swaps stay true, as for a node that was cut off and then paused during one request. */
function expectSwapsRejected(seeds: number, leastSwaps: number): void {
  const utterances = Array.from({ length: seeds }, (_, i) => hearPlan(generateStoryPlan(i + 1)).utterances).flat();
  const verdicts = utterances.flatMap(({ statement, moment }) => {
    if (statement.kind !== 'why') return [];

    const { diagnosis } = statement;
    if (!diagnosis || !('nodes' in diagnosis) || !NODE_PROBLEMS.some((kind) => kind === diagnosis.kind)) return [];
    return NODE_PROBLEMS.filter((kind) => kind !== diagnosis.kind).map(
      (kind) => falseClaimsOf({ ...statement, diagnosis: { kind, nodes: diagnosis.nodes } }, moment).length > 0,
    );
  });

  expect(verdicts.length).toBeGreaterThan(leastSwaps);
  expect(verdicts.filter(Boolean).length / verdicts.length).toBeGreaterThanOrEqual(0.95);
}

it('rejects a diagnosis of another kind for the same nodes, in a sample', () => expectSwapsRejected(20, 20), 120_000);

it('rejects a diagnosis of another kind for the same nodes', { tags: 'nightly', timeout: 600_000 }, () =>
  expectSwapsRejected(240, 500),
);
