// Removes the parts that a lesson hides from the network's scene and from a node's status. The drawing, the cards, the
// tooltips and the spoken texts use the results.
import type { NodeId } from '#base/ids.ts';
import type { DiagramPart } from '#laboratory/guidance/parts.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { NodeGroup } from '../../picture/geometry/node-groups';
import { type Beliefs, type NodeStatus, nodeStatus } from './node-status';
import type { KeyPlacement } from './selected-key';

export type ShownKey = KeyPlacement & { readonly isNamed: boolean };

/** What the layers may draw and say of the things that they take from the cluster. */
export interface ShownParts {
  readonly owners: boolean;
  readonly token: (node: NodeId) => boolean;
  readonly wrap: boolean;
  readonly keysFrom: (node: NodeId) => boolean;
  readonly quorums: boolean;
  readonly sideNames: boolean;
  readonly labels: boolean;
  readonly repairNames: boolean;
  readonly timers: boolean;
  readonly lateReads: boolean;
  readonly gossip: boolean;
  readonly hints: boolean;
}

export function shownPartsOf(hidden: readonly DiagramPart[]): ShownParts {
  const shows = (part: DiagramPart) => !hidden.includes(part);
  return {
    owners: shows('owners'),
    token: (node) => shows('token') && shows(`node:${node}`),
    wrap: shows('wrap'),
    keysFrom: (node) => shows(`from:${node}`),
    quorums: shows('quorum'),
    sideNames: shows('side-name'),
    labels: shows('message'),
    repairNames: shows('repair-name'),
    timers: shows('timer'),
    lateReads: shows('late'),
    gossip: shows('gossip'),
    hints: shows('hint'),
  };
}

export function withoutHiddenMarks(key: ShownKey, hidden: readonly DiagramPart[]): ShownKey {
  const shown = hidden.includes('hash') ? { ...key, token: '' } : key;

  if (hidden.includes('key')) return { ...shown, isNamed: false, walk: undefined };
  if (!hidden.includes('preference-list')) return shown;
  return { ...shown, walk: key.walk && { ...key.walk, steps: [] }, showsDirection: false };
}

export function shownStatusOf(
  node: NodeId,
  view: ClusterView,
  hidden: readonly DiagramPart[],
  sides: readonly NodeGroup[] = [],
  beliefs: Beliefs = 'all',
): NodeStatus {
  const known = hidden.includes('hint') ? withoutHints(view) : view;
  return nodeStatus(node, known, sides, hidden.includes('gossip') ? 'none' : beliefs);
}

const withoutHints = (view: ClusterView): ClusterView => ({
  ...view,
  nodes: new Map([...view.nodes].map(([id, node]) => [id, { ...node, hintsHeld: 0 }])),
  hints: { ...view.hints, held: new Map() },
});
