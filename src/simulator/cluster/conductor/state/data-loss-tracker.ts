// Tracks nodes that have lost data. A write that they acknowledged may survive on only one other disk, so that disk
// must not be discarded.
//
// The data is restored once all hints are delivered and each such node has then run anti-entropy with every other
// replica of its ranges. If hints were lost, every node must do so, because hints hold other nodes' data.

import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { rebuildsAfterDataLoss } from '#store/protocol/repair/amnesia.ts';
import { rangesOf } from '#store/protocol/ring/ranges.ts';
import type { Ring } from '#store/protocol/ring/ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { LAB, type LabEvent } from '../../wire/lab-event';

const NO_NODES: readonly NodeId[] = [];

export class DataLossTracker {
  readonly #settings: Settings;
  readonly #lost = new Set<NodeId>();
  /** Nodes that lost data and have not yet run anti-entropy on all their ranges. */
  readonly #rebuilding = new Set<NodeId>();
  /** Nodes that lost data in `cp` mode. Each emits CopiesRebuilt when it has recovered the data. */
  readonly #amnesiac = new Set<NodeId>();
  /** Corrupt disk locations by node. Every read reports a location again, but it counts as only one loss. */
  readonly #damage = new Map<NodeId, Set<string>>();
  readonly #hintsHeld = new Map<NodeId, number>();
  /** Whether a node that lost data was holding hints for others. */
  #hasLostHints = false;
  /**
   * Anti-entropy rounds since the last data loss or hint delivery: IDs of running ones, `pairKey`s of completed ones.
   */
  readonly #startedRounds = new Set<string>();
  readonly #compared = new Set<string>();
  /** The ring that the compared ranges belong to. */
  #ring: Ring | undefined;

  constructor(settings: Settings) {
    this.#settings = settings;
  }

  get nodes(): readonly NodeId[] {
    return [...this.#lost];
  }

  /** Records that the node's disk is lost or about to be discarded. */
  recordDiskLoss(node: NodeId): void {
    this.#damage.delete(node);
    this.#recordLoss(node);
    this.#hintsHeld.delete(node);
  }

  /** Clears the hint count of a node that has handed off its hints and left the cluster. */
  forgetHints(node: NodeId): void {
    this.#hintsHeld.delete(node);
  }

  /** Returns the nodes that have just finished rebuilding their lost data. `ring` is the active ring. */
  observe(event: LabEvent, ring: Ring): readonly NodeId[] {
    const { node } = event;
    if (node === LAB) return NO_NODES;

    switch (event.kind) {
      case 'HintStored':
      case 'HintExpired':
      case 'HintLost':
        this.#hintsHeld.set(node, event.held);
        return NO_NODES;
      case 'HintDeleted':
        this.#hintsHeld.set(node, event.held);
        this.#resetComparisons();
        return NO_NODES;
      case 'HintsRecovered':
        this.#hintsHeld.set(node, event.hints.length);
        return NO_NODES;
      case 'KeyHandedOff':
        this.#resetComparisons();
        return NO_NODES;

      case 'EngineRecovered':
        if (event.lostBytes > 0) this.#recordLoss(node);
        return NO_NODES;
      case 'CorruptionFound':
        this.#recordCorruption(node, event.where);
        return NO_NODES;
      case 'CopiesForgotten':
        this.#amnesiac.add(node);
        this.#recordLoss(node);
        return NO_NODES;
      case 'CopiesRebuilt':
        for (const nodes of [this.#amnesiac, this.#lost, this.#rebuilding]) nodes.delete(node);
        return NO_NODES;

      case 'AntiEntropyStarted':
        if (this.#lost.size > 0) this.#startedRounds.add(event.round);
        return NO_NODES;
      case 'AntiEntropyEnded':
        if (!this.#startedRounds.delete(event.round) || (event.outcome !== 'agreed' && event.outcome !== 'exchanged'))
          return NO_NODES;
        return this.#recordComparison(pairKey(event.range, node, event.peer), ring);
      default:
        return NO_NODES;
    }
  }

  #recordLoss(node: NodeId): void {
    if ((this.#hintsHeld.get(node) ?? 0) > 0) this.#hasLostHints = true;
    this.#lost.add(node);
    this.#rebuilding.add(node);
    this.#resetComparisons();
  }

  #recordCorruption(node: NodeId, where: string): void {
    const known = getOrInsert(this.#damage, node, () => new Set());
    if (known.has(where)) return;
    known.add(where);
    this.#recordLoss(node);
  }

  #resetComparisons(): void {
    this.#startedRounds.clear();
    this.#compared.clear();
  }

  #recordComparison(pair: string, ring: Ring): readonly NodeId[] {
    if (ring !== this.#ring) this.#compared.clear();
    this.#ring = ring;
    this.#compared.add(pair);
    const rebuilt = ring.nodes.filter((node) => this.#rebuilding.has(node) && this.#hasComparedAllRanges(node, ring));
    for (const node of rebuilt) this.#rebuilding.delete(node);
    const hints = [...this.#hintsHeld.values()].reduce((sum, held) => sum + held, 0);
    const affectsOnlyLostNodes = !this.#hasLostHints && this.nodes.every((node) => ring.nodes.includes(node));
    const mustCompare = affectsOnlyLostNodes ? this.nodes : ring.nodes;
    if (hints + this.#amnesiac.size === 0 && mustCompare.every((node) => this.#hasComparedAllRanges(node, ring))) {
      this.#lost.clear();
      this.#rebuilding.clear();
      this.#hasLostHints = false;
    }
    return rebuildsAfterDataLoss(this.#settings) ? NO_NODES : rebuilt;
  }

  /** Whether the node has run anti-entropy on each of its ranges with every other home replica. */
  #hasComparedAllRanges(node: NodeId, ring: Ring): boolean {
    return rangesOf(ring, this.#settings.n)
      .ofNode(node)
      .every(({ name, homeReplicas }) =>
        homeReplicas.every((peer) => peer === node || this.#compared.has(pairKey(name, node, peer))),
      );
  }
}

const pairKey = (range: string, one: NodeId, other: NodeId): string =>
  one < other ? `${range} ${one} ${other}` : `${range} ${other} ${one}`;
