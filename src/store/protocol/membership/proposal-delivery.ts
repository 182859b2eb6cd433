// Delivers proposed ring changes to the claimant, even if the node that first received them never returns (rule 32). A
// joining node tries other members if its seed does not respond. The lab notifies every member of each requested node
// removal, and one member proposes the removal again if it does not reach the ring configuration.
import { type NodeId, usFromMs } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, send, trace } from '../core';
import { isDiskFull } from '../full-disk';
import {
  includesChange,
  isChangeComplete,
  isDroppedJoin,
  isInitialRing,
  joiningNodeOf,
  knownChanges,
  leavingNodeOf,
  type RingChange,
  sameChange,
} from '../ring/configuration';
import { storeProposal } from './claimant';
import { hasQuorum, isMember } from './current-ring';
import { canBeClaimant, isDown, isHealthy } from './health';
import { pendingProposals } from './ring-state';

/** How many `suspectAfterMs` periods to wait before trying other nodes: long enough to elect a new claimant. */
const FALLBACK_AFTER_PERIODS = 3;
const CONTACTS_PER_ROUND = 3;
/** Only this many members re-propose a lost change, which keeps the cost in a large cluster linear. */
const MAX_BACKUPS = 64;

const fallbackAfterMs = ({ settings }: Core): number => FALLBACK_AFTER_PERIODS * settings.suspectAfterMs;

/** Sends pending proposals to the last known claimant. A joining node initially knows only its seed. */
export function sendProposals(core: Core): void {
  const { self, ringState } = core;
  const { configuration, seed } = ringState;
  if (isDiskFull(core) && !isMember(core)) return; // a joining node with a full disk could not store its ranges
  tryOtherContacts(core);
  const proposals = pendingProposals(ringState);
  if (proposals.length === 0) return;
  const known =
    seed !== undefined && isInitialRing(configuration) ? [seed] : [configuration.claimant, likelySuccessor(core), seed];
  for (const node of new Set(known)) {
    if (node === undefined || node === self) continue;
    for (const change of proposals) send(core, node, { kind: 'ProposeRingChange', change });
  }
}

// If the claimant is down, returns the first live member, which will take over.
function likelySuccessor(core: Core): NodeId | undefined {
  const { members, ringState } = core;
  return isDown(core, ringState.configuration.claimant)
    ? members.others().find((node) => canBeClaimant(core, node))
    : undefined;
}

// A joining node that has received no message for a while resends its join request to other members. It does so even if
// its own configuration has queued the join, because that configuration may never be committed.
function tryOtherContacts(core: Core): void {
  const { self, ringState } = core;
  if (isMember(core) || core.now - core.lastHeardAt < usFromMs(fallbackAfterMs(core))) return;
  const change = ringState.proposals.find((one) => joiningNodeOf(one)?.id === self);
  if (change === undefined) return;
  probe('join-through-other-contacts');
  for (const node of core.random.sample(ringState.otherContacts, CONTACTS_PER_ROUND))
    send(core, node, { kind: 'ProposeRingChange', change });
}

/**
 * Asks the final members (those left after all requested changes) for the current ring if this node knows none of them.
 * The members that it does know may all have left.
 */
export function requestRingIfOutdated(core: Core): void {
  const { self, members, ringState, settings } = core;
  const { finalMembers } = ringState;
  if (finalMembers.length === 0 || finalMembers.some((node) => node === self || members.has(node))) return;
  ringState.outdatedMs += settings.gossipIntervalMs;
  if (ringState.outdatedMs < fallbackAfterMs(core)) return;
  probe('all-known-members-leaving');
  for (const node of core.random.sample(finalMembers, CONTACTS_PER_ROUND)) send(core, node, { kind: 'AskRing' });
}

/**
 * Asks for the current ring if this node's join was dropped, and its removal is not complete yet. The members have
 * stopped sending it new rings, so it would never learn when to leave.
 */
export function requestRingIfDropped(core: Core): void {
  const { self, ring, ringState, random } = core;
  const { configuration } = ringState;
  const isDropped = knownChanges(configuration).some((one) => isDroppedJoin(one) && joiningNodeOf(one)?.id === self);
  if (!isDropped || configuration.changes.some((change) => leavingNodeOf(change) === self)) return;

  probe('dropped-node-returned');
  for (const node of random.sample(ring.nodes, CONTACTS_PER_ROUND)) send(core, node, { kind: 'AskRing' });
}

/** Stores the latest list of unfinished ring changes that the user has requested. */
export function onRingRequests(
  { ringState }: Core,
  requests: readonly RingChange[],
  finalMembers: readonly NodeId[],
): void {
  ringState.finalMembers = finalMembers;
  const known = ringState.requests;
  ringState.requests = requests.map(
    (change) => known.find((one) => sameChange(one.change, change)) ?? { change, missingMs: 0 },
  );
}

/**
 * Proposes a user's ring change again if the configuration has lacked it for too long. Called every gossip interval.
 */
export function tickRingRequests(core: Core): void {
  const { ringState, settings } = core;
  const { configuration } = ringState;
  if (ringState.requests.length === 0) return;
  ringState.requests = ringState.requests.filter(({ change }) => !isChangeComplete(configuration, change));
  for (const request of ringState.requests) {
    const { change } = request;
    request.missingMs = includesChange(configuration, change) ? 0 : request.missingMs + settings.gossipIntervalMs;
    if (request.missingMs < fallbackAfterMs(core) || backupProposersFor(core, change)[0] !== core.self) continue;
    storeProposal(core, change, () => {
      probe('lost-proposal-repeated');
      trace(core, { kind: 'RingChangeProposed', change });
    });
  }
}

// Returns the members that may propose a lost ring change again. Only the first one does so. The list is empty if this
// node is not among the first `MAX_BACKUPS` members, or if it sees no healthy quorum.
function backupProposersFor(core: Core, change: RingChange): readonly NodeId[] {
  const { nodes } = core.ring;
  if (!nodes.slice(0, MAX_BACKUPS).includes(core.self)) return [];
  if (!hasQuorum(core, nodes, (node) => isHealthy(core, node))) return [];
  return nodes.filter((node) => canBeClaimant(core, node) && node !== leavingNodeOf(change));
}

/** True if a requested change is missing from the ring and this node may have to propose it. */
export const mayNeedToReproposeChange = (core: Core): boolean =>
  core.ringState.requests.some(
    ({ change }) =>
      !includesChange(core.ringState.configuration, change) && backupProposersFor(core, change).includes(core.self),
  );
