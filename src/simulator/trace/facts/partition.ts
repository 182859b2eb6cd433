// Finds the sides of a network partition: groups of nodes between which no message can pass in either direction.

import type { NodeId } from '#base/ids.ts';
import { CutMatrix } from '../views/cut-matrix';
import type { FactView } from '../views/views';
import { isResponsive } from './faults';

export type Sides = readonly (readonly NodeId[])[];

/** Returns the sides in the order of their first nodes, or none if the cuts leave the cluster connected. */
export const sidesOf = (nodes: readonly NodeId[], view: FactView): Sides =>
  sidesBetween(nodes, view.links.cut, (node) => view.nodes.get(node)?.state === 'live');

/** Returns the sides if the links between them are the only ones cut, and otherwise none. */
export function exactSidesOf({ nodes, links }: FactView): Sides {
  const sides = sidesBetween([...nodes.keys()], links.cut, () => true);
  const crossing = sides.reduce((sum, { length }) => sum + length * (nodes.size - length), 0);
  return crossing === links.cut.size ? sides : [];
}

/** When the last link between the sides was cut. A node that joins one side later does not begin another partition. */
export function partitionStart({ links, cluster }: FactView, sides: Sides): number {
  const sideOf = new Map(sides.flatMap((side, i) => side.map((node) => [node, i])));
  const original = new Set(cluster.settings?.nodes.map(({ id }) => id));
  const cuts =
    sides.length === 0 ? [] : [...links.cut.values()].filter(({ from, to }) => sideOf.get(from) !== sideOf.get(to));
  const amongOriginal = cuts.filter(({ from, to }) => original.has(from) && original.has(to));
  return (amongOriginal.length > 0 ? amongOriginal : cuts).reduce((latest, { since }) => Math.max(latest, since), 0);
}

/** As `sidesOf`. `cut` has the directed links, such as `n1>n2`. */
export function sidesBetween(
  nodes: readonly NodeId[],
  cut: Pick<ReadonlySet<string>, 'size' | 'has'>,
  isLive: (node: NodeId) => boolean,
): Sides {
  if (cut.size === 0) return [];
  if (!(cut instanceof CutMatrix)) return findSides(nodes, (from, to) => cut.has(`${from}>${to}`), isLive);

  const key = `${nodes} ${nodes.filter((node) => !isLive(node))}`;
  if (cut.derived.partition?.key !== key)
    cut.derived.partition = { key, sides: findSides(nodes, (from, to) => cut.isCut(from, to), isLive) };
  return cut.derived.partition.sides;
}

function findSides(
  nodes: readonly NodeId[],
  isCut: (from: NodeId, to: NodeId) => boolean,
  isLive: (node: NodeId) => boolean,
): Sides {
  const remaining = new Set([...nodes.filter(isLive), ...nodes]);
  const rootOf = new Map<NodeId, NodeId>();
  for (const root of remaining) {
    const side = [root];
    remaining.delete(root);
    for (const node of side) {
      rootOf.set(node, root);
      if (isLive(root) && !isLive(node)) continue; // a node that is down cannot relay messages between live nodes
      for (const other of remaining) {
        if (isCut(node, other) && isCut(other, node)) continue;
        remaining.delete(other);
        side.push(other);
      }
    }
  }

  const roots = [...new Set(nodes.map((node) => rootOf.get(node)))];
  if (roots.length < 2) return [];
  return roots.map((root) => nodes.filter((node) => rootOf.get(node) === root));
}

/** Returns the responsive nodes that the subject's heartbeats cannot reach, not even through other peers. */
export function unreachedBy(
  { view, nodes }: { readonly view: Pick<FactView, 'nodes' | 'links'>; readonly nodes: readonly NodeId[] },
  subject: NodeId,
): readonly NodeId[] {
  const reached = new Set([subject]);
  const remaining = new Set(nodes.filter((node) => node !== subject && isResponsive(view, node)));
  for (const from of reached) {
    for (const to of remaining) {
      if (view.links.cut.has(`${from}>${to}`)) continue;
      remaining.delete(to);
      reached.add(to);
    }
  }
  return [...remaining];
}
