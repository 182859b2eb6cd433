// Opens a saved conflict that the user has dropped on the page or chosen.
import { LabError } from '#base/lab-error.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { toast } from '#laboratory/browser/toast.ts';
import type { FileToOpen } from '#laboratory/context/file-handlers.ts';
import { CLUSTER_ROUTE } from '#laboratory/state/routes.ts';
import { DEBUG_CONFLICT_ROUTE } from './routes';

export async function openConflictFile({ name, text, reopenAs }: FileToOpen): Promise<void> {
  const [{ loadForm }, { importConflict }] = await withChunkRetry(() =>
    Promise.all([import('./conflict-form'), import('./conflict-import')]),
  );
  await loadForm();
  if (!importConflict(text, false)) throw new LabError('bad-data', 'it is not a valid conflict.');
  navigate(DEBUG_CONFLICT_ROUTE);

  const importAsData = (): void => {
    navigate(CLUSTER_ROUTE);
    reopenAs('json');
  };
  toast(`“${name}” was opened as a conflict.`, { action: { label: 'Import as data', onClick: importAsData } });
}
