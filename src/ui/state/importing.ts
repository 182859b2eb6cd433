// Whether the import dialog is writing its keys. The views and the captions behind it wait until it has finished,
// because redrawing them for thousands of puts would take as long as the puts.
import { create } from 'zustand';

export const useIsImporting = create<boolean>()(() => false);
