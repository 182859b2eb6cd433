// Facts about whole datacenters: their nodes, the links between them, which are cut off, and what they lack.
import { defaultLink } from '#base/default-link.ts';
import type { NodeId } from '#base/ids.ts';
import { covers } from '../events/causality';
import type { LinkSettings } from '../events/event';
import type { ClusterView, FactView, MessageView, VersionNode } from '../views/views';
import { hasCutLink, isCut, isCutEitherWay, isDown, isGone, obstacleBetween } from './faults';
import { homeReplicasOf } from './home-replicas';
import { descendsFrom } from './overwrite';
import { outranks } from './replicas';
import { travellingWrites } from './travelling-writes';

type Cluster = Pick<FactView, 'cluster' | 'nodes' | 'links' | 'ring'>;

export const nodesOfDatacenter = ({ nodes }: Pick<Cluster, 'nodes'>, dc: string): readonly NodeId[] =>
  [...nodes.keys()].filter((node) => nodes.get(node)?.dc === dc);

export const hasLiveNode = (view: Pick<Cluster, 'nodes'>, dc: string): boolean =>
  nodesOfDatacenter(view, dc).some((node) => !isDown(view, node));

/** Returns the datacenters that consist of exactly these nodes, or undefined if the nodes are only part of one. */
export function wholeDatacenters(view: Cluster, nodes: readonly NodeId[]): readonly string[] | undefined {
  const names = [...new Set(nodes.flatMap((node) => view.nodes.get(node)?.dc ?? []))];
  const members = names.flatMap((dc) => nodesOfDatacenter(view, dc)).filter((node) => !isGone(view, node));
  return names.length > 0 && members.length === nodes.length ? names : undefined;
}

/** If every side of a partition consists of whole datacenters, returns those outside its largest side. */
export function cutOffDatacenters(view: Cluster, sides: readonly (readonly NodeId[])[]): readonly string[] | undefined {
  const named = sides.toSorted((a, b) => b.length - a.length).map((side) => wholeDatacenters(view, side));
  return sides.length === 0 || named.includes(undefined) ? undefined : named.slice(1).flatMap((names) => names ?? []);
}

export interface Direction {
  /** The number of links between the two datacenters' nodes in this direction, and those of them that are cut. */
  readonly links: number;
  readonly cut: number;
  /** Those of the first link. */
  readonly settings: LinkSettings | undefined;
}

export function directionBetween(view: Cluster, fromDc: string, toDc: string): Direction {
  const senders = nodesOfDatacenter(view, fromDc);
  const receivers = nodesOfDatacenter(view, toDc);

  let cut = 0;
  if (view.links.cut.size > 0)
    for (const from of senders) for (const to of receivers) cut += Number(isCut(view, from, to));

  const changed = view.links.changed.get(`${senders[0]}>${receivers[0]}`)?.link;
  const settings = changed ?? (view.cluster.settings && defaultLink(view.cluster.settings, fromDc, toDc));
  return { links: senders.length * receivers.length, cut, settings };
}

export const isFullyCut = ({ links, cut }: Direction): boolean => cut > 0 && cut === links;

/**
 * Whether none of the datacenter's nodes runs, or no link to some other datacenter works in both directions. A node that
 * was added after the links were cut does not end that.
 */
export function isUnreachable(view: Cluster, dc: string): boolean {
  const others = Object.keys(view.cluster.settings?.replicasPerDc ?? {}).filter((other) => other !== dc);
  const isBridge = (node: NodeId) =>
    view.ring.added.some(({ member }) => member.id === node) && !hasCutLink(view, node);
  const membersOf = (name: string) => {
    const members = nodesOfDatacenter(view, name).filter((node) => !isGone(view, node));
    return members.every(isBridge) ? members : members.filter((node) => !isBridge(node));
  };
  const own = membersOf(dc);
  const isCutFrom = (other: string) => membersOf(other).every((b) => own.every((a) => isCutEitherWay(view, a, b)));
  return !hasLiveNode(view, dc) || others.some(isCutFrom);
}

/**
 * Whether one of the key's replicas in the datacenter lacks an acknowledged write that still matters and is not on its
 * way there.
 */
export function lacksWrites(
  view: Cluster & Pick<FactView, 'versions'>,
  dc: string,
  key: string,
  travelling: readonly MessageView[],
): boolean {
  const { holders, versions } = view.versions.get(key) ?? {};
  const { settings } = view.cluster;
  if (holders === undefined || versions === undefined || settings === undefined) return false;

  const nodes = nodesOfDatacenter(view, dc).filter((node) => !isGone(view, node));
  const heldBy = (node: NodeId) => holders.get(node)?.holds.flatMap((id) => versions.get(id) ?? []) ?? [];
  const purged = [...versions.values()].filter(({ purge }) => purge);
  const deleteOf = (version: VersionNode) =>
    purged.find((tombstone) => outranks(tombstone, version, settings) ?? descendsFrom(tombstone, version));
  if (nodes.some((node) => heldBy(node).some((version) => deleteOf(version)?.acknowledged))) return true;

  // A node that is still joining serves no read, whatever it has received.
  const replicas = homeReplicasOf(view, key).filter((node) => nodes.includes(node));
  const isOnItsWay = (write: VersionNode, node: NodeId) =>
    travelling.some(
      ({ request, from, to }) => request === write.request && to === node && !obstacleBetween(view, from, to),
    );
  const has = (write: VersionNode, node: NodeId) =>
    covers(holders.get(node)?.clock ?? [], write.dot) || isOnItsWay(write, node);

  // An acknowledged write still matters if only unacknowledged ones have replaced it. After a purge, clocks no longer
  // show who has had it.
  const held = [...new Set([...holders.keys()].flatMap(heldBy))];
  const matters = (write: VersionNode) => {
    const successors = purged.length > 0 ? [] : held.filter((other) => descendsFrom(other, write));
    return held.includes(write) || (successors.length > 0 && successors.every(({ acknowledged }) => !acknowledged));
  };
  return [...versions.values()]
    .filter((write) => write.acknowledged && !write.purge && replicas.some((node) => !has(write, node)))
    .some((write) => matters(write) && !deleteOf(write));
}

const MAX_COMPARED_KEYS = 2000;

/** Counts the keys for which each datacenter `lacksWrites`. Empty if the trace may lack writes, or has too many keys. */
export function countLackedKeys(view: ClusterView, dcs: readonly string[]): ReadonlyMap<string, number> {
  const { versions, cluster, nodes } = view;
  const isUntraced = cluster.untracedPrefixes.length > 0 || [...nodes.values()].some(({ hasMoreKeys }) => hasMoreKeys);
  if (isUntraced || versions.size > MAX_COMPARED_KEYS) return new Map();

  const travelling = travellingWrites(view);
  const keys = [...versions.keys()];
  return new Map(dcs.map((dc) => [dc, keys.filter((key) => lacksWrites(view, dc, key, travelling)).length]));
}
