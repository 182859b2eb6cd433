// Replays a conflict on a cluster. The run's strip shows the conclusion and leads back to the debugger.
import type { Replay } from '../../../analysis/merging/checker/replay';
import { thrownMessage } from '../../../base/lab-error';
import type { Run } from '../../../lab/runs/run-file';
import { navigate } from '../../browser/address';
import { toast } from '../../browser/toast';
import { Button } from '../../components/button';
import { usePage } from '../../context/page-context';
import { DEBUG_CONFLICT_ROUTE } from '../../state/routes';
import { closeRun, useRuns } from '../../state/runs';
import { useUiStore } from '../../state/ui-store';

interface ReplayButtonProps {
  /** Undefined disables the button. */
  readonly replay: Replay | undefined;
  readonly conclusion: string;
}

export function ReplayButton({ replay, conclusion }: ReplayButtonProps) {
  const { openRun } = usePage();

  const open = async (run: Run) => {
    // Only a few runs can be open, so a replay replaces the previous one.
    closeRun(...useRuns.getState().runs.flatMap(({ id, mergeConclusion }) => (mergeConclusion ? id : [])));
    navigate('#'); // unlike the cluster's own address, this one does not switch to the main cluster
    try {
      if (await openRun(run, { mergeConclusion: conclusion }))
        useUiStore.getState().select({ selectedKey: run.shown?.key, selectedRequest: run.shown?.request });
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
