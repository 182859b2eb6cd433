// A resolved data model is a tree of fields. These helpers access records, maps, sets and lists in the same way.
import type { Json } from '#store/protocol/value.ts';
import { canonicalText, type OptionalJson } from '#store/protocol/versions/three-way.ts';

import { clockParts } from './clock';
import type { FieldSpec, ModelSpec } from './model-spec';

/** Concurrent values and their common ancestor. Undefined stands for a deletion or a missing ancestor. */
export interface Conflict {
  readonly base: OptionalJson;
  readonly siblings: readonly OptionalJson[];
  /** True if there is no base although there may have been one. Otherwise, siblings without a base created the key. */
  readonly isBaseUnknown?: boolean;
  /** The winner's `_rev`, if the database has named a leaf that lacks the highest one. */
  readonly namedWinner?: string;
  /** What to call each sibling in place of local and remote, such as the client that wrote it. */
  readonly sideNames?: readonly string[] | undefined;
}

export interface Field {
  readonly path: string;
  readonly spec: FieldSpec;
  /** `ambiguous`: the data fits types that require different merge results. */
  readonly source: 'given' | 'inferred' | 'ambiguous';
  /** Every type that fits the data, strictest first. Includes `spec`. */
  readonly candidates: readonly FieldSpec[];
  /** The distinct non-null values of this field in the user's data. */
  readonly samples: readonly Json[];
  /** The fields of a record or a last-write-wins object. */
  readonly children: ReadonlyMap<string, Field>;
  /** The model of every entry of a map or of a list with a key. */
  readonly item: Field | undefined;
  readonly tolerance: number;
  /** The model options that apply to every field. */
  readonly rules: Pick<ModelSpec, 'winner' | 'waive' | 'extraFields'>;
}

export const ROOT = '$';
export const childPath = (path: string, name: string): string => (path === ROOT ? name : `${path}.${name}`);
/** A location for users to read. Unlike a model's path, it quotes a name that would look like several. */
export const propertyPath = (at: string, name: string): string =>
  /^\$?$|[.[\]]/.test(name) ? itemPath(at, JSON.stringify(name)) : childPath(at, name);
export const itemPath = (path: string, id = ''): string => `${path === ROOT ? '' : path}[${id}]`;
export const isPathWithin = (path: string, parent: string): boolean =>
  parent === ROOT || path === parent || path.startsWith(`${parent}.`) || path.startsWith(`${parent}[`);

export const isObject = (value: unknown): value is Readonly<Record<string, Json>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const isArray = (value: unknown): value is readonly Json[] => Array.isArray(value);
export const isPresent = (value: OptionalJson): value is NonNullable<Json> => value !== undefined && value !== null;

export const textOf = (value: OptionalJson): string => (value === undefined ? '' : canonicalText(value));
export const distinct = <T extends OptionalJson>(values: readonly T[]): T[] => [
  ...new Map(values.map((value) => [textOf(value), value])).values(),
];

/** True if the values have the same `textOf`. It builds no text, which matters for a large document. */
export function isSame(a: OptionalJson, b: OptionalJson): boolean {
  if (a === b) return true;
  if (isArray(a)) return isArray(b) && a.length === b.length && a.every((item, i) => isSame(item, b[i]));
  if (!isObject(a) || !isObject(b)) return false;

  const names = Object.keys(a);
  return names.length === Object.keys(b).length && names.every((name) => isSame(a[name], propertyOf(b, name)));
}

export const propertyOf = (value: OptionalJson, name: string): OptionalJson =>
  isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;

/** Reads a dotted path such as `product._id`. A property with exactly that name takes precedence. */
export const propertyAt = (value: OptionalJson, path: string): OptionalJson =>
  propertyOf(value, path) ?? path.split('.').reduce(propertyOf, value);

/** Returns a copy with the property at `path` replaced. */
export function withProperty(value: OptionalJson, path: string, part: Json): Json {
  const [name = '', ...rest] = propertyOf(value, path) === undefined ? path.split('.') : [path];
  const replaced = rest.length === 0 ? part : withProperty(propertyOf(value, name), rest.join('.'), part);
  return { ...(isObject(value) && value), [name]: replaced };
}

/** Returns the nested field at a dotted path. */
export const fieldAt = (field: Field, path: string): Field | undefined =>
  field.children.get(path) ?? path.split('.').reduce<Field | undefined>((one, name) => one?.children.get(name), field);

/** Returns the path of the timestamp for register `name` in a record with per-field last-write-wins. */
export function clockPath(record: Field, name: string): string | undefined {
  const path = record.spec.type === 'record' ? record.spec.by?.replace('*', () => name) : undefined;
  if (path === undefined || record.children.get(name)?.spec.type !== 'register') return undefined;
  return record.spec.by?.endsWith('.*') || fieldAt(record, path) !== undefined ? path : undefined;
}

export const isTimeType = ({ type }: FieldSpec): boolean => type === 'timestamp' || type === 'version';
/** True for the fields that clients update with every edit of their record. */
export const isStamp = ({ spec }: Field): boolean => isTimeType(spec) || spec.type === 'writer';
export const isList = ({ type }: FieldSpec): boolean =>
  type === 'set' || type === 'keyed-list' || type === 'ordered-list';
export const isCollection = (spec: FieldSpec): boolean => isList(spec) || spec.type === 'map';
export const isRecord = ({ type }: FieldSpec): boolean => type === 'record' || type === 'lww';
export const keyFields = ({ key = [] }: FieldSpec): readonly string[] => (typeof key === 'string' ? [key] : key);

/** The values that identify a list item: its key fields, or else the whole item. */
const keyOf = (spec: FieldSpec, item: Json): readonly OptionalJson[] =>
  spec.key === undefined ? [item] : keyFields(spec).map((name) => propertyAt(item, name));
export const itemId = (spec: FieldSpec, item: Json): string =>
  typeof spec.key === 'string' ? textOf(propertyAt(item, spec.key)) : keyOf(spec, item).map(textOf).join();

/** The ids that occur more than once in a list. */
export function repeatedIds(spec: FieldSpec, list: OptionalJson): readonly string[] {
  const ids = isArray(list) ? list.map((item) => itemId(spec, item)) : [];
  const unseen = new Set(ids);
  return ids.filter((id) => !unseen.delete(id));
}

/** Returns a list's items by identity, or an object's properties by name. Empty for a scalar. */
export function entriesOf(spec: FieldSpec, value: OptionalJson): Map<string, Json> {
  if (spec.repeats && isArray(value)) {
    const ids = value.map((item) => itemId(spec, item));
    // The second occurrence of an item gets the suffix +, the third ++, and so on.
    return new Map(
      value.map((item, i) => [ids[i] + '+'.repeat(ids.slice(0, i).filter((id) => id === ids[i]).length), item]),
    );
  }
  if (isList(spec)) return new Map(isArray(value) ? value.map((item) => [itemId(spec, item), item]) : []);
  return new Map(typeof value === 'object' && value !== null ? Object.entries(value) : []);
}

/** The inverse of `entriesOf`. */
export function fromEntries({ spec, samples }: Field, entries: Iterable<readonly [string, Json]>): Json {
  if (!isList(spec) && !isArray(samples[0])) return Object.fromEntries(entries);
  const items = [...entries].map(([, item]) => item);
  return spec.sorted ? items.sort((a, b) => compareFieldValues(spec, keyOf(spec, a)[0], keyOf(spec, b)[0])) : items;
}

export const entryField = (field: Field, id: string): Field | undefined => field.item ?? field.children.get(id);
export const entryPath = ({ spec }: Field, path: string, id: string): string =>
  isList(spec) ? itemPath(path, id) : childPath(path, id);

/** For each entry that any of the values has, returns its field and its part of every value. */
export function entryParts(
  field: Field,
  values: readonly OptionalJson[],
): readonly (readonly [Field, OptionalJson[]])[] {
  if (field.item === undefined && field.children.size === 0) return [];
  const entries = values.map((value) => entriesOf(field.spec, value));
  return [...new Set(entries.flatMap((one) => [...one.keys()]))].flatMap((id) => {
    const child = entryField(field, id);
    return child === undefined ? [] : [[child, entries.map((one) => one.get(id))]];
  });
}

export const allFields = (field: Field): readonly Field[] => [
  field,
  ...(field.item === undefined ? [...field.children.values()] : [field.item]).flatMap(allFields),
];

/** Returns the field with `map` applied to the fields directly inside it. */
export const mapInnerFields = (field: Field, map: (inner: Field) => Field): Field => ({
  ...field,
  children: new Map([...field.children].map(([name, child]) => [name, map(child)])),
  item: field.item && map(field.item),
});

/** Compares numbers, timestamps, strings or booleans. If the spec lists `values`, their position sets the order. */
export function compareFieldValues({ type, values }: FieldSpec, a: OptionalJson, b: OptionalJson): number {
  const sortKey = (value: OptionalJson): readonly (number | string)[] => {
    if (values !== undefined && type !== 'set') return [values.map(textOf).indexOf(textOf(value))];
    return clockParts(value) ?? [typeof value === 'string' ? value : Number(value ?? -Infinity)];
  };
  const other = sortKey(b);
  const orders = sortKey(a).map((part, i) => Number(part > (other[i] ?? part)) - Number(part < (other[i] ?? part)));
  return orders.find((order) => order !== 0) ?? 0;
}

/** Returns the value with its collections emptied and its counters at zero. */
export function emptyValueOf(field: Field | undefined, value: Json): Json {
  if (field === undefined || value === null) return value;
  const { spec, children } = field;
  if (spec.type === 'counter') return 0;
  if (isCollection(spec) || spec.type === 'per-client-counter') return fromEntries(field, []);
  if (spec.type !== 'record') return value;
  return fromEntries(
    field,
    [...entriesOf(spec, value)].map(([name, part]) => [
      name,
      spec.by === `${name}.*` ? part : emptyValueOf(children.get(name), part),
    ]),
  );
}
