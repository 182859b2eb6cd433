// Chooses the node that replaces a replica which timed out or rejected a request (rules 17, 42, 48).

import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { Core } from '../core';
import { datacenterOf } from '../membership/current-ring';
import { isHealthy } from '../membership/health';
import { isSloppy } from '../quorum-kind';
import {
  type CoordinatedRequest,
  homeReplicaOfTarget,
  isAcknowledged,
  isNewOwner,
  isOverloaded,
  isPastTimeout,
  isWaiting,
  mayCountTowardsQuorum,
  type ReplicaSlot,
} from './coordinated-request';
import { chooseReachable, isResponder, isSearching, recordPeerTimeout, searchIfManySuspected } from './fallback-search';

export function chooseReplacement(core: Core, request: CoordinatedRequest, slot: ReplicaSlot): NodeId | undefined {
  if (isOverloaded(slot)) return undefined; // a fallback would spread the overload (rule 47)
  if (slot.state === 'timed-out' && lacksQuorum(request))
    recordPeerTimeout(core, slot.node, slot.since, countTimeouts(request));

  const owner = homeReplicaOfTarget(slot);
  const covered = slotsFor(request, owner).some(mayCountTowardsQuorum);
  if (covered) probe('owner-covered');
  if (covered || isNewOwner(request, slot) || (request.op === 'get' && request.answered)) return undefined;

  const candidate = nextFallback(core, request, owner);
  if (candidate === undefined && isSloppy(core.settings)) probe('replacement-exhausted');
  return candidate;
}

// A get with `all` waits for every node that it contacted, so its timeouts do not show that a quorum is missing.
const lacksQuorum = ({ answered, all }: CoordinatedRequest): boolean => !answered && !all;

const countTimeouts = ({ slots }: CoordinatedRequest): number =>
  slots.filter(({ state }) => state === 'timed-out').length;

const slotsFor = ({ slots }: CoordinatedRequest, owner: NodeId): ReplicaSlot[] =>
  slots.filter((slot) => homeReplicaOfTarget(slot) === owner);

// The coordinator of a read takes its turn like any other fallback. That of a write already has a slot.
function nextFallback(core: Core, request: CoordinatedRequest, owner: NodeId): NodeId | undefined {
  if (!isSloppy(core.settings) || isPastTimeout(core, request)) return undefined;

  if (!isSearching(core) || request.all) {
    const healthy = nextHealthyFallback(core, request, owner);
    if (healthy !== undefined || !lacksQuorum(request)) return healthy;
    searchIfManySuspected(core, countTimeouts(request));
  }

  return isSearching(core) ? nextReachableNode(core, request, owner) : undefined;
}

function nextHealthyFallback(core: Core, request: CoordinatedRequest, owner: NodeId): NodeId | undefined {
  const dc = datacenterOf(core, owner);
  const fallbacks = request.extendedPreference.slice(core.settings.n);
  const firstNotIn = (slots: readonly ReplicaSlot[]): NodeId | undefined => {
    const used = new Set(slots.map((slot) => slot.node));
    return fallbacks.find((node) => !used.has(node) && isHealthy(core, node) && datacenterOf(core, node) === dc);
  };

  const unused = firstNotIn(request.slots);
  if (unused !== undefined || request.answered) return unused;

  // A new owner's replica does not count towards a sloppy quorum, so the last resort is to give it a hint as well.
  return firstNotIn(request.slots.filter((slot) => !(isNewOwner(request, slot) && mayCountTowardsQuorum(slot))));
}

// A small side may have exactly a quorum of nodes, so each of them must be able to count, whatever its role so far.
function nextReachableNode(core: Core, request: CoordinatedRequest, owner: NodeId): NodeId | undefined {
  const { slots, extendedPreference, answered } = request;
  const dc = datacenterOf(core, owner);
  const isInDatacenter = (node: NodeId): boolean => datacenterOf(core, node) === dc;

  const skipped = request.skipped.map(({ node }) => node);
  if (skipped.includes(owner) && isResponder(core, owner)) return owner;

  const spare = slots.find((slot) => isSpare(core, request, slot) && isInDatacenter(slot.node));
  const used = new Set(slots.map(({ node }) => node));
  const fallbacks = extendedPreference.slice(core.settings.n).filter((node) => !used.has(node));
  const homeReplicas = skipped.filter((node) => !answered && !slotsFor(request, node).some(isWaiting));
  const unused = [...fallbacks, ...homeReplicas].filter(isInDatacenter);

  if (spare !== undefined && !answered && !unused.some((node) => isResponder(core, node))) return spare.node;
  return chooseReachable(core, dc, unused, !answered);
}

/** True if the slot's node has responded but adds nothing to the quorum. It would count as another owner's fallback. */
function isSpare(core: Core, request: CoordinatedRequest, slot: ReplicaSlot): boolean {
  if (slot.node === core.self || !isAcknowledged(slot)) return false;

  return isNewOwner(request, slot) || slotsFor(request, homeReplicaOfTarget(slot)).filter(isAcknowledged).length > 1;
}
