import { useContext } from 'react';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { FileButton } from '../components/fields';
import { FileHandlersContext } from '../context/file-handlers';
import { openDropped } from '../file-import/open-dropped';
import { openSavedRun } from './close-and-reopen';
import { SavedRunRow } from './saved-run-row';
import { useSavedRuns } from './use-saved-runs';

export function SavedRunsDialog({ onClose }: { readonly onClose: () => void }) {
  const handlers = useContext(FileHandlersContext);
  const { runs, problem, deleted, actions } = useSavedRuns();

  const chooseFile = ([file]: readonly [File, ...File[]]) => {
    onClose();
    void openDropped(handlers, [file]);
  };

  return (
    <DialogFrame
      title="Open a run"
      description="The run is replayed separately and does not affect your own cluster."
      onClose={onClose}
      footer={
        <>
          <p className="mr-auto text-xs text-ink-2 max-sm:hidden">You can also drop a file anywhere on the page.</p>
          <FileButton label="Run file" onFiles={chooseFile}>
            Open a file…
          </FileButton>
        </>
      }
    >
      {problem !== undefined && <p role="alert">{problem}</p>}
      {runs?.length === 0 && deleted === undefined && (
        <p className="text-ink-2">
          No runs are saved in this browser yet. Use <strong className="font-medium text-ink">Share</strong> to save the
          current run. A branch is saved automatically once you act in it.
        </p>
      )}
      <ul aria-label="Saved runs" className="-mx-2 space-y-1">
        {runs?.map((saved) => (
          <SavedRunRow
            key={saved.id}
            saved={saved}
            actions={actions}
            onOpen={() => {
              onClose();
              void openSavedRun(saved);
            }}
          />
        ))}
      </ul>
      {deleted !== undefined && (
        <p className="mt-2 break-words text-ink-2">
          <span role="status">Deleted “{deleted.name}”.</span>{' '}
          <Button look="link" onClick={deleted.undo}>
            Undo
          </Button>
        </p>
      )}
    </DialogFrame>
  );
}
