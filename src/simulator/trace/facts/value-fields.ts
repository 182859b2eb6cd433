// The fields of a JSON object, and those that a write changed.
import type { ValueSummary } from '../events/event';

/** Each field's JSON text, in the order in which it was written. A nested field is named by its path: `address.city`. */
export type Fields = ReadonlyMap<string, string>;

/** Deeper objects count as one field. */
const MAX_DEPTH = 4;

const parsed = new WeakMap<ValueSummary, Fields | undefined>();

/** Returns undefined unless the preview is a complete JSON object with at least one field. */
export function fieldsOf(value: ValueSummary | undefined): Fields | undefined {
  if (value?.type !== 'json' || !value.preview.startsWith('{"') || !value.preview.endsWith('}')) return undefined;

  if (!parsed.has(value)) parsed.set(value, fieldsOfObject(JSON.parse(value.preview)));
  return parsed.get(value);
}

export const fieldsOfObject = (object: object): Fields => new Map(flatten(object, []));

function flatten(json: unknown, path: readonly string[]): readonly (readonly [string, string])[] {
  const isObject = typeof json === 'object' && json !== null && !Array.isArray(json);
  const entries = isObject && path.length < MAX_DEPTH ? Object.entries(json) : [];
  if (entries.length === 0) return [[path.join('.'), JSON.stringify(json)]];

  return entries.flatMap(([name, field]) => flatten(field, [...path, name]));
}

/** Whether a write set or removed the field. A merge changes only what it takes from none of its parents. */
export const isFieldChanged = (name: string, fields: Fields, parents: readonly Fields[]): boolean =>
  parents.length > 0 && parents.every((parent) => parent.get(name) !== fields.get(name));
