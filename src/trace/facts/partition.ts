// Finds the sides of a network partition: groups of nodes between which no message can pass in either direction.
import type { NodeId } from '../../base/ids';
import type { FactView } from '../views/views';

/** Returns the sides in the order of their first nodes, or none if the cuts leave the cluster connected. */
export const sidesOf = (nodes: readonly NodeId[], view: FactView): readonly (readonly NodeId[])[] =>
  sidesBetween(nodes, view.links.cut, (node) => view.nodes.get(node)?.state === 'live');

/** As `sidesOf`. `cut` has the directed links, such as `n1>n2`. */
export function sidesBetween(
  nodes: readonly NodeId[],
  cut: Pick<ReadonlySet<string>, 'size' | 'has'>,
  isLive: (node: NodeId) => boolean,
): readonly (readonly NodeId[])[] {
  if (cut.size === 0) return [];

  const remaining = new Set([...nodes.filter(isLive), ...nodes]);
  const rootOf = new Map<NodeId, NodeId>();
  for (const root of remaining) {
    const side = [root];
    remaining.delete(root);
    for (const node of side) {
      rootOf.set(node, root);
      if (isLive(root) && !isLive(node)) continue; // a node that is down cannot relay messages between live nodes
      for (const other of remaining) {
        if (cut.has(`${node}>${other}`) && cut.has(`${other}>${node}`)) continue;
        remaining.delete(other);
        side.push(other);
      }
    }
  }

  const roots = [...new Set(nodes.map((node) => rootOf.get(node)))];
  if (roots.length < 2) return [];
  return roots.map((root) => nodes.filter((node) => rootOf.get(node) === root));
}
