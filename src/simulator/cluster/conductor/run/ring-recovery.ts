// Recovers the ring without a majority (rule 33). As with etcd's --force-new-cluster, that is the operator's decision,
// so the lab makes it: it names a claimant for the newest ring that any node has adopted, in an unused term.
//
// Every node gets that ring before it handles its next input, or when it next starts, and stops voting in earlier
// terms. That has the effect of a promise from all nodes, so no earlier claimant or candidate can commit anything.
import type { LabTime } from '#base/ids.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { ClusterState } from './cluster-state';

/** Returns the highest term that any node has used. A live candidate's term may not be in the trace yet. */
export const highestTermOf = ({ ring, roster }: ClusterState): number =>
  roster.records.reduce(
    (term, { state, vote }) => (state === 'live' ? Math.max(term, vote?.promised ?? 0) : term),
    ring.highestTerm,
  );

/** Recovers the ring if an abandonment has waited for a live node, or if too many nodes have lost their votes. */
export function* recoverRingIfNeeded(state: ClusterState, at: LabTime): Steps<void> {
  const { ring, roster } = state;
  const nonVoters = roster.records.filter(({ state: now, vote }) => now === 'live' && vote?.voting === false);
  if (ring.hasPendingAbandonment) yield* recoverRing(state, 'abandoned', at);
  else if (ring.lacksMajorityWithout(nonVoters.map(({ node }) => node))) yield* recoverRing(state, 'votes-lost', at);
}

/** Appoints a live node, if possible a running member. Every live node regains its vote. */
export function* recoverRing(state: ClusterState, because: 'abandoned' | 'votes-lost', at: LabTime): Steps<void> {
  const { ring, roster, recorder } = state;
  const live = roster.records.filter((record) => record.state === 'live');
  const eligible = live.map(({ node }) => node).filter((node) => !ring.isAbandoned(node));
  const members = eligible.filter((node) => ring.ring.nodes.includes(node));
  const subject = members.find((node) => !roster.isPaused(node)) ?? members[0] ?? eligible.at(-1);
  if (subject === undefined) return;
  const term = highestTermOf(state) + 1;
  const recovery = ring.appoint(subject, term);
  recorder.recordLabEvent(at, { kind: 'ClaimantAppointed', subject, term, because });
  for (const record of live) {
    record.vote = undefined;
    roster.enqueue(record, { kind: 'RecoverRing', recovery });
  }
  yield* wait(state.saveSnapshot(at)); // a node that is down must get the ring even after a browser crash
}
