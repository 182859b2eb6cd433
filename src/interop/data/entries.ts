// Converts rows to key-value entries. A single non-key column becomes the value; several become an object. Invalid
// entries are skipped with a reason, and the last row wins for a duplicate key.
import { thrownMessage } from '../../base/lab-error';
import type { PlainValue } from '../../lab/api/lab-api';
import { checkKey, valueFrom } from '../../protocol/value';
import {
  type DataFile,
  type Entry,
  MAX_ENTRIES,
  type ParsedData,
  rejectTooManyEntries,
  type SkippedEntry,
} from './data-file';

export interface Row {
  readonly location: string;
  /** Empty if the row has no key. */
  readonly key: string;
  /** Column names and values; undefined for an empty cell. */
  readonly fields: readonly (readonly [name: string, value: PlainValue | undefined])[];
}

interface ValidatedEntries {
  readonly entries: readonly Entry[];
  readonly skipped: readonly SkippedEntry[];
}

export const rowsToEntries = (rows: readonly Row[]): ValidatedEntries =>
  validateEntries(rows.map(({ location, key, fields }) => ({ location, key, values: [rowValue(fields)] })));

function rowValue(fields: Row['fields']): PlainValue {
  const [first] = fields;
  if (fields.length === 1) return first?.[1] === undefined ? '' : first[1];
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined)) as PlainValue;
}

/** Builds a DataFile for a format with fixed keys and values, and so no import options. Throws LabError `bad-data`. */
export function fixedLayoutFile(
  format: string,
  keySource: string,
  { entries, skipped = [], notes = [] }: Pick<ParsedData, 'entries'> & Partial<Pick<ParsedData, 'skipped' | 'notes'>>,
): DataFile {
  if (entries.length > MAX_ENTRIES) return rejectTooManyEntries('keys');
  const valid = validateEntries(entries);
  const parsed = { columns: [], keySource, notes, entries: valid.entries, skipped: [...skipped, ...valid.skipped] };
  return { format, read: () => parsed };
}

/** Skips entries that the store would reject. If several entries have the same key, the last one wins. */
export function validateEntries(candidates: readonly Entry[]): ValidatedEntries {
  const entries = new Map<string, Entry>();
  const skipped: SkippedEntry[] = [];
  for (const entry of candidates) {
    const { location, key, values } = entry;
    const reason = key === '' ? 'it has no key' : validationError(key, values);
    if (reason !== undefined) {
      skipped.push({ location, reason });
      continue;
    }
    const earlier = entries.get(key);
    if (earlier !== undefined)
      skipped.push({ location: earlier.location, reason: `${location} has the same key and replaces it` });
    entries.delete(key);
    entries.set(key, entry);
  }
  return { entries: [...entries.values()], skipped };
}

function validationError(key: string, values: readonly PlainValue[]): string | undefined {
  try {
    checkKey(key);
    for (const value of values) valueFrom(value);
    return undefined;
  } catch (thrown) {
    return thrownMessage(thrown).replace(/\.$/, '');
  }
}
