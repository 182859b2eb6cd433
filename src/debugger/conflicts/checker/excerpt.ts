// Cuts the long collections of a value down to a few items, because the cost of a merge grows with its size while most
// bugs need only a few items.
import type { Json } from '#store/protocol/value.ts';
import { hasEntries } from '../model/diff';
import { entriesOf, entryField, type Field, fromEntries, isCollection } from '../model/field';

/** A collection with at most this many items stays whole. */
const MAX_WHOLE_LENGTH = 12;
const EXCERPT_LENGTH = 4;
/** This many consecutive positions together show every item. */
const POSITIONS_PER_ROUND = 100;

/** Keeps neighbouring items in their order. Returns `value` itself if it has no long collection. */
export function excerptOf(field: Field, value: Json, position: number): Json {
  if (!hasEntries(field, value)) return value;

  const all = [...entriesOf(field.spec, value)];
  const start = position * Math.ceil(all.length / POSITIONS_PER_ROUND);
  const isLong = isCollection(field.spec) && all.length > MAX_WHOLE_LENGTH;
  const shown = new Set(Array.from({ length: EXCERPT_LENGTH }, (_, i) => (start + i) % all.length));
  const kept = isLong ? all.filter((_, i) => shown.has(i)) : all;

  const entries = kept.map(([id, part]) => {
    const inner = entryField(field, id);
    return [id, inner === undefined ? part : excerptOf(inner, part, position)] as const;
  });
  return isLong || entries.some(([, part], i) => part !== kept[i]?.[1]) ? fromEntries(field, entries) : value;
}
