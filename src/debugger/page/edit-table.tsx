// A conflict as a table: a row for each edited place, and a column for the base, each side and the result.
import { Fragment, type ReactNode, useMemo, useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { Button } from '#laboratory/components/button.tsx';
import { ScrollRegion } from '#laboratory/components/scroll-region.tsx';
import { versionColours, versionVariables } from '#laboratory/format/version-colours.ts';
import type { MergeOutcome } from '../conflicts/checker/own-conflict';
import { indentedLiteral } from '../conflicts/model/tagged';
import { EditTableRow, VersionCells } from './edit-row';
import { type EditRow, editTableOf, type TableInput, type UnchangedField } from './edit-rows';
import type { VersionColumn, VersionColumns } from './version-columns';

/** Kept edits are folded beyond this many rows, and other rows beyond a page. */
const MAX_ROWS_WITH_KEPT = 6;
const ROWS_PER_PAGE = 50;
const MAX_UNCHANGED_FIELDS = 500;
const MIN_COLUMN_REM = 4;

/** Shows that the sides are concurrent: each descends from the base, and the result from all of them. */
function Diamond({ columns: { base, sides } }: { readonly columns: VersionColumns }) {
  const xOf = (side: number) => 4 + (32 * side) / Math.max(1, sides.length - 1);
  return (
    <svg role="img" aria-label="The sides are concurrent edits of the base" viewBox="0 0 40 28" className="h-7 w-10">
      {sides.map(({ name }, i) => (
        <path key={name} d={`M20 4L${xOf(i)} 14L20 24`} fill="none" stroke="var(--line-strong)" strokeWidth={1.5} />
      ))}
      <circle cx={20} cy={4} r={3.5} fill={versionColours(base.colour).ink} />
      {sides.map(({ name, colour }, i) => (
        <circle key={name} cx={xOf(i)} cy={14} r={3.5} fill={versionColours(colour).ink} />
      ))}
      <circle cx={20} cy={24} r={3.5} fill="var(--ink)" />
    </svg>
  );
}

function ColumnHeader({ name, detail, colour, width }: Partial<VersionColumn> & { readonly width?: string }) {
  return (
    <th
      scope="col"
      style={{ ...versionVariables(colour), width }}
      className="px-1 py-1 text-left align-bottom @md:px-2 text-(--version) shadow-[inset_0_-2px_var(--version)]"
    >
      <span className="font-semibold">{name}</span>{' '}
      {detail && (
        <span translate="no" className="inline-block text-xs font-normal">
          {detail}
        </span>
      )}
    </th>
  );
}

/** What is wrong with the result as a whole. */
function wholeProblem(result: MergeOutcome): string | undefined {
  if ('error' in result) return `No result: ${result.error}.`;
  if (result.flaw !== undefined) return `✗ ${result.flaw}.`;
  return result.rejection && `✗ The result breaks the invariant: ${result.rejection}.`;
}

/** Its content is rendered only while it is open, because a document may be large. */
function Fold({ summary, children }: { readonly summary: string; readonly children: () => ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)} className="open:basis-full">
      <summary className="cursor-pointer py-1 text-ink-2">{summary}</summary>
      {isOpen && children()}
    </details>
  );
}

function UnchangedFields({ fields }: { readonly fields: readonly UnchangedField[] }) {
  return (
    <ul translate="no">
      {fields.slice(0, MAX_UNCHANGED_FIELDS).map(({ name, text }) => (
        <li key={name}>
          <span className="text-ink-2">{name}:</span> <span>{text}</span>
        </li>
      ))}
      {fields.length > MAX_UNCHANGED_FIELDS && <li className="text-ink-2">The whole result has the others.</li>}
    </ul>
  );
}

function Rows({
  rows,
  columns,
  columnCount,
}: {
  readonly rows: readonly EditRow[];
  readonly columns: VersionColumns;
  readonly columnCount: number;
}) {
  const [pageRows, setPageRows] = useState(0);
  const open = rows.filter(({ tone }) => tone !== 'good').length;
  const count = Math.max(pageRows, Math.min(open, ROWS_PER_PAGE), MAX_ROWS_WITH_KEPT);
  const hidden = rows.length - count;

  const headingOf = ({ group, list }: EditRow, previous: EditRow | undefined) => {
    if (group === (previous?.group ?? '') && (previous !== undefined || list === undefined)) return undefined;
    return (
      <tr className="border-t border-line text-xs">
        <th
          scope="row"
          translate="no"
          colSpan={list ? 1 : columnCount}
          className={`pr-0.5 pl-2 text-left align-top font-normal text-ink-2 ${list ? 'py-1.5' : 'py-0.5'}`}
        >
          {group || (list ? 'whole list' : 'top level')}{' '}
        </th>
        {list && <VersionCells cells={list} columns={columns} />}
      </tr>
    );
  };

  return (
    <>
      {rows.slice(0, count).map((row, i) => (
        <Fragment key={row.at}>
          {headingOf(row, rows[i - 1])}
          <EditTableRow
            row={row}
            columns={columns}
            columnCount={columnCount}
            isWorst={i === 0 && row.tone !== undefined && row.tone !== 'good'}
          />
        </Fragment>
      ))}
      {hidden > 0 && (
        <tr className="border-t border-line">
          <td colSpan={columnCount} className="px-2 text-xs">
            <Button look="link" className="min-h-6" onClick={() => setPageRows(count + Math.max(count, ROWS_PER_PAGE))}>
              Show {countOf(hidden, 'more row')}
              {count >= open && ', all correct'}
            </Button>
          </td>
        </tr>
      )}
    </>
  );
}

interface EditTableProps extends TableInput {
  readonly columns: VersionColumns;
  readonly isStale: boolean;
}

export function EditTable({
  conflict,
  result,
  json,
  model,
  expectation,
  isDoubtful,
  columns,
  isStale,
}: EditTableProps) {
  const { rows, unchanged, whole } = useMemo(
    () => editTableOf({ conflict, result, json, model, expectation, isDoubtful }),
    [conflict, result, json, model, expectation, isDoubtful],
  );
  const columnCount = columns.sides.length + (expectation ? 4 : 3);
  const problem = wholeProblem(whole);
  const isBlamed = !isDoubtful && !('error' in whole && whole.declinedWith !== undefined);

  return (
    <ScrollRegion
      label="Edits"
      className={`relative min-h-28 shrink-1000 overflow-auto rounded-lg border border-line bg-panel text-xs wrap-anywhere @max-md:tracking-tight ${columnCount > 5 ? '@3xl:text-sm' : '@xl:text-sm'} ${isStale ? 'grayscale' : ''}`}
    >
      <table
        aria-label="Edits"
        className="w-full table-fixed"
        style={{ minWidth: `${MIN_COLUMN_REM * columnCount}rem` }}
      >
        <thead className="sticky top-0 z-10 bg-panel">
          <tr>
            <td className="py-0.5 pl-2" style={{ width: `${80 / columnCount}%` }}>
              <Diamond columns={columns} />
            </td>
            <ColumnHeader {...columns.base} />
            {columns.sides.map((column) => (
              <ColumnHeader key={column.name} {...column} />
            ))}
            <ColumnHeader name="Result" width={`${115 / columnCount}%`} />
            {expectation && <ColumnHeader name="Expected" />}
          </tr>
        </thead>
        <tbody>
          {problem && (
            <tr
              data-tone={isBlamed ? 'bad' : 'unjudged'}
              className={isBlamed ? 'bg-bad-soft font-semibold text-bad' : 'text-ink-2'}
            >
              <td colSpan={columnCount} className="px-2 py-1.5">
                {problem}
              </td>
            </tr>
          )}
          <Rows rows={rows} columns={columns} columnCount={columnCount} />
        </tbody>
      </table>
      <div className="flex flex-wrap justify-between gap-x-4 border-t border-line px-2 text-xs empty:hidden">
        {unchanged.length > 0 && (
          <Fold summary={`${countOf(unchanged.length, 'field')} that nobody changed`}>
            {() => <UnchangedFields fields={unchanged} />}
          </Fold>
        )}
        {'value' in whole && (
          <Fold summary="The whole result">
            {() => (
              <pre translate="no" className="pb-1 font-mono whitespace-pre-wrap">
                {whole.value === undefined ? 'deleted' : indentedLiteral(whole.value)}
              </pre>
            )}
          </Fold>
        )}
      </div>
    </ScrollRegion>
  );
}
