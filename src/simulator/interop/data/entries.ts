// Converts rows to key-value entries. A single non-key column becomes the value; several become an object. Invalid
// entries are skipped with a reason, and the last row wins for a duplicate key.
import { thrownMessage } from '#base/lab-error.ts';
import { checkKey, valueFrom } from '#store/protocol/value.ts';
import type { PlainValue } from '../../lab/api/lab-api';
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
  /** Column names and values; undefined for a field that the row lacks. */
  readonly fields: readonly (readonly [name: string, value: PlainValue | undefined])[];
}

interface ValidatedEntries {
  readonly entries: readonly Entry[];
  readonly skipped: readonly SkippedEntry[];
}

export function rowsToEntries(rows: readonly Row[]): ValidatedEntries {
  const candidates: Entry[] = [];
  const withoutValue: SkippedEntry[] = [];
  for (const { location, key, fields } of rows) {
    const value = rowValue(fields);
    if (value !== undefined) candidates.push({ location, key, values: [value] });
    else withoutValue.push({ location, reason: `it has no “${fields[0]?.[0]}”` });
  }

  const { entries, skipped } = validateEntries(candidates);
  return { entries, skipped: [...withoutValue, ...skipped] };
}

/** Returns undefined if the value is a single field, which this row lacks. */
function rowValue(fields: Row['fields']): PlainValue | undefined {
  if (fields.length === 1) return fields[0]?.[1];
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
