// An embed offers only the dialogs that act on the displayed run. The others need browser storage or navigate away.
import { useEffect } from 'react';
import { toast } from '#laboratory/browser/toast.ts';
import { LazyDialogs } from '#laboratory/page/lazy-dialogs.tsx';
import { type Dialog, useUiStore } from '#laboratory/state/ui-store.ts';

export const UNAVAILABLE = 'This is not available in an embed. Choose “Open in Ringside” to use it.';

const AVAILABLE: ReadonlySet<Dialog> = new Set<Dialog>([
  'add-node',
  'conditions',
  'cut',
  'glossary',
  'partition',
  'placement',
  'remove-node',
  'replace-node',
  'resolve',
  'settings',
  'what-if',
]);

export function EmbedDialogs() {
  const isUnavailable = useUiStore(({ dialog }) => dialog !== undefined && !AVAILABLE.has(dialog));
  useEffect(() => {
    if (!isUnavailable) return;
    useUiStore.getState().choose({ dialog: undefined });
    toast(UNAVAILABLE, { id: 'unavailable' });
  }, [isUnavailable]);
  return isUnavailable ? null : <LazyDialogs />;
}
