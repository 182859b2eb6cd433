// Lays out the conflict debugger: the diagram of the selected situation stays in view, and the rest scrolls.
import { type ReactNode, useMemo, useState } from 'react';
import { describeOwnConflict, findingText, type MergeOutcome } from '../../../analysis/merging/checker/own-conflict';
import { tableRows, verdictHeadline } from '../../../analysis/merging/checker/report';
import { type CustomMergeResult, formatMergeError } from '../../../analysis/merging/merge-order';
import type { Conflict } from '../../../analysis/merging/model/field';
import { SegmentedControl } from '../../components/segmented-control';
import { rowKey } from './behaviour-table';
import { ConflictGraph } from './conflict-graph';
import { MergeVerdict } from './merge-verdict';
import { type Checked, type CheckRequest, useMergeCheck } from './use-merge-check';
import type { Previewed } from './use-preview';

const VERDICT_COLOURS = { passed: 'text-ok', counterexample: 'text-bad', inconclusive: 'text-warn' } as const;
const ORDERS = [
  { value: 'as given', label: 'As given' },
  { value: 'swapped', label: 'Arguments swapped' },
] as const;

interface ConflictResultsProps {
  /** The last preview of code that compiled and ended. */
  readonly shown: Previewed<CheckRequest> | undefined;
  /** Why `shown` is not about the current code and data. */
  readonly problem: string | undefined;
  /** The editors for the data, the function and the model. */
  readonly children: ReactNode;
}

interface Situation {
  readonly title: string;
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
}

const toOutcome = (result: CustomMergeResult): MergeOutcome =>
  result.ok ? { value: result.value } : { error: formatMergeError(result.error) };

/** Returns undefined if `selected` is the user's own conflict, or a situation that the report no longer has. */
function findSituation({ report }: Checked, selected: string): Situation | undefined {
  const { counterexample } = report;
  if (selected === 'counterexample' && counterexample !== undefined) {
    const { error, merged } = counterexample;
    return {
      title: 'Counterexample',
      conflict: counterexample,
      result: error === undefined ? { value: merged } : { error },
    };
  }
  const row = tableRows(report).find((one) => rowKey(one) === selected);
  if (row === undefined) return undefined;
  const result = row.outcomes.length === 0 ? { error: row.problem ?? '' } : { value: row.conflict.merged };
  return { title: row.members[0]?.title ?? row.title, conflict: row.conflict, result };
}

export function ConflictResults({ shown, problem, children }: ConflictResultsProps) {
  const { checked, error, progress } = useMergeCheck(shown?.request);
  /** One of ORDERS, `counterexample`, or a row's key. */
  const [selected, select] = useState('as given');
  const own = useMemo(() => {
    if (shown === undefined) return undefined;
    const { request, preview } = shown;
    const results = [toOutcome(preview.result), toOutcome(preview.others[0] ?? preview.result)] as const;
    return { conflict: request.conflict, results, ...describeOwnConflict(request.conflict, request.root, results) };
  }, [shown]);
  const other = checked && findSituation(checked, selected);
  const isSwapped = selected === 'swapped';
  const drawn =
    other ?? (own && { title: 'Your conflict', conflict: own.conflict, result: own.results[isSwapped ? 1 : 0] });
  return (
    <main className="flex min-h-0 flex-1 flex-col lg:grid lg:grid-cols-[minmax(0,2fr)_minmax(0,3fr)] lg:grid-rows-[fit-content(60%)_minmax(0,1fr)]">
      <section
        aria-label="Diagram"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
        tabIndex={0}
        className="shrink-0 space-y-1.5 overflow-y-auto border-b border-line bg-stage px-4 py-2 max-lg:max-h-[48%] lg:col-start-2"
      >
        {(problem ?? error) !== undefined && (
          <p role="alert" className="text-xs break-words text-bad">
            {problem ?? error} {drawn && 'The last result is shown.'}
          </p>
        )}
        {drawn && (
          <ConflictGraph title={drawn.title} conflict={drawn.conflict} result={drawn.result}>
            {other === undefined && (
              <SegmentedControl
                small
                label="Argument order"
                value={isSwapped ? 'swapped' : 'as given'}
                options={ORDERS}
                onChange={select}
              />
            )}
          </ConflictGraph>
        )}
      </section>
      <div className="min-h-0 overflow-y-auto lg:contents">
        <div className="relative space-y-2 p-4 pt-3 lg:col-start-2 lg:row-start-2 lg:overflow-y-auto">
          <div className="flex flex-wrap items-center gap-x-3">
            <p
              role="status"
              aria-label="Verdict"
              aria-busy={progress !== undefined}
              className={`min-w-0 font-semibold break-words ${progress === undefined ? '' : 'text-ink-2'}`}
            >
              {checked && (
                <>
                  <span className={progress === undefined ? VERDICT_COLOURS[checked.report.verdict] : ''}>
                    {verdictHeadline(checked.report)}
                  </span>{' '}
                  {checked.change && (
                    <span className="rounded-full bg-raised px-2 py-0.5 text-xs whitespace-nowrap">
                      {checked.change}
                    </span>
                  )}
                </>
              )}
              {checked === undefined && progress !== undefined && 'Checking…'}
            </p>
            {progress !== undefined && (
              <progress aria-label="Conflicts checked" value={progress} className="h-1.5 w-20" />
            )}
          </div>
          {own && (
            <section
              aria-label="Your conflict"
              className={`rounded-md border px-2.5 py-1 ${other ? 'border-line' : 'border-accent'}`}
            >
              <button
                type="button"
                aria-pressed={other === undefined}
                onClick={() => select('as given')}
                className="min-h-6 w-full cursor-pointer text-left hover:underline"
              >
                <span className="font-semibold">Your conflict:</span> {own.summary}
              </button>
              <ul className="text-xs wrap-anywhere">
                {own.findings.map((finding) => (
                  <li key={findingText(finding)}>
                    <button
                      type="button"
                      onClick={() => select(finding.order ?? 'as given')}
                      className="min-h-6 cursor-pointer text-left hover:underline"
                    >
                      <span className={`font-medium ${finding.fate === 'overruled' ? 'text-ink-2' : 'text-bad'}`}>
                        {finding.fate}:
                      </span>{' '}
                      {findingText(finding)}
                    </button>
                  </li>
                ))}
                {own.divergence !== undefined && (
                  <li className="py-1">
                    <span className="font-medium text-bad">different:</span> {own.divergence}
                  </li>
                )}
              </ul>
            </section>
          )}
          {checked && (
            <MergeVerdict
              checked={checked}
              isStale={progress !== undefined || problem !== undefined}
              selected={selected}
              onSelect={select}
            />
          )}
        </div>
        <div className="relative space-y-3 border-line p-4 max-lg:border-t lg:col-start-1 lg:row-span-2 lg:row-start-1 lg:overflow-y-auto lg:border-r">
          {children}
        </div>
      </div>
    </main>
  );
}
