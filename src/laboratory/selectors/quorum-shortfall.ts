// Says how to reach a missed quorum in the current cluster state.

import type { NodeId } from '#base/ids.ts';
import { countsOnlyHomeReplicas, resolveQuorum } from '#simulator/lab/settings/quorum-queries.ts';
import { isCutEitherWay, isDown } from '#simulator/trace/facts/faults.ts';
import { RELOADED } from '#simulator/trace/projections/requests.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';

/** Returns undefined unless the request failed, or has an unknown outcome, for lack of replicas. */
export function adviceForMissedQuorum(request: RequestView, view: ClusterView): string | undefined {
  if (request.outcome === 'ok' || request.outcome === 'running' || request.preference.length === 0) return undefined;
  if (request.reason === RELOADED) return undefined;

  const reached = nodesReachedBy(request);
  const unmet = quorumConditionsOf(request, view).find((condition) => !isConditionMetBy(condition, reached));
  if (unmet === undefined) return undefined;
  const replicas = request.preference.filter(unmet.counts);
  const missing = replicas.filter((node) => !reached.has(node));
  return missing.length === 0 ? undefined : recoveryAdviceFor(request, missing, view);
}

function nodesReachedBy(request: RequestView): ReadonlySet<NodeId> {
  if (request.refusal !== undefined) return new Set(request.refusal.reached);
  return new Set(request.replicas.filter(({ state }) => state === 'acknowledged').map(({ node }) => node));
}

function recoveryAdviceFor(request: RequestView, missing: readonly NodeId[], view: ClusterView): string {
  const coordinator = request.coordinator;
  const dead = missing.filter((node) => isDown(view, node));
  const cutOff = missing.filter(
    (node) => !dead.includes(node) && coordinator !== undefined && isCutEitherWay(view, coordinator, node),
  );
  const full = missing.filter((node) => !dead.includes(node) && isDiskFull(view, node) && request.op !== 'get');
  const rebuilding = missing.filter((node) => !dead.includes(node) && isRebuilding(view, node));
  const remedies = [
    ...(dead.length > 0 ? [`restart ${dead.join(' and ')}`] : []),
    ...(cutOff.length > 0 ? [`heal ${cutOff.map((node) => `${coordinator} – ${node}`).join(' and ')}`] : []),
    ...(full.length > 0 ? [`free disk space on ${full.join(' and ')}`] : []),
    ...(rebuilding.length > 0 && dead.length + cutOff.length === 0
      ? [`wait until ${rebuilding.join(' and ')} ${rebuilding.length === 1 ? 'has' : 'have'} rebuilt the lost data`]
      : []),
  ];
  const other = findAlternativeCoordinator(request, view);
  const reroute = other === undefined ? [] : [`retry via ${other}, which can reach enough replicas`];
  const uncertaintyNote =
    request.outcome === 'unknown' && request.op !== 'get'
      ? ' The write may still have been stored: get the key to check.'
      : '';
  if (remedies.length === 0 && reroute.length === 0)
    return `All replicas are reachable now: retry once gossip has marked them up.${uncertaintyNote}`;
  return `${toSentence([...remedies, ...reroute].join(', or '))}${uncertaintyNote}`;
}

/** Finds another replica that could coordinate the request, because it can reach a quorum of usable replicas. */
function findAlternativeCoordinator(request: RequestView, view: ClusterView): NodeId | undefined {
  const { op, preference, coordinator } = request;
  const isUsableReplica = (node: NodeId) =>
    !isDown(view, node) && !isRebuilding(view, node) && (op === 'get' || !isDiskFull(view, node));
  const reachableFrom = (node: NodeId) =>
    preference.filter((other) => other === node || (isUsableReplica(other) && !isCutEitherWay(view, node, other)));
  return preference.find(
    (node) =>
      node !== coordinator &&
      isUsableReplica(node) &&
      quorumConditionsOf(request, view, node).every((condition) => isConditionMetBy(condition, reachableFrom(node))),
  );
}

// A node whose corrupt disk was replaced does not count as rebuilding, because it keeps serving reads.
function isRebuilding(view: ClusterView, node: NodeId): boolean {
  const because = view.nodes.get(node)?.rebuilding?.because;
  return because !== undefined && because !== 'disk-replaced';
}

const isDiskFull = (view: ClusterView, node: NodeId): boolean => view.nodes.get(node)?.full !== undefined;

const toSentence = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;

interface Condition {
  readonly needed: number;
  /** Whether a response from this node counts towards `needed`. */
  readonly counts: (node: NodeId) => boolean;
}

/**
 * Returns the conditions that the request must meet, from its own quorum levels or the cluster's. The node `via`
 * determines the local datacenter.
 */
function quorumConditionsOf(request: RequestView, view: ClusterView, via = request.via): readonly Condition[] {
  const { op, quorum, preference } = request;
  const { settings } = view.cluster;
  if (quorum === undefined || settings === undefined || via === 'lab')
    return [{ needed: request.needed, counts: () => true }];
  const dcOf = (node: NodeId) => view.nodes.get(node)?.dc;
  return resolveQuorum(settings, op, quorum, dcOf(via)).conditions.map(({ needed, dc, option }) => ({
    needed,
    counts: (node) =>
      (dc === undefined || dcOf(node) === dc) && (!countsOnlyHomeReplicas(option) || preference.includes(node)),
  }));
}

const isConditionMetBy = ({ needed, counts }: Condition, nodes: Iterable<NodeId>): boolean =>
  [...nodes].filter(counts).length >= needed;
