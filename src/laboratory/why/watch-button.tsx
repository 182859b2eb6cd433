// The button that plays the run in which a remedy helped.

import { labTime } from '#base/ids.ts';
import type { Experiment } from '#simulator/analysis/remedies/findings.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { playHistory } from '../playback/replay';
import { presentRerun } from '../playback/rerun-playback';
import { hasOwnCommands } from '../saved-runs/autosave';
import { useShows } from '../screen/use-screen';
import { openSharedRun } from '../sharing/shared-view-state';
import { closeRun, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';

/** Replaces the run that was watched last, unless the user has given it commands or is asking about it. */
async function watch(run: Run): Promise<void> {
  const { runs, shown } = useRuns.getState();
  const last = runs.find(({ id, origin }) => origin.answer !== undefined && id !== shown);
  if (last !== undefined && !hasOwnCommands(last)) closeRun(last.id);

  const fork = { run: shown, at: labTime(0) };
  const onShow = () => useUiStore.getState().choose({ question: undefined });
  if (!(await openSharedRun(run, { executor: 'in-process', fork, onShow }))) return;

  playHistory(run.shown?.at ?? labTime(0));
  presentRerun();
}

export function WatchButton({ experiment: { change, run } }: { readonly experiment: Experiment }) {
  if (!useShows('remedy-buttons') || run === undefined) return null;

  return (
    <Button
      look="primary"
      data-controls=""
      aria-label={`Watch: ${change}`}
      className="min-h-6"
      onClick={() => void watch(run).catch(showError)}
    >
      Watch
    </Button>
  );
}
