// Projects the progress of range transfers between nodes.
import type { NodeId } from '#base/ids.ts';
import { LAB, type LabEvent } from '../events/event';
import type { TransferView } from '../views/views';
import type { Projection } from './projection';

export type TransfersState = Map<string, TransferView>;

/** Holds at most one entry per pair of nodes, and is cleared when a ring change begins. */
export const transfersProjection: Projection<TransfersState> = {
  initial: () => new Map(),
  copy: (state) => new Map(state),
  weight: (state) => state.size,
  apply(state: TransfersState, event: LabEvent): void {
    switch (event.kind) {
      case 'RingChangeBegun':
        state.clear();
        return;
      case 'RingAdopted':
        // For this node the ring change is over, so its unfinished transfers (e.g. from a dead owner) never finish.
        if (event.change === undefined && event.node !== LAB) dropUnfinishedTransfers(state, event.node);
        return;
      case 'RangeStreamStarted': {
        const { source, ranges, share, keys, at } = event;
        const gainer = event.node as NodeId;
        const name = transferKey(source, gainer);
        const startedAt = state.get(name)?.startedAt ?? at;
        const bytes = keys === 0 ? 0 : (state.get(name)?.bytes ?? 0);
        state.set(name, { source, gainer, ranges, share, keys, bytes, state: 'running', startedAt, changedAt: at });
        return;
      }
      case 'RangeStreamProgressed':
      case 'RangeStreamEnded': {
        const name = transferKey(event.source, event.node as NodeId);
        const known = state.get(name);
        if (known === undefined) return;
        const { keys, bytes, at } = event;
        const running = event.kind === 'RangeStreamProgressed';
        state.set(name, { ...known, keys, bytes, state: running ? 'running' : 'complete', changedAt: at });
        return;
      }
      default:
    }
  },
};

function dropUnfinishedTransfers(state: TransfersState, gainer: NodeId): void {
  for (const [name, transfer] of state)
    if (transfer.gainer === gainer && transfer.state === 'running') state.delete(name);
}

const transferKey = (source: NodeId, gainer: NodeId): string => `${source} ${gainer}`;
