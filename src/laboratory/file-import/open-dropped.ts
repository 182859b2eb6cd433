// Opens files, loading the import code on first use. Errors appear as toasts and leave the page unchanged.
import { withChunkRetry } from '../browser/chunk-retry';
import type { DroppedItems } from '../browser/dropped-items';
import { withErrorToast } from '../browser/toast';

export const openDropped = (dropped: DroppedItems): Promise<void> =>
  withErrorToast(async () => (await withChunkRetry(() => import('./open-files'))).openFiles(dropped));
