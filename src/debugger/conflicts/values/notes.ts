// Three differences are only notes: one kind of empty value for another in a field that no side edited, a final newline,
// and a field that is set to the current time. They are taken out of a result before it is judged, so that they neither
// hide a loss nor count as one.
// biome-ignore-all lint/style/noRestrictedGlobals: parses a given time and does not read the clock

import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { isWallTime } from '../model/clock';
import { findClocks } from '../model/designs';
import { locationText } from '../model/diff';
import {
  type Conflict,
  compareFieldValues,
  distinct,
  isArray,
  isObject,
  isPresent,
  isSame,
  itemPath,
  propertyAt,
  propertyOf,
  propertyPath,
  ROOT,
  textOf,
} from '../model/field';
import { findItemKeyFields } from '../model/infer-type';
import { mapConflict } from '../model/json-strings';
import type { ModelSpec } from '../model/model-spec';
import { NAMES } from '../model/occurrences';
import { declaredSpec, rulesOf } from '../model/resolve-model';
import {
  contentOf,
  keyName,
  literalText,
  mapKeysOf,
  plainConflict,
  tagOf,
  toPlain,
  untagUndefined,
} from '../model/tagged';
import { hasNewMarkers, withoutFinalNewline } from '../model/text-edits';

/** The values at one location. */
interface Place {
  readonly at: string;
  /** As for `Difference`. */
  readonly keys: readonly (string | number)[];
  /** The property names that lead there, with `*` for a list's item. */
  readonly names: readonly string[];
  readonly inputs: Conflict;
  readonly actual: OptionalJson;
  /** Set for a property of an object. `isClock`: it is the object's timestamp. */
  readonly field?: { readonly name: string; readonly isClock: () => boolean };
}

export interface Leaf extends Place {
  /** The values that the sides wrote. */
  readonly edits: readonly OptionalJson[];
  /** True if the data model declares that the function sets it to the current time. */
  readonly isStamped: boolean;
}

export const STAMP_NOTE = 'is set to the current time';

export const isEmpty = (value: OptionalJson): boolean => !isPresent(untagUndefined(value));
const emptyText = (value: OptionalJson): string => (value === undefined ? 'absent' : literalText(value));
export const emptyNote = (actual: OptionalJson, wanted: OptionalJson): string =>
  `is ${emptyText(actual)} instead of ${emptyText(wanted)}`;
export const newlineNote = (actual: string): string => `${actual.endsWith('\n') ? 'ends in' : 'lacks'} a final newline`;

/** True for the time as a Date, as text, or in milliseconds or seconds. Text without a zone is in UTC. */
export function isTime(value: OptionalJson, nowMs: number): boolean {
  const plain = toPlain(value);
  const text = typeof plain === 'object' ? '' : String(plain);
  const time = text.includes(':') ? Date.parse(text.replace(/[T ][\d:.]+$/, '$&Z')) : Number(text);
  const seconds = Math.floor(nowMs / 1000);
  return [nowMs, nowMs / 1000, seconds, seconds * 1000].includes(time);
}

/** True if the name says that the field records when its object was written. */
export const isStampName = (name: string): boolean =>
  NAMES.timestamp(name) || NAMES.clock(name) || NAMES.bookkeeping(name);

/** The values that the sides wrote. Without a base, those are all values, unless the siblings agree. */
function editsAt({ base, siblings }: Conflict, hasBase: boolean): readonly OptionalJson[] {
  if (hasBase) return distinct(siblings.filter((one) => textOf(one) !== textOf(base)));
  return distinct(siblings).length > 1 ? distinct(siblings.filter((one) => one !== undefined)) : [];
}

/** The current time may replace an earlier stamp, but not other data, such as a due date that a side moved. */
export function mayBeStamped({ inputs, field, edits, isStamped }: Leaf): boolean {
  if (isStamped) return true;
  if (field === undefined || NAMES.deletion(field.name)) return false;

  const isTimeOrZero = (value: OptionalJson) => value === 0 || isWallTime(toPlain(value));
  if (edits.length === 0) return inputs.siblings.every((one) => isEmpty(one) || isTimeOrZero(one));
  return edits.every(isTimeOrZero) && (isStampName(field.name) || field.isClock());
}

/** Returns the value to judge in place of the actual one, with a note that says how they differ. */
function findNote(leaf: Leaf, nowMs: number | undefined): readonly [OptionalJson, string] | undefined {
  const { inputs, actual, field, edits } = leaf;
  const versions = [inputs.base, ...inputs.siblings];

  if (nowMs !== undefined && isTime(actual, nowMs) && mayBeStamped(leaf)) {
    const byTime = (a: OptionalJson, b: OptionalJson) =>
      compareFieldValues({ type: 'timestamp' }, toPlain(a), toPlain(b));
    const latest = edits.length === 0 ? inputs.siblings[0] : edits.toSorted(byTime).at(-1);
    return [latest, STAMP_NOTE];
  }

  if (typeof actual === 'string') {
    if (hasNewMarkers(versions.map(String), actual)) return undefined;

    const texts = [...edits, ...versions].filter((one) => typeof one === 'string');
    const endingOf = (text: string) => text.slice(withoutFinalNewline(text).length);
    const line = withoutFinalNewline(actual);
    const model = texts.find((text) => withoutFinalNewline(text) === line) ?? texts[0];
    if (model === undefined || texts.includes(actual) || endingOf(model) === endingOf(actual)) return undefined;
    // A side may have changed the ending itself.
    if (edits.length > 1 && texts.some((text) => endingOf(text) === endingOf(actual))) return undefined;
    return [line + endingOf(model), newlineNote(actual)];
  }

  const [wanted] = inputs.siblings;
  const isSwap = field !== undefined && edits.length === 0 && isEmpty(actual) && isEmpty(wanted);
  return isSwap ? [wanted, emptyNote(actual, wanted)] : undefined;
}

function itemPlaces({ at, keys, names, inputs }: Place, items: readonly Json[]): readonly Place[] {
  const lists = [inputs.base, ...inputs.siblings].filter(isArray);
  const [key] = findItemKeyFields(lists);
  const itemsById = new Map(
    key === undefined ? [] : lists.map((list) => [list, new Map(list.map((item) => [propertyAt(item, key), item]))]),
  );

  return items.map((actual, i) => {
    const id = key === undefined ? undefined : propertyAt(actual, key);
    const itemIn = (list: OptionalJson) => {
      if (!isArray(list)) return undefined;
      return key === undefined ? list[i] : itemsById.get(list)?.get(id);
    };
    const location = { at: itemPath(at, literalText(id ?? i)), keys: [...keys, i], names: [...names, '*'] };
    return { ...location, inputs: mapConflict(inputs, itemIn), actual };
  });
}

function fieldPlace({ at, keys, names, inputs, actual }: Place, name: string, key = name): Place {
  const partOf = (value: OptionalJson) => propertyOf(contentOf(value), name);
  const isClock = () => findClocks([plainConflict(inputs)]).some((one) => one.isLikely && one.path === name);
  const location = { at: propertyPath(at, name), keys: [...keys, key], names: [...names, name] };
  return { ...location, inputs: mapConflict(inputs, partOf), actual: partOf(actual), field: { name, isClock } };
}

/** Replaces each part of a merged value that is no list, Map or object, and each field that only its inputs or model have. */
export function mapLeaves(
  conflict: Conflict,
  value: OptionalJson,
  model: ModelSpec,
  map: (leaf: Leaf) => OptionalJson,
  isSkipped: (place: Place) => boolean = () => false,
) {
  const declared = rulesOf(model).flatMap(({ segments, spec }) => (spec.stamped ? segments.slice(-1) : []));

  const visit = (place: Place): OptionalJson => {
    const { inputs, actual, names } = place;
    if (isSkipped(place)) return actual;

    const versions = [actual, ...inputs.siblings, inputs.base];
    if (isArray(actual)) return itemPlaces(place, actual).map((item) => visit(item) ?? null);
    if (tagOf(actual) === 'Map') {
      const keys = distinct(versions.flatMap(mapKeysOf));
      const entries = keys.map((key) => [key, visit(fieldPlace(place, keyName(key), textOf(key)))] as const);
      return { $js: 'Map', value: entries.flatMap(([key, part]) => (part === undefined ? [] : [[key, part]])) };
    }
    if (isObject(actual) && tagOf(actual) === undefined) {
      const keys = versions.flatMap((one) => (isObject(one) && !tagOf(one) ? Object.keys(one) : []));
      const fields = distinct([...keys, ...declared]).map((name) => [name, visit(fieldPlace(place, name))]);
      return Object.fromEntries(fields.filter(([, part]) => part !== undefined));
    }

    const edits = editsAt(inputs, conflict.base !== undefined);
    return map({ ...place, edits, isStamped: declaredSpec(model, names)?.stamped === true });
  };
  return visit({ at: ROOT, keys: [], names: [], inputs: conflict, actual: value });
}

const isUntouched = ({ inputs, actual }: Place): boolean => inputs.siblings.every((one) => isSame(one, actual));

/**
 * Undoes the differences between a result and its inputs that are only notes. `nowMs` is the time that the function
 * read, if it did. `stamps` are the notes about that time which the model does not declare.
 */
export function settleNotes(
  inputs: Conflict,
  result: { readonly value: OptionalJson; readonly nowMs?: number | undefined },
  model: ModelSpec = {},
) {
  const notes: string[] = [];
  const stamps: string[] = [];
  const settle = (leaf: Leaf) => {
    // Any other declared type says which time is correct.
    const { type = 'version' } = declaredSpec(model, leaf.names) ?? {};
    const nowMs = type === 'version' || type === 'custom' ? result.nowMs : undefined;
    const [settled, note] = findNote(leaf, nowMs) ?? [leaf.actual];
    if (textOf(settled) === textOf(leaf.actual)) return leaf.actual;

    const text = `${locationText(leaf.at)} ${note}`;
    notes.push(text);
    if (note === STAMP_NOTE && !leaf.isStamped) stamps.push(text);
    return settled;
  };
  return { value: mapLeaves(inputs, result.value, model, settle, isUntouched), notes, stamps };
}
