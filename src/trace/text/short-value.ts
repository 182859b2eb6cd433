// The short form of a value, which the diagrams and their captions share.
import { truncateMiddle } from '../../base/text/truncate';
import type { ValueSummary } from '../events/event';

/** Formats a value without quotes, and a flat list as `pen, cup`. An undefined value is a tombstone. */
export function shortValueText(value: ValueSummary | undefined, characters = 16): string {
  if (value === undefined) return 'deleted';
  const text = (flatListText(value) ?? value.preview).replace(/\s+/g, ' ');
  return text.trim() === '' ? `"${value.preview}"` : truncateMiddle(text, characters);
}

function flatListText({ type, preview }: ValueSummary): string | undefined {
  if (type !== 'json' || !/^\[[^[{]+\]$/.test(preview)) return undefined;
  try {
    const items: unknown = JSON.parse(preview);
    return Array.isArray(items) ? items.map(String).join(', ') : undefined;
  } catch {
    return undefined; // the preview is truncated
  }
}
