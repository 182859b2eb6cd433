// Below the debugger's table: the rest of the user's conflict, and what the checker found in other situations.

import { useState } from 'react';
import { Alert } from '#laboratory/components/alert.tsx';
import type { OwnCheck } from '../conflicts/checker/own-check';
import { readResult } from '../conflicts/checker/read-result';
import { raisesQuestion, tableRows, verdictHeadline } from '../conflicts/checker/report';
import { valueText } from '../conflicts/model/diff';
import { isModelGiven } from '../conflicts/model/model-spec';
import { setExpected } from './conflict-form';
import type { ResultProps } from './conflict-result';
import { CopyTestButton } from './copy-test-button';
import { MergeVerdict } from './merge-verdict';
import { ReplayButton } from './replay-button';
import type { DebuggerState } from './use-debugger';
import type { Checked } from './use-merge-check';

const VERDICT_COLOURS = { passed: 'text-ok', counterexample: 'text-bad', inconclusive: 'text-warn' } as const;
const MAX_NOTES = 12;

/** Without a model the checker only guesses what is correct, so its report is a question and not a verdict. */
function checkSummary({ report, request }: Checked): { readonly text: string; readonly colour?: string } {
  if (isModelGiven(request.input.model))
    return { text: verdictHeadline(report), colour: VERDICT_COLOURS[report.verdict] };

  const rows = tableRows(report, true);
  if (rows.length === 0) return { text: 'No other situation could be tried.' };

  if (rows.some(raisesQuestion)) return { text: 'Can these invented situations happen in your program?' };
  return {
    text:
      report.questions.length > 0 || report.counterexample !== undefined
        ? 'None of the invented situations shows a problem, but the guessed data model raises a question.'
        : 'None of the invented situations raises a question.',
  };
}

function OwnConflictDetails({ state, own }: { readonly state: DebuggerState; readonly own: OwnCheck }) {
  const { work, run, node, isStale, draftInput } = state;
  const [result] = own.results;
  // A fix may depend on the argument order in another way, so only a test of a result without defects compares both.
  const isSymmetric = own.diverges && own.verdict.tone !== 'bad';
  const test = draftInput && { ...draftInput, isSymmetric, swapped: isSymmetric ? own.results[1] : undefined };
  const canCopy = work !== undefined && own.verdict.kind !== 'uncertain-call';
  const notes = own.notes.filter((note) => !own.verdict.text.includes(note));
  const outcome = 'value' in result ? `The merged value is ${valueText(result.value)}.` : 'The siblings stay.';

  return (
    <section aria-label="Your conflict" className={`space-y-1 text-xs wrap-anywhere ${isStale ? 'text-ink-2' : ''}`}>
      {notes.length > 0 && (
        <p>
          <span className="font-medium">Note:</span> {notes.slice(0, MAX_NOTES).join('; ')}.
        </p>
      )}
      <p>
        <span className="font-medium">Your conflict with the arguments swapped:</span>{' '}
        {own.swapped ?? 'the same result'}.
      </p>
      {work?.observed === undefined && (
        <div className="flex flex-wrap items-center gap-x-2 gap-y-1">
          <CopyTestButton
            test={canCopy ? test : undefined}
            expected={work?.expected}
            code={state.tested}
            onApprove={setExpected}
          />
          {node === undefined && (
            <ReplayButton
              replay={isStale ? undefined : run.replay}
              conclusion={`${outcome} ${own.verdict.text}`}
              model={state.modelState.model}
              {...readResult(own.conflict, result, own.json, state.modelState.model)}
            />
          )}
        </div>
      )}
    </section>
  );
}

export function ConflictDetails({ state, selected, onSelect }: ResultProps) {
  const { checked, error, progress, isStale } = state.check;
  const summary = checked && checkSummary(checked);
  // The section is absent for a moment when other data is loaded, and must come back as the user left it.
  const [isOpen, setOpen] = useState(false);

  return (
    <div className="relative space-y-2 px-3 py-2 lg:-col-end-1 lg:row-start-2 lg:overflow-y-auto">
      {state.own && <OwnConflictDetails state={state} own={state.own} />}
      {(checked ?? error ?? progress) !== undefined && state.run.doubt === undefined && (
        <details
          aria-label="Also tried"
          open={isOpen}
          onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
          className="space-y-1 text-xs break-words"
        >
          <summary className="cursor-pointer py-0.5 text-sm font-semibold">
            Also tried
            {progress !== undefined && (
              <progress
                aria-label="Conflicts checked"
                value={progress || undefined}
                className="ml-3 h-1.5 w-20 align-middle"
              />
            )}
          </summary>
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
                own={state.own}
                isStale={isStale}
                selected={selected}
                onSelect={onSelect}
              />
            )}
          </div>
        </details>
      )}
    </div>
  );
}
