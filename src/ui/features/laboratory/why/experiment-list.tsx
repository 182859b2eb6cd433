// The changes that were tried on a request's run, each with a button that plays the run that was tested.
import { type Experiment, hasHelped, priceLabelOf, reasonText } from '../../../../analysis/remedies/findings';
import { labTime } from '../../../../base/ids';
import type { Run } from '../../../../lab/runs/run-file';
import { IS_EMBED } from '../../../browser/embedding';
import { showError } from '../../../browser/toast';
import { GlossaryText } from '../../../components/glossary-text';
import { playHistory } from '../../../playback/replay';
import { presentRerun } from '../../../state/rerun-playback';
import { closeRun, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { hasOwnCommands } from '../saved-runs/autosave';
import { openSharedRun } from '../sharing/shared-view-state';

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

/** `op` is the operation of the request that the answer is about. */
export function ExperimentList({
  experiments,
  op,
}: {
  readonly experiments: readonly Experiment[];
  readonly op: string;
}) {
  if (experiments.length === 0) return null;

  return (
    <ul className="divide-y divide-line border-t border-line wrap-break-word">
      {experiments.map((experiment) => (
        <ExperimentLine key={experiment.change} {...{ experiment, op }} />
      ))}
    </ul>
  );
}

function ExperimentLine({ experiment, op }: { readonly experiment: Experiment; readonly op: string }) {
  const { change, result, isFault, isUsualPrice, run } = experiment;
  const price = priceLabelOf(experiment);
  const reason = reasonText(experiment);

  return (
    <li className="flex items-baseline gap-x-3 py-[0.15em]">
      <div className="min-w-0 flex-1">
        <p>
          {isFault && hasHelped(experiment) && 'With '}
          <strong className="font-semibold">
            <GlossaryText text={change} />
          </strong>
          {hasHelped(experiment) && `: the ${op} ${result}.`}
        </p>
        {(reason || price) && (
          <p className="text-[max(0.8125rem,0.85em)] text-ink-2">
            <GlossaryText text={reason} skipTabStops /> <span className={isUsualPrice ? '' : 'text-bad'}>{price}</span>
          </p>
        )}
      </div>
      {run && !IS_EMBED && (
        <button
          type="button"
          data-controls=""
          aria-label={`Watch: ${change}`}
          className="min-h-6 shrink-0 rounded-sm font-semibold text-accent hover:underline"
          onClick={() => void watch(run).catch(showError)}
        >
          Watch
        </button>
      )}
    </li>
  );
}
