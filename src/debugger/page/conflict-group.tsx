// One group of the conflict list. It shows its example, and unfolds to all of its documents.
import { ChevronRight } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import type { StoredConflict } from '#simulator/interop/data/data-file.ts';
import { type ConflictGroup, TONE_MARKS } from '../conflicts/checker/conflict-list';
import { TONE_COLOURS } from './edit-row';

const ROWS_PER_PAGE = 100;

interface Choice {
  /** The documents that can be opened. */
  readonly byKey: ReadonlyMap<string, StoredConflict>;
  readonly chosen: StoredConflict | undefined;
  readonly onChoose: (conflict: StoredConflict) => void;
}

export function DocumentRows({ documents, byKey, chosen, onChoose }: Choice & Pick<ConflictGroup, 'documents'>) {
  const [rowCount, setRowCount] = useState(ROWS_PER_PAGE);

  return (
    <>
      {documents.slice(0, rowCount).map(({ key, text }) => {
        const conflict = byKey.get(key);
        return (
          <li key={key}>
            <button
              type="button"
              aria-current={key === chosen?.key}
              disabled={conflict === undefined}
              onClick={() => conflict && onChoose(conflict)}
              className="block min-h-6 w-full border-l-4 border-transparent py-0.5 pr-2 pl-5 text-left -outline-offset-2 enabled:cursor-pointer enabled:hover:bg-raised aria-[current=true]:border-ink aria-[current=true]:bg-raised"
            >
              <span translate="no" className="mr-1 font-mono font-medium">
                {key}
              </span>{' '}
              <span className="text-ink-2">{text}</span>
            </button>
          </li>
        );
      })}
      {documents.length > rowCount && (
        <li className="px-6 py-1">
          <Button look="link" onClick={() => setRowCount(2 * rowCount)}>
            Show more
          </Button>
        </li>
      )}
    </>
  );
}

interface GroupRowProps extends Choice {
  readonly group: Pick<ConflictGroup, 'tone' | 'title' | 'documents'>;
  /** What the user can do about the group. */
  readonly children?: ReactNode;
}

export function GroupRow({ group: { tone, title, documents }, children, ...choice }: GroupRowProps) {
  const [isOpen, setOpen] = useState(false);
  const canUnfold = documents.length > 1;
  const shown = isOpen ? documents : documents.filter(({ key }, i) => i === 0 || key === choice.chosen?.key);

  return (
    <li>
      <button
        type="button"
        disabled={!canUnfold}
        aria-expanded={canUnfold ? isOpen : undefined}
        onClick={() => setOpen(!isOpen)}
        className={`flex min-h-6 w-full items-center gap-1 px-1.5 text-left font-semibold -outline-offset-2 enabled:cursor-pointer enabled:hover:bg-raised ${TONE_COLOURS[tone]}`}
      >
        <ChevronRight
          aria-hidden
          className={`size-3.5 shrink-0 text-ink-2 ${isOpen ? 'rotate-90' : ''} ${canUnfold ? '' : 'invisible'}`}
        />
        <span className="mr-auto">
          {TONE_MARKS[tone]} {title}
        </span>{' '}
        <span className="shrink-0 tabular-nums">{documents.length.toLocaleString('en')}</span>
      </button>
      {children}
      <ul aria-label={title}>
        <DocumentRows documents={shown} {...choice} />
      </ul>
    </li>
  );
}
