// Tracks each key's home replicas through the trace, to detect when repair has made them converge.
import type { NodeId } from '#base/ids.ts';
import type { LabEvent } from '../cluster/wire/lab-event';

type Stored = Extract<LabEvent, { readonly kind: 'VersionStored' }>;

export class ConvergenceMonitor {
  readonly #homeReplicas = new Map<string, readonly NodeId[]>();
  /** The stored versions, by node and then key. */
  readonly #replicas = new Map<NodeId, Map<string, Stored>>();

  apply(event: LabEvent): void {
    if (event.kind === 'CoordinationStarted') this.#homeReplicas.set(event.key, event.preference);
    else if (event.kind === 'DiskWiped' || event.kind === 'NodeLeft') this.#replicas.delete(event.subject);
    else if (event.kind === 'TombstoneReaped' && event.node !== 'lab')
      this.#replicas.get(event.node)?.delete(event.key);
    else if (event.kind === 'RecordUnreadable' && event.what === 'copy' && event.node !== 'lab') {
      this.#replicas.get(event.node)?.delete(event.key);
    } else if (event.kind === 'KeyHandedOff' && event.node !== 'lab' && event.hintFor === undefined) {
      this.#replicas.get(event.node)?.delete(event.key);
    } else if (event.kind === 'VersionStored' && event.node !== 'lab')
      this.#replicas.getOrInsertComputed(event.node, () => new Map()).set(event.key, event);
  }

  differingKeys(): string[] {
    return [...this.#homeReplicas].flatMap(([key, homeReplicas]) => {
      const contents = new Set(homeReplicas.map((node) => replicaFingerprint(this.#replicas.get(node)?.get(key))));
      return contents.size > 1 ? [key] : [];
    });
  }
}

const replicaFingerprint = (stored: Stored | undefined): string =>
  stored === undefined
    ? ''
    : JSON.stringify([
        stored.siblings.map(({ dot, value }) => [dot.actor, dot.counter, value?.digest]),
        stored.clock.map(({ actor, counter }) => [actor, counter]),
      ]);
