// Replays a conflict on a cluster. The replay ends on the version graph, and its strip leads back to the debugger.

import { thrownMessage } from '#base/lab-error.ts';
import { navigate } from '#laboratory/browser/address.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { openRun } from '#laboratory/state/open-run.ts';
import { closeRun, useRuns } from '#laboratory/state/runs.ts';
import { selectRequest } from '#laboratory/state/select-request.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { judgedPlaces } from '../conflicts/checker/judged-places';
import { findingsAt, type MergeOutcome } from '../conflicts/checker/own-conflict';
import type { Replay } from '../conflicts/checker/replay';
import { locationText } from '../conflicts/model/diff';
import type { Conflict } from '../conflicts/model/field';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { DEBUG_CONFLICT_ROUTE } from './routes';

interface ReplayButtonProps {
  /** Undefined disables the button. */
  readonly replay: Replay | undefined;
  readonly conclusion: string;
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
  readonly model: ModelSpec;
}

/** Labels for the merged value in the version graph, such as `items["tea"] brought back`. */
function marksOf(conflict: Conflict, result: MergeOutcome, model: ModelSpec): readonly string[] {
  const findings = 'value' in result ? judgedPlaces(conflict, result, model).flatMap(findingsAt) : [];
  const marks = findings.flatMap(({ at, fate }) => (fate === 'unexplained' ? [] : `${locationText(at)} ${fate}`));
  return [...new Set(marks)];
}

export function ReplayButton({ replay, conclusion, conflict, result, model }: ReplayButtonProps) {
  const open = async (run: Run) => {
    // Only a few runs can be open, so a replay replaces the previous one.
    closeRun(...useRuns.getState().runs.flatMap(({ id, mergeConclusion }) => (mergeConclusion ? id : [])));
    navigate('#'); // unlike the cluster's own address, this one does not switch to the main cluster
    try {
      if (!(await openRun(run, { mergeConclusion: conclusion, mergeMarks: marksOf(conflict, result, model) }))) return;

      selectRequest(run.shown?.request);
      useUiStore.getState().choose({ stage: 'versions', phoneTab: 'ring' });
    } catch (thrown) {
      toast.error(thrownMessage(thrown));
      navigate(DEBUG_CONFLICT_ROUTE);
    }
  };

  if (replay !== undefined && 'obstacle' in replay)
    return <span className="text-xs text-ink-2">No replay on a cluster: {replay.obstacle}.</span>;
  return (
    <Button size="tiny" disabled={replay === undefined} onClick={() => replay && void open(replay.run)}>
      Replay on a cluster
    </Button>
  );
}
