// Applies membership commands: starts joining nodes and submits removals to a member.

import { assert } from '#base/assert.ts';
import { dcField } from '#base/dc-field.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import type { JoinSpec } from '#store/protocol/membership/ring-state.ts';
import { tokensField } from '#store/protocol/ring/chosen-tokens.ts';
import { joiningNodeOf, leavingNodeOf, type RingChange } from '#store/protocol/ring/configuration.ts';
import { type AddedNode, ringChangeForAddedNode } from '../commands/command';
import type { ClusterState } from './cluster-state';
import { startNodes } from './lifecycle';
import { recoverRing } from './ring-recovery';

/** Starts a new node on an empty disk. The node then joins the ring by itself. */
export function* addNode(state: ClusterState, added: AddedNode, at: LabTime): Steps<void> {
  const change = ringChangeForAddedNode(added);
  state.ring.recordRequestedChange(change);
  state.announceRingRequests();
  const joining = { seed: added.seed, change };
  const record = state.roster.add(added.member.id, joining);
  state.links.addNode(added.member);
  for (const link of state.links.nonDefaultLinksOf(record.node))
    if (link.to === record.node && state.roster.has(link.from))
      state.roster.enqueue(state.roster.recordOf(link.from), { kind: 'Link', change: link });
  emitNodeAdded(state, joining, at);
  yield* wait(state.executor.wipe(record.node)); // remove any data that an earlier cluster left under this name
  yield* startNodes(state, [record], at);
}

export function emitNodeAdded({ recorder }: ClusterState, { seed, change }: JoinSpec, at: LabTime): void {
  const member = joiningNodeOf(change);
  assert(member !== undefined, 'a join must specify the new node');
  const { id: subject, capacity, rack, dc, tokens } = member;
  recorder.recordLabEvent(at, {
    kind: 'NodeAdded',
    subject,
    capacity,
    rack,
    ...dcField(dc),
    ...tokensField(tokens),
    seed,
    replaces: leavingNodeOf(change),
  });
}

/**
 * Requests the node's removal from the ring. If it is already leaving, marks it as abandoned instead, so that ring
 * changes stop waiting for its data and its vote.
 */
export function* removeNode(state: ClusterState, node: NodeId, at: LabTime): Steps<void> {
  if (state.ring.isLeaving(node)) {
    state.ring.markAbandoned(node);
    yield* recoverRing(state, 'abandoned', at);
    return;
  }
  const change: RingChange = { kind: 'remove', node };
  state.ring.recordRequestedChange(change);
  state.submitRingChange(change, at);
}
