// Reconstructs each node's replicas and hints from the trace, event by event.

import { getOrInsert } from '#base/collections.ts';
import type { LabTime, NodeId } from '#base/ids.ts';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import type { Clock, LabEvent, SiblingSummary } from '../../trace/events/event';

export interface TrackedReplica {
  readonly clock: Clock;
  readonly siblings: readonly SiblingSummary[];
  readonly since: LabTime;
}

export interface TrackedHint {
  readonly siblings: readonly SiblingSummary[];
  /** Unknown for a hint that was recovered at start-up. */
  readonly clock?: Clock | undefined;
}

interface Disk {
  readonly own: Map<string, TrackedReplica>;
  /** By owner and then key. */
  readonly hints: Map<NodeId, Map<string, TrackedHint>>;
}

export class ReplicaTracker {
  readonly #disks = new Map<NodeId, Disk>();

  replicaOn(node: NodeId, key: string): TrackedReplica | undefined {
    return this.#disks.get(node)?.own.get(key);
  }

  hintSiblings(holder: NodeId, owner: NodeId, key: string): readonly SiblingSummary[] | undefined {
    return this.#disks.get(holder)?.hints.get(owner)?.get(key)?.siblings;
  }

  hintsOf(holder: NodeId, key: string): readonly TrackedHint[] {
    return [...(this.#disks.get(holder)?.hints.values() ?? [])].flatMap((ofOwner) => ofOwner.get(key) ?? []);
  }

  /** Returns the key's versions on each disk that has any, in its replica and its hints. */
  versionsByDisk(key: string): ReadonlyMap<NodeId, readonly SiblingSummary[]> {
    const disks = new Map<NodeId, readonly SiblingSummary[]>();
    for (const node of this.#disks.keys()) {
      const versions = [this.replicaOn(node, key), ...this.hintsOf(node, key)].flatMap((copy) => copy?.siblings ?? []);
      if (versions.length > 0) disks.set(node, versions);
    }
    return disks;
  }

  dropDisk(node: NodeId): void {
    this.#disks.delete(node);
  }

  apply(event: LabEvent): void {
    if (event.kind === 'NodeLeft' || event.kind === 'DiskWiped' || (event.kind === 'NodeStarted' && event.freshDisk)) {
      this.dropDisk(event.subject);
      return;
    }
    if (event.node === 'lab') return;
    const { node } = event;
    switch (event.kind) {
      case 'VersionStored':
        this.#diskOf(node).own.set(event.key, { clock: event.clock, siblings: event.siblings, since: event.at });
        break;
      case 'RecordUnreadable':
        if (event.what === 'copy') this.#diskOf(node).own.delete(event.key); // absent until a peer repairs it (rule 37)
        break;
      case 'TombstoneReaped':
        this.#diskOf(node).own.delete(event.key);
        break;
      case 'HintStored':
        this.#hintsFor(node, event.owner).set(event.key, event);
        break;
      case 'HintsRecovered':
        this.#dropKeysMissingAfterRestart(node, event.at);
        this.#diskOf(node).hints.clear();
        for (const { owner, key, siblings } of event.hints) {
          if (siblings !== undefined) this.#hintsFor(node, owner).set(key, { siblings });
        }
        break;
      case 'KeyHandedOff':
        if (event.hintFor === undefined) this.#diskOf(node).own.delete(event.key);
        else this.#hintsFor(node, event.hintFor).delete(event.key);
        break;
      case 'HintDeleted':
      case 'HintExpired':
      case 'HintLost':
        this.#hintsFor(node, event.owner).delete(event.key);
        break;
      default:
    }
  }

  /** Drops the keys that a restarted node did not report finding on its disk, unless its report was truncated. */
  #dropKeysMissingAfterRestart(node: NodeId, startedAt: LabTime): void {
    const { own } = this.#diskOf(node);
    const unrecovered = [...own].filter(([, { since }]) => since !== startedAt);
    if (own.size - unrecovered.length >= MAX_TRACED_KEYS_AT_START) return;
    for (const [key] of unrecovered) own.delete(key);
  }

  #diskOf(node: NodeId): Disk {
    return getOrInsert(this.#disks, node, () => ({ own: new Map(), hints: new Map() }));
  }

  #hintsFor(holder: NodeId, owner: NodeId): Map<string, TrackedHint> {
    return getOrInsert(this.#diskOf(holder).hints, owner, () => new Map());
  }
}
