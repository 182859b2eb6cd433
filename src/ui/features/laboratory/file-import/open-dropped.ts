// Opens files, loading the import code on first use.
import { withChunkRetry } from '../../../browser/chunk-retry';
import { withErrorToast } from '../../../browser/toast';
import type { Page } from '../../../context/page-context';
import type { DroppedItems } from './dropped-items';

export const openDropped = (dropped: DroppedItems, openRun: Page['openRun']): Promise<void> =>
  withErrorToast(async () => (await withChunkRetry(() => import('./open-files'))).openFiles(dropped, openRun));
