// Imports generic JSON and JSON Lines. An array of objects is read as a table and an object as a key-value map.
import type { PlainValue } from '../../lab/api/lab-api';
import { type DataFile, MAX_ENTRIES, rejectData, rejectTooManyEntries } from './data-file';
import { fixedLayoutFile } from './entries';
import { parseJsonDocuments } from './json-documents';
import { isObject, type Located, readRecords } from './records';

/** Throws LabError `bad-data`. */
export function jsonToDataFile(text: string, expectsLines = false): DataFile {
  rejectLongCollection(text);

  const { isLines, documents, notes } = parseJsonDocuments(text, expectsLines);
  if (isLines) return listToDataFile('JSON Lines', documents, notes);
  const root = documents[0]?.value;
  const items = findItemArray(root)?.map((value, i) => ({ location: `item ${i + 1}`, value }));
  if (items !== undefined) return listToDataFile('JSON', items, [...notes, ...envelopeNotes(root)]);
  if (!isObject(root)) return rejectData('it contains a single value, but an import needs an object or an array');
  const entries = Object.entries(root).map(([key, value], i) => ({
    location: `key ${i + 1}`,
    key,
    values: [value] as const,
  }));
  if (entries.length === 0) return rejectData('it is empty');
  return fixedLayoutFile('JSON', 'property names', { entries, notes });
}

/** Counts the members of the outermost array or object, so that millions of them are never parsed. */
function rejectLongCollection(text: string): void {
  const opening = /^\s*([[{])/.exec(text)?.[1];
  if (opening === undefined) return;

  let depth = 0;
  let members = 1;
  for (const [token] of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g)) {
    if (token === '[' || token === '{') depth++;
    else if (token === ']' || token === '}') depth--;
    else if (token === ',' && depth === 1) members++;

    if (depth === 0) return;
    if (members > MAX_ENTRIES) rejectTooManyEntries(opening === '[' ? 'items' : 'keys');
  }
}

/** The fields with which a web API describes one page of a list. */
const PAGING_FIELD =
  /^(total_?(count|items|pages|results|rows)?|count|(per_?)?page|page_?size|limit|offset|skip|next|previous|has_?more)$/i;

/**
 * Returns the value if it is an array. Also unwraps a page of objects, as in {"users": […], "total": 2}. An object with
 * any other field is data itself.
 */
function findItemArray(value: unknown): readonly unknown[] | undefined {
  if (Array.isArray(value)) return value;
  if (!isObject(value)) return undefined;

  const inner = Object.entries(value)
    .filter(([name, field]) => !PAGING_FIELD.test(name) || (typeof field === 'object' && field !== null))
    .map(([, field]) => field);
  const [list] = inner;
  return inner.length === 1 && Array.isArray(list) && list.length > 0 && list.every(isObject) ? list : undefined;
}

/** Names the paging fields beside the array that `findItemArray` has unwrapped. */
function envelopeNotes(root: unknown): readonly string[] {
  const fields = isObject(root) ? Object.entries(root) : [];
  const ignored = fields.flatMap(([name, value]) => (Array.isArray(value) ? [] : `“${name}”`));
  return ignored.length === 0 ? [] : [`The fields beside the list are ignored: ${ignored.join(', ')}.`];
}

function listToDataFile(format: string, items: readonly Located[], notes: readonly string[]): DataFile {
  if (items.length === 0) return rejectData('it is empty');
  if (items.length > MAX_ENTRIES) return rejectTooManyEntries('items');
  if (items.every(isPair)) {
    const entries = items.map(({ location, value: [key, value] }) => ({ location, key, values: [value] as const }));
    return fixedLayoutFile(format, 'the first element of each pair', { entries, notes });
  }
  const records = items.flatMap(({ location, value }) => (isObject(value) ? { location, value } : []));
  const others = items.flatMap(({ location, value }) =>
    isObject(value) ? [] : { location, reason: 'it is not an object' },
  );
  if (records.length === 0) return rejectData('its items are neither objects nor [key, value] pairs');
  return {
    format,
    read: (options) => {
      const parsed = readRecords(records, options);
      return { ...parsed, skipped: [...others, ...parsed.skipped], notes };
    },
  };
}

const isPair = (item: Located): item is Located<readonly [string, PlainValue]> =>
  Array.isArray(item.value) && item.value.length === 2 && typeof item.value[0] === 'string';
