// What each sibling changed in the common ancestor, and which of those changes a value drops. Values are compared as
// in the three-way merge: objects by field, arrays by an ID field or else as sets, and numbers as counters.
import { isRecord } from '#base/collections.ts';
import { findIdentityField, itemIdOf } from '#base/identity-field.ts';

/** An object's field, an array's item with an ID, or any other item by its JSON text. */
export type PathStep =
  { readonly field: string } | { readonly idField: string; readonly id: string } | { readonly item: string };

/** `before` and `after` are JSON texts, and undefined for a part that is absent. The whole value has an empty path. */
export interface Change {
  readonly path: readonly PathStep[];
  readonly before: string | undefined;
  readonly after: string | undefined;
}

/** One place in each of the compared values. Undefined is a missing part, or a tombstone. */
interface Place {
  readonly base: unknown;
  readonly sibling: unknown;
  readonly written: unknown;
  readonly others: readonly unknown[];
}

export const changesFrom = (base: unknown, sibling: unknown): readonly Change[] =>
  droppedAt({ base, sibling, written: base, others: [] }, []);

/** Returns, for each sibling, its changes to `base` that `written` lacks. */
export function droppedChanges(
  base: unknown,
  siblings: readonly unknown[],
  written: unknown,
): readonly (readonly Change[])[] {
  return siblings.map((sibling, i) => droppedAt({ base, sibling, written, others: siblings.toSpliced(i, 1) }, []));
}

function droppedAt(place: Place, path: readonly PathStep[]): readonly Change[] {
  const { base, sibling, written, others } = place;
  const [before, after, result] = [base, sibling, written].map(textOf);
  if (after === before || after === result || isSumOfChanges(place)) return [];

  const inner = innerPlaces(place);
  if (inner !== undefined) return inner.flatMap(([step, part]) => droppedAt(part, [...path, step]));

  // A text has no parts to compare, and a new one may well combine the siblings.
  const isNewValue = result !== before && !others.some((other) => textOf(other) === result);
  if (path.length === 0 && typeof sibling === 'string' && isNewValue) return [];
  return [{ path, before, after }];
}

function isSumOfChanges({ base, sibling, written, others }: Place): boolean {
  if (typeof base !== 'number' || typeof sibling !== 'number' || typeof written !== 'number') return false;

  const numbers = others.filter((other) => typeof other === 'number');
  const sum = numbers.reduce((total, other) => total + other - base, sibling);
  const roundingError = Number.EPSILON * numbers.length * Math.max(...[base, sibling, sum, ...numbers].map(Math.abs));
  return numbers.length > 0 && Math.abs(sum - written) <= 2 * roundingError;
}

/** Returns the fields or items of a place, unless the sibling has replaced it as a whole. */
function innerPlaces({ base, sibling, written, others }: Place): readonly (readonly [PathStep, Place])[] | undefined {
  // A part that the sibling added is named as a whole if the written value has none of it.
  const shaping = base === undefined ? [sibling, written] : [base, sibling];
  const values = [base, sibling, written, ...others];
  const parts = shaping.every(Array.isArray) ? itemsOf(values) : shaping.every(isRecord) && fieldsOf(values);
  if (!parts) return undefined;

  const [inBase, inSibling, inWritten, ...inOthers] = parts.maps;
  return [...new Set([...(inBase?.keys() ?? []), ...(inSibling?.keys() ?? [])])].map((name) => [
    parts.stepOf(name),
    {
      base: inBase?.get(name),
      sibling: inSibling?.get(name),
      written: inWritten?.get(name),
      others: inOthers.map((each) => each.get(name)),
    },
  ]);
}

interface Parts {
  /** Each value's parts, by name. */
  readonly maps: readonly ReadonlyMap<string, unknown>[];
  readonly stepOf: (name: string) => PathStep;
}

const fieldsOf = (values: readonly unknown[]): Parts => ({
  maps: values.map((value) => new Map(isRecord(value) ? Object.entries(value) : [])),
  stepOf: (field) => ({ field }),
});

function itemsOf(values: readonly unknown[]): Parts {
  const arrays = values.map((value): readonly unknown[] => (Array.isArray(value) ? value : []));
  const idField = findIdentityField(arrays);
  const nameOf = (item: unknown) => (idField === undefined ? (textOf(item) ?? '') : itemIdOf(item, idField));

  return {
    maps: arrays.map((items) => new Map(items.map((item) => [nameOf(item), item]))),
    stepOf: (name) => (idField === undefined ? { item: name } : { idField, id: name }),
  };
}

/** Fields are sorted, so that equal values have equal texts. */
const textOf = (value: unknown): string | undefined =>
  JSON.stringify(value, (_, part: unknown) =>
    isRecord(part) ? Object.fromEntries(Object.entries(part).toSorted(([a], [b]) => (a < b ? -1 : 1))) : part,
  );
