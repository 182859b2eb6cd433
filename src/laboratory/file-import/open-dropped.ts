// Opens files, loading the import code on first use. Errors appear as toasts and leave the page unchanged.
import { withChunkRetry } from '../browser/chunk-retry';
import type { DroppedItems } from '../browser/dropped-items';
import { withErrorToast } from '../browser/toast';
import type { FileHandlers } from '../context/file-handlers';

export const openDropped = (handlers: FileHandlers, dropped: DroppedItems): Promise<void> =>
  withErrorToast(async () => (await withChunkRetry(() => import('./open-files'))).openFiles(handlers, dropped));
