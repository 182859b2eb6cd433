// Compares values under a data model: sets have no order, and fractional numbers have a tolerance.

import { isDate } from '#base/text/date-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import {
  compareFieldValues,
  entriesOf,
  entryField,
  type Field,
  isArray,
  isCollection,
  isList,
  isObject,
  isRecord,
  isSame,
  itemPath,
  propertyOf,
  propertyPath,
  ROOT,
  textOf,
} from './field';
import type { FieldSpec } from './model-spec';
import { literalText } from './tagged';

export interface Change {
  /** The changed field. For an added or removed entry, this is the collection. */
  readonly field: Field;
  /** The concrete location, such as `items["tea"].qty`. */
  readonly at: string;
  readonly before: OptionalJson;
  readonly after: OptionalJson;
  readonly isReorder?: boolean;
}

/** An item's id is tagged JSON text, and users know a Date, Map or Set only by its literal. */
export const entryLocation = (spec: FieldSpec, at: string, id: string): string =>
  isList(spec) ? itemPath(at, id.includes('"$js"') ? literalText(JSON.parse(id)) : id) : propertyPath(at, id);

export function diff(field: Field, before: OptionalJson, after: OptionalJson, at = ROOT): readonly Change[] {
  const { spec, tolerance } = field;
  if (before === after || spec.type === 'ignore' || spec.type === 'version') return [];
  const whole = { field, at, before, after };
  if (!hasEntries(field, before) || !hasEntries(field, after)) {
    const [a, b] = [before, after].map((value) =>
      (spec.unordered || spec.type === 'tombstones') && value ? sortArrays(value) : value,
    );
    const isSameTime =
      ['timestamp', 'max', 'min'].includes(spec.type) && isDate(a) && isDate(b) && compareFieldValues(spec, a, b) === 0;
    return isSameTime || isClose(a, b, tolerance) ? [] : [whole];
  }
  const old = entriesOf(spec, before);
  const now = entriesOf(spec, after);
  const missing = spec.type === 'per-client-counter' ? 0 : undefined;
  const changes = [...new Set([...old.keys(), ...now.keys()])].flatMap((id): readonly Change[] => {
    const a = old.get(id) === undefined ? missing : old.get(id);
    const b = now.get(id) === undefined ? missing : now.get(id);
    if (isSame(a, b)) return [];

    const child = a === undefined || b === undefined ? field.children.get(id) : entryField(field, id);
    const path = entryLocation(spec, at, id);
    if (child !== undefined) return diff(child, a, b, path);
    if (isRecord(spec) && field.rules.extraFields) return [];
    return isClose(a, b, tolerance) ? [] : [{ field, at: path, before: a, after: b }];
  });
  return spec.type === 'ordered-list' && !inSameOrder(old, now) ? [...changes, { ...whole, isReorder: true }] : changes;
}

export const isEquivalent = (field: Field, a: OptionalJson, b: OptionalJson): boolean => diff(field, a, b).length === 0;

/** True if the field is a container and the value has its shape, without duplicate items. */
export function hasEntries({ spec, samples }: Field, value: OptionalJson): boolean {
  if (isList(spec)) return isArray(value) && entriesOf(spec, value).size === value.length;
  if (!isCollection(spec) && !isRecord(spec) && spec.type !== 'per-client-counter') return false;
  return isArray(samples[0]) ? isArray(value) : isObject(value);
}

/** True if the entries that both maps contain are in the same order. */
export function inSameOrder(a: ReadonlyMap<string, Json>, b: ReadonlyMap<string, Json>): boolean {
  const shared = [...a.keys()].filter((id) => b.has(id));
  return [...b.keys()].filter((id) => a.has(id)).every((id, i) => id === shared[i]);
}

function isClose(a: OptionalJson, b: OptionalJson, tolerance: number): boolean {
  if (a === b) return true;
  if (typeof a === 'number' && typeof b === 'number') {
    const roundingError = 16 * Number.EPSILON * Math.abs(a);
    return !(Number.isInteger(a) && Number.isInteger(b)) && Math.abs(a - b) <= tolerance + roundingError;
  }
  if (isArray(a) && isArray(b)) return a.length === b.length && a.every((item, i) => isClose(item, b[i], tolerance));
  if (!isObject(a) || !isObject(b)) return false;
  return Object.keys({ ...a, ...b }).every((name) => isClose(propertyOf(a, name), propertyOf(b, name), tolerance));
}

export function sortArrays(value: Json): Json {
  if (isArray(value)) return value.map(sortArrays).sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1));
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, sortArrays(part)]));
}

const MAX_SHOWN_LENGTH = 120;
const CONTEXT_LENGTH = 20;

/** A value's text, with the part that differs from `other` and a little of what surrounds it. */
function excerptAroundDifference(value: OptionalJson, other: OptionalJson): string {
  const tokenise = (one: OptionalJson) =>
    (one === undefined ? '' : literalText(one)).match(/\\.|[\p{L}\p{N}]{1,20}|./gsu) ?? [];
  const tokens = value === undefined ? ['missing'] : tokenise(value);
  const others = tokenise(other);
  const isComparable = typeof value === typeof other && typeof value !== 'number';
  let start = 0;
  let end = 0;
  const shared = isComparable ? Math.min(tokens.length, others.length) : 0;
  while (start < shared && tokens[start] === others[start]) start++;
  while (start + end < shared && tokens.at(-1 - end) === others.at(-1 - end)) end++;
  const charactersBetween = (from: number, to?: number) => [...tokens.slice(from, to).join('')];
  const before = charactersBetween(0, start);
  const changed = charactersBetween(start, tokens.length - end);
  const after = charactersBetween(tokens.length - end);
  const room = before.length + changed.length + after.length > MAX_SHOWN_LENGTH / 2 ? CONTEXT_LENGTH : Infinity;
  const truncateEnd = (characters: string[], length: number) =>
    characters.length > length ? `${characters.slice(0, length).join('')}…` : characters.join('');
  return [
    before.length > room ? `…${before.slice(-room).join('')}` : before.join(''),
    changed.length > MAX_SHOWN_LENGTH
      ? truncateEnd(changed, MAX_SHOWN_LENGTH / 2) + changed.slice(-MAX_SHOWN_LENGTH / 2).join('')
      : changed.join(''),
    truncateEnd(after, room),
  ].join('');
}

/** Formats a value. A long value is truncated to the part that differs from `other`. */
export const valueText = (value: OptionalJson, other?: OptionalJson): string =>
  excerptAroundDifference(
    value,
    textOf(value).length > MAX_SHOWN_LENGTH && textOf(value) !== textOf(other) ? other : undefined,
  );

/** For a location in which brackets hold an item's id: labels each id that is a number, so that it is not read as an index. */
export const withIdLabels = (at: string, label = 'id'): string =>
  at.replace(/"(?:[^"\\]|\\.)*"|\[(-?[\d.]+)\]/g, (found, id) => (id === undefined ? found : `[${label}=${id}]`));

/** Words a location, such as `["tea"].qty`, or a model path, such as `items[].qty`, without the model's notation. */
export function locationText(at: string): string {
  const [, id, name] = /^\[("[^"]*"|[^\]"]+)\](?:\.(.+))?$/.exec(at) ?? [];
  if (id !== undefined) return `${name === undefined ? '' : `${name} of `}item ${id}`;
  const parts = at === ROOT ? ['the value'] : at.split(/\.?(?:\[\]|(?<![^.])\*(?![^.[]))\.?/);
  const names = parts.slice(parts[0] === '' ? 1 : 0).map((part) => part || 'each item');
  return names.reverse().join(' in ');
}
