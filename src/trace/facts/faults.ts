// The faults that are in force at one time, and what they prevent.
import type { LabTime, NodeId } from '../../base/ids';
import type { ClusterView, NodeView } from '../views/views';

/** Every lasting fault of a node, with the test for it. */
const NODE_FAULTS = {
  down: ({ state }) => state !== 'live',
  paused: ({ paused }) => paused,
  'disk-full': ({ full }) => full !== undefined,
  rebuilding: ({ rebuilding }) => rebuilding !== undefined,
  'disk-latency': ({ disk }) => disk !== undefined,
  'clock-skew': ({ clock }) => clock !== undefined,
} as const satisfies Record<string, (node: NodeView) => boolean>;

type NodeFaultKind = keyof typeof NODE_FAULTS;

/** `since` is given for the faults that stop messages: `down`, `paused` and `cut`. */
export type ActiveFault = { readonly since?: LabTime } & (
  | { readonly kind: NodeFaultKind; readonly node: NodeId }
  | { readonly kind: 'cut' | 'link-changed'; readonly from: NodeId; readonly to: NodeId }
);

type Cluster = Pick<ClusterView, 'nodes' | 'links' | 'ring'>;

/** Lists every fault in force. Those of a node that is gone no longer affect the cluster, and are left out. */
export function activeFaults(view: Cluster): readonly ActiveFault[] {
  const faults: ActiveFault[] = [];
  for (const state of view.nodes.values()) {
    const { node, since } = state;
    for (const kind of isGone(view, node) ? [] : (Object.keys(NODE_FAULTS) as NodeFaultKind[]))
      if (NODE_FAULTS[kind](state))
        faults.push({ kind, node, ...((kind === 'down' || kind === 'paused') && { since }) });
  }
  for (const link of view.links.cut.values()) faults.push({ kind: 'cut', ...link });
  for (const { from, to } of view.links.changed.values()) faults.push({ kind: 'link-changed', from, to });
  return faults.filter((fault) => 'node' in fault || !(isGone(view, fault.from) || isGone(view, fault.to)));
}

export const isDown = ({ nodes }: Pick<Cluster, 'nodes'>, node: NodeId): boolean => nodes.get(node)?.state !== 'live';

/** Whether the node is no longer in the ring, and is down or will discard its data. Its disk does not count. */
export const isGone = (view: Pick<Cluster, 'nodes' | 'ring'>, node: NodeId): boolean =>
  view.ring.removed.has(node) && (isDown(view, node) || view.ring.discarding.has(node));

/** Whether the node is live and not paused. */
export const isResponsive = (view: Pick<Cluster, 'nodes'>, node: NodeId): boolean =>
  !isDown(view, node) && view.nodes.get(node)?.paused === false;

/** Whether the link is cut in this direction. */
export const isCut = ({ links }: Pick<Cluster, 'links'>, from: NodeId, to: NodeId): boolean =>
  links.cut.has(`${from}>${to}`);

/** Returns the fault that keeps `to` from handling a message that `from` sends now, if there is one. */
export function obstacleBetween(view: Cluster, from: NodeId, to: NodeId): 'down' | 'cut' | 'paused' | undefined {
  if (isDown(view, to)) return 'down';
  if (isCut(view, from, to)) return 'cut';
  return isResponsive(view, to) ? undefined : 'paused';
}
