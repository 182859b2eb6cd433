// Recognises arrays and objects that are stored as JSON text, so that the checker edits their content, not their text.

import { keepsDigits, quoteLongNumbers } from '#base/text/json-number.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import type { Json } from '#store/protocol/value.ts';
import type { OptionalJson } from '#store/protocol/versions/three-way.ts';
import { type Conflict, isArray, isObject, ROOT, textOf } from './field';
import type { ModelSpec } from './model-spec';

/** Replaces values, but nothing inside a replaced one. An array's items have its name followed by `[]`. */
function mapByName(value: OptionalJson, replace: (part: Json, name: string) => Json): OptionalJson {
  const visit = (part: Json, name: string): Json => {
    const replaced = replace(part, name);
    if (replaced !== part) return replaced;
    if (isArray(part)) return part.map((item) => visit(item, `${name}[]`));
    return isObject(part) ? Object.fromEntries(Object.entries(part).map(([key, one]) => [key, visit(one, key)])) : part;
  };
  return value === undefined ? undefined : visit(value, ROOT);
}

/** JSON text stays text if parsing would change a number in it, because that could hide an edit of that number. */
function parseContainer(text: Json): Json {
  if (typeof text !== 'string' || !/^\s*[[{]/.test(text)) return text;

  const isExact = quoteLongNumbers(text, [], keepsDigits) === text;
  return (isExact && (tryParseJson(text) as OptionalJson)) || text;
}

const indentOf = (text: string): string => /\n([ \t]+)/.exec(text)?.[1] ?? '';

function printLike(value: OptionalJson, examples: readonly OptionalJson[], names: readonly string[]): OptionalJson {
  const texts = new Map(names.map((name): [string, string[]] => [name, []]));
  for (const example of examples)
    mapByName(example, (part, name) => {
      if (parseContainer(part) !== part) texts.get(name)?.push(String(part));
      return part;
    });

  return mapByName(value, (part, name) => {
    const [first, ...others] = texts.get(name) ?? [];
    if (first === undefined || part === null || typeof part !== 'object') return part;
    if (textOf(parseContainer(first)) === textOf(part)) return first;

    // An empty list or object shows no indentation.
    const filled = [first, ...others].find((text) => /[^\s[\]{}]/.test(text)) ?? first;
    const lines = JSON.stringify(part, undefined, indentOf(filled)).split('\n');
    return lines.join(filled.trim().includes('\r\n') ? '\r\n' : '\n') + first.slice(first.trimEnd().length);
  });
}

export interface JsonStrings {
  /** The fields' names, as `mapByName` gives them. */
  readonly names: readonly string[];
  parse(value: OptionalJson): OptionalJson;
  print(value: OptionalJson): OptionalJson;
  /** Like `print`, but with the indentation and line endings that the first of the examples has in each field. */
  printLike(value: OptionalJson, examples: readonly OptionalJson[]): OptionalJson;
}

/** A module may parse JSON text in a helper, but a function in the sandbox has all of its sources here. */
export const mentionsJsonParse = (...sources: readonly (string | undefined)[]): boolean =>
  sources.some((text) => text?.includes('JSON.parse'));

/** Finds the fields that always hold JSON text. The user's own edits, invariant or `text` type keep it as text. */
export function findJsonStrings({ base, siblings }: Conflict, model: ModelSpec): JsonStrings | undefined {
  const { fields = {}, edits, invariant } = model;
  const indents = new Map<string, string>();
  const plain = new Set(
    Object.entries(fields).flatMap(([path, spec]) =>
      (typeof spec === 'string' ? spec : spec.type) === 'text' ? path.split('.').slice(-1) : [],
    ),
  );
  for (const value of edits || invariant ? [] : [base, ...siblings])
    mapByName(value, (part, name) => {
      if (parseContainer(part) !== part) indents.set(name, indents.get(name) || indentOf(String(part)));
      else if (part !== null) plain.add(name);
      return part;
    });
  for (const name of plain) indents.delete(name);
  if (indents.size === 0) return undefined;
  return {
    names: [...indents.keys()],
    printLike: (value, examples) => printLike(value, examples, [...indents.keys()]),
    parse: (value) => mapByName(value, (part, name) => (indents.has(name) ? parseContainer(part) : part)),
    print: (value) =>
      mapByName(value, (part, name) =>
        indents.has(name) && part && typeof part === 'object'
          ? JSON.stringify(part, undefined, indents.get(name))
          : part,
      ),
  };
}

export const mapConflict = <T extends Conflict>(conflict: T, map = (value: OptionalJson) => value): T => ({
  ...conflict,
  base: map(conflict.base),
  siblings: conflict.siblings.map(map),
});
