// A version's list of items, and below it the items that it added, removed, brought back or lost.
import { ITEM_SEPARATOR, type ItemChanges } from '../../../trace/facts/item-changes';

interface MarkedItemsProps {
  readonly text: string;
  readonly changes: ItemChanges;
}

export const isFaultyMerge = ({ returned, lost }: ItemChanges): boolean => returned.length + lost.length > 0;

export const describeFaultyMerge = ({ returned, lost }: ItemChanges): string =>
  [...returned.map((item) => `Removed, but back: ${item}.`), ...lost.map((item) => `Lost: ${item}.`)].join(' ');

export function MarkedItems({ text, changes: { added, removed, returned, lost } }: MarkedItemsProps) {
  const mark = (item: string) => (
    <mark key={item} className="rounded-sm bg-bad font-bold text-bg ring-2 ring-bad">
      {item}
    </mark>
  );

  return (
    <>
      <span className="w-full shrink-0 rounded-[0.42em] border-[0.09em] border-current bg-(--version-soft) px-[0.45em] leading-7 font-semibold text-(--version)">
        {text.split(ITEM_SEPARATOR).map((part) => (returned.includes(part) ? mark(part) : part))}
      </span>
      <span className="flex h-6.5 w-full shrink-0 items-center gap-[0.6em] overflow-hidden px-0.5 text-xs font-semibold">
        {removed.length > 0 && (
          <span data-part="change" className="text-warn">
            removed <s>{removed.join(', ')}</s>
          </span>
        )}
        {added.length > 0 && (
          <span data-part="change" className="text-ink-2">
            added {added.join(', ')}
          </span>
        )}
        {returned.length > 0 && lost.length === 0 && <span className="text-bad">{returned.join(', ')} came back</span>}
        {lost.length > 0 && (
          <span className="text-bad">
            <s>{lost.join(', ')}</s> lost
          </span>
        )}
      </span>
    </>
  );
}
