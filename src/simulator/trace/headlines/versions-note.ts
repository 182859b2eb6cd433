// What the note below the Versions figure says about a key's current versions.
import type { NodeId } from '#base/ids.ts';
import { type KeyState, replicaStatus } from '../facts/replicas';
import type { VersionNode } from '../views/views';
import { nodesWithAllSiblings } from './versions-headline';

/** A version that has been replaced, but that `nodes` still keep as a sibling of another. */
export interface OutdatedSibling {
  readonly version: VersionNode;
  readonly nodes: readonly NodeId[];
}

export type VersionsNote =
  /** No version's context includes another. `holders` have them all, in a replica or in hints. */
  | {
      readonly kind: 'concurrent';
      readonly versions: readonly VersionNode[];
      readonly holders: readonly NodeId[];
      readonly outdated: OutdatedSibling | undefined;
    }
  | { readonly kind: 'replaces'; readonly version: VersionNode; readonly parents: readonly VersionNode[] };

/** Undefined if the key has no version, or only one that replaced no other. */
export function versionsNote(state: KeyState): VersionsNote | undefined {
  const { key, siblings } = state;
  if (siblings.length > 1)
    return {
      kind: 'concurrent',
      versions: siblings,
      holders: nodesWithAllSiblings(state),
      outdated: outdatedSibling(state),
    };

  const [version] = siblings;
  const parents = version?.parents.flatMap((id) => key?.versions.get(id) ?? []) ?? [];
  return version === undefined || parents.length === 0 ? undefined : { kind: 'replaces', version, parents };
}

function outdatedSibling(state: KeyState): OutdatedSibling | undefined {
  const siblingsOn = (node: NodeId) => {
    const held = [...replicaStatus(state, node).holds];
    return held.length > 1 ? held : [];
  };
  const id = state.nodes.flatMap(siblingsOn).find((held) => !state.siblings.some((each) => each.id === held));
  const version = id === undefined ? undefined : state.key?.versions.get(id);
  return version && { version, nodes: state.nodes.filter((node) => siblingsOn(node).includes(version.id)) };
}
