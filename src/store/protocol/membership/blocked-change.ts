// Unblocks a ring change that waits for a dead node whose own removal or replacement is queued behind it (rule 33).
//
// If possible, the claimant suspends the change: it returns to the old ring, runs the removal, and then restarts the
// change. That is safe only if the change began in the claimant's own term. An earlier claimant may already have
// completed it, and some nodes may have served requests from the new ring alone.
//
// If the dead node is the one that joins, the suspended join is marked as dropped, and the node never becomes an owner.
// The dropped join and the removal then run like any other changes, so neither completes before a majority knows of it.
//
// Otherwise the change completes without the dead node, which is listed as `unfilled`: an owner that never received its
// ranges. In `cp` mode that counts as a lost disk, so the node serves no reads if it returns.
import type { NodeId } from '#base/ids.ts';
import { probe } from '#base/probe.ts';
import type { Core } from '../core';
import { toleratedDiskLosses } from '../loss-budget';
import {
  isChangeValidAfter,
  isDroppedJoin,
  leavingNodeOf,
  type RingChange,
  type RingConfiguration,
  termOf,
} from '../ring/configuration';
import { movesBetween } from '../ring/moves';
import type { Ring } from '../ring/ring';
import { sharedRing } from '../ring/shared-ring';
import { hasQuorum } from './current-ring';
import { isAbandoned, isDown } from './health';

const hasLiveMajority = (core: Core, { nodes }: Ring): boolean => hasQuorum(core, nodes, (node) => !isDown(core, node));

/** True if the ring change in progress cannot finish, because the new ring has no majority of live members. */
export const nextRingLacksMajority = (core: Core): boolean =>
  core.nextRing !== undefined && !hasLiveMajority(core, core.nextRing);

/**
 * Returns a queue that removes a dead node first, and retries the ring change in progress unless it is that node's join.
 * Returns undefined if that is unsafe or would not help. `pending` lists the new owners that lack their ranges.
 */
export function queueAfterSuspension(
  core: Core,
  queue: readonly RingChange[],
  pending: readonly NodeId[],
): readonly RingChange[] | undefined {
  const { joint, term } = core.ringState.configuration;
  if (joint === undefined || termOf(joint) !== term) return undefined;
  if (core.ring.nodes.every((node) => isAbandoned(core, node))) return undefined; // no voter could commit a suspension

  const withoutJoin = queueAfterDroppedJoin(core, joint.change, queue);
  if (withoutJoin !== undefined) return withoutJoin;

  for (const change of queue) {
    const node = leavingNodeOf(change);
    if (node === undefined || !isDown(core, node) || !(pending.includes(node) || nextRingLacksMajority(core))) continue;
    const reordered = [change, joint.change, ...queue.filter((one) => one !== change)];
    if (!isValidOrder(core, reordered) || !canRemovalFinish(core, change)) continue;
    probe('change-suspended');
    return reordered;
  }
  return undefined;
}

// Returns undefined unless `join` adds a dead node whose removal or replacement is queued. The replacement of a member
// is never dropped, because that member would have to stay although it was told to leave.
function queueAfterDroppedJoin(
  core: Core,
  join: RingChange,
  queue: readonly RingChange[],
): readonly RingChange[] | undefined {
  if (join.kind === 'remove' || isDroppedJoin(join) || !isDown(core, join.member.id)) return undefined;
  if (join.kind === 'replace' && core.ring.nodes.includes(join.node)) return undefined;

  const removal = queue.find((change) => leavingNodeOf(change) === join.member.id);
  if (removal === undefined) return undefined;

  const dropped: RingChange = { ...join, isDropped: true };
  const reordered = [dropped, removal, ...queue.filter((change) => change !== removal)];
  if (!isValidOrder(core, reordered)) return undefined;

  probe('join-dropped');
  return reordered;
}

function isValidOrder({ settings, ringState }: Core, queue: readonly RingChange[]): boolean {
  const { changes } = ringState.configuration;
  return queue.every((change, i) => isChangeValidAfter(settings, [...changes, ...queue.slice(0, i)], change));
}

function canRemovalFinish(core: Core, change: RingChange): boolean {
  const { settings, ring, ringState } = core;
  const next = sharedRing(settings, [...ringState.configuration.changes, change]);
  const newOwners = [...movesBetween(ring, next, settings.n).gains.keys()];
  // The removal needs a live majority. It must also not wait for a dead new owner, unless the ring change in progress
  // has no live majority and must be suspended anyway.
  return hasLiveMajority(core, next) && (nextRingLacksMajority(core) || !newOwners.some((node) => isDown(core, node)));
}

/**
 * Returns the ring's new `unfilled` list (owners without data) if the change may complete without the `pending` new
 * owners, else undefined. Each of them must be down and queued for removal.
 */
export function unfilledOwnersIfSkippable(
  core: Core,
  queue: readonly RingChange[],
  pending: readonly NodeId[],
): RingConfiguration['unfilled'] {
  const { settings, ringState, members } = core;
  const { unfilled = [], abandoned = [] } = ringState.configuration;
  const leaving = queue.map(leavingNodeOf);
  if (!pending.every((node) => isDown(core, node) && leaving.includes(node))) return undefined;
  const all = [...new Set([...unfilled, ...pending])];
  const losses = all.filter((node) => members.has(node) && !abandoned.includes(node)).length;
  if (settings.consistency === 'cp' && losses > toleratedDiskLosses(settings, false)) return undefined;
  probe('new-owner-skipped');
  return all;
}
