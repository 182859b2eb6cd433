// The changes that altered a request's outcome, each with its price and a button that opens its run.
import { columnsFor, type Remedy } from '../../../../analysis/remedies/findings';
import { labTime } from '../../../../base/ids';
import type { Run } from '../../../../lab/runs/run-file';
import { IS_EMBED } from '../../../browser/embedding';
import { showError } from '../../../browser/toast';
import { closeRun, openRun, useRuns } from '../../../state/runs';
import { useUiStore } from '../../../state/ui-store';
import { useWatchedExperiment } from '../../../state/watched-experiment';
import { openSharedRun } from '../sharing/shared-view-state';

/** Replaces the run that was watched last, unless the user has given it commands or is asking about it. */
async function watch(run: Run): Promise<void> {
  const { runs, shown } = useRuns.getState();
  const last = runs.find(({ id }) => id === useWatchedExperiment.getState().run && id !== shown);
  if (last !== undefined && last.lab.commandLog().length <= last.source.commands.length) closeRun(last.id);

  const fork = { run: shown, at: labTime(0) };
  const { question } = useUiStore.getState();
  const onShow = (id: string) => {
    useWatchedExperiment.setState({ run: id, question });
    useUiStore.getState().choose({ question: undefined });
  };
  await openSharedRun((shared, options) => openRun(shared, { ...options, executor: 'in-process', fork, onShow }), run);
}

export function RemedyTable({ remedies, op }: { readonly remedies: readonly Remedy[]; readonly op: string }) {
  if (remedies.length === 0) return null;

  return (
    <table className="w-full text-left wrap-break-word">
      <thead className="text-[max(0.8125rem,0.85em)] text-ink-2">
        <tr>
          {columnsFor(op).map((column, i) => (
            <th key={column} scope="col" className={`pr-3 font-normal ${i > 0 ? '@max-md:sr-only' : ''}`}>
              {column}
            </th>
          ))}
          <td />
        </tr>
      </thead>
      <tbody className="divide-y divide-line border-y border-line">
        {remedies.map(({ change, result, price, isUsualPrice, run }) => (
          <tr key={change} className="grid-cols-[1fr_auto] align-baseline @max-md:grid @max-md:py-1 @md:*:py-[0.15em]">
            <th scope="row" className="pr-3 font-semibold">
              {change}
            </th>
            <td className="col-span-2 pr-3">{result}</td>
            <td
              className={`col-span-2 pr-3 ${isUsualPrice ? 'text-ink-2 italic' : 'text-bad'}`}
              title={isUsualPrice ? 'The usual price. This run does not show it.' : undefined}
            >
              {price}
            </td>
            <td data-controls="" className="col-start-2 row-start-1 text-right">
              {!IS_EMBED && (
                <button
                  type="button"
                  aria-label={`Watch: ${change}`}
                  className="min-h-6 rounded-sm font-semibold text-accent hover:underline"
                  onClick={() => void watch(run).catch(showError)}
                >
                  Watch
                </button>
              )}
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
