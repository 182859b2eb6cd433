// Parses EDN, Clojure's data notation, and prints values canonically so that they can be compared as strings.
import { parseEDNString } from 'edn-data';
import { isLongInteger } from '#base/text/json-number.ts';
import { MAX_DEPTH } from '#base/text/json-text.ts';
import { rejectData } from '../data/data-file';

/** Matches a string, a comment, a long integer (group 1), infinity or NaN (2), or a carriage return or no-break space (3). */
const TOKEN =
  /"[^"\\]*(?:\\.[^"\\]*)*"|;.*|(?<=^|[\s,[({])(?:([-+]?\d{16,})|(##-?Inf|##NaN))(?=$|[\s,;\])}])|([\r\u00a0])/g;

/**
 * Returns the top-level values, or undefined if brackets or quotes are unbalanced. Maps become Maps, sets become Sets,
 * nil becomes null, and keywords, symbols, instants and `##Inf` become strings.
 */
export function parseEdn(text: string): readonly unknown[] | undefined {
  const exact = text.replace(TOKEN, (found, long, symbolic, space) => {
    // The N suffix makes the parser return a BigInt. Otherwise two 64-bit integers could round to the same double.
    if (long !== undefined) return `${long}N`;
    // The parser would take it for a tag, and consume the next value.
    if (symbolic !== undefined) return `"${symbolic}"`;
    // The parser ends a comment only at a line feed, and takes a no-break space for a part of a name.
    return space === undefined ? found : '\n';
  });
  try {
    // The parser stops silently at a stray closing bracket. Append `:end` to detect whether it read everything.
    const values: unknown = parseEDNString(`[${exact}\n:end]`, {
      mapAs: 'map',
      listAs: 'array',
      setAs: 'set',
      keywordAs: 'string',
      charAs: 'string',
      symbolAs: 'string',
      tagHandlers: { inst: String },
    });
    return Array.isArray(values) && values.pop() === 'end' ? values : undefined;
  } catch {
    return undefined;
  }
}

/** Removes a record tag such as `#jepsen.history.Op`. */
export const withoutTag = (value: unknown): unknown =>
  typeof value === 'object' && value !== null && 'tag' in value && 'val' in value ? value.val : value;

/** Prints a parsed EDN or JSON value as canonical EDN, with map entries and set elements sorted. Throws LabError `bad-data`. */
export const ednText = (value: unknown): string => nestedText(value, 1);

function nestedText(value: unknown, depth: number): string {
  if (value === null || value === undefined) return 'nil';
  // A history in JSON has its long integers as text, and `--initial` must match them.
  if (typeof value === 'string') return isLongInteger(value) ? value : JSON.stringify(value);
  if (typeof value !== 'object') return String(value);
  if (depth > MAX_DEPTH) return rejectData(`brackets are nested more than ${MAX_DEPTH} deep`);

  const innerText = (inner: unknown): string => nestedText(inner, depth + 1);
  if (value instanceof Set) return `#{${[...value].map(innerText).sort().join(' ')}}`;
  if (Array.isArray(value)) return `[${value.map(innerText).join(' ')}]`;
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  return `{${entries
    .map((entry) => entry.map(innerText).join(' '))
    .sort()
    .join(', ')}}`;
}
