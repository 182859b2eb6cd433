// Loads the dialogs lazily. Keyboard input for a dialog that opens before they have loaded is buffered.
import { prefetchedComponent } from '../browser/lazy-component';
import { useUiStore } from '../state/ui-store';

const Dialogs = prefetchedComponent(async () => (await import('./dialog-host')).DialogHost);

const close = (): void => useUiStore.getState().choose({ dialog: undefined });

export function LazyDialogs() {
  const isOpen = useUiStore((choices) => choices.dialog !== undefined);
  return <Dialogs onClose={isOpen ? close : undefined} />;
}
