// Elects the claimant, the one node that may change the ring. A candidate asks a majority to promise not to vote in
// lower terms. It takes the newest configuration they know and writes the next epoch in its own term. This is phase 1
// of Paxos (Lamport, "Paxos Made Simple", 2001); persisting the epoch on a majority is phase 2.
//
// A node that lost its disk has forgotten its promises and becomes a non-voter. It votes again only after winning a new
// term from a majority of the others, which makes every forgotten promise obsolete. It cannot reuse a term that it won
// earlier, because a promise is made to one incarnation.
//
// Without a majority there is no election. The lab then appoints a claimant (ring-recovery.ts).
import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import {
  isNewerRing,
  type JointChange,
  type RingConfiguration,
  termOf,
  versionText,
  votingGroupsOf,
} from '../ring/configuration';
import { chooseClaimant, hasPendingChanges, writeEpoch } from './claimant';
import { isMember, otherMembers, saveRing } from './current-ring';
import { recordIncarnation } from './gossip';
import { canBeClaimant, isAbandoned } from './health';
import type { ClaimRing, PromiseRing } from './ring-messages';
import { type Claim, promiseTerm } from './ring-state';

/** How long an election may take, in periods of `suspectAfterMs` or, if that is longer, `replicaTimeoutMs`. */
const ELECTION_PERIODS = 4;

/** Starts, continues or restarts an election. Called every gossip interval. */
export function tickElection(core: Core): void {
  const { configuration, promised, claim, saves } = core.ringState;
  if (!isMember(core) || isDiskFull(core) || isAbandoned(core, core.self)) return;
  if (promised <= configuration.term) {
    if (shouldBeCandidate(core)) startElection(core);
  } else if (saves === 0) {
    if (isTimeToRestart(core)) startElection(core);
    else if (claim !== undefined) requestPromises(core, claim);
  }
}

// A non-voter runs at once, before more disk losses leave too few voters. Otherwise the first healthy member runs if a
// ring change waits for a claimant that is down.
function shouldBeCandidate(core: Core): boolean {
  const { self, ring, ringState } = core;
  if (!ringState.voting) return true;
  if (!hasPendingChanges(core) || canBeClaimant(core, ringState.configuration.claimant)) return false;
  return [...ring.nodes, ...otherMembers(core)].find((node) => canBeClaimant(core, node)) === self;
}

// The only rule for a stalled election: a member that has promised a term and gets no ring from it in time runs for a
// higher term. A candidate that was outbid or has restarted need not wait that long. As in Raft, each member then picks
// a random moment, so that candidates do not pre-empt each other forever.
function isTimeToRestart({ self, ringState, settings, members, random }: Core): boolean {
  const { gossipIntervalMs: tickMs, suspectAfterMs, replicaTimeoutMs } = settings;
  const { promisedTo, claim, stalledMs } = ringState;
  const periodMs = Math.max(suspectAfterMs, replicaTimeoutMs);
  const timeoutMs = ELECTION_PERIODS * periodMs;
  const hasLost = promisedTo === self && (claim === undefined || claim.outbidBy > 0);
  ringState.stalledMs = Math.max(stalledMs + tickMs, hasLost ? timeoutMs : 0);
  if (ringState.stalledMs < timeoutMs) return false;
  probe('election-stalled');
  const leftMs = timeoutMs + Math.max(periodMs, members.count * tickMs) - ringState.stalledMs;
  return leftMs <= tickMs || random.chance(tickMs / leftMs);
}

function startElection(core: Core): void {
  const { ringState, self, incarnation } = core;
  const term = Math.max(ringState.promised, ringState.claim?.outbidBy ?? 0) + 1;
  const claim: Claim = { term, incarnation, promises: new Map(), outbidBy: 0 };
  promiseTerm(ringState, term, self, incarnation);
  ringState.claim = claim;
  const instead = ringState.configuration.claimant;
  saveRing(
    core,
    () => trace(core, { kind: 'ClaimantSought', term, instead }),
    () => {
      if (ringState.claim !== claim) return;
      const { configuration: ring, incarnations, voting } = ringState;
      if (voting) claim.promises.set(self, { ring, incarnation, incarnations });
      requestPromises(core, claim);
    },
  );
}

// Requests a promise from every member that has not given one. That includes members known only from a peer's newer
// configuration, because the new ring's majority may need a joining node.
function requestPromises(core: Core, claim: Claim): void {
  const { term, incarnation, promises } = claim;
  const voters = votingGroupsOf(core.settings, newestKnownConfiguration(core, claim)).flat();
  for (const node of new Set([...otherMembers(core), ...voters])) {
    if (node !== core.self && !promises.has(node)) send(core, node, { kind: 'ClaimRing', term, incarnation });
  }
  takeOverIfElected(core, claim);
}

function newestKnownConfiguration({ ringState }: Core, { promises }: Claim): RingConfiguration {
  let newest = ringState.configuration;
  for (const { ring } of promises.values()) if (isNewerRing(ring, newest)) newest = ring;
  return newest;
}

/** Promises a term that is higher than any before. A non-voter also yields to that term, but does not respond. */
export function onClaimRing(core: Core, from: NodeId, { term, incarnation }: ClaimRing): void {
  const { ringState } = core;
  recordIncarnation(core, from, incarnation);
  const respond = (): void => {
    const { promised, promisedTo, promisedIncarnation, incarnations, configuration: ring, voting } = ringState;
    const granted = promised === term && promisedTo === from && promisedIncarnation === incarnation;
    const state = { incarnation: core.incarnation, incarnations, ring };
    if (voting) send(core, from, { kind: 'PromiseRing', term: promised, granted, ...state });
  };
  if (term <= ringState.promised) {
    if (ringState.saves === 0) respond(); // stay silent until the promise is durable; the candidate retries
  } else if (!isDiskFull(core)) {
    promiseTerm(ringState, term, from, incarnation);
    const { incarnations } = ringState;
    ringState.incarnations = { ...incarnations, [from]: Math.max(incarnation, incarnations[from] ?? 0) };
    saveRing(core, () => {}, respond);
  }
}

export function onPromiseRing(core: Core, from: NodeId, promise: PromiseRing): void {
  const { claim } = core.ringState;
  if (claim === undefined || promise.term < claim.term) return;
  if (!promise.granted) claim.outbidBy = Math.max(claim.outbidBy, promise.term);
  // A promise to an earlier incarnation does not count, because that one may have won the term and then lost its disk.
  else if (promise.term === claim.term && (promise.incarnations[core.self] ?? claim.incarnation) >= claim.incarnation) {
    claim.promises.set(from, promise);
    dropStalePromises(core, claim);
    takeOverIfElected(core, claim);
  }
}

// Discards a promise if the peer that made it has since restarted, because the peer may have lost it with its disk.
// Such a peer votes again only after a majority learns its new incarnation, so any majority of promises reveals that.
function dropStalePromises({ ringState }: Core, { promises }: Claim): void {
  const known = [ringState.incarnations, ...[...promises.values()].map(({ incarnations }) => incarnations)];
  for (const [node, { incarnation }] of promises) {
    if (!known.some((incarnations) => (incarnations[node] ?? 0) > incarnation)) continue;
    probe('promise-forgotten');
    promises.delete(node); // `requestPromises` asks this node again
  }
}

// Writes the term's first epoch once a majority of each voting group has promised. A non-voter needs a majority of the
// others. A winner that finds itself removed from the ring names a member as claimant.
function takeOverIfElected(core: Core, claim: Claim): void {
  const { self, settings, ringState } = core;
  const newest = newestKnownConfiguration(core, claim);
  const groups = votingGroupsOf(settings, newest).filter(({ length }) => length > 0);
  const hasMajority = (group: readonly NodeId[]): boolean => {
    const voters = ringState.voting ? group : group.filter((node) => node !== self);
    return voters.filter((node) => claim.promises.has(node)).length > voters.length / 2;
  };
  if (ringState.writing !== undefined || groups.length === 0 || !groups.every(hasMajority)) return;
  ringState.voting = true;
  const claimant = chooseClaimant(core, newest.changes);
  writeEpoch(core, {
    ...newest,
    term: claim.term,
    epoch: newest.epoch + 1,
    claimant,
    joint: inheritedChange(core, newest),
  });
}

// The last claimant may have suspended the change unseen, and then acknowledged `cp` writes that no new owner received.
// A new ID restarts the transfers. It keeps the old term, so the change cannot be suspended again (blocked-change.ts).
function inheritedChange({ settings }: Core, { term, epoch, joint }: RingConfiguration): JointChange | undefined {
  if (settings.consistency !== 'cp' || joint === undefined || termOf(joint) !== term) return joint;
  return { ...joint, since: versionText({ term, epoch: epoch + 1 }) };
}
