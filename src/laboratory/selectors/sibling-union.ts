// Computes the union of siblings as an editable suggestion. Arrays merge as sets and objects field by field; objects in
// arrays are matched by id field.
import { findIdentityField, itemIdOf } from '#base/identity-field.ts';
import type { PlainValue } from '#simulator/lab/api/lab-api.ts';

type Fields = Readonly<Record<string, PlainValue>>;

export const isJsonObject = (value: PlainValue): value is Fields & PlainValue =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Uint8Array);

/** Returns undefined if the values conflict or are not collections. */
export function unionOf(siblings: readonly PlainValue[]): PlainValue | undefined {
  if (siblings.length === 0) return undefined;
  if (siblings.every(Array.isArray)) return mergeArrays(siblings as readonly (readonly PlainValue[])[]);
  if (siblings.every(isJsonObject)) return mergeObjects(siblings);
  return undefined;
}

function mergeArrays(arrays: readonly (readonly PlainValue[])[]): PlainValue | undefined {
  const field = findIdentityField(arrays);
  const items = arrays.flat();
  if (field === undefined) return withoutDuplicates(items);
  const names = [...new Set(items.map((item) => itemIdOf(item, field)))];
  const merged = names.map((name) => unionOf(items.filter((item) => itemIdOf(item, field) === name)));
  return merged.includes(undefined) ? undefined : (merged as unknown as PlainValue);
}

function withoutDuplicates(items: readonly PlainValue[]): PlainValue {
  const seen = new Map(items.map((item) => [JSON.stringify(item), item]));
  return [...seen.values()] as unknown as PlainValue;
}

function mergeObjects(siblings: readonly Fields[]): PlainValue | undefined {
  const merged: Record<string, PlainValue> = {};
  for (const name of new Set(siblings.flatMap((sibling) => Object.keys(sibling)))) {
    const values = siblings.flatMap((sibling) => (name in sibling ? [sibling[name] as PlainValue] : []));
    const same = new Set(values.map((value) => JSON.stringify(value))).size === 1;
    const value = same ? values[0] : unionOf(values);
    if (value === undefined) return undefined;
    merged[name] = value;
  }
  return merged as unknown as PlainValue;
}
