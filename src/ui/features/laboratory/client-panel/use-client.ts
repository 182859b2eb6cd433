// Hook for the active client: its form, request handlers and causal context at the displayed time.

import { lastResponseOf } from '../../../../trace/projections/client-contexts';
import type { Actions } from '../../../actions/actions';
import { useActions, useViewSelector } from '../../../context/lab-context';
import { parseValueInput } from '../../../format/values';
import { applyEdit, type ClientForm } from '../../../state/client-form';
import { changeForm, useActiveClientForm } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';

export function useClient() {
  const actions = useActions();
  const name = useUiStore((ui) => ui.client);
  const form = useActiveClientForm();
  const known = useViewSelector(({ view }) => lastResponseOf(view.requests, name, form.key));
  return {
    name,
    form,
    known,
    edit: (change: Partial<ClientForm>) => changeForm(name, (before) => applyEdit(before, change)),
    ...clientRequestHandlers(actions, name, form),
  };
}

/** Sends put, get and delete requests from a client's form. Shared by the form's buttons and the command palette. */
export function clientRequestHandlers(actions: Actions, name: string, form: ClientForm) {
  const { key, blind } = form;
  const read = parseValueInput(form.text, form.type);
  const options = blind ? { blind } : {};
  const selectKey = () => useUiStore.getState().select({ selectedKey: key, selectedRequest: undefined });
  return {
    read,
    put: async () => {
      if (!read.ok) return;
      selectKey();
      await actions.put(name, key, read.value, options);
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
