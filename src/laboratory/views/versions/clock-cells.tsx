// A version's vector clock as a row of cells, which line up with those of the other boxes in its graph.
import { counterOf, versionId } from '#simulator/trace/events/causality.ts';
import { vectorClockText } from '../../format/values';
import { FONT } from '../picture/picture-layout';
import type { ClockColumns } from './graph-layout';
import type { ShownClock } from './version-text';

interface ClockCellsProps extends ShownClock {
  readonly columns: ClockColumns;
  /** The actors whose entries decide a comparison, or that a write has raised. */
  readonly deciding?: readonly string[];
  readonly isDotDeciding?: boolean;
}

const CELL = 'min-w-0 flex-1 truncate rounded-md text-center leading-8 font-semibold';
const DECIDING = 'bg-ink text-bg';

export function ClockCells({
  clock,
  dot,
  isShared,
  dropped = [],
  columns,
  deciding = [],
  isDotDeciding,
}: ClockCellsProps) {
  return (
    <span
      data-part="clock"
      title={`[${vectorClockText(clock)}]${dot ? ` + ${versionId(dot)}` : ''}`}
      style={{ fontSize: `${columns.fontSize / FONT.large}em` }}
      className="mt-1 flex w-full shrink-0 items-center gap-1"
    >
      {columns.labelWidth > 0 && (
        <span
          aria-hidden
          className="w-min min-w-11.5 shrink-0 text-right text-xs leading-4 whitespace-normal text-ink-2"
        >
          {dot ? 'context +\u00a0dot' : `${isShared ? 'shared' : 'vector'} clock`}
        </span>
      )}
      {columns.actors.map((actor) => {
        const counter = counterOf(clock, actor);
        const look = deciding.includes(actor) ? DECIDING : `bg-raised ${counter === 0 ? 'text-ink-2' : 'text-ink'}`;
        return (
          <span
            translate="no"
            key={actor}
            data-deciding={deciding.includes(actor) ? '' : undefined}
            className={`${CELL} ${look} ${dropped.includes(actor) ? 'line-through decoration-bad decoration-2' : ''}`}
          >
            {`${actor}:${counter} `}
          </span>
        );
      })}
      {columns.isPartial && <span className="-mx-1 text-xs text-ink-2">…</span>}
      {dot !== undefined && (
        <span
          translate="no"
          className={`${CELL} grow-[1.25] ring-1 ring-ink ring-inset ${isDotDeciding ? DECIDING : 'text-ink'}`}
        >
          +{versionId(dot)}
        </span>
      )}
    </span>
  );
}
