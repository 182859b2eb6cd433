// The hypothetical node failures and partitions that the what-if dialog edits.

import type { Faults } from '../../../analysis/what-if/request-model';
import { connectedGroups } from '../../../base/collections';
import type { NodeId } from '../../../base/ids';
import type { ClusterView } from '../../../trace/views/views';
import { isResponsive } from '../../selectors/node-conditions';

export interface FaultScenario {
  readonly down: ReadonlySet<NodeId>;
  /** Each node's side of the partition. Nodes with the same number are connected. */
  readonly sides: ReadonlyMap<NodeId, number>;
  /** Link directions (`n1>n2`) that are cut within one side. */
  readonly internalCuts: ReadonlySet<string>;
}

/** Builds a scenario from the cluster's actual faults. Each connected component is one side. */
export function scenarioFromView(nodes: readonly NodeId[], view: ClusterView): FaultScenario {
  const isOpen = (a: NodeId, b: NodeId) => !view.links.cut.has(`${a}>${b}`) && !view.links.cut.has(`${b}>${a}`);
  const sides = new Map(connectedGroups(nodes, isOpen).flatMap((side, i) => side.map((node) => [node, i] as const)));
  const internalCuts = [...view.links.cut.values()].filter(({ from, to }) => sides.get(from) === sides.get(to));
  return {
    down: new Set(nodes.filter((node) => !isResponsive(view, node))),
    sides,
    internalCuts: new Set(internalCuts.map(({ from, to }) => `${from}>${to}`)),
  };
}

/** Converts a scenario to the down nodes and cut links that the availability model takes. */
export function toModelFaults(nodes: readonly NodeId[], { down, sides, internalCuts }: FaultScenario): Faults {
  const cut = nodes.flatMap((from) =>
    nodes.filter((to) => sides.get(from) !== sides.get(to)).map((to) => `${from}>${to}`),
  );
  return { down, cut: new Set([...cut, ...internalCuts]) };
}

/** Moves a node to `side`, marking it up and clearing its individual cuts. An unused number creates a new side. */
export function moveToSide(faults: FaultScenario, node: NodeId, side: number): FaultScenario {
  const down = new Set(faults.down);
  down.delete(node);
  return {
    down,
    sides: new Map([...faults.sides, [node, side]]),
    internalCuts: new Set([...faults.internalCuts].filter((link) => !link.split('>').includes(node))),
  };
}

export const markDown = (faults: FaultScenario, node: NodeId): FaultScenario => ({
  ...faults,
  down: new Set([...faults.down, node]),
});

export const splitInHalf = (nodes: readonly NodeId[]): FaultScenario => ({
  down: new Set(),
  sides: new Map(nodes.map((node, i) => [node, i < nodes.length / 2 ? 0 : 1])),
  internalCuts: new Set(),
});
