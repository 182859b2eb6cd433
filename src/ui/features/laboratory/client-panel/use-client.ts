// Hook for the active client: its form, request handlers and causal context at the displayed time.

import type { ObservableLab } from '../../../../lab/api/lab-api';
import { lastResponseOf } from '../../../../trace/projections/client-contexts';
import type { Actions } from '../../../actions/actions';
import { useActions, useLab, useViewSelector } from '../../../context/lab-context';
import { currentNodes } from '../../../context/nodes';
import { parseValueInput } from '../../../format/values';
import { applyEdit, type ClientForm } from '../../../state/client-form';
import { changeForm, formOptions, useActiveClientForm } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';

export function useClient() {
  const lab = useLab();
  const actions = useActions();
  const name = useUiStore((ui) => ui.client);
  const form = useActiveClientForm();
  const known = useViewSelector(({ view }) => lastResponseOf(view.requests, name, form.key));
  return {
    name,
    form: isViaNodeKnown(lab, form) ? form : { ...form, via: 'auto' },
    known,
    edit: (change: Partial<ClientForm>) => changeForm(name, (before) => applyEdit(before, change)),
    ...clientRequestHandlers(lab, actions, name, form),
  };
}

/** Whether the form's `via` node exists. It may have been chosen in another cluster. */
const isViaNodeKnown = (lab: ObservableLab, { via }: ClientForm): boolean =>
  currentNodes(lab).some((node) => node === via);

/** Sends put, get and delete requests from a client's form. Shared by the form's buttons and the command palette. */
export function clientRequestHandlers(lab: ObservableLab, actions: Actions, name: string, form: ClientForm) {
  const { key, blind } = form;
  const read = parseValueInput(form.text, form.type);
  const options = { ...(blind && { blind }), ...formOptions(lab, name, 'put') }; // a put with other options is not a duplicate;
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
