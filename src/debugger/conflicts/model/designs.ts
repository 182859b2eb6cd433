// Recognises conventions that span several fields of a record: timestamps, tombstone lists and soft deletion.
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';

import { isHlc, isTimestampValue, isWallTime } from './clock';
import { entriesOf, isArray, isObject, isPresent, isSame, keyFields, propertyAt, textOf } from './field';
import type { FieldSpec } from './model-spec';
import {
  baseSiblingPairs,
  hasMovedInDirection,
  isChanged,
  NAMES,
  type Occurrences,
  occurrencesAt,
  valuesOf,
} from './occurrences';

/** An object with more keys is a map, so none of them is a timestamp or a flag. Comparing them all would be slow. */
const MAX_RECORD_FIELDS = 500;

function fieldNames(seen: Occurrences): readonly string[] {
  const records = valuesOf(seen).filter(isObject);
  const names = new Set(records.flatMap(Object.keys));
  return names.size > MAX_RECORD_FIELDS ? [] : [...names];
}

/** Returns the paths of a record's fields, followed by those of its nested objects' fields. */
function fieldPaths(seen: Occurrences): readonly string[] {
  const names = fieldNames(seen);
  const innerPaths = (name: string) => {
    const field = occurrencesAt(seen, name);
    return valuesOf(field).some(isHlc) ? [] : fieldNames(field).map((part) => `${name}.${part}`);
  };
  return [...names, ...names.flatMap(innerPaths)];
}

/** True if the keys look like ids, or the values are alike: of one type under varying keys, or of one shape. */
export function looksLikeMap(samples: readonly Json[]): boolean {
  const objects = samples.filter(isObject);
  const entries = [...new Map(objects.flatMap((one) => Object.entries(one)))];
  if (entries.length > 0 && entries.every(([key]) => ID_KEY.test(key))) return true;
  const values = objects.flatMap((one) => Object.values(one)).filter(isPresent);
  if (new Set(values.map((value) => (isArray(value) ? 'array' : typeof value))).size !== 1) return false;
  if (objects.some((one) => Object.keys(one).length < entries.length)) return true;
  // Several numbers are a tally by name, unless the names are identifiers such as `wordsStudied`.
  const isTally = entries.length > 3 && !entries.some(([key]) => /[a-z][A-Z_]/.test(key));
  if (!values.every(isObject)) return isTally && /number|boolean/.test(typeof values[0]);
  return entries.length > 1 && new Set(values.map((value) => Object.keys(value).sort().join())).size === 1;
}

const ID_KEY = /\d$|\d.*\d|.@./;

/** Stricter than `looksLikeMap`: most keys look like ids, or the entries are objects of one kind. */
export function isKeyedById(samples: readonly Json[]): boolean {
  const entries = samples.filter(isObject).flatMap((one) => Object.entries(one));
  if (entries.filter(([key]) => ID_KEY.test(key)).length > entries.length / 2) return true;
  return entries.every(([, value]) => isObject(value)) && looksLikeMap(samples);
}

/** True if the values are timestamps or numbers, and no sibling lowered them. */
export function mayBeClock(seen: Occurrences): boolean {
  const samples = valuesOf(seen);
  return samples.length > 0 && samples.every(isTimestampValue) && !hasMovedInDirection(seen, -1);
}

export interface Clock {
  readonly path: string;
  /** False for a plain number that only happened to increase with every edit. */
  readonly isLikely: boolean;
}

/** The fields of a record that could be the time of its last edit, most likely first. */
export function findClocks(seen: Occurrences): readonly Clock[] {
  // If there is no base, treat the first sibling as the base, to see which fields change together.
  const pairs = seen.flatMap((one) =>
    baseSiblingPairs([isPresent(one.base) ? one : { base: one.siblings[0], siblings: one.siblings.slice(1) }]),
  );
  const edits = pairs.filter(([before, after]) => !isSame(before, after));
  const pathDiffers = (path: string, [before, after]: readonly [Json, Json]) =>
    !isSame(propertyAt(before, path), propertyAt(after, path));
  const names = fieldNames(seen);
  const records = valuesOf(seen);
  const clocks = fieldPaths(seen).flatMap((path) => {
    const field = occurrencesAt(seen, path);
    if (!mayBeClock(field) || NAMES.quantity(path) || NAMES.counter(path) || NAMES.fixed(path)) return [];
    const isNested = !names.includes(path);
    const isNamed = NAMES.timestamp(path) || NAMES.clock(path);
    const isTime = valuesOf(field).every((one) => isWallTime(one) || isHlc(one));
    const hasOtherEdit = edits.some((edit) => names.some((name) => !path.startsWith(name) && pathDiffers(name, edit)));
    const followsEdits = hasOtherEdit && edits.every((edit) => pathDiffers(path, edit));
    if (records.some((one) => !isPresent(propertyAt(one, path))) && !isNamed) return [];
    if (!followsEdits && (isNested || !(isNamed || (isTime && edits.length === 0)))) return [];
    if (!followsEdits && names.some((name) => name !== path && path.startsWith(name))) return [];
    const rank = Number(followsEdits) + Number(isNamed) + Number(isTime) + Number(isChanged(field));
    return [{ path, isLikely: isNamed || (isTime && followsEdits), rank }];
  });
  return clocks.sort((a, b) => b.rank - a.rank).map(({ path, isLikely }) => ({ path, isLikely }));
}

/** Finds naming patterns for per-field timestamps, such as `*UpdatedAt` or `clocks.*` (`*` is the field's name). */
export function findFieldClocks(seen: Occurrences): readonly string[] {
  const names = fieldNames(seen);
  const patterns = fieldPaths(seen).flatMap((path) => {
    const field = occurrencesAt(seen, path);
    const isTime = valuesOf(field).every((one) => isWallTime(one) || isHlc(one));
    if (!mayBeClock(field)) return [];
    return names.flatMap((name) => {
      const container = path.slice(0, -name.length - 1);
      if (path === `${container}.${name}`)
        return isTime || /clock|time|stamp|version|ts$|updated|modified/i.test(container) ? [`${container}.*`] : [];
      const suffix = path.slice(name.length);
      const isPair = path.startsWith(name) && /^[A-Z_]\w+$/.test(suffix);
      return isPair && (isTime || NAMES.timestamp(path) || NAMES.clock(path)) ? [`*${suffix}`] : [];
    });
  });
  return [...new Set(patterns)];
}

/** Finds a field that marks its record as deleted and that no sibling clears. */
export const findDeletedFlag = (seen: Occurrences): string | undefined =>
  fieldNames(seen).find((name) => {
    const field = occurrencesAt(seen, name);
    const isCleared = field.some(({ base, siblings }) => base && siblings.some((one) => !one));
    const isFlag = (one: Json) => typeof one === 'boolean' || isTimestampValue(one);
    return NAMES.deletion(name) && !isCleared && valuesOf(field).length > 0 && valuesOf(field).every(isFlag);
  });

/** The value by which a tombstone refers to an entry of a collection. */
export function tombstoneIdOf(spec: FieldSpec, id: string, item: Json): OptionalJson {
  const [key] = keyFields(spec);
  return spec.type === 'map' ? id : key === undefined ? item : propertyAt(item, key);
}

/** Tombstones are a list of ids, a list of objects that contain an id, or an object with ids as its keys. */
export function hasTombstone(tombstones: OptionalJson, reference: OptionalJson): boolean {
  if (isObject(tombstones)) return Object.hasOwn(tombstones, String(reference));
  return isArray(tombstones) && tombstones.some((one) => isTombstoneOf(one, reference));
}

export const isTombstoneOf = (tombstone: Json, reference: OptionalJson): boolean =>
  textOf(tombstone) === textOf(reference) ||
  (isObject(tombstone) && Object.values(tombstone).some((part) => part === reference));

/**
 * Finds the field of `record` that lists what was removed from its collection `name`. `isShown` is true if a sibling
 * both removed an item and listed it there, and false if only the field's name suggests it.
 */
export function findTombstoneField(
  record: Occurrences,
  name: string,
  spec: FieldSpec,
): { readonly path: string; readonly isShown: boolean } | undefined {
  if (NAMES.deletion(name)) return undefined;
  const removals = record.flatMap(({ base, siblings }) =>
    siblings.filter(isPresent).flatMap((after) => {
      const kept = entriesOf(spec, propertyAt(after, name));
      return (isPresent(base) ? [base] : siblings).flatMap((before) =>
        [...entriesOf(spec, propertyAt(before, name))]
          .filter(([id]) => !kept.has(id))
          .map(([id, item]) => ({
            before,
            after,
            reference: tombstoneIdOf(spec, id, item),
            isCertain: before === base,
          })),
      );
    }),
  );
  const others = fieldPaths(record).filter((path) => {
    const samples = valuesOf(occurrencesAt(record, path));
    return path.split('.')[0] !== name && samples.length > 0 && samples.every((one) => typeof one === 'object');
  });
  const shown = others.find((path) => {
    const gainedTombstone = ({ before, after, reference }: (typeof removals)[number]) =>
      hasTombstone(propertyAt(after, path), reference) && !hasTombstone(propertyAt(before, path), reference);
    return removals.some(gainedTombstone) && removals.every((one) => !one.isCertain || gainedTombstone(one));
  });
  if (shown !== undefined) return { path: shown, isShown: true };
  const named = others.filter(NAMES.deletion);
  const path = named.find((one) => one.toLowerCase().includes(name.toLowerCase().replace(/s$/, ''))) ?? named[0];
  return path === undefined || removals.some(({ isCertain }) => isCertain) ? undefined : { path, isShown: false };
}
