// Deliberate bugs in the agreement on the ring (rule 33). Each breaks one condition of Paxos or of the lab's recovery.
import type { Mutation } from './mutations';

const ELECTION = 'store/protocol/membership/claimant-election.ts';
const SHORT = { kind: 'expression', operations: 15 } as const;

export const RING_BUGS: readonly Mutation[] = [
  {
    ...SHORT,
    name: 'elects a claimant without a majority (rule 33)',
    file: ELECTION,
    from: 'groups.every(hasMajority)',
    to: 'true',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'ignores the rings that its voters report (rule 33)',
    file: ELECTION,
    from: 'isNewerRing(ring, newest)',
    to: 'false',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'promises one term to two candidates (rule 33)',
    file: ELECTION,
    from: 'promisedTo === from && promisedIncarnation === incarnation',
    to: 'true',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'stays claimant after promising a higher term, and votes in lower terms (rule 33)',
    file: 'store/protocol/membership/ring-state.ts',
    from: 'promised === term',
    to: 'true',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'commits an epoch without a majority (rule 33)',
    file: 'store/protocol/membership/current-ring.ts',
    from: 'voters.filter(supports).length > voters.length / 2',
    to: 'voters.some(supports)',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'keeps its vote after its disk is wiped (rule 31)',
    file: 'store/protocol/membership/ring-state.ts',
    from: '{ ...known, voting: false, proposals: [] }',
    to: 'known',
    scenario: 'rival-claimants',
  },
  {
    ...SHORT,
    name: 'keeps its vote after its log is truncated (rule 31)',
    file: 'store/protocol/boot.ts',
    from: 'spec.logWasCut && !spec.isRingUntouched',
    to: 'false',
    scenario: 'truncated-claimant',
  },
  {
    ...SHORT,
    name: 'never restarts a stalled election (rule 33)',
    file: ELECTION,
    from: 'isTimeToRestart(core)',
    to: 'false',
    scenario: 'slow-links',
  },
  {
    ...SHORT,
    name: 'hands the ring to an abandoned claimant (rule 33)',
    file: 'store/protocol/membership/claimant.ts',
    from: '!isAbandoned(core, id)',
    to: 'true',
    scenario: 'last-survivor',
  },
  {
    ...SHORT,
    name: 'appoints a claimant for a term that was already used (rule 33)',
    file: 'simulator/cluster/conductor/run/ring-recovery.ts',
    from: 'highestTermOf(state) + 1',
    to: 'Math.max(1, highestTermOf(state))',
    scenario: 'split-recovery',
  },
  {
    ...SHORT,
    name: 'recovers from an outdated ring (rule 33)',
    file: 'simulator/cluster/conductor/state/ring-tracker.ts',
    from: '{ ...this.#newest, term, epoch: epoch + 1, claimant, ...abandoned }',
    to: '{ ...knownRingOf(initialConfiguration(this.#settings)), term, epoch: epoch + 1, claimant, ...abandoned }',
    scenario: 'split-recovery',
  },
  {
    ...SHORT,
    name: 'completes the join of a dead node before it removes it (rule 33)',
    file: 'store/protocol/membership/blocked-change.ts',
    from: 'queueAfterDroppedJoin(core, joint.change, queue)',
    to: 'undefined',
    scenario: 'dead-newcomer',
  },
];
