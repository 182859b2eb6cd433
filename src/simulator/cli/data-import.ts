// Imports data files for the `lab` subcommand. Files are validated before the cluster starts, and a client writes their
// entries before the script's first step.
import { readdir, stat } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import {
  checkFileSize,
  type DataFile,
  describeLayout,
  type ImportOptions,
  type NumberFormat,
  type ParsedData,
} from '../interop/data/data-file';
import { putEntries } from '../interop/data/put-entries';
import { type DetectedFile, detectFile } from '../interop/files/detect-file';
import type { FileType } from '../interop/files/file-type';
import { INPUT_FORMATS, type InputFormat } from '../interop/files/input-formats';
import type { Lab } from '../lab/api/lab-api';
import { MAX_INPUT_MIB, readBytes } from './files';

export interface DataOptions {
  readonly encoding?: string | undefined;
  readonly format?: string | undefined;
  /** The name of the CSV column that contains the keys. */
  readonly keyColumn?: string | undefined;
  readonly header?: string | undefined;
  readonly numbers?: string | undefined;
}

export interface Data extends ParsedData {
  readonly name: string;
  readonly format: string;
}

const CLIENT = 'import';
const MAX_REPORTED = 20;
const NUMBERS: readonly NumberFormat[] = ['point', 'comma', 'digits', 'text'];

/** Reads a file or directory and detects its type. Throws a LabError that names the path. */
export async function readInputFile(
  path: string,
  types: readonly FileType[],
  { encoding, format: formatName }: DataOptions,
  expectsScript = true,
): Promise<DetectedFile> {
  const formats = Object.keys(INPUT_FORMATS) as InputFormat[];
  const format = formats.find((name) => name === formatName?.toLowerCase());
  if (formatName !== undefined && format === undefined)
    throw new LabError('usage', `--format must be one of ${joinWithAnd(formats)}.`);
  const found = await stat(path).catch(() => undefined);
  // Only Ringside's own files may exceed the limit for data, so that is the limit to name.
  if (found && found.size > MAX_INPUT_MIB * 1024 * 1024) await withPathInErrors(path, () => checkFileSize(found.size));

  const content = found?.isDirectory() ? await readFolder(path) : await readBytes(path);
  const file = await withPathInErrors(path, () =>
    detectFile(basename(path), content, { types, encoding, format, option: '--encoding', expectsScript }),
  );
  const type = types.find(({ name }) => file.is === 'added' && name === file.type);
  if (type?.labAdvice !== undefined) throw new LabError('bad-data', `${path} is a ${type.name}. ${type.labAdvice}`);
  return file;
}

/** Reads the top-level files only, because LevelDB does not use subdirectories. */
async function readFolder(path: string): Promise<[name: string, bytes: Uint8Array][]> {
  const files = (await readdir(path, { withFileTypes: true })).filter((entry) => entry.isFile());
  return Promise.all(files.map(async ({ name }) => [name, await readBytes(join(path, name))]));
}

export async function readDataFile(path: string, types: readonly FileType[], options: DataOptions): Promise<Data> {
  const file = await readInputFile(path, types, options, false);
  if (file.is === 'data') return parseDataFile(path, file.data, options);
  throw new LabError(
    'bad-data',
    `${path} is a ${file.is === 'added' ? file.type : file.is}, but --data needs a file of keys and values. If it is one, name its format with --format.`,
  );
}

export const parseDataFile = (path: string, file: DataFile, options: DataOptions): Promise<Data> =>
  withPathInErrors(path, () => ({
    name: basename(path),
    format: file.format,
    ...file.read(importOptions(file, options)),
  }));

function importOptions(file: DataFile, { keyColumn: key, header, numbers }: DataOptions): ImportOptions {
  if (header !== undefined && !/^\d{1,6}$/.test(header))
    throw new LabError('usage', '--header takes the number of the header row, or 0 for none');
  const chosen = NUMBERS.find((one) => one === numbers);
  if (numbers !== undefined && chosen === undefined)
    throw new LabError('usage', `--numbers must be one of ${joinWithAnd(NUMBERS)}`);
  const choice = { header: header === undefined ? undefined : Number(header), numbers: chosen };
  if (key === undefined) return choice;
  const { columns } = file.read(choice);
  const matchesKeyColumn = (name: string): boolean => name.toLowerCase() === key.trim().toLowerCase();
  const index = columns.includes(key) ? columns.indexOf(key) : columns.findIndex(matchesKeyColumn);
  if (index !== -1) return { ...choice, key: index };
  throw new LabError(
    'bad-data',
    `it has no column “${key}”${didYouMean(key, columns)}: there are ${joinWithAnd(columns) || 'none'}`,
  );
}

/** Rethrows any error as LabError `bad-data` that names the path. */
export async function withPathInErrors<T>(path: string, read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (thrown) {
    throw new LabError('bad-data', `${path} cannot be read: ${thrownMessage(thrown).replace(/\.$/, '')}.`, {
      cause: thrown,
    });
  }
}

/**
 * Writes all entries to the cluster and returns a summary. Throws LabError `bad-data` if all of a file's entries fail.
 */
export async function importDataIntoLab(lab: Lab, files: readonly Data[]): Promise<readonly string[]> {
  const lines: string[] = [];
  for (const file of files) {
    const { stored, rejected } = await putEntries(lab, CLIENT, file.entries);
    const missing = [...file.skipped, ...rejected];
    const details = [
      ...missing.slice(0, MAX_REPORTED).map(({ location, reason }) => `  ${location}: ${reason}`),
      ...(missing.length > MAX_REPORTED ? [`  and ${missing.length - MAX_REPORTED} more`] : []),
      describeLayout(file.format, file),
      ...file.notes,
    ];
    if (stored === 0 && missing.length > 0)
      throw new LabError(
        'bad-data',
        [
          `Nothing was imported from ${file.name}:`,
          ...details,
          'If the file was misread, set --format, --header or --key-column.',
        ].join('\n'),
      );
    lines.push(
      `${file.name}: ${stored} ${stored === 1 ? 'key' : 'keys'} put${missing.length === 0 ? '' : `, ${missing.length} skipped`}`,
      ...details,
    );
  }
  return lines;
}
