// A run has one key. The form edits it, every picture shows it, and only `setKey` changes it.

import { type KeyCause, makeChoice, type UiState, useUiStore } from './ui-store';

/** Reading the story again for another key can take most of a second, so it waits for a pause in typing. */
const TYPING_PAUSE_MS = 400;

let typingTimer: ReturnType<typeof setTimeout> | undefined;

export function setKey(key: string, cause: KeyCause = 'choice'): void {
  if (cause === 'typing' || cause === 'choice') makeChoice({ selectedKey: key });

  const ui = useUiStore.getState();
  if (cause === 'move' && key === ui.selectedKey && ui.keyCause !== 'default') return;
  useUiStore.setState({
    selectedKey: key,
    keyCause: cause,
    ...(key !== ui.selectedKey && { forms: formsAfterKeyChange(ui, cause) }),
    ...(cause === 'choice' && { narratedKey: key }),
    ...(cause === 'default' && { narratedKey: undefined }),
  });

  clearTimeout(typingTimer);
  if (cause === 'typing') typingTimer = setTimeout(narrateTypedKey, TYPING_PAUSE_MS);
}

function narrateTypedKey(): void {
  const { selectedKey, keyCause } = useUiStore.getState();
  if (keyCause === 'typing') useUiStore.setState({ narratedKey: selectedKey });
}

/** An unsent value stays with its key. It only follows a key that its own client is correcting. */
function formsAfterKeyChange({ forms, client, selectedKey }: UiState, cause: KeyCause): UiState['forms'] {
  return new Map(
    [...forms].map(([name, form]) => {
      const valueKey = form.drafts.get(selectedKey)?.typed ? selectedKey : form.retypedKey;
      const retypedKey = cause === 'typing' && name === client ? valueKey : undefined;
      return [name, retypedKey === form.retypedKey ? form : { ...form, retypedKey }];
    }),
  );
}
