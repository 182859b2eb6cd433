// Below the debugger's diagram: the rest of the user's conflict, and what the checker found in other situations.

import { isProblem } from '../../../analysis/merging/checker/behaviour-table';
import type { OwnCheck } from '../../../analysis/merging/checker/own-check';
import { findingsAsGiven, readJsonText } from '../../../analysis/merging/checker/own-conflict';
import { tableRows, verdictHeadline } from '../../../analysis/merging/checker/report';
import { isDoubtful } from '../../../analysis/merging/checker/verdict';
import { valueText } from '../../../analysis/merging/model/diff';
import { isModelGiven } from '../../../analysis/merging/model/model-spec';
import { ownTestCase } from '../../../analysis/merging/test-source';
import { countOf } from '../../../base/text/count-of';
import { Alert } from '../../components/alert';
import type { ResultProps } from './conflict-diagram';
import { CopyTestButton } from './copy-test-button';
import { MergeVerdict } from './merge-verdict';
import { ReplayButton } from './replay-button';
import type { DebuggerState } from './use-debugger';
import type { Checked } from './use-merge-check';

const VERDICT_COLOURS = { passed: 'text-ok', counterexample: 'text-bad', inconclusive: 'text-warn' } as const;
const MAX_FINDINGS = 12;

/** Without a model the checker only guesses what is correct, so its report is an observation and not a verdict. */
function checkSummary({ report, request }: Checked): { readonly text: string; readonly colour?: string } {
  if (isModelGiven(request.input.model))
    return { text: verdictHeadline(report), colour: VERDICT_COLOURS[report.verdict] };

  const rows = tableRows(report, true);
  if (rows.length === 0) return { text: 'No other situation could be tried.' };

  const { length } = rows.filter((row) => isProblem(row) || row.status === 'intended');
  const share = `${length || 'none'} of ${countOf(rows.length, 'invented situation')}`;
  return {
    text: `An avoidable loss or an error in ${share}.${length > 0 ? ' Your program may never produce them.' : ''}`,
  };
}

function OwnConflictDetails({ state, own }: { readonly state: DebuggerState; readonly own: OwnCheck }) {
  const { work, run, isStale } = state;
  const [result] = own.results;
  const outcome = 'value' in result ? `The merged value is ${valueText(result.value)}.` : 'The siblings stay.';
  // The headline has the first finding, or else the comparison with the expected value.
  const findings =
    own.expectation || isDoubtful(own.verdict)
      ? []
      : findingsAsGiven(own).slice(own.verdict.kind === 'divergent' ? 0 : 1, MAX_FINDINGS);

  return (
    <section aria-label="Your conflict" className={`space-y-1 text-xs wrap-anywhere ${isStale ? 'text-ink-2' : ''}`}>
      {findings.map(({ fate, text }) => (
        <p key={text}>
          <span className="font-medium">Also {fate}:</span> {text}.
        </p>
      ))}
      <p>
        <span className="font-medium">With the arguments swapped:</span> {own.swapped ?? 'the same result'}.
      </p>
      {work?.observed === undefined && (
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
          <CopyTestButton test={isStale || !work ? undefined : ownTestCase(own, work.expected)} code={state.tested} />
          <ReplayButton
            replay={isStale ? undefined : run.replay}
            conclusion={`${outcome} ${own.verdict.text}`}
            {...readJsonText(own.conflict, result, own.json)}
          />
        </div>
      )}
    </section>
  );
}

export function ConflictDetails({ state, selected, onSelect }: ResultProps) {
  const { checked, error, progress, isStale } = state.check;
  const summary = checked && checkSummary(checked);

  return (
    <div className="relative space-y-3 px-3 py-2 lg:col-start-3 lg:row-start-2 lg:overflow-y-auto">
      {state.own && <OwnConflictDetails state={state} own={state.own} />}
      {(checked ?? error ?? progress) !== undefined && state.run.doubt === undefined && (
        <section aria-label="Also tried" className="space-y-1 text-xs break-words">
          <div className="flex items-center gap-x-3">
            <h2 className="text-sm font-semibold">Also tried</h2>
            {progress !== undefined && (
              <progress aria-label="Conflicts checked" value={progress || undefined} className="h-1.5 w-20" />
            )}
          </div>
          <Alert text={error} className="text-bad" />
          <div className={`space-y-1.5 ${isStale ? 'grayscale' : ''}`}>
            <p role="status" aria-label="Other situations" aria-busy={progress !== undefined}>
              {checked && isStale && <strong className="font-semibold">Out of date: </strong>}
              <span className={summary?.colour ? `text-sm font-semibold ${summary.colour}` : 'text-ink-2'}>
                {summary?.text}
              </span>{' '}
              {checked?.change && (
                <span className="rounded-full bg-raised px-2 py-0.5 whitespace-nowrap">{checked.change}</span>
              )}
            </p>
            {checked && (
              <MergeVerdict
                checked={checked}
                code={state.tested}
                isStale={isStale}
                selected={selected}
                onSelect={onSelect}
              />
            )}
          </div>
        </section>
      )}
    </div>
  );
}
