// Elects the claimant, the one node that may change the ring. When the claimant is down, the first live member asks a
// majority to promise to reject lower terms. It takes the newest configuration they know and writes the next epoch in
// its own term. This is phase 1 of Paxos (Lamport, "Paxos Made Simple", 2001); persisting the epoch on a majority is
// phase 2.
//
// A node that lost its disk has forgotten its promises and becomes a non-voter. It votes again only after winning a new
// term from a majority of the others, which makes every forgotten promise obsolete. It cannot reuse a term that it won
// earlier, because a promise is made to one incarnation.
//
// If most nodes are non-voters, no majority of voters exists. A unanimous election then suffices: it sees all surviving
// state and leaves no node that accepts a lower term. Nodes that the user has abandoned (declared permanently lost) are
// left out of it, so the cluster can recover even if a majority never returns.
import type { NodeId } from '../../base/ids';
import { probe } from '../../base/probe';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { isNewerRing, leavingNodeOf, type RingConfiguration } from '../ring/configuration';
import { hasPendingChanges, isClaimant, writeEpoch } from './claimant';
import { highestTermOfAbandonedNodes, isMember, otherMembers, saveRing, votingGroupsOf } from './current-ring';
import { recordIncarnation } from './gossip';
import { canBeClaimant, isAbandoned } from './health';
import { adoptRingIfNewer } from './ring-adoption';
import type { ClaimRing, PromiseRing } from './ring-messages';
import type { Claim } from './ring-state';

/** The longest mean wait between two elections of one candidate, in gossip intervals. */
const MAX_BACKOFF_INTERVALS = 16;
const MAX_IMMEDIATE_ELECTIONS = 16;
/** How many `suspectAfterMs` periods a blocked claimant waits to be replaced before it starts an election. */
const STALLED_PERIODS = 3;

/** Starts or continues an election if this node should be the candidate. Called every gossip interval. */
export function tickElection(core: Core): void {
  const { ringState, settings } = core;
  ringState.stalledMs = isStalledClaimant(core) ? ringState.stalledMs + settings.gossipIntervalMs : 0;
  if (!shouldBeCandidate(core)) return;
  if (ringState.claim?.isOutbid === true) ringState.claim = undefined;
  const { claim } = ringState;
  if (claim !== undefined && claim.term <= highestTermOfAbandonedNodes(core)) startElection(core);
  else if (claim !== undefined) requestPromises(core, claim);
  else if (maySkipBackoff(core) || core.random.chance(1 / backoffIntervals(core))) startElection(core);
}

// A candidate that no voter has rejected starts at once. That is limited, because two nearby candidates can pre-empt
// each other before any distant voter replies.
const maySkipBackoff = ({ ringState: { highestTerm, claimCount } }: Core): boolean =>
  highestTerm === 0 && claimCount < MAX_IMMEDIATE_ELECTIONS;

// Returns the mean number of gossip intervals to wait before the next election. It grows exponentially, because
// competing candidates pre-empt each other forever unless the wait exceeds a round trip.
function backoffIntervals({ ringState: { claimCount } }: Core): number {
  if (claimCount > 1) probe('election-backed-off');
  return Math.min(2 ** Math.max(1, claimCount), MAX_BACKOFF_INTERVALS);
}

function shouldBeCandidate(core: Core): boolean {
  const { self, ring, ringState } = core;
  const { configuration, promised, promisedTo, voting } = ringState;
  if (!isMember(core) || isDiskFull(core) || ringState.isAbandoned) return false;
  if (!voting) return true; // win back the vote now, before more disk losses leave too few voters
  if (isClaimant(core) && configuration.term < highestTermOfAbandonedNodes(core)) return true;
  if (promised > configuration.term) {
    if (promisedTo === self) return true;
    if (isBlockedByFailedCandidate(core)) {
      probe('failed-candidate-replaced');
      return true;
    }
    if (canBeClaimant(core, promisedTo)) return false;
  } else if (!hasPendingChanges(core) || configuration.claimant === self || canBeClaimant(core, configuration.claimant))
    return false;
  return [...ring.nodes, ...otherMembers(core)].find((node) => canBeClaimant(core, node)) === self;
}

// True if this node has promised its vote to a candidate that is down or was removed, and so cannot adopt a newer ring.
// It must start an election itself, because the two rings may disagree on which member should.
function isBlockedByFailedCandidate(core: Core): boolean {
  const { rejectedRing, promisedTo, stalledMs } = core.ringState;
  if (stalledMs >= STALLED_PERIODS * core.settings.suspectAfterMs) return true; // see `isStalledClaimant`
  if (rejectedRing === undefined) return false;
  return (
    !canBeClaimant(core, promisedTo) || rejectedRing.changes.some((change) => leavingNodeOf(change) === promisedTo)
  );
}

// True if this claimant cannot write its pending ring changes, because it promised a higher term to a candidate that
// then failed. Only a member that made the same promise would take over, so the claimant may have to start an election.
function isStalledClaimant(core: Core): boolean {
  const { configuration, promised, promisedTo } = core.ringState;
  if (configuration.claimant !== core.self || promised <= configuration.term || promisedTo === core.self) return false;
  return hasPendingChanges(core) && !(core.members.has(promisedTo) && canBeClaimant(core, promisedTo));
}

function startElection(core: Core): void {
  const { ringState, self } = core;
  const { configuration, promised, highestTerm } = ringState;
  const claim: Claim = {
    term: Math.max(promised, configuration.term, highestTerm, highestTermOfAbandonedNodes(core)) + 1,
    incarnation: core.incarnation,
    promises: new Map(),
    isOutbid: false,
  };
  ringState.claim = claim;
  ringState.claimCount++;
  ringState.writing = undefined;
  ringState.promised = claim.term;
  ringState.promisedTo = self;
  ringState.promisedIncarnation = claim.incarnation;
  const instead = configuration.claimant;
  saveRing(
    core,
    () => trace(core, { kind: 'ClaimantSought', term: claim.term, instead }),
    () => {
      if (ringState.claim !== claim) return;
      const { configuration: ring, incarnations, voting } = ringState;
      claim.promises.set(self, { ring, incarnation: claim.incarnation, incarnations, voteless: !voting });
      requestPromises(core, claim);
      becomeClaimantIfElected(core, claim);
    },
  );
}

// Requests a promise from every member that has not given one. That includes members known only from a peer's newer
// configuration, because the new ring's majority may need a joining node.
function requestPromises(core: Core, claim: Claim): void {
  const { settings, self } = core;
  const { term, incarnation, promises } = claim;
  const voters = votingGroupsOf(settings, newestKnownConfiguration(core, claim)).flat();
  for (const node of new Set([...otherMembers(core), ...voters])) {
    if (node !== self && !promises.has(node)) send(core, node, { kind: 'ClaimRing', term, incarnation });
  }
}

function newestKnownConfiguration({ ringState }: Core, { promises }: Claim): RingConfiguration {
  let newest = ringState.configuration;
  for (const { ring } of promises.values()) if (isNewerRing(ring, newest)) newest = ring;
  return newest;
}

export function onClaimRing(core: Core, from: NodeId, { term, incarnation }: ClaimRing): void {
  const { ringState } = core;
  recordIncarnation(core, from, incarnation);
  const respond = (): void => {
    const { promised, promisedTo, promisedIncarnation, incarnations, configuration: ring, voting } = ringState;
    const granted = promised === term && promisedTo === from && promisedIncarnation === incarnation;
    const vote = voting ? {} : { voteless: true };
    send(core, from, {
      kind: 'PromiseRing',
      term: promised,
      granted,
      ...vote,
      incarnation: core.incarnation,
      incarnations,
      ring,
    });
  };
  if (term <= ringState.promised) {
    if (ringState.saves === 0) respond(); // stay silent until the promise is durable; the candidate retries
    return;
  }
  if (isDiskFull(core)) return; // a full disk cannot persist the promise
  ringState.promised = term;
  ringState.promisedTo = from;
  ringState.promisedIncarnation = incarnation;
  ringState.incarnations = {
    ...ringState.incarnations,
    [from]: Math.max(incarnation, ringState.incarnations[from] ?? 0),
  };
  ringState.claim = undefined;
  ringState.writing = undefined;
  saveRing(core, () => {}, respond);
}

export function onPromiseRing(core: Core, from: NodeId, promise: PromiseRing): void {
  const { term, granted, incarnation, incarnations, ring, voteless = false } = promise;
  const { ringState } = core;
  const { claim } = ringState;
  if (isDiskFull(core)) return;
  if (voteless && !granted) {
    if (claim === undefined || term < claim.term) return;
    ringState.highestTerm = Math.max(ringState.highestTerm, term);
    claim.isOutbid = true; // give up at the next tick, unless a majority promises first
    return;
  }
  if (claim === undefined) {
    if (!granted && term > ringState.configuration.term && isClaimant(core)) startHigherTermElection(core, term);
    return;
  }
  if (!granted) {
    if (term < claim.term) return;
    // The voter rejected a configuration from our previous term. It did not reject this election, so keep waiting.
    if (promise.rejectsRing === true) {
      probe('election-outlasted-rejection');
      return;
    }
    ringState.highestTerm = Math.max(ringState.highestTerm, term);
    ringState.claim = undefined;
    return;
  }
  if (term !== claim.term) return;
  claim.promises.set(from, { ring, incarnation, incarnations, voteless });
  dropStalePromises(core, claim);
  becomeClaimantIfElected(core, claim);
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

// Starts a new election, because a member promised a higher term to a failed candidate and now rejects this claimant.
function startHigherTermElection(core: Core, term: number): void {
  core.ringState.highestTerm = Math.max(core.ringState.highestTerm, term);
  startElection(core);
}

function becomeClaimantIfElected(core: Core, claim: Claim): void {
  const { self, settings, ringState } = core;
  const { term, promises } = claim;
  if (ringState.writing !== undefined || term <= highestTermOfAbandonedNodes(core)) return;
  const newest = newestKnownConfiguration(core, claim);
  const lists = votingGroupsOf(settings, newest);
  if (!lists.every((nodes) => hasWonElection(core, nodes, promises))) return;
  if (!lists.some((nodes) => nodes.includes(self))) {
    abandonElection(core, newest);
    return;
  }
  ringState.voting = true;
  writeEpoch(core, { ...newest, term, epoch: newest.epoch + 1, claimant: self });
}

// True if the promises win the election among `nodes`. That takes a majority of votes, not counting this node if it is
// a non-voter, or a promise from every node that is not abandoned.
function hasWonElection(core: Core, nodes: readonly NodeId[], promises: Claim['promises']): boolean {
  const { self, ringState } = core;
  if (nodes.every((node) => promises.has(node) || isAbandoned(core, node))) return true;
  const voters = ringState.voting ? nodes : nodes.filter((node) => node !== self);
  const votes = voters.filter((node) => promises.get(node)?.voteless === false);
  return voters.length === 0 || votes.length > voters.length / 2;
}

// Gives up the election because this node was removed from the ring. It can safely withdraw its vote for itself.
function abandonElection(core: Core, newest: RingConfiguration): void {
  const { ringState } = core;
  ringState.claim = undefined;
  ringState.promised = newest.term;
  ringState.promisedTo = newest.claimant;
  ringState.promisedIncarnation = undefined;
  adoptRingIfNewer(core, newest, newest.claimant);
}
