// Projects the ring's members, the membership change in progress and the data that this change moves.

import { dcField } from '#base/dc-field.ts';
import type { NodeId } from '#base/ids.ts';
import { effectiveChanges, leavingNodeOf } from '#store/protocol/ring/configuration.ts';
import type { EventOf, LabEvent, NodeSettings, RingChange } from '../events/event';
import type { AddedHost, ClusterView, RingView } from '../views/views';
import type { Mutable, Projection } from './projection';

export interface RingState extends Mutable<Omit<RingView, 'followed'>> {
  /** The initial members, from the settings. */
  first: readonly NodeSettings[];
  followed: Map<NodeId, string>;
}

export const ringProjection: Projection<RingState> = {
  initial: () => ({
    first: [],
    added: [],
    left: [],
    removed: new Map(),
    discarding: new Set(),
    term: 0,
    epoch: 0,
    claimant: undefined,
    changes: [],
    change: undefined,
    queue: [],
    members: [],
    joining: [],
    leaving: [],
    waits: undefined,
    wait: undefined,
    waitsSince: undefined,
    moves: undefined,
    followed: new Map(),
  }),
  copy: (state) => ({ ...state, followed: new Map(state.followed) }),
  weight: (state) => state.followed.size + 12,
  apply(state: RingState, event: LabEvent, { cluster }: ClusterView): void {
    switch (event.kind) {
      case 'LabOpened':
        applyLabOpened(state, event);
        return;
      case 'NodeAdded':
        state.added = [...state.added, addedHostFromEvent(event)];
        markLeaving(state, event.replaces);
        state.joining = joiningNodes(state);
        return;
      case 'NodeLeft':
        state.added = state.added.filter(({ member }) => member.id !== event.subject);
        if (!state.left.includes(event.subject)) state.left = [...state.left, event.subject];
        state.joining = joiningNodes(state);
        state.followed.delete(event.subject);
        return;
      case 'DiskWiped':
        state.followed.delete(event.subject);
        return;

      case 'RingAdopted':
        applyRingAdopted(state, event, cluster.settings?.consistency === 'cp');
        return;
      case 'RingChangeProposed':
        markLeaving(state, leavingNodeOf(event.change));
        return;
      case 'RingChangeRefused':
        state.leaving = state.leaving.filter((node) => node !== leavingNodeOf(event.change));
        return;
      case 'RingChangeWaits':
        state.waits = event.reason;
        state.wait = ringWaitOf(event);
        state.waitsSince ??= event.at;
        return;
      case 'RingChangeBegun': {
        const { change, ownedShare, share, gains } = event;
        state.moves = { change, ownedShare, share, gains, keysStreamed: 0, keysHandedOff: 0, handedOffBy: new Map() };
        return;
      }

      case 'VersionStored':
        if (event.cause === 'streamed' && state.moves !== undefined) {
          state.moves = { ...state.moves, keysStreamed: state.moves.keysStreamed + 1 };
        }
        return;
      case 'KeyHandedOff':
        if (event.hintFor === undefined && state.moves !== undefined) {
          const { keysHandedOff, handedOffBy } = state.moves;
          const node = event.node as NodeId;
          const counts = new Map(handedOffBy).set(node, (handedOffBy.get(node) ?? 0) + 1);
          state.moves = { ...state.moves, keysHandedOff: keysHandedOff + 1, handedOffBy: counts };
        }
        return;
      default:
    }
  },
};

export const ringWaitOf = ({ node, reasonData }: EventOf<'RingChangeWaits'>): RingState['wait'] =>
  reasonData && { node: node as NodeId, reason: reasonData };

const addedHostFromEvent = ({
  subject,
  capacity,
  rack,
  dc,
  tokens,
  seed,
  replaces,
}: EventOf<'NodeAdded'>): AddedHost => ({
  member: { id: subject, capacity, rack, ...dcField(dc), ...(tokens && { tokens }) },
  seed,
  replaces,
});

function applyLabOpened(state: RingState, { settings }: EventOf<'LabOpened'>): void {
  state.first = settings.nodes;
  state.added = [];
  state.members = membersAfterChanges(settings.nodes, state.changes);
  state.claimant ??= settings.nodes[0]?.id;
  state.joining = joiningNodes(state);
}

function applyRingAdopted(state: RingState, event: EventOf<'RingAdopted'>, isCp: boolean): void {
  const { term, epoch, claimant, changes, change, queue } = event;
  if (event.node !== 'lab') state.followed.set(event.node, `${term}.${epoch}`);
  if (term < state.term || (term === state.term && epoch <= state.epoch)) return;
  const members = membersAfterChanges(state.first, changes);
  Object.assign(state, {
    term,
    epoch,
    claimant,
    changes,
    change,
    queue,
    members,
    waits: undefined,
    wait: undefined,
    waitsSince: undefined,
  });
  state.joining = joiningNodes(state);
  const removed = nodesRemovedBy(changes);
  const { expired = 0, abandoned = [] } = event.extras ?? {};
  state.discarding = new Set([...nodesRemovedBy(changes.slice(0, expired)), ...(isCp ? abandoned : [])]);
  const stamp = { at: event.at, node: event.node as NodeId };
  state.removed = new Map([...removed].map((node) => [node, state.removed.get(node) ?? stamp]));
  state.leaving = state.leaving.filter((node) => !removed.has(node));
  for (const pending of [change, ...queue]) markLeaving(state, pending && leavingNodeOf(pending));
}

function markLeaving(state: RingState, node: NodeId | undefined): void {
  if (node !== undefined && !state.leaving.includes(node) && !nodesRemovedBy(state.changes).has(node))
    state.leaving = [...state.leaving, node];
}

/** Returns the nodes that the changes remove or replace. Node names are never reused, so none of them can rejoin. */
export const nodesRemovedBy = (changes: readonly RingChange[]): ReadonlySet<NodeId> =>
  new Set(changes.flatMap((change) => leavingNodeOf(change) ?? []));

/**
 * Returns the nodes in the membership table of a node that has adopted this ring. A joining node is among them only
 * while its join runs: the join can return to the queue, or a higher term can supersede it.
 */
export function gossipMembersOf(
  first: readonly NodeSettings[],
  { changes, change }: EventOf<'RingAdopted'>,
): ReadonlySet<NodeId> {
  const joining = change === undefined || change.kind === 'remove' || change.isDropped ? [] : [change.member];
  return new Set([...membersAfterChanges(first, changes), ...joining].map(({ id }) => id));
}

function joiningNodes({ added, members, changes }: RingState): readonly NodeId[] {
  const removed = nodesRemovedBy(changes);
  return added
    .map(({ member }) => member.id)
    .filter((node) => !members.some(({ id }) => id === node))
    .filter((node) => !removed.has(node));
}

function membersAfterChanges(first: readonly NodeSettings[], changes: readonly RingChange[]): readonly NodeSettings[] {
  let members = first;
  for (const change of effectiveChanges(changes)) {
    if (change.kind === 'add') members = [...members, change.member];
    else if (change.kind === 'remove') members = members.filter(({ id }) => id !== change.node);
    else members = members.map((one) => (one.id === change.node ? change.member : one));
  }
  return members;
}
