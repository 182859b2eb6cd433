// The part of the debugger that stays in view: the headline about the user's conflict, and the selected situation.
import { findingsAsGiven, type MergeOutcome } from '../../../analysis/merging/checker/own-conflict';
import { tableRows } from '../../../analysis/merging/checker/report';
import type { Conflict } from '../../../analysis/merging/model/field';
import { Button } from '../../components/button';
import { SegmentedControl } from '../../components/segmented-control';
import { rowKey } from './behaviour-table';
import { ConflictGraph } from './conflict-graph';
import { SandboxHelp } from './sandbox-help';
import type { DebuggerState, OwnResult } from './use-debugger';
import type { Checked } from './use-merge-check';

const ORDERS = [
  { value: 'as given', label: 'As given' },
  { value: 'swapped', label: 'Arguments swapped' },
] as const;

export interface ResultProps {
  readonly state: DebuggerState;
  readonly selected: string;
  readonly onSelect: (key: string) => void;
}

interface Situation {
  readonly title: string;
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
}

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

/** Says whether the result in the given order is as expected, or else what became of the edits. */
export function headlineOf(own: OwnResult): { readonly text: string; readonly colour: string } {
  const { expectation, edits } = own;
  if (expectation) return { text: expectation.headline, colour: expectation.isMet ? 'text-ok' : 'text-bad' };

  const [worst] = findingsAsGiven(own);
  if (worst === undefined) return { text: edits, colour: 'text-ok' };
  return {
    text: `${edits.slice(0, -1)}: ${worst.text}.`,
    colour: worst.fate === 'overruled' ? 'text-warn' : 'text-bad',
  };
}

export function ConflictDiagram({ state, selected, onSelect }: ResultProps) {
  const { own, problem, isStale, check } = state;
  const headline = own && headlineOf(own);

  const other = check.checked && findSituation(check.checked, selected);
  const isSwapped = selected === 'swapped';
  const drawn =
    other ?? (own && { title: 'Your conflict', conflict: own.conflict, result: own.results[isSwapped ? 1 : 0] });

  return (
    <section
      aria-label="Diagram"
      className="flex min-h-0 shrink-0 flex-col gap-1 overflow-y-auto border-b border-line bg-stage px-3 py-2 max-lg:max-h-[52%] lg:col-start-3"
    >
      {problem !== undefined && (
        <p role="alert" className="shrink-0 font-semibold wrap-anywhere text-bad">
          {problem}
        </p>
      )}
      <SandboxHelp state={state} />
      <p
        role="status"
        aria-label="Verdict"
        aria-busy={isStale && problem === undefined}
        title={headline?.text}
        className={`line-clamp-3 shrink-0 font-semibold wrap-anywhere ${isStale ? 'text-ink-2' : headline?.colour}`}
      >
        {headline && problem !== undefined && 'Out of date: '}
        {headline?.text ?? (problem === undefined && 'Running…')}
      </p>
      {drawn && (
        <ConflictGraph
          {...drawn}
          isStale={other ? check.isStale : isStale}
          differences={other || isSwapped ? undefined : own?.expectation?.differences}
        >
          {other ? (
            <Button size="tiny" onClick={() => onSelect('as given')}>
              Draw your conflict
            </Button>
          ) : (
            <SegmentedControl
              small
              label="Argument order"
              value={isSwapped ? 'swapped' : 'as given'}
              options={ORDERS}
              onChange={onSelect}
            />
          )}
        </ConflictGraph>
      )}
    </section>
  );
}
