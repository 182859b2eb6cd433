// Shows the rest of the merge checker's report: one question, the other situations, the counterexample and the coverage.

import { useMemo } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import type { OwnCheck } from '../conflicts/checker/own-check';
import { readResult } from '../conflicts/checker/read-result';
import {
  callLine,
  coverageLines,
  excusedLines,
  isExplainedBySuggestion,
  noteLines,
  otherViolationLines,
  outcomeOf,
  tableRows,
} from '../conflicts/checker/report';
import type { TestedCode } from '../conflicts/copied-test/test-source';
import { isModelGiven, type ModelSpec } from '../conflicts/model/model-spec';
import { BehaviourTable } from './behaviour-table';
import { editForm, modelText } from './conflict-form';
import { ReplayButton } from './replay-button';
import type { Checked } from './use-merge-check';

interface MergeVerdictProps {
  readonly checked: Checked;
  readonly code: TestedCode | undefined;
  readonly own: OwnCheck | undefined;
  /** The user has edited the input since, so a suggestion would overwrite that edit. */
  readonly isStale: boolean;
  readonly selected: string;
  readonly onSelect: (key: string) => void;
}

export function MergeVerdict({ checked, code, own, isStale, selected, onSelect }: MergeVerdictProps) {
  const { report, request } = checked;
  const { verdict, questions, counterexample, suggestion } = report;
  const rows = tableRows(report);
  const isTest = isModelGiven(request.input.model);
  const accept = (model: ModelSpec) => editForm({ model: modelText(model) });
  const replay = useMemo(() => {
    const { runFile, replayObstacle } = counterexample ?? {};
    if (runFile) return { run: parseRun(runFile) };
    return replayObstacle === undefined ? undefined : { obstacle: replayObstacle };
  }, [counterexample]);
  const excused = excusedLines(report, rows).map((line) => <p key={line}>{line}</p>);
  const question = questions[0] !== undefined && (
    <section aria-label="Question" className="space-y-1.5 rounded-md border border-line px-2.5 py-2">
      <p className="text-sm">{questions[0]}</p>
      {excused}
      {suggestion !== undefined && (
        <Button size="small" disabled={isStale} onClick={() => accept(suggestion.model)}>
          Accept the suggestion
        </Button>
      )}
    </section>
  );

  return (
    <div className="space-y-2 text-xs break-words">
      {isTest && question}
      {rows.length > 0 && (
        <BehaviourTable
          rows={rows}
          model={request.input.model}
          code={code}
          own={own}
          selected={selected}
          onSelect={onSelect}
          onChange={isStale ? undefined : accept}
        />
      )}
      {!isTest && question}
      {verdict === 'passed' && excused}
      {counterexample !== undefined && (
        <section aria-label="Counterexample" className="space-y-1">
          {!isTest && <p className="font-medium">If the guessed data model is right:</p>}
          {!(isTest && isExplainedBySuggestion(report)) &&
            [`${counterexample.message}.`, ...otherViolationLines(report)].map((line) => <p key={line}>{line}</p>)}
          <div className="flex flex-wrap items-center gap-2">
            <Button size="tiny" aria-pressed={selected === 'counterexample'} onClick={() => onSelect('counterexample')}>
              Draw {isTest && verdict === 'counterexample' ? 'the counterexample' : 'an example'}
            </Button>
            {request.node === undefined && (
              <ReplayButton
                replay={isStale ? undefined : replay}
                conclusion={`${counterexample.message}.`}
                model={request.input.model}
                {...readResult(counterexample, outcomeOf(counterexample), own?.json)}
              />
            )}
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
