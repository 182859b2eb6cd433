// Shows the merge checker's verdict, its counterexample and what it covered.
import { Fragment } from 'react';
import {
  callLine,
  coverageLines,
  excusedLines,
  inputRows,
  isExplainedBySuggestion,
  isUserConflict,
  type MergeReport,
  modelRows,
  noteLines,
  otherViolationLines,
  type Suggestion,
  tableRows,
  verdictHeadline,
} from '../../../analysis/merging/checker/report';
import type { ModelSpec } from '../../../analysis/merging/model/model-spec';
import { parseRun } from '../../../lab/runs/run-file';
import { scrollIntoViewRef } from '../../browser/reveal';
import { Button } from '../../components/button';
import { usePage } from '../../context/page-context';
import { useUiStore } from '../../state/ui-store';
import { BehaviourTable } from './behaviour-table';
import { ConflictGraph } from './conflict-graph';

const COLOURS = { passed: 'text-ok', counterexample: 'text-bad', inconclusive: 'text-warn' } as const;

interface MergeVerdictProps {
  readonly report: MergeReport;
  /** The model and the function's source that were checked. */
  readonly model: ModelSpec;
  readonly source: string;
  readonly onAccept: (suggestion: Suggestion) => void;
}

export function MergeVerdict({ report, model, source, onAccept }: MergeVerdictProps) {
  const { openRun } = usePage();
  const { verdict, questions, counterexample, suggestion, call } = report;
  const rows = tableRows(report);
  // The first question says why the verdict is inconclusive, so a long table must not push it out of view.
  const [reason, ...otherQuestions] = questions;
  const openCounterexample = async (file: string) => {
    const run = parseRun(file);
    const { choose, select } = useUiStore.getState();
    choose({ dialog: undefined });
    if (await openRun(run)) select({ selectedKey: run.shown?.key, selectedRequest: run.shown?.request });
  };
  return (
    <div className="space-y-2 text-xs break-words">
      <p ref={scrollIntoViewRef} className={`text-base font-semibold ${COLOURS[verdict]}`}>
        {verdictHeadline(report)}
      </p>
      {reason !== undefined && <p>{reason}</p>}
      {rows.length > 0 && (
        <BehaviourTable
          rows={rows}
          model={model}
          source={source}
          onChange={(changed) => onAccept({ model: changed })}
        />
      )}
      {[...otherQuestions, ...excusedLines(report, rows)].map((line) => (
        <p key={line}>{line}</p>
      ))}
      {suggestion !== undefined && <Button onClick={() => onAccept(suggestion)}>Accept and check again</Button>}
      {otherViolationLines(report).map((line) => (
        <p key={line} className="font-medium text-warn">
          {line}
        </p>
      ))}
      {counterexample !== undefined && (
        <details open={rows[0]?.status !== 'lost' && !isExplainedBySuggestion(report)} className="space-y-1.5">
          <summary className="cursor-pointer py-1">
            {verdict === 'inconclusive' && 'Possible counterexample. '}
            {counterexample.message}.
          </summary>
          <p className="text-ink-2">
            {isUserConflict(report, counterexample) ? 'In your own conflict:' : 'In this generated conflict:'}
          </p>
          <ConflictGraph
            label="Counterexample"
            conflict={counterexample}
            places={counterexample.places}
            signature={call.signature}
            noResult={counterexample.error && `No result: ${counterexample.error}.`}
          />
          <details>
            <summary className="cursor-pointer py-1 text-ink-2">Full values</summary>
            <LabelledRows
              rows={[
                ...inputRows(counterexample, call.signature),
                ['merged', JSON.stringify(counterexample.merged) ?? '(none)'],
              ]}
            />
          </details>
          {counterexample.logs.length > 0 && <LabelledRows rows={[['console', counterexample.logs.join('\n')]]} />}
        </details>
      )}
      {counterexample !== undefined && (
        <Button look="link" onClick={() => void openCounterexample(counterexample.runFile)}>
          Open the run
        </Button>
      )}
      {[...noteLines(report), callLine(report), ...coverageLines(report)].map((line) => (
        <p key={line} className="text-ink-2">
          {line}
        </p>
      ))}
      <details>
        <summary className="cursor-pointer py-1 text-ink-2">Model used</summary>
        <LabelledRows rows={modelRows(report)} />
      </details>
    </div>
  );
}

function LabelledRows({ rows }: { readonly rows: readonly (readonly [string, string])[] }) {
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3">
      {rows.map(([name, text]) => (
        <Fragment key={name}>
          <dt className="text-ink-2">{name}</dt>
          <dd className="font-mono break-all whitespace-pre-wrap">{text}</dd>
        </Fragment>
      ))}
    </dl>
  );
}
