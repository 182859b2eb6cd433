// Loads the dialogs lazily. Keyboard input for a dialog that opens before they have loaded is buffered.
import { prefetchedComponent } from '../browser/lazy-component';
import { ErrorBoundary } from '../components/error-boundary';
import { useUiStore } from '../state/ui-store';

const Dialogs = prefetchedComponent(async () => (await import('./dialog-host')).DialogHost);

const close = (): void => useUiStore.getState().choose({ dialog: undefined });

export function LazyDialogs() {
  const dialog = useUiStore((choices) => choices.dialog);
  return (
    <ErrorBoundary name="The dialog" look="dialog" resetKey={dialog} onClose={close}>
      <Dialogs onClose={dialog === undefined ? undefined : close} />
    </ErrorBoundary>
  );
}
