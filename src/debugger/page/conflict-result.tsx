// The part of the debugger that stays in view: the headline about the user's conflict, and the selected situation.

import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { ScrollRegion } from '#laboratory/components/scroll-region.tsx';
import { SegmentedControl } from '#laboratory/components/segmented-control.tsx';
import type { Candidate } from '../conflicts/checker/call-doubt';
import { isDeclarable } from '../conflicts/checker/conflict-list';
import { type MergeOutcome, pathOf } from '../conflicts/checker/own-conflict';
import { ignoredCallsText, outcomeOf, outcomeOfRow, tableRows } from '../conflicts/checker/report';
import { findSameChanges, sameChangeText } from '../conflicts/checker/same-change';
import { isDoubtful, type Verdict } from '../conflicts/checker/verdict';
import { hasMetadata } from '../conflicts/model/ancestry';
import { absentPathsText } from '../conflicts/model/declarations';
import { valueText } from '../conflicts/model/diff';
import { type Conflict, ROOT } from '../conflicts/model/field';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { rowKey } from './behaviour-table';
import { editForm, modelText, setExpected, showFile, useConflictForm } from './conflict-form';
import { useIsListed, useOpenExport } from './conflict-import';
import { DeclareButton } from './declare-button';
import { DeletedLeaves } from './deleted-leaves';
import { TONE_COLOURS } from './edit-row';
import { EditTable } from './edit-table';
import { SandboxHelp } from './sandbox-help';
import type { DebuggerState } from './use-debugger';
import type { Checked } from './use-merge-check';
import { versionColumns } from './version-columns';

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
  if (selected === 'counterexample' && counterexample !== undefined)
    return { title: 'Counterexample', conflict: counterexample, result: outcomeOf(counterexample) };

  const row = tableRows(report).find((one) => rowKey(one) === selected);
  return row && { title: row.members[0]?.title ?? row.title, conflict: row.conflict, result: outcomeOfRow(row) };
}

const UNJUDGED_DELETE: Pick<Verdict, 'tone' | 'text'> = {
  tone: 'neutral',
  text: 'One leaf is deleted, and the other is live. This is not judged, because a resolved conflict looks the same.',
};
const MAX_OFFERED_CALLS = 4;

type Choice = Pick<Candidate, 'call'> & Partial<Candidate>;

/** The calls between which the user must choose. If the guess is merely doubtful, they may confirm it too. */
function choicesOf({ doubt, offers = [] }: DebuggerState['run']): readonly Choice[] {
  if (doubt?.kind === 'candidates') return doubt.candidates;
  return doubt === undefined ? [] : offers.slice(0, MAX_OFFERED_CALLS).map((call) => ({ call }));
}

function CallChoices({ run, node }: Pick<DebuggerState, 'run' | 'node'>) {
  const choices = choicesOf(run);
  if (choices.length === 0) return null;

  return (
    <ul aria-label="Possible calls" className="space-y-1">
      {choices.map(({ call, result }) => (
        <li key={call} className="flex items-center gap-2 rounded-md border border-line bg-panel px-2 py-1">
          <div className="min-w-0 flex-1">
            <code translate="no" className="line-clamp-2" title={call}>
              {call}
            </code>
            {result && (
              <p className="text-ink-2">
                {'value' in result ? `gives ${valueText(result.value)}` : `fails: ${result.error}`}
              </p>
            )}
          </div>
          {node ? (
            <span className="text-ink-2">Give it with --call</span>
          ) : (
            <Button size="tiny" onClick={() => editForm({ call })}>
              Use this call
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}

/** The answers to the headline's question about a number that both sides changed in the same way. */
function CounterAnswers({ own, model }: Pick<DebuggerState, 'own'> & { readonly model: ModelSpec }) {
  const place =
    own && findSameChanges(own.places, model).find((each) => own.verdict.text.includes(sameChangeText(each)));
  const path = place && (pathOf(place) || ROOT);
  if (path === undefined || !isDeclarable(path)) return null;

  return (
    <p className="space-x-1">
      {(['counter', 'register'] as const).map((type) => (
        <DeclareButton key={type} path={path} type={type} />
      ))}
    </p>
  );
}

/** What the user should know about the verdict, or can do about it. */
function VerdictNotes({ state: { own, run, node, modelState } }: Pick<ResultProps, 'state'>) {
  const result = own?.results[0];
  const { ignored = [] } = result ?? {};
  const { model } = modelState;
  const { file, line } = run.failure ?? {};
  // A list warns of the paths that none of its documents has, and the model's own error already names such a path.
  const absentPaths = useIsListed() || modelState.error !== undefined ? [] : (own?.absentPaths ?? []);
  const declareRoles = () => {
    const waive = [...new Set([...(model.waive ?? []), 'commutativity', 'associativity'] as const)];
    editForm({ model: modelText({ ...model, waive }) });
  };

  return (
    <div className="shrink-0 space-y-1 text-xs wrap-anywhere empty:hidden">
      {ignored.length > 0 && <p className="text-warn">{ignoredCallsText(ignored)}</p>}
      {absentPaths.length > 0 && <p className="text-warn">{absentPathsText(absentPaths)}</p>}
      <CounterAnswers own={own} model={model} />
      <CallChoices run={run} node={node} />
      {file && (
        <Button look="link" onClick={() => showFile(file)}>
          Show line {line} of {file}
        </Button>
      )}
      {own?.expectation?.isReordered && result && 'value' in result && (
        <p className="text-ink-2">
          Is the function’s order correct too?{' '}
          <Button look="link" onClick={() => setExpected(result.value, own.conflict)}>
            Accept this order
          </Button>
          , then copy the test again.
        </p>
      )}
      {own?.diverges && own.verdict.tone !== 'bad' && (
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

export function ConflictResult({ state, selected, onSelect }: ResultProps) {
  const { own, problem, isError, isStale, check, cluster } = state;
  const { model } = state.modelState;
  const { chosen, isDeleteUnjudged = false } = useOpenExport() ?? {};
  const headline = own && isDeleteUnjudged ? UNJUDGED_DELETE : own?.verdict;
  const title = useIsListed() && chosen ? chosen.key : 'Your conflict';

  const other = check.checked && findSituation(check.checked, selected);
  const generation = useConflictForm((form) => form.generation);
  const isSwapped = selected === 'swapped';
  const drawn = other ?? (own && { title, conflict: own.conflict, result: own.results[isSwapped ? 1 : 0] });

  return (
    <ScrollRegion
      label="Result"
      className="@container flex min-h-0 shrink-0 flex-col gap-1 overflow-auto border-b border-line bg-stage px-3 py-2 max-lg:max-h-[56%] lg:-col-end-1 lg:row-start-1"
    >
      {/* The table shrinks first. If that is not enough, these notes scroll. */}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <div tabIndex={0} className="flex min-h-5 flex-col gap-1 overflow-y-auto">
        <Alert
          text={problem}
          className={`shrink-0 font-semibold wrap-anywhere whitespace-pre-line ${isError ? 'text-bad' : 'text-ink-2'}`}
        />
        <SandboxHelp state={state} />
        <p
          role="status"
          aria-label="Verdict"
          aria-busy={isStale && problem === undefined}
          title={headline?.text}
          data-tone={headline?.tone}
          className={`shrink-0 font-semibold wrap-anywhere 2xl:text-lg ${own && hasMetadata(own.conflict) ? '' : 'line-clamp-4'} ${isStale || !headline ? 'text-ink-2' : TONE_COLOURS[headline.tone]}`}
        >
          {headline && problem !== undefined && 'Out of date: '}
          {headline && other && 'Your conflict: '}
          {headline?.text ?? (problem === undefined && 'Running…')}
        </p>
        {problem === undefined && !isDeleteUnjudged && <VerdictNotes state={state} />}
        <div className="shrink-0 text-xs empty:hidden">
          <DeletedLeaves />
        </div>
      </div>
      {drawn && (
        <div className="flex min-h-7 shrink-0 flex-wrap items-center justify-between gap-x-3">
          <h2 className="text-sm font-semibold wrap-anywhere">{drawn.title}</h2>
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
        </div>
      )}
      {drawn && (
        <EditTable
          key={`${drawn.title} ${generation}`}
          conflict={drawn.conflict}
          result={drawn.result}
          columns={versionColumns(drawn.conflict, other ? undefined : cluster, other === undefined)}
          json={own?.json}
          model={model}
          isStale={other ? check.isStale : isStale}
          isDoubtful={!other && own !== undefined && (isDeleteUnjudged || isDoubtful(own.verdict))}
          expectation={other || isSwapped ? undefined : own?.expectation}
        />
      )}
    </ScrollRegion>
  );
}
