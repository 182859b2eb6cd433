// Imports a list of JSON objects as a table, with a column for each field.
import type { PlainValue } from '../../lab/api/lab-api';
import { type ImportOptions, type ParsedData, rejectData } from './data-file';
import { type Row, rowsToEntries } from './entries';
import { findKeyColumn } from './key-column';

export type Fields = Readonly<Record<string, PlainValue>>;

export interface Located<Value = unknown> {
  readonly location: string;
  readonly value: Value;
}

export const isObject = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const fieldNames = (records: readonly Located<Fields>[]): readonly string[] => [
  ...new Set(records.flatMap(({ value }) => Object.keys(value))),
];

/** Returns the index in `names` of the field that is most likely the key. */
export const findKeyField = (records: readonly Located<Fields>[], names: readonly string[]): number =>
  findKeyColumn(names.map((name) => ({ name, cells: records.map(({ value }) => toKeyText(fieldOf(value, name))) })));

/** Converts JSON objects to entries. Throws LabError `bad-data`. */
export function readRecords(records: readonly Located<Fields>[], options: ImportOptions): ParsedData {
  const columns = fieldNames(records);
  if (columns.length < 2) return rejectData('its objects have only one field, but an import needs a key and a value');
  const key = options.key ?? findKeyField(records, columns);
  const keyName = columns[key] ?? '';
  const rows = records.map(
    ({ location, value }): Row => ({
      location,
      key: toKeyText(fieldOf(value, keyName)),
      fields: columns.flatMap((name, i) => (i === key ? [] : [[name, fieldOf(value, name)] as const])),
    }),
  );
  return { columns, key, keySource: `“${keyName}”`, ...rowsToEntries(rows), notes: [] };
}

const fieldOf = (value: Fields, name: string): PlainValue | undefined =>
  Object.hasOwn(value, name) ? value[name] : undefined;

export const omitFields = (value: Fields, names: readonly string[]): PlainValue =>
  Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name))) as PlainValue;

/** Converts a string, number or boolean to a key; returns an empty string for anything else. */
export function toKeyText(value: PlainValue | undefined): string {
  if (typeof value === 'string') return value;
  return typeof value === 'number' || typeof value === 'boolean' ? String(value) : '';
}
