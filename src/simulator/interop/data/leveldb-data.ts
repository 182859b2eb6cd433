// Imports the live keys and values of any LevelDB directory. A Ringside node's disk is recognised, and its key prefixes
// and vector clocks are decoded.
import { hexOf, tryTextOf } from '#base/bytes.ts';
import { IDENTITY_KEY } from '#store/protocol/records.ts';
import { settingsFrom } from '#store/protocol/settings.ts';
import type { ExportedFile } from '#store/storage/import-export/export-files.ts';
import type { KeyValue } from '#store/storage/iterators/engine-iterator.ts';
import { findLevelDbDirectory } from '../../cluster/conductor/disk-images/leveldb-files';
import { unzipFiles } from '../../cluster/conductor/disk-images/zip-files';
import { type DataFile, type Entry, MAX_DATA_MIB, MAX_ENTRIES, rejectData, rejectTooManyEntries } from './data-file';
import { fixedLayoutFile } from './entries';
import { tryParseJsonValue } from './json-documents';
import { readLiveRecords, storedKeysInRecords } from './stored-keys';

/** Throws LabError `bad-data`. */
export const readZippedLevelDb = (zip: Uint8Array): DataFile => {
  const files = unzipFiles(zip, MAX_DATA_MIB, rejectData);
  const names = files.map(([path]) => path);
  if (
    names.includes('[Content_Types].xml') ||
    names.includes('mimetype') ||
    names.some((name) => name.endsWith('.iwa'))
  )
    return rejectData('it is a spreadsheet or office document: export it as CSV');
  return readLevelDbFiles(files);
};

/** Reads a directory given as (path, bytes) pairs. Throws LabError `bad-data`. */
export function readLevelDbFiles(files: readonly ExportedFile[]): DataFile {
  const records = readLiveRecords(findLevelDbDirectory(files, rejectData));
  if (records.length > MAX_ENTRIES) return rejectTooManyEntries('keys');
  const isNode = records.some(([key]) => hexOf(key) === NODE);
  const notes: string[] = [];
  const entries = isNode
    ? storedKeysInRecords(records, settingsFrom({})).map(({ key, values }, i) => ({
        location: `key ${i + 1}`,
        key,
        values,
      }))
    : decodePlainRecords(records, notes);
  if (entries.length === 0) return rejectData('it is empty');
  return fixedLayoutFile(isNode ? 'Ringside node disk' : 'LevelDB', 'the stored keys', { entries, notes });
}

const NODE = hexOf(new TextEncoder().encode(IDENTITY_KEY));

/** Parses all values as JSON if every one is valid JSON; otherwise parses only arrays and objects. */
function decodePlainRecords(records: readonly KeyValue[], notes: string[]): readonly Entry[] {
  const texts = records.map(([, value]) => printableText(value));
  const all = texts.map((text) =>
    text === undefined ? undefined : tryParseJsonValue(text.replace(/^\ufeff/, ''), notes),
  );
  const isAllJson = all.every((json) => json !== undefined);
  return records.map(([key, bytes], i) => {
    const text = texts[i];
    const json = all[i];
    const isJson = json !== undefined && (isAllJson || /^\s*[[{]/.test(text ?? ''));
    return {
      location: `key ${i + 1}`,
      key: printableText(key) ?? `0x${hexOf(key)}`,
      values: [isJson ? json : (text ?? bytes)],
    };
  });
}

/** Decodes UTF-8 text. Returns undefined for invalid UTF-8 or control characters other than whitespace. */
function printableText(bytes: Uint8Array): string | undefined {
  const text = tryTextOf(bytes);
  return /(?![\s\x7f-\x9f])\p{Cc}/u.test(text ?? '') ? undefined : text;
}
