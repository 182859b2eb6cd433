// The merge checker's behaviour table: what the function did with each small change to the user's data.
import { Fragment, useState } from 'react';
import { type BehaviourRow, MARKED } from '../../../analysis/merging/checker/behaviour-table';
import { outcomeText, rowRemark } from '../../../analysis/merging/checker/report';
import { excerptAroundDifference } from '../../../analysis/merging/model/diff';
import { editedPlaces } from '../../../analysis/merging/model/edit-outcomes';
import { textOf } from '../../../analysis/merging/model/field';
import { parseTitle, SIDES } from '../../../analysis/merging/model/intended';
import type { ModelSpec } from '../../../analysis/merging/model/model-spec';
import { countOf } from '../../../base/text/count-of';
import { copyText } from '../../browser/clipboard';
import { Button } from '../../components/button';
import { ConflictGraph } from './conflict-graph';

/** Rows without a loss are folded away beyond this number of rows. */
const MIN_ROWS = 7;
const COLUMNS =
  'grid grid-cols-[minmax(0,1fr)_5.25rem_5.25rem] items-center gap-x-1.5 @lg:grid-cols-[minmax(0,1fr)_5.25rem_5.25rem_7.5rem]';

interface BehaviourTableProps {
  readonly rows: readonly BehaviourRow[];
  readonly model: ModelSpec;
  readonly source: string;
  /** Receives the model after the user marks or unmarks a row as intended. */
  readonly onChange: (model: ModelSpec) => void;
}

const isProblem = ({ status }: BehaviourRow): boolean => status === 'lost' || status === 'failed';

export function BehaviourTable({ rows, ...context }: BehaviourTableProps) {
  const [showsAll, setShowsAll] = useState(false);
  const lastLoss = rows.findLastIndex(
    ({ status, excuse }) => excuse !== undefined || (status !== 'kept' && status !== 'clash'),
  );
  const shown = showsAll ? rows : rows.slice(0, Math.max(MIN_ROWS, lastLoss + 1));
  return (
    <section aria-label="Behaviour table" className="@container space-y-1">
      <p className="text-ink-2">Each row is what the function did with a small change to your own data.</p>
      <div aria-hidden className={`${COLUMNS} px-2.5 font-medium text-ink-2`}>
        <span>Situation</span>
        <span className="text-center">Local edit</span>
        <span className="text-center">Remote edit</span>
      </div>
      <ul className="space-y-1">
        {shown.map((row, i) => (
          <SituationRow
            key={`${row.situation} ${row.status} ${row.outcomes} ${row.excuse}`}
            row={row}
            startsOpen={i === 0 && isProblem(row)}
            {...context}
          />
        ))}
      </ul>
      {shown.length < rows.length && (
        <Button look="link" onClick={() => setShowsAll(true)}>
          Show {countOf(rows.length - shown.length, 'more situation')} without an avoidable loss
        </Button>
      )}
    </section>
  );
}

interface SituationRowProps extends Omit<BehaviourTableProps, 'rows'> {
  readonly row: BehaviourRow;
  readonly startsOpen: boolean;
}

function SituationRow({ row, startsOpen, model, source, onChange }: SituationRowProps) {
  const [isOpen, setIsOpen] = useState(startsOpen);
  const [showsGraph, setShowsGraph] = useState(false);
  const [isCopied, setIsCopied] = useState<boolean>();
  const { situation, status, excuse, conflict, outcomes } = row;
  const { intended = [] } = model;
  const unmark = () => {
    const kept = intended.filter((text) => !sharesSituation(text, situation));
    onChange({ ...model, intended: kept.length === 0 ? undefined : kept });
  };
  const remark = rowRemark(row);
  const isShortRemark = status === 'clash' || status === 'declined';
  return (
    <li className={`rounded-md border px-2.5 py-1 ${isOpen && isProblem(row) ? 'border-bad' : 'border-line'}`}>
      <div className={COLUMNS}>
        <button
          type="button"
          aria-expanded={isOpen}
          onClick={() => setIsOpen(!isOpen)}
          className="min-h-6 cursor-pointer text-left text-sm wrap-anywhere hover:underline"
        >
          {situation}
        </button>
        {SIDES.map((side, i) => (
          <span key={side} className="text-center">
            {outcomes[i] !== undefined && (
              <span
                className={`rounded-full border px-1.5 py-0.5 font-medium whitespace-nowrap ${outcomeLook(row, i)}`}
              >
                <span className="sr-only">{side} edit: </span>
                {outcomeText(row, i)}
              </span>
            )}
          </span>
        ))}
        <span className="col-span-full text-right text-ink-2 empty:hidden @lg:col-span-1">
          {status === 'lost' && (
            <Button look="link" onClick={() => onChange({ ...model, intended: [...intended, situation] })}>
              Mark as intended
            </Button>
          )}
          {excuse === MARKED && (
            <Button look="link" onClick={unmark}>
              Unmark
            </Button>
          )}
          {isShortRemark && remark}
        </span>
      </div>
      {!isShortRemark && remark !== '' && <p className={status === 'failed' ? 'text-bad' : 'text-ink-2'}>{remark}</p>}
      {isOpen && (
        <div className="space-y-1.5 py-1 @lg:pl-3">
          <Example row={row} />
          <div className="flex flex-wrap justify-end gap-x-3">
            <Button look="link" onClick={() => setShowsGraph(!showsGraph)}>
              {showsGraph ? 'Hide the version graph' : 'Show in the version graph'}
            </Button>
            <Button look="link" onClick={() => void copyText(testSource(row, model, source)).then(setIsCopied)}>
              {isCopied === undefined ? 'Copy as a test' : isCopied ? 'Copied' : 'The browser blocked copying'}
            </Button>
          </div>
          {showsGraph && (
            <ConflictGraph
              label="Version graph of the situation"
              conflict={conflict}
              places={editedPlaces(conflict, outcomes.length === 0 ? undefined : { value: conflict.merged })}
              signature="(local, remote)"
              noResult={outcomes.length === 0 ? `No result: ${row.problem}.` : undefined}
            />
          )}
        </div>
      )}
    </li>
  );
}

const sharesSituation = (a: string, b: string): boolean =>
  parseTitle(a).some((one) =>
    parseTitle(b).some(
      ({ paths, actions }) =>
        paths.some((path) => one.paths.includes(path)) &&
        one.actions.every((action, i) => action === undefined || action.split(' ')[0] === actions[i]?.split(' ')[0]),
    ),
  );

function outcomeLook({ status, outcomes }: BehaviourRow, side: number): string {
  const isKept = outcomes[side] === 'kept' || outcomes[side] === 'combined';
  if (status === 'lost' && !isKept) return 'border-bad bg-bad/10 text-bad';
  return isKept && status !== 'clash' && status !== 'failed'
    ? 'border-ok bg-ok/10 text-ok'
    : 'border-ink-2 bg-raised text-ink-2';
}

/** The values at the row's path. Each side is compared with the base, and the result with the side that lost. */
function Example({ row }: { readonly row: BehaviourRow }) {
  const { base, siblings, merged } = row.example;
  const loser = row.outcomes.findIndex((one) => one !== undefined && one !== 'kept' && one !== 'combined');
  const edited = siblings[loser] ?? siblings.find((one) => textOf(one) !== textOf(base));
  const lines = [
    { name: 'base', value: base, other: edited, mark: '' },
    ...SIDES.map((name, i) => ({
      name,
      value: siblings[i],
      other: textOf(siblings[i]) === textOf(base) ? edited : base,
      mark: textOf(siblings[i]) === textOf(base) ? '' : 'bg-accent/20',
    })),
    {
      name: 'merged',
      value: merged,
      other: loser < 0 ? base : edited,
      mark: isProblem(row) ? 'bg-bad/20' : 'bg-ink/10',
    },
  ];
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-0.5">
      {lines.map(({ name, value, other, mark }) => {
        const [before, changed, after] =
          value === undefined ? ['(none)', '', ''] : excerptAroundDifference(value, other);
        return (
          <Fragment key={name}>
            <dt className="text-ink-2">{name}</dt>
            <dd className="wrap-anywhere">
              <span className="mr-3 font-mono">
                {before}
                {mark === '' ? changed : <mark className={`rounded-sm text-ink ${mark}`}>{changed}</mark>}
                {after}
              </span>
              {name === 'merged' && row.status === 'lost' && (
                <span className="font-medium text-bad">{row.problem}</span>
              )}
            </dd>
          </Fragment>
        );
      })}
    </dl>
  );
}

function testSource(
  { situation, conflict: { base, siblings } }: BehaviourRow,
  model: ModelSpec,
  source: string,
): string {
  return `import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checkMerge } from 'ringside-lab/testing';

test(${JSON.stringify(situation)}, async () => {
  const report = await checkMerge({
    base: ${JSON.stringify(base)},
    siblings: [${siblings.map((one) => String(JSON.stringify(one))).join(', ')}],
    model: ${JSON.stringify(model)},
    // To test your own module instead, remove this property and pass { module } as the second argument.
    mergeFunction: ${JSON.stringify(source)},
  });
  assert.equal(report.verdict, 'passed', report.text);
});
`;
}
