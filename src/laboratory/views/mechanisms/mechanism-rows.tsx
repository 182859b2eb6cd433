// The four rows. A click on one keeps its figure open, and another click lets the captions choose again.

import { Pin } from 'lucide-react';
import { useId } from 'react';
import { MECHANISM_NAMES, MECHANISMS, type Mechanism } from '#base/view-names.ts';
import { ErrorBoundary } from '../../components/error-boundary';
import { useNarration } from '../../context/use-narration';
import { useUiStore } from '../../state/ui-store';
import { MECHANISM_PARTS } from './mechanism-table';

/** A `bar` and a `rail` are for small windows. They show the drawings, and leave the findings to the figures. */
const LOOKS = {
  list: {
    all: 'flex-col border-t text-sm min-[110rem]:text-base',
    row: 'h-[3.43em] grow grid-cols-[auto_minmax(0,1fr)] gap-x-[0.9em] pr-[0.5em] pl-[0.9em] not-first:border-t',
    name: 'self-end text-[0.86em]',
  },
  bar: {
    all: 'border-t text-xs [&_svg]:size-6',
    row: 'h-10 flex-auto grid-cols-[auto_auto] justify-center gap-x-1 **:data-finding:hidden',
    name: 'row-span-2 self-center text-xs whitespace-nowrap',
  },
  rail: {
    all: 'flex-col text-xs [&_svg]:size-7',
    row: 'min-h-0! w-11 flex-1 justify-center **:data-finding:hidden',
    name: 'sr-only',
  },
} as const;

interface MechanismRowsProps {
  readonly open: readonly Mechanism[];
  readonly look: keyof typeof LOOKS;
}

export function MechanismRows({ open, look }: MechanismRowsProps) {
  const kept = useNarration((story) => story.keptFigure);
  const id = useId();
  const { all, row, name } = LOOKS[look];

  return (
    <div data-rows="" className={`flex shrink-0 border-line bg-panel ${all}`}>
      {MECHANISMS.map((mechanism) => {
        const { Row } = MECHANISM_PARTS[mechanism];
        const isKept = mechanism === kept;
        const isOpen = open.includes(mechanism);

        // A screen reader would announce each change of a focused button's name, so the finding is its description.
        return (
          <ErrorBoundary key={mechanism} name={`The row “${MECHANISM_NAMES[mechanism]}”`} look="bar">
            <button
              type="button"
              data-mechanism={mechanism}
              aria-label={MECHANISM_NAMES[mechanism]}
              aria-describedby={`${id}${mechanism}`}
              aria-pressed={isKept}
              title={isKept ? 'Release this figure' : 'Keep this figure open'}
              onClick={() => useUiStore.getState().choose({ keptFigure: isKept ? undefined : mechanism })}
              className={`grid grid-rows-[1fr_1.15fr] border-line text-left -outline-offset-2 ${row} ${isOpen ? 'bg-accent-soft' : 'hover:bg-raised'}`}
            >
              <span
                className={`col-start-2 row-start-1 flex items-center gap-1.5 leading-tight font-medium ${name} ${isOpen ? 'text-accent' : 'text-ink-2'}`}
              >
                {MECHANISM_NAMES[mechanism]}
                {isKept && look === 'list' && (
                  <span className="ml-auto flex items-center gap-1 font-normal">
                    <Pin aria-hidden size="1em" /> Click to release
                  </span>
                )}
              </span>
              <span id={`${id}${mechanism}`} className="contents">
                <Row />
              </span>
            </button>
          </ErrorBoundary>
        );
      })}
    </div>
  );
}
