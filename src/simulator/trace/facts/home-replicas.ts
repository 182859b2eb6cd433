// A key's home replicas and fallbacks, and the nodes that its handoff or purge waits for.
import type { NodeId } from '#base/ids.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { ClusterView, FactView, RequestView } from '../views/views';
import { isCutEitherWay, isDown, isResponsive } from './faults';
import { keyStateOf } from './replicas';

/** Returns the preference list in the ring that serves requests. */
export function homeReplicasOf(view: Pick<FactView, 'cluster' | 'ring'>, key: string): readonly NodeId[] {
  const { settings } = view.cluster;
  if (settings === undefined) return [];

  const ring = sharedRing(settings, view.ring.changes);
  return ring.preference(ring.tokenOf(key), settings.n);
}

/** Returns the key's home replicas once the ring change in progress, if there is one, has completed. */
export function nextHomeReplicasOf({ cluster, ring }: Pick<FactView, 'cluster' | 'ring'>, key: string) {
  return homeReplicasOf({ cluster, ring: { ...ring, changes: ring.changes.concat(ring.change ?? []) } }, key);
}

/** Returns the home replicas that are down while a running former replica keeps a key to hand to them. */
export function awaitedOwners(view: FactView): readonly NodeId[] {
  if (view.ring.changes.length === 0 || view.ring.change !== undefined) return [];

  const owners = [...view.versions.values()].flatMap(({ key, holders }) => {
    const home = homeReplicasOf(view, key);
    const isKept = [...holders.keys()].some((node) => !home.includes(node) && !isDown(view, node));
    return isKept ? home.filter((node) => isDown(view, node)) : [];
  });
  return [...new Set(owners)];
}

/** Returns the unreachable nodes that must confirm the purge of a tombstone whose grace period is over (rule 28). */
export function purgeBlockers(view: FactView, key: string, at: number): readonly NodeId[] {
  const { settings } = view.cluster;
  const { siblings } = keyStateOf(view, key);
  if (settings?.tombstoneReap !== 'confirmed' || siblings.length === 0) return [];

  const isDue = siblings.every(
    ({ value, purge, mintedAt, skewMs = 0 }) =>
      !value && !purge && at > mintedAt + 1000 * (settings.tombstoneGraceMs + Math.max(0, skewMs)),
  );
  const home = homeReplicasOf(view, key);
  const [leader] = home;
  if (!isDue || leader === undefined) return [];

  const asksAll = (settings.consistency === 'ap' && settings.hintedHandoff) || view.ring.changes.length > 0;
  const asked = asksAll ? view.ring.members.map(({ id }) => id) : home;
  return asked.filter((node) => !isResponsive(view, node) || isCutEitherWay(view, leader, node));
}

/**
 * Returns the nodes that stand in for the key's home replicas: those with a hint, and those that have responded to
 * `request` or still can. A node that was asked in vain is none of them.
 */
export function fallbacksOf(view: ClusterView, key: string, request?: RequestView): readonly NodeId[] {
  const holders = [...view.hints.held.values()].flatMap((hint) => (hint.key === key ? hint.holder : []));
  const standIns = request?.key === key ? standInsOf(view, request) : [];
  const home = homeReplicasOf(view, key);
  return [...new Set([...holders, ...standIns])].filter((node) => !home.includes(node));
}

function standInsOf(view: ClusterView, { targets, replicas, coordinator, closedAt }: RequestView): readonly NodeId[] {
  const canRespond = (node: NodeId) =>
    closedAt === undefined &&
    coordinator !== undefined &&
    isResponsive(view, node) &&
    !isCutEitherWay(view, coordinator, node);

  return [...targets, ...replicas].flatMap(({ node, standsInFor }) => {
    const state = replicas.find((replica) => replica.node === node)?.state ?? 'waiting';
    const standsIn = state === 'acknowledged' || (state === 'waiting' && canRespond(node));
    return standsInFor !== undefined && standsIn ? node : [];
  });
}
