// Reads and prints tagged JSON (see src/simulator/sandbox/value-codec.ts), which holds Date, Map, Set, undefined, NaN and BigInt.

import { dateMs, isDateTime } from '#base/text/date-text.ts';
import { stringifyData } from '#base/text/json-number.ts';
import { encodeValue } from '#simulator/sandbox/value-codec.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Conflict, isArray, isObject, textOf } from './field';
import { mapConflict } from './json-strings';
import { hasLines } from './text-edits';

type Tagged =
  | { readonly $js: 'Date' | 'Number' | 'BigInt'; readonly value: string }
  | { readonly $js: 'undefined'; readonly value: null }
  | { readonly $js: 'Set'; readonly value: readonly Json[] }
  | { readonly $js: 'Map'; readonly value: readonly (readonly [Json, Json])[] };

export const UNDEFINED = encodeValue(undefined);

export function asTagged(part: unknown): Tagged | undefined {
  if (!isObject(part) || part.$js === undefined) return undefined;

  const { $js, value } = part;
  const isValid =
    $js === 'undefined' ||
    ($js === 'Date' && typeof value === 'string') ||
    ($js === 'Number' && ['NaN', 'Infinity', '-Infinity'].some((name) => name === value)) ||
    ($js === 'BigInt' && typeof value === 'string' && /^-?\d+$/.test(value)) ||
    ($js === 'Set' && isArray(value)) ||
    ($js === 'Map' && isArray(value) && value.every((entry) => isArray(entry) && entry.length === 2));
  return isValid ? (part as Tagged) : undefined;
}

export const tagOf = (value: unknown) => asTagged(value)?.$js;
export const hasTags = (value: unknown): boolean => JSON.stringify([value]).includes('"$js"');
export const untagUndefined = (value: OptionalJson): OptionalJson => (tagOf(value) === 'undefined' ? undefined : value);
export const keyName = (key: Json): string => (typeof key === 'string' ? key : textOf(key));

// biome-ignore lint/style/noRestrictedGlobals: converts a given time and does not read the clock
export const taggedDate = (text: string): Json => encodeValue(new Date(dateMs(text)));

/** Returns a Set's items as an array, a Map's entries as an object, and any other value as it is. */
export function contentOf<T extends OptionalJson>(value: T): T | Json {
  const tagged = asTagged(value);
  if (tagged?.$js === 'Map') return Object.fromEntries(tagged.value.map(([key, part]) => [keyName(key), part]));
  return tagged?.$js === 'Set' ? tagged.value : value;
}

export function mapKeysOf(value: OptionalJson): readonly Json[] {
  const tagged = asTagged(value);
  return tagged?.$js === 'Map' ? tagged.value.map(([key]) => key) : [];
}

/** The inverse of `contentOf` for a Map. Each key gets the type that it has in one of the `samples`. */
export function taggedMap(entries: readonly (readonly [string, Json])[], samples: readonly OptionalJson[]): Json {
  const keyOf = (name: string) => samples.flatMap(mapKeysOf).find((key) => keyName(key) === name) ?? name;
  return { $js: 'Map', value: entries.map(([name, part]) => [keyOf(name), part]) };
}

/** Maps an array's items or an object's properties. As in JSON, an undefined property is dropped. */
export function mapParts(value: Json, map: (part: Json, name: string) => OptionalJson): Json {
  if (isArray(value)) return value.map((item, i) => map(item, String(i)) ?? null);
  if (!isObject(value)) return value;

  const fields = Object.entries(value).map(([name, part]) => [name, map(part, name)]);
  return Object.fromEntries(fields.filter(([, part]) => part !== undefined));
}

/** Returns the closest plain JSON. `dateTexts` maps an ISO time to the text that the user wrote for it. */
export function toPlain(value: OptionalJson, dateTexts?: ReadonlyMap<Json, string>): OptionalJson {
  const tagged = asTagged(value);
  if (value === undefined || tagged?.$js === 'undefined') return undefined;
  if (typeof tagged?.value === 'string') return dateTexts?.get(tagged.value) ?? tagged.value;
  return mapParts(contentOf(value), (part) => toPlain(part, dateTexts));
}

export const plainConflict = <T extends Conflict>(conflict: T): T => mapConflict(conflict, (value) => toPlain(value));

/** Turns every string that holds a time into a Date, and records its text in `dateTexts`. */
export function tagDates(value: OptionalJson, dateTexts?: Map<Json, string>): OptionalJson {
  if (value === undefined || tagOf(value) === 'Date') return value;
  if (!isDateTime(value)) return mapParts(value, (part) => tagDates(part, dateTexts));

  const date = taggedDate(value);
  dateTexts?.set(toPlain(date) ?? '', value);
  return date;
}

/** Prints a value as a JavaScript literal. For plain JSON, that is its JSON text. */
export function literalText(value: OptionalJson): string {
  const tagged = asTagged(value);
  if (value === undefined || tagged?.$js === 'undefined') return 'undefined';
  if (tagged?.$js === 'Number') return tagged.value;
  if (tagged?.$js === 'BigInt') return `${tagged.value}n`;
  if (tagged !== undefined) return `new ${tagged.$js}(${literalText(tagged.value)})`;
  if (isArray(value)) return `[${value.map(literalText).join()}]`;
  if (!isObject(value)) return stringifyData(value);

  const fields = Object.entries(value).map(([name, part]) => `${JSON.stringify(name)}:${literalText(part)}`);
  return `{${fields.join()}}`;
}

const MAX_LINE_LENGTH = 40;

/** Like `literalText`, but breaks texts, long arrays and objects into lines, for editing. */
export function indentedLiteral(value: OptionalJson, margin = '\n'): string {
  const text = literalText(value);
  const unescaped = (found: string) => ({ '\\n': '\n', '\\"': '"', '`': '\\`', '${': '\\${' })[found] ?? found;
  if (hasLines(value)) return `\`${text.slice(1, -1).replace(/\\.|`|\$\{/g, unescaped)}\``;
  if (text.length <= MAX_LINE_LENGTH || typeof value !== 'object' || tagOf(value) !== undefined) return text;

  const labelOf = (name: string) => (isArray(value) ? '' : `${JSON.stringify(name)}: `);
  const lines = Object.entries(value ?? {}).map(
    ([name, part]) => `${margin} ${labelOf(name)}${indentedLiteral(part, `${margin} `)}`,
  );
  return `${text[0]}${lines.join()}${margin}${text.at(-1)}`;
}
