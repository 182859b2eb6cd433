// Finds the field that identifies the objects of an array, so that a merge can match two versions of the same object.

import { isRecord } from './collections';

/** Candidate field names, most reliable first. Matched case-insensitively. */
const IDENTITY_FIELDS = ['id', '_id', 'uuid', 'key', 'sku', 'isbn', 'ean', 'code', 'slug', 'name'];

type Items = readonly unknown[];
type Fields = Readonly<Record<string, unknown>>;

/**
 * Returns a field that every item has and that is unique within each array. Returns undefined if there is none or an
 * item is not an object. The result does not depend on the order of arrays or items.
 */
export function findIdentityField(arrays: readonly Items[]): string | undefined {
  const items = arrays.flat();
  if (!items.every(isRecord)) return undefined;
  return Object.keys(items[0] ?? {})
    .filter((field) => identityFieldRank(field) >= 0)
    .sort((a, b) => identityFieldRank(a) - identityFieldRank(b) || (a < b ? -1 : 1))
    .find(
      (field) =>
        items.every((item) => hasUsableId(item, field)) && arrays.every((array) => haveDistinctIds(array, field)),
    );
}

/** Returns the item's ID as a string. REQUIRES: `field` was returned by `findIdentityField`. */
export const itemIdOf = (item: unknown, field: string): string => String((item as Fields)[field]);

const identityFieldRank = (field: string): number => IDENTITY_FIELDS.indexOf(field.toLowerCase());

const hasUsableId = (item: Fields, field: string): boolean =>
  Object.hasOwn(item, field) &&
  (typeof item[field] === 'number' || (typeof item[field] === 'string' && item[field] !== ''));

const haveDistinctIds = (items: Items, field: string): boolean =>
  new Set(items.map((item) => itemIdOf(item, field))).size === items.length;
