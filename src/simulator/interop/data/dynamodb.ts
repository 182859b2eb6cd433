// Imports DynamoDB JSON, in which every attribute carries its type: {"qty": {"N": "1"}}.
import { isSafeInData, longNumberNote } from '#base/text/json-number.ts';
import type { PlainValue } from '../../lab/api/lab-api';
import { type DataFile, MAX_ENTRIES, rejectTooManyEntries } from './data-file';
import { validateEntries } from './entries';
import type { JsonDocuments } from './json-documents';
import { type Fields, fieldNames, findKeyField, isObject, type Located, omitFields, toKeyText } from './records';

/** The fields that wrap items in GetItem, Scan, Query, BatchWriteItem and exports to S3. */
const ENVELOPES = ['Item', 'Items', 'PutRequest'];
/** Conventional names of the partition key and the sort key. */
const KEY_NAMES = [/^(pk|(partition|hash)_?key)$/i, /^(sk|(sort|range)_?key)$/i];

/** Returns undefined unless the JSON contains DynamoDB items. Throws LabError `bad-data`. */
export function parseDynamoDbExport({ documents }: JsonDocuments): DataFile | undefined {
  const longNumbers: string[] = [];
  const items = documents
    .flatMap(({ value }) => unwrapItems(value))
    .map((item, i) => ({ location: `item ${i + 1}`, value: decodeMap(item, longNumbers) }));
  const records = items.filter((item): item is Located<Fields> => item.value !== undefined);
  const names = fieldNames(records);
  if (names.length === 0) return undefined;
  if (items.length > MAX_ENTRIES) return rejectTooManyEntries('items');
  const invalid = items.flatMap(({ location, value }) =>
    value === undefined ? { location, reason: 'it is not a valid DynamoDB item' } : [],
  );
  const last = documents.at(-1)?.value;
  const cursor = isObject(last) && isObject(last.LastEvaluatedKey) ? Object.keys(last.LastEvaluatedKey) : [];
  const notes = longNumbers.slice(0, 1).map(longNumberNote);
  if (cursor.length > 0) notes.push('This is one page of a longer result: it has a LastEvaluatedKey.');
  const primary = guessPrimaryKey(records, names, cursor);
  const candidates = [primary, ...names.filter((name) => name !== primary.join(' + ')).map((name) => [name])];
  const columns = candidates.map((parts) => parts.join(' + '));
  return {
    format: 'DynamoDB JSON',
    read: ({ key = 0 }) => {
      const parts = candidates[key] ?? primary;
      const { entries, skipped } = validateEntries(
        records.map(({ location, value }) => {
          const texts = parts.map((name) => toKeyText(value[name]));
          return { location, key: texts.includes('') ? '' : texts.join('|'), values: [omitFields(value, parts)] };
        }),
      );
      return { columns, key, keySource: `“${columns[key]}”`, entries, skipped: [...invalid, ...skipped], notes };
    },
  };
}

/** Exports do not declare the primary key. Tries conventional names, the pagination cursor, then a unique attribute. */
function guessPrimaryKey(
  records: readonly Located<Fields>[],
  names: readonly string[],
  cursor: readonly string[],
): readonly string[] {
  const [partition, sort] = KEY_NAMES.map((pattern) => names.find((name) => pattern.test(name)));
  if (partition !== undefined && sort !== undefined) return [partition, sort];
  if (cursor.length > 0 && cursor.every((name) => names.includes(name))) return cursor;
  return [partition ?? names[findKeyField(records, names)] ?? ''];
}

function unwrapItems(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value.flatMap(unwrapItems);
  if (!isObject(value) || decodeMap(value, []) !== undefined) return [value];
  const envelope = ENVELOPES.find((name) => name in value);
  if (envelope !== undefined) return unwrapItems(value[envelope]);
  // Batch requests and responses map each table name to a list.
  const tables = Object.values(value.Responses ?? value.RequestItems ?? value);
  return tables.every(Array.isArray) ? unwrapItems(tables) : [value];
}

/**
 * Decodes typed attributes; returns undefined if any is malformed. Numbers too long for a double are kept as text and
 * appended to `longNumbers`.
 */
function decodeMap(map: unknown, longNumbers: string[]): Fields | undefined {
  if (!isObject(map)) return undefined;
  const fields = Object.entries(map).map(([name, attribute]) => [name, decodeAttribute(attribute, longNumbers)]);
  return fields.some(([, value]) => value === undefined) ? undefined : Object.fromEntries(fields);
}

function decodeAttribute(attribute: unknown, longNumbers: string[]): PlainValue | undefined {
  const [only, extra] = isObject(attribute) ? Object.entries(attribute) : [];
  if (only === undefined || extra !== undefined) return undefined;
  const [type, value] = only;
  if (type === 'M') return decodeMap(value, longNumbers) as PlainValue | undefined;
  if (type === 'NULL') return null;
  if (type === 'BOOL' && typeof value === 'boolean') return value;
  if (Array.isArray(value) && ['L', 'SS', 'NS', 'BS'].includes(type)) {
    const list = value.map((element) =>
      decodeAttribute(type === 'L' ? element : { [type.charAt(0)]: element }, longNumbers),
    );
    return list.includes(undefined) ? undefined : (list as PlainValue);
  }
  if (typeof value !== 'string') return undefined;
  if (type === 'S' || type === 'B') return value;
  if (type !== 'N' || Number.isNaN(Number(value))) return undefined;
  if (isSafeInData(value)) return Number(value);
  longNumbers.push(value);
  return value;
}
