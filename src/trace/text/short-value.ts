// The short form of a value, which the diagrams and their captions share.
import { truncateMiddle } from '../../base/text/truncate';
import type { ValueSummary } from '../events/event';

/** Formats a value without quotes, and a flat list as `pen, cup`. An undefined value is a tombstone. */
export function shortValueText(value: ValueSummary | undefined, characters = 16): string {
  if (value === undefined) return 'deleted';
  const items = flatListItems(value);
  const text = (items?.join(', ') ?? value.preview).replace(/\s+/g, ' ');
  // The end of a truncated preview is not the end of the list, so only its start is worth showing.
  if (items !== undefined && value.preview.endsWith('…'))
    return `${text.slice(0, characters - 1).replace(/[\ud800-\udbff]$/, '')}…`;
  const isList = items !== undefined || value.type === 'string';
  const wholeItems = isList && text.length > characters ? withoutMiddleItems(text.split(', '), characters) : undefined;
  if (wholeItems !== undefined) return wholeItems;
  return text.trim() === '' ? `"${value.preview}"` : truncateMiddle(text, characters);
}

/** Shortens a list to its first items and its last, such as `pen, …, mug`. Undefined if not even two of them fit. */
function withoutMiddleItems(items: readonly string[], characters: number): string | undefined {
  for (let kept = items.length - 2; kept > 0; kept--) {
    const text = [...items.slice(0, kept), '…', items.at(-1)].join(', ');
    if (text.length <= characters) return text;
  }
  return undefined;
}

/** Returns the items of a list of primitives. Of a truncated preview, returns those before its last comma. */
function flatListItems({ type, preview }: ValueSummary): readonly string[] | undefined {
  if (type !== 'json' || !/^\[[^[{]+[\]…]$/.test(preview)) return undefined;
  try {
    const items: unknown = JSON.parse(preview.replace(/,[^,]*…$/, ']'));
    return Array.isArray(items) ? items.map(String) : undefined;
  } catch {
    return undefined; // the last comma is inside a string
  }
}
