// Compares the results of different merge strategies on the same siblings.
import type { PlainValue } from '../../../lab/api/lab-api';
import { Button } from '../../components/button';
import { toValueInput } from '../../format/values';

export interface MergeResult {
  readonly name: string;
  /** Undefined if the strategy gives no value; `note` says why. */
  readonly value: PlainValue | undefined;
  readonly note: string | undefined;
  readonly isBad?: boolean;
}

interface MergeResultsProps {
  readonly results: readonly MergeResult[];
  /** Called when the user picks a result. Undefined hides the buttons. */
  readonly onTake: ((value: PlainValue) => void) | undefined;
}

export function MergeResults({ results, onTake }: MergeResultsProps) {
  return (
    <ul aria-label="Merge results" className="divide-y divide-line rounded-md border border-line">
      {results.map(({ name, value, note, isBad = false }) => (
        <li key={name} className="flex items-center gap-3 py-1.5 pr-1.5 pl-2.5 text-xs">
          <span className="w-20 shrink-0 text-ink-2">{name}</span>
          <span className="min-w-0 flex-1">
            {value !== undefined && (
              <span className="line-clamp-3 font-mono break-all text-ink">{toValueInput(value).text}</span>
            )}
            {note !== undefined && <span className={`break-words ${isBad ? 'text-bad' : 'text-ink-2'}`}>{note}</span>}
          </span>
          {onTake !== undefined && (
            <Button
              look="quiet"
              size="tiny"
              disabled={value === undefined}
              aria-label={`Use result: ${name}`}
              onClick={() => value !== undefined && onTake(value)}
            >
              Use
            </Button>
          )}
        </li>
      ))}
    </ul>
  );
}
