// What the note below the Versions figure says about a key's current versions.
import type { NodeId } from '../../base/ids';
import type { KeyState } from '../facts/replicas';
import type { VersionNode } from '../views/views';
import { nodesWithAllSiblings } from './versions-headline';

export type VersionsNote =
  /** No version's context includes another. `holders` have them all, in a replica or in hints. */
  | { readonly kind: 'concurrent'; readonly versions: readonly VersionNode[]; readonly holders: readonly NodeId[] }
  | { readonly kind: 'replaces'; readonly version: VersionNode; readonly parents: readonly VersionNode[] };

/** Undefined if the key has no version, or only one that replaced no other. */
export function versionsNote(state: KeyState): VersionsNote | undefined {
  const { key, siblings } = state;
  if (siblings.length > 1) return { kind: 'concurrent', versions: siblings, holders: nodesWithAllSiblings(state) };

  const [version] = siblings;
  const parents = version?.parents.flatMap((id) => key?.versions.get(id) ?? []) ?? [];
  return version === undefined || parents.length === 0 ? undefined : { kind: 'replaces', version, parents };
}
