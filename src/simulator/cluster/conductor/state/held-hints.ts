// Counts hints by holder and owner, from the nodes' events. The idle check needs these counts, because a deliverable
// hint is pending work.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LAB, type LabEvent } from '../../wire/lab-event';

export interface HintCount {
  readonly holder: NodeId;
  readonly owner: NodeId;
  readonly count: number;
}

interface Holder {
  /** The total number of hints that the node last reported. */
  held: number;
  readonly byOwner: Map<NodeId, number>;
}

export class HeldHints {
  readonly #holders = new Map<NodeId, Holder>();

  clearCountsOf(node: NodeId): void {
    this.#holders.delete(node);
  }

  observe(event: LabEvent): void {
    const { node } = event;
    if (node === LAB) return;
    switch (event.kind) {
      case 'HintStored':
      case 'HintDeleted':
      case 'HintExpired':
      case 'HintLost': {
        const holder = this.#holderOf(node);
        this.#adjustHintCount(holder, event.owner, event.held - holder.held);
        return;
      }
      case 'KeyHandedOff':
        if (event.hintFor !== undefined) this.#adjustHintCount(this.#holderOf(node), event.hintFor, -1);
        return;
      case 'HintsRecovered':
        this.clearCountsOf(node);
        for (const { owner } of event.hints) this.#adjustHintCount(this.#holderOf(node), owner, 1);
        return;
    }
  }

  counts(): HintCount[] {
    return [...this.#holders].flatMap(([holder, { byOwner }]) =>
      Array.from(byOwner, ([owner, count]) => ({ holder, owner, count })),
    );
  }

  #holderOf(node: NodeId): Holder {
    return getOrInsert(this.#holders, node, () => ({ held: 0, byOwner: new Map() }));
  }

  #adjustHintCount(holder: Holder, owner: NodeId, more: number): void {
    holder.held += more;
    const count = (holder.byOwner.get(owner) ?? 0) + more;
    if (count > 0) holder.byOwner.set(owner, count);
    else holder.byOwner.delete(owner);
  }
}
