// Manages the UI's clients: their names, their forms and which one is active.

import { isLargeCluster } from '../../base/cluster-size';
import { omitUndefined } from '../../base/collections';
import { type NodeId, nodeId } from '../../base/ids';
import type { ObservableLab } from '../../lab/api/lab-api';
import { quorumField } from '../../lab/settings/quorum-queries';
import { preferenceListOf } from '../../lab/settings/ring-queries';
import type { Operation } from '../../trace/events/event';
import { sideOfClient, viewAtPartition } from '../../trace/facts/client-sides';
import { nodesOfDatacenter } from '../../trace/facts/datacenters';
import { isGone, isResponsive } from '../../trace/facts/faults';
import { partitionStart, sidesOf } from '../../trace/facts/partition';
import type { ClusterView } from '../../trace/views/views';
import { type ClientForm, DEFAULT_FORM, firstFormOf, MAX_CLIENTS, validateClientName } from './client-form';
import { type UiState, useUiStore } from './ui-store';

/** DOM id of the form's key input. */
export const KEY_INPUT_ID = 'client-key';
const NAMES = ['phone', 'laptop', 'tablet', 'watch', 'car', 'fridge', 'kiosk', 'robot'] as const;

const FIRST_FORMS = NAMES.map((_, position) => firstFormOf(position));

export const formOf = ({ forms, clients }: UiState, client: string): ClientForm =>
  forms.get(client) ?? FIRST_FORMS[clients.indexOf(client)] ?? DEFAULT_FORM;

export const useActiveClientForm = (): ClientForm => useUiStore((ui) => formOf(ui, ui.client));

/** The entry node and quorum that a client's form has chosen. They apply to every request on that client's behalf. */
export function formOptions(lab: ObservableLab, client: string | undefined, op: Operation) {
  if (client === undefined) return {};
  const { via, quorum } = formOf(useUiStore.getState(), client);
  // The node may have left, or may have been chosen in another cluster.
  return { ...(lab.view('nodes').has(nodeId(via)) && { via }), ...quorumField(op, quorum)?.quorum };
}

/** A form's `via` that names a region instead of a node. No node's name contains a space. */
export const viaRegion = (dc: string): string => `region ${dc}`;

/** Returns the region in which a client lives: the chosen one, that of its chosen node, or else the next in turn. */
export function regionOfClient(ui: UiState, client: string, { cluster, nodes }: ClusterView): string | undefined {
  const { via } = formOf(ui, client);
  const regions = Object.keys(cluster.settings?.replicasPerDc ?? {});
  const chosen = regions.find((dc) => viaRegion(dc) === via) ?? nodes.get(nodeId(via))?.dc;
  return chosen ?? regions[Math.max(0, ui.clients.indexOf(client)) % regions.length];
}

/** The clients that a new partition separates. */
export const firstPairOf = (clients: readonly string[]): readonly string[] => clients.slice(0, 2);

/** The running nodes on a client's side of a partition. Empty without a partition that the network draws. */
function runningOnSide(lab: ObservableLab, client: string): readonly NodeId[] {
  const view = lab.trace.latest();
  const sides = isLargeCluster(view.nodes.size) ? [] : sidesOf([...view.nodes.keys()], view);
  if (sides.length === 0) return [];

  const start = viewAtPartition(lab.trace, sides, partitionStart(view, sides));
  const side = sides[sideOfClient(client, firstPairOf(useUiStore.getState().clients), sides, start, view)];
  return side?.filter((node) => isResponsive(view, node)) ?? [];
}

/**
 * A client enters through a running replica in its region, or on its side of a partition. Otherwise, with `via auto`,
 * the second client enters through the key's second running replica, the third through the third, and so on. Without a
 * `via` in the result, the lab chooses, as it does for the first client.
 */
export function automaticVia(lab: ObservableLab, client: string | undefined, key: string): { readonly via?: NodeId } {
  if (client === undefined) return {};

  const view = lab.trace.latest();
  const running = preferenceListOf(lab.config, key, view.ring.changes).filter((node) => isResponsive(view, node));
  const region = regionOfClient(useUiStore.getState(), client, view);
  if (region !== undefined) {
    const local = nodesOfDatacenter(view, region).filter((node) => !isGone(view, node));
    const candidates = [...running, ...local.filter((node) => isResponsive(view, node)), ...local];
    return omitUndefined({ via: candidates.find((node) => local.includes(node)) });
  }

  const side = runningOnSide(lab, client);
  if (side.length > 0) return omitUndefined({ via: [...running, ...side].find((node) => side.includes(node)) });

  const position = useUiStore.getState().clients.indexOf(client);
  if (position < 1 || view.ring.change !== undefined) return {};
  return omitUndefined({ via: running[position % running.length] });
}

export function changeForm(client: string, change: (form: ClientForm) => ClientForm): void {
  const { forms, choose } = useUiStore.getState();
  choose({ forms: new Map(forms).set(client, change(formOf(useUiStore.getState(), client))) });
}

/** Called when switching clusters, because the old cluster's responses do not apply to the new one. */
export function clearLastResponses(): void {
  const { forms, choose } = useUiStore.getState();
  choose({ forms: new Map([...forms].map(([name, form]) => [name, { ...form, given: undefined }])) });
}

/** Selects a key and copies it into the active form, unless the form has an unsaved value. */
export function selectKeyAndFillForm(key: string): void {
  const { client, select } = useUiStore.getState();
  select({ selectedKey: key });
  changeForm(client, (form) => (form.typed ? form : { ...form, key }));
}

/** Makes a client active. An untouched form inherits the previous client's key, R and W. */
export function activateClient(name: string): void {
  const { client, forms, choose } = useUiStore.getState();
  const {
    key,
    quorum: { r, w },
  } = formOf(useUiStore.getState(), client);
  choose({ client: name });
  if (!forms.has(name)) changeForm(name, (form) => ({ ...form, key, quorum: omitUndefined({ r, w }) }));
}

/** Adds and activates a client. Returns its name, or undefined at the limit. */
export function addClient(): string | undefined {
  const { clients, choose } = useUiStore.getState();
  const name = NAMES.find((each) => !clients.includes(each));
  if (clients.length >= MAX_CLIENTS || name === undefined) return undefined;
  choose({ clients: [...clients, name] });
  activateClient(name);
  return name;
}

/** Renames a client and keeps its form, but not its causal contexts. Returns an error message if `to` is invalid. */
export function renameClient(from: string, to: string): string | undefined {
  const { clients, client, forms, choose } = useUiStore.getState();
  if (to === from || !clients.includes(from)) return undefined;
  const error = clients.includes(to) ? `A client named ${to} already exists.` : validateClientName(to);
  if (error !== undefined) return error;
  const moved = new Map(forms).set(to, formOf(useUiStore.getState(), from));
  moved.delete(from);
  choose({
    clients: clients.map((name) => (name === from ? to : name)),
    client: client === from ? to : client,
    forms: moved,
  });
  return undefined;
}

/** Removes a client unless it is the last one. Its writes remain in the cluster. */
export function removeClient(name: string): void {
  const { clients, client, forms, choose } = useUiStore.getState();
  const remaining = clients.filter((each) => each !== name);
  const [first] = remaining;
  if (first === undefined) return;
  const kept = new Map(forms);
  kept.delete(name);
  const next = remaining[Math.min(clients.indexOf(name), remaining.length - 1)] ?? first;
  choose({ clients: remaining, client: client === name ? next : client, forms: kept });
}

/** Focuses the client form, first opening the panel that contains it. */
export function focusClientForm(): void {
  useUiStore.getState().choose({ phoneTab: 'client', isSideFolded: false });
  setTimeout(() => document.getElementById(KEY_INPUT_ID)?.focus(), 0);
}
