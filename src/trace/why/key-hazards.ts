// What has happened to a key that the textbook's rules about quorums and versions assume does not happen.
import type { NodeId } from '../../base/ids';
import { homeReplicasOf } from '../facts/home-replicas';
import type { FactView } from '../views/views';

export interface KeyHazards {
  /** The nodes whose disks matter: the home replicas, and all that have acknowledged a write. */
  readonly nodes: ReadonlySet<NodeId>;
  /** A node with a skewed clock coordinated a write. */
  readonly hasSkew: boolean;
  readonly isTruncated: boolean;
  /** A tombstone was purged without confirmation. */
  readonly hasEarlyPurge: boolean;
}

/** Ignores what happened after the time `until`. */
export function keyHazards(view: FactView, key: string, until: number): KeyHazards {
  const known = view.versions.get(key);
  const versions = [...(known?.versions.values() ?? [])].filter(({ mintedAt }) => mintedAt <= until);
  const notes = known?.notes.filter(({ at }) => at <= until) ?? [];

  return {
    nodes: new Set([...homeReplicasOf(view, key), ...versions.flatMap(({ acknowledged }) => acknowledged?.by ?? [])]),
    hasSkew: versions.some(({ skewMs }) => skewMs),
    isTruncated: notes.some(({ kind }) => kind === 'truncated'),
    hasEarlyPurge: notes.some((note) => note.kind === 'reaped' && note.because === 'grace-only'),
  };
}

/** Whether no ring change is under way, and every member knows of the last one. */
export function isRingSettled({ ring }: FactView): boolean {
  const { change, changes, joining, leaving, members, followed, term, epoch } = ring;
  if (change !== undefined || joining.length + leaving.length > 0) return false;
  return changes.length === 0 || members.every(({ id }) => followed.get(id) === `${term}.${epoch}`);
}
