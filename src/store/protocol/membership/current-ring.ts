// Queries on a node's current ring configuration (members, commit status), and persistence of its ring state.

import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import { type Core, write } from '../core';
import { deferWrite } from '../full-disk';
import { RING_KEY } from '../records';
import {
  isInitialRing,
  isSameRing,
  isSupersededByNewestRing,
  joiningNodeOf,
  knownChanges,
  type RequestRing,
  supersedesRequestRing,
  votingGroupsOf,
} from '../ring/configuration';
import { isAbandoned } from './health';
import { encodeRingState } from './ring-state';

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

export const hasNotAcknowledgedRing = ({ ringState: { followers, nonVoters } }: Core, node: NodeId): boolean =>
  !followers.has(node) && !nonVoters.has(node);

/** True if this node is in the current ring or in the new ring of a pending change. */
export const isMember = ({ ringState }: Core): boolean => ringState.isMember;

/** Returns the other members, including a node that is joining. */
export const otherMembers = ({ members }: Core): readonly NodeId[] => members.others();

/** True if `supports` holds for a majority of the nodes that are not abandoned, or if all are abandoned. */
export function hasQuorum(core: Core, nodes: readonly NodeId[], supports: (node: NodeId) => boolean): boolean {
  const voters = nodes.filter((node) => !isAbandoned(core, node));
  return voters.length === 0 || voters.filter(supports).length > voters.length / 2;
}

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
