// Projects each node's status and its key and hint counts.

import { dcField } from '#base/dc-field.ts';
import type { NodeId } from '#base/ids.ts';
import type { DiskLatency, LabEvent } from '../events/event';
import { explainDiskKept } from '../text/shared-text';
import type { ClusterView, NodeView } from '../views/views';
import type { Projection } from './projection';
import { findUnrecoveredKeys, keyEvictedBy } from './versions';

export type NodesState = Map<NodeId, NodeView>;

export const nodesProjection: Projection<NodesState> = {
  initial: () => new Map(),
  copy: (state) => new Map(state),
  weight: (state) => state.size,
  apply(state: NodesState, event: LabEvent, whole: ClusterView): void {
    if (event.node === 'lab') applyLabEvent(state, event, whole);
    else applyNodeEvent(state, event, event.node, whole);
  },
};

function applyLabEvent(state: NodesState, event: LabEvent, whole: ClusterView): void {
  const { at } = event;
  switch (event.kind) {
    case 'LabOpened':
      // After a page reload some nodes stay down, so each node is marked dead until its NodeStarted event.
      for (const { id, capacity, rack, dc } of event.settings.nodes) {
        updateNode(state, id, at, { capacity, rack, ...dcField(dc) });
      }
      for (const [id, { state: was }] of state)
        if (was === 'live') updateNode(state, id, at, { ...fieldsToResetOnStop(state, id, at), state: 'dead' });
      return;
    case 'NodeAdded':
      // Every session reports the added nodes again.
      updateNode(state, event.subject, at, { capacity: event.capacity, rack: event.rack, ...dcField(event.dc) });
      return;
    case 'NodeLeft':
      state.delete(event.subject);
      return;

    case 'NodeStarted': {
      const { incarnation } = event;
      const empty = event.freshDisk ? NOTHING_HELD : {};
      updateNode(state, event.subject, at, {
        state: 'live',
        reason: undefined,
        since: at,
        startedAt: at,
        incarnation,
        selfDoubt: false,
        paused: false,
        ...empty,
      });
      return;
    }
    case 'NodeKilled':
      updateNode(state, event.subject, at, {
        ...fieldsToResetOnStop(state, event.subject, at),
        state: 'dead',
        reason: undefined,
      });
      return;
    case 'NodePaused':
    case 'NodeResumed':
      updateNode(state, event.subject, at, { paused: event.kind === 'NodePaused', since: at, service: undefined });
      return;

    case 'DiskChanged': {
      const defaults = whole.cluster.settings?.disk;
      const disk = defaults !== undefined && sameLatency(defaults, event.latency) ? undefined : event.latency;
      updateNode(state, event.subject, at, { disk });
      return;
    }
    case 'NodeClockSet': {
      const { offsetMs, driftPpm } = event;
      const isRight = offsetMs === 0 && driftPpm === 0;
      updateNode(state, event.subject, at, { clock: isRight ? undefined : { offsetMs, driftPpm, setAt: at } });
      return;
    }

    case 'DiskWiped': {
      // A wipe removes the data that caused a crash, so a 'crashed' node becomes just 'dead'.
      const isCrashed = state.get(event.subject)?.state === 'crashed';
      updateNode(state, event.subject, at, {
        ...NOTHING_HELD,
        ...(isCrashed ? { state: 'dead', reason: undefined } : {}),
        hasUnreadImport: false,
      });
      return;
    }
    case 'DiskImported':
      updateNode(state, event.subject, at, { hasUnreadImport: true });
      return;
    case 'DiskPutAside':
      if (whole.cluster.settings?.antiEntropy)
        updateNode(state, event.subject, at, { rebuilding: { because: 'disk-replaced', since: at } });
      return;
    case 'DiskRebuilt':
      updateNode(state, event.subject, at, { rebuilding: undefined });
      return;

    case 'NodeCrashed':
      updateNode(state, event.subject, at, {
        ...fieldsToResetOnStop(state, event.subject, at),
        state: 'crashed',
        reason: event.reason,
        crashCode: event.reasonData?.code,
      });
      return;
    case 'DiskKept':
      updateNode(state, event.subject, at, { reason: explainDiskKept(event) });
      return;
    default:
  }
}

function applyNodeEvent(state: NodesState, event: LabEvent, node: NodeId, whole: ClusterView): void {
  const { at } = event;
  switch (event.kind) {
    case 'VersionMinted':
      subtractEvictedKey(state, event, whole);
      return;
    case 'VersionStored': {
      subtractEvictedKey(state, event, whole);
      const had = whole.versions.get(event.key)?.holders.get(node)?.hasValue ?? false;
      const has = event.siblings.some((sibling) => sibling.value !== undefined);
      if (had !== has) updateNode(state, node, at, { keys: keyCountOf(state, node) + (has ? 1 : -1) });
      return;
    }

    case 'KeyHandedOff': {
      if (event.hintFor !== undefined) {
        updateNode(state, node, at, { hintsHeld: Math.max(0, (state.get(node)?.hintsHeld ?? 0) - 1) });
        return;
      }
      const had = whole.versions.get(event.key)?.holders.get(node)?.hasValue ?? false;
      if (had) updateNode(state, node, at, { keys: keyCountOf(state, node) - 1 });
      return;
    }

    case 'HintStored':
    case 'HintDeleted':
    case 'HintExpired':
    case 'HintLost':
      updateNode(state, node, at, { hintsHeld: event.held });
      return;
    case 'HintsRecovered': {
      const { missing, isPart } = findUnrecoveredKeys(whole.versions, event);
      const lost = missing.filter(({ holders }) => holders.get(node)?.hasValue).length;
      updateNode(state, node, at, {
        hintsHeld: event.hints.length,
        keys: keyCountOf(state, node) - lost,
        hasMoreKeys: isPart,
        hasUnreadImport: false,
      });
      return;
    }

    case 'RecordUnreadable': {
      const had = event.what === 'copy' && whole.versions.get(event.key)?.holders.get(node)?.hasValue === true;
      if (had) updateNode(state, node, at, { keys: keyCountOf(state, node) - 1 });
      return;
    }

    case 'HeartbeatRaised':
    case 'SuspicionRefuted':
      if (state.get(node)?.incarnation !== event.incarnation) {
        updateNode(state, node, at, { incarnation: event.incarnation });
      }
      return;
    case 'UtilisationReported': {
      const { utilisation, accepted, rejected, waitUs } = event;
      updateNode(state, node, at, { service: { utilisation, accepted, rejected, waitUs } });
      return;
    }

    case 'DiskFull':
      updateNode(state, node, at, { full: { reason: event.reason, since: at } });
      return;
    case 'DiskHasRoom':
      updateNode(state, node, at, { full: undefined });
      return;
    case 'CopiesForgotten':
      updateNode(state, node, at, { rebuilding: { because: event.because, since: at } });
      return;
    case 'CopiesRebuilt':
      updateNode(state, node, at, { rebuilding: undefined });
      return;

    case 'SelfDoubted':
    case 'SelfDoubtEnded':
      updateNode(state, node, at, { selfDoubt: event.kind === 'SelfDoubted' });
      return;
    default:
  }
}

// If this event evicts a key from the `versions` view, decrements the key count of each node that held it.
function subtractEvictedKey(state: NodesState, event: LabEvent, whole: ClusterView): void {
  for (const [node, holder] of keyEvictedBy(whole.versions, event)?.holders ?? []) {
    if (holder.hasValue) updateNode(state, node, event.at, { keys: keyCountOf(state, node) - 1, hasMoreKeys: true });
  }
}

const keyCountOf = (state: NodesState, node: NodeId): number => state.get(node)?.keys ?? 0;

function updateNode(state: NodesState, node: NodeId, at: NodeView['since'], change: Partial<NodeView>): void {
  state.set(node, { ...(state.get(node) ?? initialNode(node, at)), ...change });
}

const NOTHING_HELD = { keys: 0, hasMoreKeys: false, hintsHeld: 0 } as const;

const initialNode = (node: NodeId, at: NodeView['since']): NodeView => ({
  node,
  state: 'dead',
  reason: undefined,
  since: at,
  capacity: 1,
  rack: undefined,
  incarnation: 0,
  ...NOTHING_HELD,
  selfDoubt: false,
  paused: false,
  disk: undefined,
  clock: undefined,
  full: undefined,
  rebuilding: undefined,
});

// The node reports a full disk or lost data again on restart, so those flags are cleared. 'disk-replaced' is reported
// only once, so it is kept.
function fieldsToResetOnStop(state: NodesState, node: NodeId, since: NodeView['since']): Partial<NodeView> {
  const rebuilding = state.get(node)?.rebuilding;
  return {
    since,
    selfDoubt: false,
    paused: false,
    service: undefined,
    full: undefined,
    rebuilding: rebuilding?.because === 'disk-replaced' ? rebuilding : undefined,
  };
}

const sameLatency = (a: DiskLatency, b: DiskLatency): boolean => a.minMs === b.minMs && a.maxMs === b.maxMs;
