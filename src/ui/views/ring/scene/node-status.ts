// A node's status on the ring: its actual state and how its peers' failure detectors see it.
import type { NodeId } from '../../../../base/ids';
import { answeredInTime } from '../../../../trace/facts/read-diagnosis';
import type { ClusterView, NodeView, RequestView } from '../../../../trace/views/views';
import { describePendingHints } from '../../../selectors/held-hints';
import {
  clockAndDiskLabels,
  diskFullText,
  isIsolated,
  isRestartUnnoticed,
  keyCountText,
  type RingRole,
  rebuildingText,
  ringRole,
} from '../../../selectors/node-conditions';
import { inDifferentGroups, type NodeGroup } from '../geometry/node-groups';

export interface NodeStatus {
  readonly state: NodeView['state'];
  /** The most severe status that any live peer assigns to the node. */
  readonly suspicion: 'none' | 'suspected' | 'down';
  /** The confirmation count of the suspicion that has the most, out of `needed`. Both are 0 until one arrives. */
  readonly confirmed: number;
  readonly needed: number;
  readonly paused: boolean;
  readonly role: RingRole;
  /** The state in a word or two. */
  readonly label: string;
  /** Whether the label shows only the key count. */
  readonly isPlain: boolean;
  /** Full description, for the tooltip and screen readers. */
  readonly description: string;
}

/**
 * If only nodes on another side of a partition have marked the node down, the short label omits that, because the ring
 * already shows the partition. With `hidesBeliefs`, the status leaves out failure detection altogether.
 */
export function nodeStatus(
  node: NodeId,
  view: ClusterView,
  sides: readonly NodeGroup[] = [],
  hidesBeliefs = false,
): NodeStatus {
  const shown = view.nodes.get(node);
  const state = shown?.state ?? 'dead';
  const peerView = summarizePeerSuspicions(node, hidesBeliefs ? { ...view, membership: new Map() } : view, sides);
  const feelsIsolated = !hidesBeliefs && isIsolated(view, node);
  const conditions = shown === undefined ? [] : clockAndDiskLabels(shown);
  const waiting = describePendingHints(view.hints, node);
  const parts = [
    `${node}: ${shown?.state === 'live' ? `live, ${keyCountText(shown)}` : state === 'dead' ? 'down' : `crashed (${shown?.reason ?? 'no reason given'})`}`,
    ...(shown?.paused === true ? ['paused: running but unresponsive'] : []),
    ...(ringRole(view, node) === 'member' ? [] : [ringRole(view, node)]),
    ...(shown?.full === undefined ? [] : [`disk ${diskFullText(shown.full)}`]),
    ...(shown?.rebuilding === undefined ? [] : [rebuildingText(shown.rebuilding)]),
    ...conditions,
    ...(peerView.description === '' ? [] : [peerView.description]),
    ...(feelsIsolated ? ['receives no messages and considers itself isolated'] : []),
    ...((shown?.hintsHeld ?? 0) > 0 ? [`holds ${shown?.hintsHeld} ${shown?.hintsHeld === 1 ? 'hint' : 'hints'}`] : []),
    ...(waiting === undefined ? [] : [waiting]),
  ];
  const { suspicion, confirmed, needed } = peerView;
  const role = ringRole(view, node);
  const label = statusLabel(view, node, peerView, feelsIsolated);
  return {
    state,
    suspicion,
    confirmed,
    needed,
    paused: shown?.paused === true,
    role,
    label,
    isPlain: shown !== undefined && label === keyCountText(shown),
    description: parts.join('; '),
  };
}

function statusLabel(view: ClusterView, node: NodeId, peerView: PeerView, feelsIsolated: boolean): string {
  const shown = view.nodes.get(node);
  const role = ringRole(view, node);
  if (shown === undefined || shown.state === 'dead') return 'down';
  if (shown.state === 'crashed') return 'crashed';
  if (shown.paused) return 'paused';
  if (role !== 'member') return role;
  if (feelsIsolated) return 'isolated';
  if (peerView.suspicion !== 'none' && isRestartUnnoticed(view, node)) return 'restarted';
  if (peerView.suspicion === 'suspected') return 'suspected';
  if (peerView.suspicion === 'down') return peerView.isCutOff ? 'cut off' : 'marked down';
  if (shown.full !== undefined) return 'disk full';
  return shown.rebuilding === undefined ? keyCountText(shown) : 'rebuilding';
}

interface PeerView extends Pick<NodeStatus, 'suspicion' | 'confirmed' | 'needed'> {
  /** Whether the node's links to all peers that marked it down are cut. */
  readonly isCutOff: boolean;
  readonly description: string;
}

function summarizePeerSuspicions(
  subject: NodeId,
  { membership, nodes, links: { cut } }: ClusterView,
  sides: readonly NodeGroup[],
): PeerView {
  const suspecting: NodeId[] = [];
  const markedDownBy: NodeId[] = [];
  let confirmed = 0;
  let needed = 0;
  for (const [observer, row] of membership) {
    if (observer === subject || nodes.get(observer)?.state !== 'live') continue;
    const entry = row.get(subject);
    if (entry?.status === 'down') markedDownBy.push(observer);
    if (entry?.status !== 'suspected') continue;
    suspecting.push(observer);
    if (entry.confirmers.length >= confirmed) {
      confirmed = entry.confirmers.length;
      needed = entry.needed;
    }
  }
  const description = [
    ...(suspecting.length > 0
      ? [`suspected by ${suspecting.join(', ')}${needed > 0 ? ` (${confirmed} of ${needed} confirmed)` : ''}`]
      : []),
    ...(markedDownBy.length > 0 ? [`marked down by ${markedDownBy.join(', ')}`] : []),
  ].join('; ');
  const isExplained =
    // An isolated observer never marks a peer down, so its suspicion is final.
    (markedDownBy.length > 0 || suspecting.every((observer) => nodes.get(observer)?.selfDoubt)) &&
    [...markedDownBy, ...suspecting].every((observer) => inDifferentGroups(sides, observer, subject));
  const worst = markedDownBy.length > 0 ? 'down' : suspecting.length > 0 ? 'suspected' : 'none';
  return {
    suspicion: isExplained ? 'none' : worst,
    confirmed,
    needed,
    isCutOff: markedDownBy.every((observer) => cut.has(`${subject}>${observer}`) || cut.has(`${observer}>${subject}`)),
    description,
  };
}

export interface Participation {
  readonly state: 'waiting' | 'acknowledged' | 'timed-out' | 'refused' | 'skipped';
  readonly standsInFor: NodeId | undefined;
}

/** Returns the request to highlight: the selected one, else the key's newest request that is still open. */
export function requestInFocus(
  view: ClusterView,
  selected: string | undefined,
  key: string | undefined,
): RequestView | undefined {
  let newest: RequestView | undefined;
  for (const request of view.requests.recent.values()) {
    if (request.request === selected) return request;
    if (request.key !== key || request.closedAt !== undefined) continue;
    if (newest === undefined || request.targets.length > 0) newest = request;
  }
  return newest;
}

export function participantsOf(request: RequestView | undefined): ReadonlyMap<NodeId, Participation> {
  const parts = new Map<NodeId, Participation>();
  if (request === undefined) return parts;
  for (const target of request.targets) parts.set(target.node, { state: 'waiting', standsInFor: target.standsInFor });
  for (const replica of request.replicas)
    parts.set(replica.node, { state: replica.state, standsInFor: replica.standsInFor });
  // Once a request is closed, stop showing replicas as awaited, even if the coordinator crashed before they responded.
  if (request.closedAt !== undefined)
    for (const [node, { state }] of parts) if (state === 'waiting') parts.delete(node);
  return parts;
}

/** The nodes whose responses decided a request. */
export interface Quorum {
  readonly op: 'read' | 'write';
  readonly nodes: readonly NodeId[];
}

/** Returns the quorums of the key's latest write, once it has succeeded, and of the latest successful read after it. */
export function latestQuorums({ requests }: ClusterView, key: string | undefined): readonly Quorum[] {
  const sent = [...requests.recent.values()].filter((request) => request.key === key);
  const write = sent.findLast(({ op }) => op !== 'get');
  if (write !== undefined && write.outcome !== 'ok') return [];
  const done = sent.filter(({ outcome }) => outcome === 'ok');
  const writeIndex = done.findLastIndex(({ op }) => op !== 'get');
  const latest = [done[writeIndex], done.slice(writeIndex + 1).at(-1)];
  return latest.flatMap((request) =>
    request === undefined
      ? []
      : {
          op: request.op === 'get' ? 'read' : 'write',
          nodes: request.replicas.filter((replica) => answeredInTime(request, replica)).map(({ node }) => node),
        },
  );
}

export function ringDescription(view: ClusterView, nodes: readonly NodeId[], hasBand: boolean): string {
  const notLive = nodes.filter((node) => view.nodes.get(node)?.state !== 'live');
  const cuts = view.links.cut.size;
  return [
    nodes.length === 1 ? 'One server' : `${hasBand ? 'Ring' : 'Cluster'} of ${nodes.length} nodes`,
    notLive.length === 0 ? 'all live' : `${notLive.length} not live: ${notLive.slice(0, 8).join(', ')}`,
    cuts === 0 ? 'no link cut' : `${cuts} link ${cuts === 1 ? 'direction' : 'directions'} cut`,
  ].join('; ');
}
