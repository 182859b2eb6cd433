// Claimant election. When the claimant is down, the first live member asks a majority to promise to reject lower terms.
// It takes the newest configuration they know and writes the next epoch in its own term. This is phase 1 of Paxos
// (Lamport, "Paxos Made Simple", 2001); persisting the epoch on a majority is phase 2.
//
// A node that lost its disk has forgotten its promises. It cannot vote until it wins a new term from a majority of the
// others, which makes every forgotten term obsolete. It cannot reuse a term that it won earlier, because a promise is
// made to one incarnation.
//
// If a majority has lost or restored its disks, no such majority exists. Promises from all members then suffice,
// because they cover all surviving state and leave no node that accepts a lower term. Nodes that the user has abandoned
// are not asked, because they never vote again. That is the way out when a majority is dead for good.
import type { NodeId } from '../../base/ids';
import { probe } from '../../base/probe';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import { isNewerRing, leavingNodeOf, type RingConfiguration } from '../ring/configuration';
import { hasChanges, isClaimant, writeEpoch } from './claimant';
import { abandonedTerm, electorates, isMember, otherMembers, saveRing } from './current-ring';
import { recordIncarnation } from './gossip';
import { canLead, isAbandoned } from './health';
import { adoptRingIfNewer } from './ring-adoption';
import type { ClaimRing, PromiseRing } from './ring-messages';
import type { Claim } from './ring-state';

/** The longest mean wait between two elections of one candidate, in gossip intervals. */
const MAX_BACKOFF_INTERVALS = 16;

/** Starts or continues an election if this node should be the candidate. Called every gossip interval. */
export function tickElection(core: Core): void {
  if (!shouldBeCandidate(core)) return;
  const { ringMemory } = core;
  if (ringMemory.claim?.isOutbid === true) ringMemory.claim = undefined;
  const { claim } = ringMemory;
  if (claim !== undefined && claim.term <= abandonedTerm(core)) beginClaim(core);
  else if (claim !== undefined) requestPromises(core, claim);
  else if (ringMemory.highestTerm === 0 || core.random.chance(1 / backoffIntervals(core))) beginClaim(core);
}

// Competing candidates wait for a random time. It has to grow beyond a round trip, or they outbid each other forever.
function backoffIntervals({ ringMemory: { claimCount } }: Core): number {
  if (claimCount > 1) probe('election-backed-off');
  return Math.min(2 ** Math.max(1, claimCount), MAX_BACKOFF_INTERVALS);
}

function shouldBeCandidate(core: Core): boolean {
  const { self, ring, ringMemory } = core;
  const { configuration, promised, promisedTo, voting } = ringMemory;
  if (!isMember(core) || isDiskFull(core) || ringMemory.isAbandoned) return false;
  if (!voting) return true; // regain the vote now, before a majority can lose theirs
  if (isClaimant(core) && configuration.term < abandonedTerm(core)) return true;
  if (promised > configuration.term) {
    if (promisedTo === self) return true;
    if (isBlockedByFailedCandidate(core)) {
      probe('failed-candidate-replaced');
      return true;
    }
    if (canLead(core, promisedTo)) return false;
  } else if (!hasChanges(core) || configuration.claimant === self || canLead(core, configuration.claimant))
    return false;
  return [...ring.nodes, ...otherMembers(core)].find((node) => canLead(core, node)) === self;
}

// True if a promise keeps this node from adopting a newer ring, and its candidate is down or removed from that ring.
// The node cannot defer to the first live member, because the two rings may disagree on which member that is.
function isBlockedByFailedCandidate(core: Core): boolean {
  const { rejectedRing, promisedTo } = core.ringMemory;
  if (rejectedRing === undefined) return false;
  return !canLead(core, promisedTo) || rejectedRing.changes.some((change) => leavingNodeOf(change) === promisedTo);
}

function beginClaim(core: Core): void {
  const { ringMemory, self } = core;
  const { configuration, promised, highestTerm } = ringMemory;
  const claim: Claim = {
    term: Math.max(promised, configuration.term, highestTerm, abandonedTerm(core)) + 1,
    life: core.incarnation,
    promises: new Map(),
    isOutbid: false,
  };
  ringMemory.claim = claim;
  ringMemory.claimCount++;
  ringMemory.writing = undefined;
  ringMemory.promised = claim.term;
  ringMemory.promisedTo = self;
  ringMemory.promisedLife = claim.life;
  const instead = configuration.claimant;
  saveRing(
    core,
    () => trace(core, { kind: 'ClaimantSought', term: claim.term, instead }),
    () => {
      if (ringMemory.claim !== claim) return;
      const { configuration: ring, lives, voting } = ringMemory;
      claim.promises.set(self, { ring, life: claim.life, lives, voteless: !voting });
      requestPromises(core, claim);
      becomeClaimantIfElected(core, claim);
    },
  );
}

// Also contacts members known only from a promise's configuration, because the new ring's majority may need a joining
// node.
function requestPromises(core: Core, claim: Claim): void {
  const { settings, self } = core;
  const { term, life, promises } = claim;
  const voters = electorates(settings, newestRing(core, claim)).flat();
  for (const node of new Set([...otherMembers(core), ...voters])) {
    if (node !== self && !promises.has(node)) send(core, node, { kind: 'ClaimRing', term, life });
  }
}

/** Returns the newest configuration among this node's and those in the promises. */
function newestRing({ ringMemory }: Core, { promises }: Claim): RingConfiguration {
  let newest = ringMemory.configuration;
  for (const { ring } of promises.values()) if (isNewerRing(ring, newest)) newest = ring;
  return newest;
}

export function onClaimRing(core: Core, from: NodeId, { term, life }: ClaimRing): void {
  const { ringMemory } = core;
  recordIncarnation(core, from, life);
  const respond = (): void => {
    const { promised, promisedTo, promisedLife, lives, configuration: ring, voting } = ringMemory;
    const granted = promised === term && promisedTo === from && promisedLife === life;
    const vote = voting ? {} : { voteless: true };
    send(core, from, { kind: 'PromiseRing', term: promised, granted, ...vote, life: core.incarnation, lives, ring });
  };
  if (term <= ringMemory.promised) {
    if (ringMemory.saves === 0) respond(); // otherwise the promise may not be durable yet; the candidate retries
    return;
  }
  if (isDiskFull(core)) return; // the promise could not be persisted
  ringMemory.promised = term;
  ringMemory.promisedTo = from;
  ringMemory.promisedLife = life;
  ringMemory.lives = { ...ringMemory.lives, [from]: Math.max(life, ringMemory.lives[from] ?? 0) };
  ringMemory.claim = undefined;
  ringMemory.writing = undefined;
  saveRing(core, () => {}, respond);
}

export function onPromiseRing(core: Core, from: NodeId, promise: PromiseRing): void {
  const { term, granted, life, lives, ring, voteless = false } = promise;
  const { ringMemory } = core;
  const { claim } = ringMemory;
  if (isDiskFull(core)) return;
  if (voteless && !granted) {
    if (claim === undefined || term < claim.term) return;
    ringMemory.highestTerm = Math.max(ringMemory.highestTerm, term);
    claim.isOutbid = true; // a majority may still promise before the next gossip interval
    return;
  }
  if (claim === undefined) {
    if (!granted && term > ringMemory.configuration.term && isClaimant(core)) claimHigherTerm(core, term);
    return;
  }
  if (!granted) {
    if (term < claim.term) return;
    // Nearby voters reject the old configuration as soon as they have promised this claim, before distant ones respond.
    if (promise.rejectsRing === true) {
      probe('election-outlasted-rejection');
      return;
    }
    ringMemory.highestTerm = Math.max(ringMemory.highestTerm, term);
    ringMemory.claim = undefined;
    return;
  }
  if (term !== claim.term) return;
  claim.promises.set(from, { ring, life, lives, voteless });
  dropStalePromises(core, claim);
  becomeClaimantIfElected(core, claim);
}

// Discards promises from outdated incarnations, which may have been lost with a disk. A node that lost its disk cannot
// vote or write epochs until a majority knows its new incarnation, so any majority of promises reveals it.
function dropStalePromises({ ringMemory }: Core, { promises }: Claim): void {
  const known = [ringMemory.lives, ...[...promises.values()].map(({ lives }) => lives)];
  for (const [node, { life }] of promises) {
    if (!known.some((lives) => (lives[node] ?? 0) > life)) continue;
    probe('promise-forgotten');
    promises.delete(node); // the promise is requested again
  }
}

// Starts a new election, because a member promised a higher term to a failed candidate and now rejects this claimant.
function claimHigherTerm(core: Core, term: number): void {
  core.ringMemory.highestTerm = Math.max(core.ringMemory.highestTerm, term);
  beginClaim(core);
}

function becomeClaimantIfElected(core: Core, claim: Claim): void {
  const { self, settings, ringMemory } = core;
  const { term, promises } = claim;
  if (ringMemory.writing !== undefined || term <= abandonedTerm(core)) return;
  const newest = newestRing(core, claim);
  const lists = electorates(settings, newest);
  if (!lists.every((nodes) => hasMajority(core, nodes, promises))) return;
  if (!lists.some((nodes) => nodes.includes(self))) {
    abandonElection(core, newest);
    return;
  }
  ringMemory.voting = true;
  writeEpoch(core, { ...newest, term, epoch: newest.epoch + 1, claimant: self });
}

// A voter counts itself, while a non-voter needs a majority of the others. Promises from all members always suffice.
function hasMajority(core: Core, nodes: readonly NodeId[], promises: Claim['promises']): boolean {
  const { self, ringMemory } = core;
  if (nodes.every((node) => promises.has(node) || isAbandoned(core, node))) return true;
  const voters = ringMemory.voting ? nodes : nodes.filter((node) => node !== self);
  const votes = voters.filter((node) => promises.get(node)?.voteless === false);
  return voters.length === 0 || votes.length > voters.length / 2;
}

// Abandons the election because this node was removed from the ring. Its promise to itself can be withdrawn safely.
function abandonElection(core: Core, newest: RingConfiguration): void {
  const { ringMemory } = core;
  ringMemory.claim = undefined;
  ringMemory.promised = newest.term;
  ringMemory.promisedTo = newest.claimant;
  ringMemory.promisedLife = undefined;
  adoptRingIfNewer(core, newest, newest.claimant);
}
