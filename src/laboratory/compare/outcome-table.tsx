// A short, hand-made run as a table: a line for each request or fault, and a column for each design.

import { useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { basisText, figureText, NOT_MEASURED, rangeText } from '#simulator/analysis/comparison/metrics.ts';
import { type Cell, type OutcomeLine, outcomeLines } from '#simulator/analysis/comparison/outcomes.ts';
import { Button } from '../components/button';
import { useScreen } from '../screen/use-screen';
import { DesignCard, Omissions } from './design-card';
import { MARK_TONES, MissingResult, type PictureProps } from './design-rows';
import { markFor } from './open-design';

/** Only this many equal lines precede the first difference, so that it is in view. */
const LEADING_LINES = { phone: 2, wider: 6 };

const TONES: Readonly<Record<Cell['kind'], string>> = {
  ...MARK_TONES,
  fault: 'text-ink-2',
  skipped: 'text-warn',
};
const LABEL = 'px-2 py-1.5 text-left align-top font-normal';
const CELL = 'block w-full px-2 py-1.5 text-left -outline-offset-2 hover:bg-raised';

export function OutcomeTable({ summary: { designs, metrics }, results, actionsOf, onOpen }: PictureProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const leadingLines = useScreen(({ size }) => LEADING_LINES[size === 'phone' ? size : 'wider']);
  const lines = outcomeLines(results.rows.map(({ drawn }) => drawn?.outcomes));
  const early = lines.findIndex(({ differs }) => differs) - leadingLines;
  const folded = isUnfolded || early < 2 ? 0 : early;

  return (
    <div className="relative shrink-0 overflow-x-auto">
      <table
        className="w-full table-fixed wrap-anywhere max-sm:text-xs"
        style={{ minWidth: `${7 * (designs.length + 1)}rem` }}
      >
        <thead>
          <tr>
            <th scope="col" className="px-2 pb-1.5 text-left align-bottom text-xs font-normal text-ink-2">
              ≠ marks the outcomes that differ. Select one to see why.
            </th>
            {designs.map((design, i) => (
              <th key={design.name} scope="col" data-design={design.name} className="px-2 pb-1.5 align-top">
                <DesignCard design={design} actions={actionsOf?.(i)} />
                {design.figures === undefined && (
                  <MissingResult design={design} status={results.status} className="text-left font-normal" />
                )}
                <Omissions design={design} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {folded > 0 && (
            <tr className="border-t border-line">
              <td colSpan={designs.length + 1} className={LABEL}>
                <Button look="link" onClick={() => setUnfolded(true)}>
                  Show {countOf(folded, 'earlier line')} with equal outcomes
                </Button>
              </td>
            </tr>
          )}
          {lines.slice(folded).map((line) => (
            <tr
              key={line.id}
              data-differs={line.differs || undefined}
              className="border-t border-line data-differs:bg-warn-soft"
            >
              <LineLabel line={line} />
              {line.cells.map((cell, i) => (
                <td key={designs[i]?.name} className="align-top">
                  {cell && <OutcomeButton cell={cell} differs={line.differs} onOpen={() => onOpen?.(i, cell.place)} />}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
        <tfoot className="border-t border-line-strong text-xs text-ink-2">
          {metrics.map((metric) => (
            <tr key={metric.name}>
              <th scope="row" title={metric.definition} className={`${LABEL} py-1!`}>
                {metric.label}
              </th>
              {designs.map(({ name, figures, samples }, i) => {
                const drawn = results.rows[i]?.drawn;
                if (figures === undefined || drawn === undefined) return <td key={name} />;

                const text = figureText(metric, figures);
                const range = rangeText(metric, samples);
                return (
                  <td key={name}>
                    <button
                      type="button"
                      className={`${CELL} py-1!`}
                      onClick={() => onOpen?.(i, { mark: markFor(metric, drawn) })}
                    >
                      <b className="mr-1 font-semibold text-ink">{text ?? NOT_MEASURED}</b>{' '}
                      {text && basisText(metric, figures)}
                      {range && ` (${range})`}
                    </button>
                  </td>
                );
              })}
            </tr>
          ))}
        </tfoot>
      </table>
    </div>
  );
}

function LineLabel({ line: { label, differs, isFinal, cells } }: { readonly line: OutcomeLine }) {
  const isFault = cells.some((cell) => cell?.kind === 'fault');
  return (
    <th scope="row" className={LABEL}>
      <span className="flex">
        <b className="w-4 shrink-0 text-warn">{differs && '≠'}</b>
        <span className={`${isFinal || isFault ? 'font-semibold' : ''} ${isFault ? 'italic' : ''}`}>{label}</span>
      </span>
    </th>
  );
}

interface OutcomeButtonProps {
  readonly cell: Cell;
  readonly differs: boolean;
  readonly onOpen: () => void;
}

const OutcomeButton = ({ cell: { kind, text, detail }, differs, onOpen }: OutcomeButtonProps) => (
  <button type="button" title={detail} className={CELL} onClick={onOpen}>
    <span className="line-clamp-6 whitespace-pre-line">
      <span className={`mr-1 ${TONES[kind]} ${differs ? 'font-semibold' : ''}`}>{text}</span>{' '}
      <span className="text-xs text-ink-2">{detail}</span>
    </span>
  </button>
);
