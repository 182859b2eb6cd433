// Says where each of the form's clients is plugged in, and through which node its next request enters.
import { type NodeId, nodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { nodesOfDatacenter } from '#simulator/trace/facts/datacenters.ts';
import { isDown, isGone, isResponsive } from '#simulator/trace/facts/faults.ts';
import { sidesOf } from '#simulator/trace/facts/partition.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { changeForm, formOf } from './clients';
import { MAIN_RUN, rootRunId, useRuns } from './runs';
import { type UiState, useUiStore } from './ui-store';

export type Plug =
  | { readonly kind: 'node'; readonly node: NodeId }
  /** Each request enters through a running replica in this region. */
  | { readonly kind: 'region'; readonly dc: string }
  /** The lab chooses, as it does for a program. */
  | { readonly kind: 'auto' };

/** A form's `via` that names a region instead of a node. No node's name contains a space. */
export const viaRegion = (dc: string): string => `region ${dc}`;

/** Up to this many nodes stand on an oval, on which the middle one is opposite the first. More stand in rows. */
const MAX_NODES_ON_OVAL = 12;

const regionsOf = ({ cluster }: ClusterView): readonly string[] => Object.keys(cluster.settings?.replicasPerDc ?? {});

const isMember = (view: ClusterView, node: NodeId): boolean => view.nodes.has(node) && !isGone(view, node);

/** Returns the first node from `start` on, in the order of the cluster and around its end, that `suits`. */
function nextNode(view: ClusterView, start: NodeId, suits: (node: NodeId) => boolean): NodeId | undefined {
  if (suits(start)) return start;

  const { everyNode } = view.cluster;
  const index = everyNode.indexOf(start);
  return everyNode.slice(index + 1).find(suits) ?? everyNode.find(suits);
}

/** The first two clients are far apart, or in successive regions. A join moves no client. */
function defaultNode(view: ClusterView, position: number): NodeId | undefined {
  const regions = regionsOf(view);
  const dc = regions[position % regions.length];
  const all = view.cluster.settings?.nodes ?? [];
  const original = dc === undefined ? all : all.filter((node) => node.dc === dc);

  const pair = Math.floor(position / 2);
  const far = original.length <= MAX_NODES_ON_OVAL ? Math.ceil(original.length / 2) : original.length - 1;
  const index = dc !== undefined ? Math.floor(position / regions.length) : position % 2 === 0 ? pair : far - pair;
  const start = (original.at(index % original.length) ?? all[0])?.id;
  if (start === undefined) return undefined;

  const isLocal = (node: NodeId) => isMember(view, node) && (dc === undefined || view.nodes.get(node)?.dc === dc);
  return nextNode(view, start, isLocal) ?? nextNode(view, start, (node) => isMember(view, node));
}

/**
 * Returns what the user has chosen, unless that node has been removed. Without a choice, an exercise has `auto` or
 * successive regions, and a client of a link or a program stays where its latest request entered. A reload ends a
 * program.
 */
export function plugOf(ui: UiState, client: string, view: ClusterView): Plug {
  const { via } = formOf(ui, client);
  const position = Math.max(0, ui.clients.indexOf(client));
  const { runs, shown } = useRuns.getState();
  const root = rootRunId(shown);
  const isPreset = via === undefined && runs.some(({ id, activity }) => id === root && activity === 'exercise');

  const regions = regionsOf(view);
  const dc = isPreset ? regions[position % regions.length] : regions.find((each) => viaRegion(each) === via);
  if (dc !== undefined) return { kind: 'region', dc };
  if (via === 'auto' || isPreset) return { kind: 'auto' };

  const entry = view.requests.entries.get(client);
  const latest = root !== MAIN_RUN || entry?.session === view.cluster.session ? entry?.via : undefined;
  const known = [via === undefined ? undefined : nodeId(via), latest].find((node) => node && isMember(view, node));
  const node = known ?? defaultNode(view, position);
  return node === undefined ? { kind: 'auto' } : { kind: 'node', node };
}

/** `via` is a node, a region or `auto`. */
export function plugClient(lab: ObservableLab, client: string, via: string): void {
  const repluggedAfter = lab.view('requests').entries.get(client)?.request;
  changeForm(client, (form) => ({ ...form, via, repluggedAfter }));
}

/** A node that is added later can get the name of one that an Undo has taken away, but must not get its clients. */
export function unplugFromMissingNodes(lab: ObservableLab): void {
  const view = lab.trace.latest();
  const places = ['auto', ...regionsOf(view).map(viaRegion)];

  for (const [client, { via }] of useUiStore.getState().forms)
    if (via !== undefined && !places.includes(via) && !view.nodes.has(nodeId(via)))
      changeForm(client, (form) => ({ ...form, via: undefined }));
}

export function regionOfClient(ui: UiState, client: string, view: ClusterView): string | undefined {
  const plug = plugOf(ui, client, view);
  if (plug.kind === 'auto') return undefined;
  return plug.kind === 'region' ? plug.dc : view.nodes.get(plug.node)?.dc;
}

/** Returns the next running node of a node's side and region. Without one, the request goes to `node`, and fails. */
function standInFor(view: ClusterView, node: NodeId): NodeId {
  const side = sidesOf([...view.nodes.keys()], view).find((nodes) => nodes.includes(node));
  const { dc } = view.nodes.get(node) ?? {};
  const suits = (other: NodeId) =>
    isResponsive(view, other) &&
    !view.ring.joining.includes(other) &&
    view.nodes.get(other)?.dc === dc &&
    side?.includes(other) !== false;
  return nextNode(view, node, suits) ?? node;
}

/** Returns the node through which a request that is sent now enters, or undefined if the lab chooses. */
export function entryNode(lab: ObservableLab, plug: Plug, key: string): NodeId | undefined {
  const view = lab.trace.latest();
  if (plug.kind === 'auto') return undefined;
  if (plug.kind === 'node') return isDown(view, plug.node) ? standInFor(view, plug.node) : plug.node;

  const local = nodesOfDatacenter(view, plug.dc).filter((node) => !isGone(view, node));
  const replicas = preferenceListOf(lab.config, key, view.ring.changes).filter((node) => local.includes(node));
  return [...replicas, ...local].find((node) => isResponsive(view, node)) ?? local[0];
}

/** Returns a client's present plug, which a queued request keeps. `entry` gives its option `via` when it is sent. */
export function routeOf(lab: ObservableLab, client: string | undefined, key: string) {
  const plug: Plug =
    client === undefined ? { kind: 'auto' } : plugOf(useUiStore.getState(), client, lab.trace.latest());

  const entry = (): { readonly via?: NodeId } => {
    const via = entryNode(lab, plug, key);
    // Without a choice, the client would otherwise stay at the node that stood in.
    if (client !== undefined && plug.kind === 'node' && via !== plug.node)
      changeForm(client, (form) => ({ ...form, via: form.via ?? plug.node }));
    return via === undefined ? {} : { via };
  };
  return { plug, entry };
}

/** Returns the node that a client's latest request avoided because it is down. */
export function avoidedNode(ui: UiState, client: string, view: ClusterView): NodeId | undefined {
  const entry = view.requests.entries.get(client);
  if (entry === undefined || !ui.clients.includes(client) || formOf(ui, client).repluggedAfter === entry.request)
    return undefined;

  const plug = plugOf(ui, client, view);
  if (plug.kind !== 'node' || plug.node === entry.via || !isDown(view, plug.node)) return undefined;
  return standInFor(view, plug.node) === entry.via ? plug.node : undefined;
}
