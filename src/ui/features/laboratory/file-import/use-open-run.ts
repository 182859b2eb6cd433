// Opens files and saved runs. Errors appear as toasts and leave the page unchanged.
import { loadSavedRun, type SavedRun } from '../../../../lab/runs/saved-runs';
import { withErrorToast } from '../../../browser/toast';
import { usePage } from '../../../context/page-context';
import { openSharedRun } from '../sharing/shared-view-state';
import { openDropped } from './open-dropped';

export function useOpenRun() {
  const { openRun } = usePage();
  return {
    openFile: (file: File) => openDropped([file], openRun),
    openSavedRun: ({ id, about }: SavedRun) =>
      withErrorToast(async () => openSharedRun(openRun, await loadSavedRun(id), about?.name)),
  };
}
