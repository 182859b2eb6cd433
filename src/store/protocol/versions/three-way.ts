// Three-way merge of two JSON values with a common ancestor, like diff3 for lines. Objects merge field by field,
// numbers are counters, and arrays are sets whose objects are matched by an ID field. Conflicting changes are reported
// with their path. The merge is symmetric, except for field order in equal values.
import { findIdentityField, itemIdOf } from '#base/identity-field.ts';
import type { Json } from '../value';

/** A JSON value, or undefined for a missing field or a deleted key. */
export type OptionalJson = Json | undefined;

export interface PathConflict {
  /** The path, such as `address.city` or `cart[sku=pen].qty`; empty for the whole value. */
  readonly path: string;
  readonly ours: OptionalJson;
  readonly theirs: OptionalJson;
}

export interface ThreeWayResult {
  /** The merged value, with the `UNDECIDED` placeholder wherever the two sides conflict. */
  readonly value: OptionalJson;
  readonly disagreements: readonly PathConflict[];
}

/** Marks a conflicting part of a merged value. It is compared by reference, so it equals no real value. */
const UNDECIDED: Json = Object.freeze({ undecided: true });

export function mergeThreeWay(base: OptionalJson, ours: OptionalJson, theirs: OptionalJson): ThreeWayResult {
  const disagreements: PathConflict[] = [];
  return { value: mergeValuesAtPath(base, ours, theirs, '', disagreements), disagreements };
}

function mergeValuesAtPath(
  base: OptionalJson,
  ours: OptionalJson,
  theirs: OptionalJson,
  path: string,
  disagreements: PathConflict[],
): OptionalJson {
  if (areEqualValues(base, ours)) return theirs;
  if (areEqualValues(base, theirs)) return ours;
  if (typeof base === 'number' && typeof ours === 'number' && typeof theirs === 'number') {
    const sum = ours + theirs - base; // applies both increments; the result is symmetric
    if (Number.isFinite(sum)) return sum;
  }
  // Recurse even if both sides are equal: both may have added the same amount to a number, and each addition counts.
  if (isObject(ours) && isObject(theirs) && (base === undefined || isObject(base))) {
    return mergeObjects(base ?? {}, ours, theirs, path, disagreements);
  }
  if (isArray(ours) && isArray(theirs) && (base === undefined || isArray(base))) {
    return mergeArrays(base ?? [], ours, theirs, path, disagreements);
  }
  if (areEqualValues(ours, theirs)) return ours;
  disagreements.push({ path, ours, theirs });
  return UNDECIDED;
}

type JsonObject = { readonly [field: string]: Json };

function mergeObjects(
  base: JsonObject,
  ours: JsonObject,
  theirs: JsonObject,
  path: string,
  disagreements: PathConflict[],
): Json {
  const added = [...Object.keys(ours), ...Object.keys(theirs)].filter((field) => !Object.hasOwn(base, field)).sort();
  const fields = new Set([...Object.keys(base), ...added]);
  const merged: [string, Json][] = [];
  for (const field of fields) {
    const where = path === '' ? field : `${path}.${field}`;
    const value = mergeValuesAtPath(
      ownField(base, field),
      ownField(ours, field),
      ownField(theirs, field),
      where,
      disagreements,
    );
    if (value !== undefined) merged.push([field, value]);
  }
  return Object.fromEntries(merged);
}

type Items = readonly Json[];

function mergeArrays(base: Items, ours: Items, theirs: Items, path: string, disagreements: PathConflict[]): Json {
  const field = findIdentityField([base, ours, theirs]);
  if (field !== undefined) return mergeById(field, base, ours, theirs, path, disagreements);
  if (areEqualValues(ours, theirs)) return ours;
  if (!mayDuplicateEditedItem(base, ours, theirs)) return mergeAsSets(base, ours, theirs);
  disagreements.push({ path, ours, theirs });
  return UNDECIDED;
}

/** Merges items by ID. If the two sides differ in order, uses the base order, then additions sorted by ID. */
function mergeById(
  field: string,
  base: Items,
  ours: Items,
  theirs: Items,
  path: string,
  disagreements: PathConflict[],
): Json {
  const indexById = (items: Items): Map<string, Json> => new Map(items.map((item) => [itemIdOf(item, field), item]));
  const known = indexById(base);
  const here = indexById(ours);
  const there = indexById(theirs);
  const ourNames = [...here.keys()];
  const theirNames = [...there.keys()];
  const added = [...new Set([...ourNames, ...theirNames])].filter((name) => !known.has(name)).sort();
  const names = areEqualValues(ourNames, theirNames) ? ourNames : [...known.keys(), ...added];
  return names.flatMap((name): Items => {
    const where = `${path}[${field}=${name}]`;
    const item = mergeValuesAtPath(known.get(name), here.get(name), there.get(name), where, disagreements);
    return item === undefined ? [] : [item];
  });
}

/**
 * True if both sides may have edited the same array item, which has no ID: the item is gone from both sides, and one
 * side has a new item. Merging the arrays as sets would then keep both edits as separate items.
 */
function mayDuplicateEditedItem(base: Items, ours: Items, theirs: Items): boolean {
  const canonicalTextsOf = (items: Items): Set<string> => new Set(items.filter(isObjectOrArray).map(canonicalText));
  const known = canonicalTextsOf(base);
  const here = canonicalTextsOf(ours);
  const there = canonicalTextsOf(theirs);
  const isGone = [...known].some((text) => !here.has(text) && !there.has(text));
  return isGone && [...here, ...there].some((text) => !known.has(text) && !(here.has(text) && there.has(text)));
}

const isObjectOrArray = (item: Json): boolean => typeof item === 'object' && item !== null;

/** Returns the base items that both sides kept, in base order, followed by all additions, sorted. */
function mergeAsSets(base: Items, ours: Items, theirs: Items): Json {
  const known = indexByText(base);
  const here = indexByText(ours);
  const there = indexByText(theirs);
  const kept = [...known].filter(([text]) => here.has(text) && there.has(text));
  const added = [...new Map([...here, ...there])].filter(([text]) => !known.has(text));
  added.sort(([a], [b]) => (a < b ? -1 : 1));
  return [...kept, ...added].map(([, item]) => item);
}

const indexByText = (items: Items): Map<string, Json> => new Map(items.map((item) => [canonicalText(item), item]));

const ownField = (object: JsonObject, field: string): OptionalJson =>
  Object.hasOwn(object, field) ? object[field] : undefined;
const isArray = (part: OptionalJson): part is readonly Json[] => Array.isArray(part);
const isObject = (part: OptionalJson): part is JsonObject =>
  typeof part === 'object' && part !== null && !Array.isArray(part) && part !== UNDECIDED;

function areEqualValues(a: OptionalJson, b: OptionalJson): boolean {
  if (a === b) return true;
  if (a === undefined || b === undefined || a === UNDECIDED || b === UNDECIDED) return false;
  return canonicalText(a) === canonicalText(b);
}

/** Serialises JSON with sorted fields, so that equal values give equal strings. */
export function canonicalText(value: Json): string {
  if (value === UNDECIDED) return '?'; // cannot collide with valid JSON
  if (Array.isArray(value)) return `[${(value as readonly Json[]).map(canonicalText).join()}]`;
  if (!isObject(value)) return JSON.stringify(value);
  const fields = Object.keys(value).sort();
  return `{${fields.map((field) => `${JSON.stringify(field)}:${canonicalText(value[field] ?? null)}`).join()}}`;
}
