// Queries on a node's current ring configuration (members, commit status), and persistence of its ring state.

import type { NodeId } from '../../base/ids';
import { probe } from '../../base/probe';
import { type Core, write } from '../core';
import { deferWrite } from '../full-disk';
import { RING_KEY } from '../records';
import {
  isInitialRing,
  isSameRing,
  isSupersededByNewestRing,
  joiningNodeOf,
  knownChanges,
  membersAfter,
  type RequestRing,
  type RingChange,
  type RingConfiguration,
  supersedesRequestRing,
} from '../ring/configuration';
import type { Settings } from '../settings';
import { isAbandoned } from './health';
import { encodeRingState, MAX_PROPOSALS, withProposal } from './ring-state';

export const hasTooManyProposals = ({ ringState }: Core): boolean => ringState.proposals.length >= MAX_PROPOSALS;

/** Adds a change to this node's proposals. Returns false if it is already there or the list is full. */
export function addProposal({ ringState }: Core, change: RingChange): boolean {
  const before = ringState.proposals;
  ringState.proposals = withProposal(before, change);
  return ringState.proposals !== before;
}

/** Persists the ring state. `release` and `then` work as in `write` (core.ts). */
export function saveRing(core: Core, release: () => void, then: () => void): void {
  const { ringState } = core;
  const configuration = ringState.writing ?? ringState.configuration;
  ringState.saves++;
  write(core, [{ key: RING_KEY, value: encodeRingState({ ...ringState, configuration }) }], release, () => {
    ringState.saves--;
    ringState.durable = configuration;
    then();
  });
}

/** Persists the ring state once the disk has space. REQUIRES: the disk is full. */
export const deferRingSave = (core: Core): void =>
  deferWrite(core, { key: RING_KEY, value: encodeRingState(core.ringState) });

export const hasNotAcknowledgedRing = ({ ringState: { followers, voteless } }: Core, node: NodeId): boolean =>
  !followers.has(node) && !voteless.has(node);

/** True if this node is in the current ring or in the new ring of a pending change. */
export const isMember = ({ ringState }: Core): boolean => ringState.isMember;

/** Returns the other members, including a node that is joining. */
export const otherMembers = ({ members }: Core): readonly NodeId[] => members.others();

/** Caches the results of `votingGroupsOf`. The nodes in one thread share their configuration objects. */
const knownElectorates = new WeakMap<RingConfiguration, readonly (readonly NodeId[])[]>();

/**
 * Returns the member lists that each need a majority to commit the configuration: two during a change, else one.
 * REQUIRES: each configuration is always passed with the same `settings`.
 */
export function votingGroupsOf(settings: Settings, ring: RingConfiguration): readonly (readonly NodeId[])[] {
  const known = knownElectorates.get(ring);
  if (known !== undefined) return known;
  const { changes, joint } = ring;
  const all = joint === undefined ? [changes] : [changes, [...changes, joint.change]];
  const found = all.map((done) => membersAfter(settings.nodes, done).map(({ id }) => id));
  knownElectorates.set(ring, found);
  return found;
}

/** Returns the highest term that a node declared permanently lost may have used, or 0. A claimant must exceed it. */
export const highestTermOfAbandonedNodes = ({ ringState }: Core): number =>
  ringState.requests.reduce((term, { highestTerm = 0 }) => Math.max(term, highestTerm), 0);

/** True if `supports` holds for a majority of the nodes, or for every node that is not declared permanently lost. */
export const hasQuorum = (core: Core, nodes: readonly NodeId[], supports: (node: NodeId) => boolean): boolean =>
  nodes.filter(supports).length > nodes.length / 2 || nodes.every((node) => supports(node) || isAbandoned(core, node));

/** True if the configuration is durable on a quorum. No configuration of this or a lower term can then undo it. */
export function isRingCommitted(core: Core): boolean {
  const { configuration, followers, durable } = core.ringState;
  if (isInitialRing(configuration)) return true;
  if (!isSameRing(configuration, durable)) return false;
  return votingGroupsOf(core.settings, configuration).every((nodes) =>
    hasQuorum(core, nodes, (node) => followers.has(node)),
  );
}

/** True if a `cp` or `ca` request uses an older ring than this node and must be rejected. */
export const usesOutdatedRing = ({ ringState }: Core, ring: RequestRing | undefined): boolean =>
  ring !== undefined && supersedesRequestRing(ringState.configuration, ring);

/**
 * Like `usesOutdatedRing`, but also compares with `fence`: the cluster's newest ring when this node restarted after
 * data loss. The node may have known that ring and forgotten it.
 */
export function writeUsesOutdatedRing(core: Core, ring: RequestRing | undefined): boolean {
  if (usesOutdatedRing(core, ring)) return true;
  if (ring === undefined || !isSupersededByNewestRing(ring, core.ringState.fence)) return false;
  probe('behind-after-data-loss');
  return true;
}

/** Returns the datacenter of a current, former or joining member; undefined in a cluster without datacenters. */
export function datacenterOf({ ring, ringState }: Core, node: NodeId): string | undefined {
  if (ring.datacenters.size === 0) return undefined;
  return (
    ring.datacenters.get(node) ??
    [...knownChanges(ringState.configuration), ...ringState.proposals]
      .map(joiningNodeOf)
      .find((joining) => joining?.id === node)?.dc
  );
}

/** True if the node is in this node's datacenter, or if the cluster has no datacenters. */
export const isInLocalDatacenter = (core: Core, node: NodeId): boolean =>
  datacenterOf(core, node) === datacenterOf(core, core.self);
