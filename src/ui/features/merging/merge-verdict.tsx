// Shows the rest of the merge checker's report: one question, the other situations, the counterexample and the coverage.
import {
  callLine,
  coverageLines,
  excusedLines,
  isExplainedBySuggestion,
  noteLines,
  otherViolationLines,
  type Suggestion,
  tableRows,
} from '../../../analysis/merging/checker/report';
import { withSignature } from '../../../base/text/merge-signature';
import { parseRun } from '../../../lab/runs/run-file';
import { navigate } from '../../browser/address';
import { Button } from '../../components/button';
import { usePage } from '../../context/page-context';
import { useUiStore } from '../../state/ui-store';
import { BehaviourTable } from './behaviour-table';
import { editForm, modelText } from './conflict-form';
import type { Checked } from './use-merge-check';

interface MergeVerdictProps {
  readonly checked: Checked;
  /** The user has edited the input since, so a suggestion would overwrite that edit. */
  readonly isStale: boolean;
  readonly selected: string;
  readonly onSelect: (key: string) => void;
}

export function MergeVerdict({ checked: { report, request }, isStale, selected, onSelect }: MergeVerdictProps) {
  const { openRun } = usePage();
  const { verdict, questions, counterexample, suggestion } = report;
  const rows = tableRows(report);
  const accept = ({ model, signature }: Suggestion) =>
    editForm({ model: modelText(model), ...(signature && { code: withSignature(request.text, signature) }) });
  const replay = async (file: string) => {
    const run = parseRun(file);
    navigate('#'); // unlike the cluster's own address, this one does not switch to the main cluster
    if (await openRun(run))
      useUiStore.getState().select({ selectedKey: run.shown?.key, selectedRequest: run.shown?.request });
  };
  const excused = excusedLines(report, rows).map((line) => <p key={line}>{line}</p>);
  return (
    <div className="space-y-2 text-xs break-words">
      {questions[0] !== undefined && (
        <section aria-label="Question" className="space-y-1.5 rounded-md border border-warn px-2.5 py-2">
          <p className="text-sm">{questions[0]}</p>
          {excused}
          {suggestion !== undefined && (
            <Button size="small" disabled={isStale} onClick={() => accept(suggestion)}>
              Accept the suggestion
            </Button>
          )}
        </section>
      )}
      {rows.length > 0 && (
        <BehaviourTable
          rows={rows}
          model={request.model}
          source={request.text}
          selected={selected}
          onSelect={onSelect}
          onChange={isStale ? undefined : (model) => accept({ model })}
        />
      )}
      {verdict === 'passed' && excused}
      {counterexample !== undefined && (
        <section aria-label="Counterexample" className="space-y-1">
          {!isExplainedBySuggestion(report) &&
            [`${counterexample.message}.`, ...otherViolationLines(report)].map((line) => <p key={line}>{line}</p>)}
          <div className="flex flex-wrap gap-2">
            <Button
              size="small"
              aria-pressed={selected === 'counterexample'}
              onClick={() => onSelect('counterexample')}
            >
              Draw the {verdict === 'inconclusive' && 'possible '}counterexample
            </Button>
            <Button size="small" onClick={() => void replay(counterexample.runFile)}>
              Replay on a cluster
            </Button>
          </div>
        </section>
      )}
      <details className="text-ink-2">
        <summary className="cursor-pointer py-1">What was checked</summary>
        {[...noteLines(report), callLine(report), ...coverageLines(report)].map((line) => (
          <p key={line}>{line}</p>
        ))}
      </details>
    </div>
  );
}
