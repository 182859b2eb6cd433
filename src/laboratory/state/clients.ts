// Manages the UI's clients: their names, their forms and which one is active.

import { omitUndefined } from '#base/collections.ts';
import { quorumField } from '#simulator/lab/settings/quorum-queries.ts';
import type { Operation } from '#simulator/trace/events/event.ts';
import { type ClientForm, DEFAULT_FORM, MAX_CLIENTS, validateClientName, withoutResponses } from './client-form';
import { setKey } from './selected-key';
import { type UiState, useUiStore } from './ui-store';

/** DOM id of the form's key input. */
export const KEY_INPUT_ID = 'client-key';
const NAMES = ['phone', 'laptop', 'tablet', 'watch', 'car', 'fridge', 'kiosk', 'robot'] as const;

export function isFormField(element: EventTarget | null | undefined): boolean {
  if (!element) return false;

  const isField = element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement;
  return isField && element.form?.elements.namedItem(KEY_INPUT_ID) instanceof HTMLInputElement;
}

export const formOf = ({ forms }: UiState, client: string): ClientForm => forms.get(client) ?? DEFAULT_FORM;

export const useActiveClientForm = (): ClientForm => useUiStore((ui) => formOf(ui, ui.client));

/** The quorum that a client's form has chosen. It applies to every request on that client's behalf. */
export function formOptions(client: string | undefined, op: Operation) {
  if (client === undefined) return {};
  return { ...quorumField(op, formOf(useUiStore.getState(), client).quorum)?.quorum };
}

export function changeForm(client: string, change: (form: ClientForm) => ClientForm): void {
  const ui = useUiStore.getState();
  ui.choose({ forms: new Map(ui.forms).set(client, change(formOf(ui, client))) });
}

/** Called when switching clusters, because the old cluster's responses do not apply to the new one. */
export function clearLastResponses(): void {
  const { forms, choose } = useUiStore.getState();
  choose({ forms: new Map([...forms].map(([name, form]) => [name, withoutResponses(form)])) });
}

/** Makes a client active. An untouched form inherits the previous client's R and W. */
export function activateClient(name: string): void {
  const { client, forms, choose } = useUiStore.getState();
  const { r, w } = formOf(useUiStore.getState(), client).quorum;
  if (name === client) return;

  const form = forms.get(name) ?? { ...DEFAULT_FORM, quorum: omitUndefined({ r, w }) };
  choose({ client: name, forms: new Map(forms).set(name, form) });
}

/** Activates a client, which a program or a link may have named. Returns false if the form cannot take it. */
export function adoptClient(name: string): boolean {
  const { clients, choose } = useUiStore.getState();
  if (!clients.includes(name)) {
    if (clients.length >= MAX_CLIENTS || validateClientName(name) !== undefined) return false;
    choose({ clients: [...clients, name] });
  }
  activateClient(name);
  return true;
}

/** Switches to the client that received the siblings, if it is given, because its causal context covers them all. */
export function openResolveDialog(response: { key: string; client?: string | undefined }): void {
  const { clients, client, choose } = useUiStore.getState();
  const reader = clients.find((name) => name === response.client) ?? client;
  setKey(response.key);
  choose({ dialog: 'resolve', client: reader });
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
  const { clients, client, choose } = useUiStore.getState();
  const remaining = clients.filter((each) => each !== name);
  const [first] = remaining;
  if (first === undefined) return;
  if (client === name) activateClient(remaining[Math.min(clients.indexOf(name), remaining.length - 1)] ?? first);

  const kept = new Map(useUiStore.getState().forms);
  kept.delete(name);
  choose({ clients: remaining, forms: kept });
}

/** Focuses the client form, first opening the panel that contains it. */
export function focusClientForm(): void {
  useUiStore.getState().choose({ phoneTab: 'client', isSideFolded: false });
  setTimeout(() => document.getElementById(KEY_INPUT_ID)?.focus(), 0);
}
