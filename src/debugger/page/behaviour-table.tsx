// The merge checker's behaviour table: what the function did with each small change to the user's data.
import { useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { Button } from '#laboratory/components/button.tsx';
import type { BehaviourRow } from '../conflicts/checker/behaviour-table';
import type { OwnCheck } from '../conflicts/checker/own-check';
import { MAX_QUESTIONS, outcomeOfRow, outcomeText, rowRemark, type ShownRow } from '../conflicts/checker/report';
import type { TestedCode } from '../conflicts/copied-test/test-source';
import { isSimilarAction } from '../conflicts/model/actions';
import { namesPath, parseTitle, SIDES } from '../conflicts/model/intended';
import { isModelGiven, type ModelSpec } from '../conflicts/model/model-spec';
import { CopyTestButton } from './copy-test-button';

/** Rows without a loss are folded away beyond this number of rows. */
const MIN_ROWS = 4;
const COLUMNS = 'grid grid-cols-[minmax(0,1fr)_5.5rem_5.5rem] items-center gap-x-1.5';

interface BehaviourTableProps {
  readonly rows: readonly ShownRow[];
  readonly model: ModelSpec;
  readonly code: TestedCode | undefined;
  readonly own: OwnCheck | undefined;
  /** The `rowKey` of the row that the diagram shows. */
  readonly selected: string;
  readonly onSelect: (key: string) => void;
  /** Receives the model after the user marks or unmarks a row as intended. Undefined disables that. */
  readonly onChange: ((model: ModelSpec) => void) | undefined;
}

/** Identifies a row by its example, so that it stays selected when its status changes. */
export const rowKey = ({ situation, conflict }: BehaviourRow): string => situation + JSON.stringify(conflict.siblings);

export function BehaviourTable({ rows, ...context }: BehaviourTableProps) {
  const [showsAll, setShowsAll] = useState(false);
  const lastLoss = rows.findLastIndex(
    ({ status, excuse }) => excuse !== undefined || (status !== 'kept' && status !== 'clash'),
  );
  const count = isModelGiven(context.model) ? Math.max(MIN_ROWS, lastLoss + 1) : MAX_QUESTIONS;
  const shown = showsAll ? rows : rows.slice(0, count);
  return (
    <div className="space-y-1">
      <div className={`${COLUMNS} px-2.5 font-medium text-ink-2`}>
        <span aria-hidden>Situation</span>
        <span aria-hidden className="text-center">
          Local edit
        </span>
        <span aria-hidden className="text-center">
          Remote edit
        </span>
      </div>
      <ul className="space-y-1">
        {shown.map((row) => (
          <SituationRow key={rowKey(row)} row={row} {...context} />
        ))}
      </ul>
      {shown.length < rows.length && (
        <Button look="link" className="min-h-6" onClick={() => setShowsAll(true)}>
          Show {countOf(rows.length - shown.length, 'more situation')}
          {lastLoss < count && ' without an avoidable loss'}
        </Button>
      )}
    </div>
  );
}

interface SituationRowProps extends Omit<BehaviourTableProps, 'rows'> {
  readonly row: ShownRow;
}

function SituationRow({ row, model, code, own, selected, onSelect, onChange }: SituationRowProps) {
  const { title, status, outcomes } = row;
  const isSelected = selected === rowKey(row);

  const { intended = [] } = model;
  const situations = row.members.filter((one) => one.status === status).map(({ situation }) => situation);
  const unmark = () => {
    const kept = intended.filter((text) => !situations.some((situation) => sharesSituation(text, situation)));
    onChange?.({ ...model, intended: kept.length === 0 ? undefined : kept });
  };
  const remark = rowRemark(row);
  const nowMs = own?.results[0].nowMs;
  const test = own && {
    title: row.situation,
    conflict: row.conflict,
    result: { ...outcomeOfRow(row), nowMs },
    json: own.json,
    model,
  };

  return (
    <li className={`rounded-md border px-2.5 py-1 ${isSelected ? 'border-accent' : 'border-line'}`}>
      <button
        type="button"
        aria-pressed={isSelected}
        onClick={() => onSelect(rowKey(row))}
        className={`${COLUMNS} group min-h-6 w-full cursor-pointer text-left`}
      >
        <span className="wrap-anywhere group-hover:underline">{title}</span>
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
      </button>
      {remark !== '' && <p className={status === 'failed' ? 'text-bad' : 'text-ink-2'}>{remark}</p>}
      {isSelected && (
        <div className="flex flex-wrap items-center gap-2 py-1">
          {status === 'lost' && <span className="min-w-0 wrap-anywhere text-bad">{row.problem}</span>}
          <span className="flex-1" />
          {status === 'lost' && (
            <Button
              size="tiny"
              disabled={!onChange}
              onClick={() => onChange?.({ ...model, intended: [...intended, ...situations] })}
            >
              Mark as intended
            </Button>
          )}
          {row.isMarked && (
            <Button size="tiny" disabled={!onChange} onClick={unmark}>
              Unmark
            </Button>
          )}
          {test && <CopyTestButton test={test} code={code} />}
        </div>
      )}
    </li>
  );
}

const sharesSituation = (a: string, b: string): boolean =>
  parseTitle(a).some((one) =>
    parseTitle(b).some(
      ({ paths, actions }) =>
        paths.some((path) => namesPath(one, path)) &&
        one.actions.every((action, i) => action === undefined || isSimilarAction(action, actions[i])),
    ),
  );

function outcomeLook({ status, outcomes, overruled }: BehaviourRow, side: number): string {
  if (overruled[side]) return 'border-warn bg-warn-soft text-warn';

  const isKept = outcomes[side] === 'kept' || outcomes[side] === 'combined';
  if (status === 'lost' && !isKept) return 'border-bad bg-bad/10 text-bad';
  return isKept && status !== 'clash' && status !== 'failed'
    ? 'border-ok bg-ok/10 text-ok'
    : 'border-ink-2 bg-raised text-ink-2';
}
