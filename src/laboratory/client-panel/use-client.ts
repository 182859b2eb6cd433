// Hook for the active client: its form, request handlers and causal context at the displayed time.

import { useShallow } from 'zustand/shallow';
import { lastResponseOf } from '#simulator/trace/projections/client-contexts.ts';
import type { Actions } from '../actions/actions';
import { toast } from '../browser/toast';
import { useActions, useLab, useViewSelector } from '../context/lab-context';
import { type ParsedValue, parseValueInput } from '../format/values';
import type { ShownView } from '../playback/view-source';
import { useShows } from '../screen/use-screen';
import { type ClientForm, type ValueInput, withDraft } from '../state/client-form';
import { changeForm, useActiveClientForm } from '../state/clients';
import { setKey } from '../state/selected-key';
import { useUiStore } from '../state/ui-store';
import { type ValueBox, valueBoxOf } from '../state/value-box';
import { useParsedValue } from './use-parsed-value';

/** DOM id of the form's value box. */
export const VALUE_INPUT_ID = 'client-value';

export function useClient() {
  const actions = useActions();
  const name = useUiStore((ui) => ui.client);
  const key = useUiStore((ui) => ui.selectedKey);
  const form = useActiveClientForm();
  const known = useViewSelector(({ view }) => lastResponseOf(view.requests, name, key));
  const box = useValueBox(name, key, form);
  const read = useParsedValue(box);

  return {
    name,
    key,
    form,
    known,
    box,
    edit: (change: Partial<Pick<ClientForm, 'blind' | 'quorum'>>) =>
      changeForm(name, (before) => ({ ...before, ...change })),
    editKey: (typed: string) => setKey(typed, 'typing'),
    editValue: ({ text = box.text, type = box.type }: Partial<ValueInput>) =>
      changeForm(name, (before) => withDraft(before, key, { text, type, typed: true })),
    ...clientRequestHandlers(actions, name, key, form, box, read),
  };
}

function useValueBox(client: string, key: string, form: ClientForm): ValueBox {
  const lab = useLab();
  const clients = useUiStore((ui) => ui.clients);
  const showsUserText = useShows('user-text');
  const sources = { lab, key, client, clients, showsUserText };

  return useViewSelector(useShallow(({ view }: ShownView) => valueBoxOf(form, { ...sources, view })));
}

/** An empty value would replace what the client has read, so the user has to enter one. */
function askForValue({ lacks }: ValueBox): void {
  toast(
    lacks === 'siblings' ? 'Resolve the siblings, or enter the value that replaces them.' : 'Enter a value to put.',
    {
      id: VALUE_INPUT_ID,
    },
  );
  document.getElementById(VALUE_INPUT_ID)?.focus();
}

/**
 * Sends put, get and delete requests from a client's form. Shared by the form's buttons and the command palette. `read`
 * may lag behind the box, so a put parses the box again.
 */
export function clientRequestHandlers(
  actions: Actions,
  name: string,
  key: string,
  form: ClientForm,
  box: ValueBox,
  read: ParsedValue = parseValueInput(box.text, box.type),
) {
  const { blind } = form;
  const options = blind ? { blind } : {};
  const selectKey = () => {
    const { select, stage, showsNodeDetails } = useUiStore.getState();
    // In the Overview, a selected node's outline would be taken for a part in the request.
    const keepsNode = stage !== 'ring' || showsNodeDetails;
    setKey(key);
    select({ selectedRequest: undefined, ...(!keepsNode && { selectedNode: undefined }) });
  };
  return {
    read,
    put: async () => {
      if (box.lacks !== undefined) return askForValue(box);
      const latest = parseValueInput(box.text, box.type);
      if (!latest.ok) return;
      selectKey();
      await actions.put(name, key, latest.value, options);
    },
    get: async () => {
      selectKey();
      await actions.get(name, key);
    },
    remove: async () => {
      selectKey();
      await actions.remove(name, key, options);
    },
  };
}
