// The list of saved runs, reloaded after each change.
import { useCallback, useEffect, useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import {
  deleteSavedRun,
  listSavedRuns,
  renameSavedRun,
  type SavedRun,
  savedRunText,
} from '#simulator/lab/runs/saved-runs.ts';
import { saveJson } from '../browser/download';
import { withErrorToast } from '../browser/toast';
import { runFileName } from '../sharing/run-names-and-links';
import { requestPersistence } from '../state/persistent-storage';
import { checkRecords } from '../state/runs';

export interface SavedRunActions {
  rename(saved: SavedRun, name: string): void;
  /** A corrupt run is downloaded unchanged, since another tool may be able to read it. */
  downloadFile(saved: SavedRun): void;
  remove(saved: SavedRun): void;
}

export interface DeletedRun {
  readonly name: string;
  undo(): void;
}

export const savedRunName = ({ about }: SavedRun): string => about?.name ?? 'Damaged run';

export function useSavedRuns() {
  /** Undefined while loading. */
  const [runs, setRuns] = useState<readonly SavedRun[]>();
  const [problem, setProblem] = useState<string>();
  /** The most recent deletion, which can be undone while the list is open. */
  const [deleted, setDeleted] = useState<DeletedRun>();
  const read = useCallback(
    () => listSavedRuns().then(setRuns, (thrown: unknown) => setProblem(thrownMessage(thrown))),
    [],
  );
  useEffect(() => void read(), [read]);
  const actions = useMemo<SavedRunActions>(() => {
    const runAndRefresh = (change: () => Promise<unknown>): Promise<void> =>
      withErrorToast(change).then(checkRecords).then(read);
    return {
      rename: ({ id }, name) => {
        requestPersistence();
        void runAndRefresh(() => renameSavedRun(id, name));
      },
      downloadFile: (saved) =>
        void runAndRefresh(async () => {
          const name = savedRunName(saved);
          const text = withRunName(await savedRunText(saved.id), name);
          saveJson(text, runFileName(name));
        }),
      remove: (saved) =>
        void runAndRefresh(async () => {
          const restore = await deleteSavedRun(saved.id);
          const undo = () => {
            setDeleted(undefined);
            void runAndRefresh(restore);
          };
          setDeleted({ name: savedRunName(saved), undo });
        }),
    };
  }, [read]);
  return { runs, problem, deleted, actions };
}

function withRunName(text: string, name: string): string {
  try {
    return serialiseRun({ ...parseRun(text), name });
  } catch {
    return text;
  }
}
