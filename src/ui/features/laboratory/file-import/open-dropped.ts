// Opens files, loading the import code on first use. Errors appear as toasts and leave the page unchanged.
import { withChunkRetry } from '../../../browser/chunk-retry';
import { withErrorToast } from '../../../browser/toast';
import type { DroppedItems } from './dropped-items';

export const openDropped = (dropped: DroppedItems): Promise<void> =>
  withErrorToast(async () => (await withChunkRetry(() => import('./open-files'))).openFiles(dropped));
