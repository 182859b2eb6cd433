// Lets a view open the New cluster dialog with a preset already loaded.

import { create } from 'zustand';
import { openDialog, useUiStore } from './ui-store';

/** Is set only while the dialog that `offerPreset` opened stays open. */
export const useOfferedPreset = create<{ readonly name: 'Blackboard' | undefined }>()(() => ({ name: undefined }));

export function offerPreset(name: 'Blackboard'): void {
  useOfferedPreset.setState({ name });
  openDialog('new-cluster');

  const unsubscribe = useUiStore.subscribe(({ dialog }) => {
    if (dialog === 'new-cluster') return;
    useOfferedPreset.setState({ name: undefined });
    unsubscribe();
  });
}
