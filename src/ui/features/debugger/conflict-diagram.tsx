// The part of the debugger that stays in view: the headline about the user's conflict, and the selected situation.
import type { MergeOutcome } from '../../../analysis/merging/checker/own-conflict';
import { ignoredCallsText, tableRows } from '../../../analysis/merging/checker/report';
import type { Conflict } from '../../../analysis/merging/model/field';
import { Button } from '../../components/button';
import { SegmentedControl } from '../../components/segmented-control';
import { rowKey } from './behaviour-table';
import { editForm, modelText, showFile } from './conflict-form';
import { ConflictGraph } from './conflict-graph';
import { SandboxHelp } from './sandbox-help';
import type { DebuggerState } from './use-debugger';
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

const TONE_COLOURS = { good: 'text-ok', warning: 'text-warn', neutral: 'text-ink', bad: 'text-bad' } as const;
const MAX_OFFERED_CALLS = 3;

/** What the user should know about the verdict, or can do about it. */
function VerdictNotes({ state: { own, run, modelState } }: Pick<ResultProps, 'state'>) {
  const { ignored = [] } = own?.results[0] ?? {};
  const { model } = modelState;
  const { file, line } = run.failure ?? {};
  const offers = run.doubt ? (run.offers ?? []).filter((call) => call !== run.call).slice(0, MAX_OFFERED_CALLS) : [];
  const declareRoles = () => {
    const waive = [...new Set([...(model.waive ?? []), 'commutativity', 'associativity'] as const)];
    editForm({ model: modelText({ ...model, waive }) });
  };

  return (
    <div className="shrink-0 space-y-1 text-xs wrap-anywhere empty:hidden">
      {ignored.length > 0 && <p className="text-warn">{ignoredCallsText(ignored)}</p>}
      {offers.map((call) => (
        <Button key={call} size="tiny" className="mr-1.5 max-w-full" onClick={() => editForm({ call })}>
          <span className="truncate">
            Call <code>{call}</code>
          </span>
        </Button>
      ))}
      {file && (
        <Button look="link" onClick={() => showFile(file)}>
          Show line {line} of {file}
        </Button>
      )}
      {own?.verdict.diverges && own.verdict.tone !== 'bad' && (
        <p className="text-ink-2">
          Is there one server, which always merges in this order?{' '}
          <Button look="link" disabled={modelState.error !== undefined} onClick={declareRoles}>
            Declare fixed roles
          </Button>
        </p>
      )}
    </div>
  );
}

export function ConflictDiagram({ state, selected, onSelect }: ResultProps) {
  const { own, problem, isStale, check } = state;
  const headline = own?.verdict;

  const other = check.checked && findSituation(check.checked, selected);
  const isSwapped = selected === 'swapped';
  const drawn =
    other ?? (own && { title: 'Your conflict', conflict: own.conflict, result: own.results[isSwapped ? 1 : 0] });

  return (
    <section
      aria-label="Diagram"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
      tabIndex={0}
      className="@container flex min-h-0 shrink-0 flex-col gap-1 overflow-auto border-b border-line bg-stage px-3 py-2 max-lg:max-h-[56%] lg:col-start-3"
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
        data-tone={headline?.tone}
        className={`line-clamp-4 shrink-0 font-semibold wrap-anywhere 2xl:text-lg ${isStale || !headline ? 'text-ink-2' : TONE_COLOURS[headline.tone]}`}
      >
        {headline && problem !== undefined && 'Out of date: '}
        {headline?.text ?? (problem === undefined && 'Running…')}
      </p>
      {problem === undefined && <VerdictNotes state={state} />}
      {drawn && (
        <ConflictGraph
          {...drawn}
          isStale={other ? check.isStale : isStale}
          isDoubtful={!other && own?.verdict.isDoubtful === true}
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
