// What the file worker does: it parses user files and exports stored keys, so that large files do not block the UI.

import type { Settings } from '#store/protocol/settings.ts';
import type { Run } from '../../lab/runs/run-file';
import type { DataFile, ImportOptions, ParsedData } from '../data/data-file';
import type { KeyExportFormat } from '../data/key-export';
import { keysAsCsv, keysAsJson } from '../data/ringside-format';
import { storedKeysOnDisks } from '../data/stored-keys';
import type { HistoryCheck, HistoryVerdict } from '../histories/check-history';
import { type HistoryFile, type ParsedHistory, parseHistory } from '../histories/history-file';
import type { Counterexample } from '../histories/minimisation';
import { type AddedFile, detectFile, type FileContent, type RingsideFile } from './detect-file';
import type { FileType } from './file-type';
import type { OpenOptions } from './input-formats';

export type OpenedFile =
  | RingsideFile
  | AddedFile
  /** An added file, converted to a run. */
  | { readonly is: 'converted'; readonly run: Run }
  | { readonly is: 'data'; readonly format: string }
  | { readonly is: 'history'; readonly history: HistoryFile; readonly isCheckable: boolean };

/** For the types of file that open as runs, by their names. */
type RunConverters = Readonly<Record<string, (text: string) => Run>>;

export function createFilesService(types: readonly FileType[] = [], converters: RunConverters = {}) {
  /** The most recently opened data file. */
  let data: DataFile | undefined;
  /** The most recently opened history and its latest check. */
  let history: ParsedHistory | undefined;
  let check: HistoryCheck | undefined;

  return {
    open: (name: string, content: FileContent, options: OpenOptions): OpenedFile => {
      const file = detectFile(name, content, { ...options, types });
      if (file.is === 'history') {
        history = parseHistory(file);
        return { is: 'history', history: history.file, isCheckable: history.check !== undefined };
      }
      if (file.is === 'added') {
        const run = converters[file.type]?.(file.text);
        return run === undefined ? file : { is: 'converted', run };
      }
      if (file.is !== 'data') return file;
      data = file.data;
      return { is: 'data', format: data.format };
    },

    /** REQUIRES: the most recently opened file is a data file. */
    read: (options: ImportOptions): ParsedData => (data as DataFile).read(options),

    check: (initial: string | undefined): HistoryVerdict | undefined => {
      check = history?.check?.(initial);
      return check?.verdict;
    },

    minimise: (): Counterexample | undefined => check?.counterexamples.next().value,

    keys: (format: KeyExportFormat, disks: readonly Uint8Array[], settings: Settings): string =>
      (format === 'csv' ? keysAsCsv : keysAsJson)(storedKeysOnDisks(disks, settings)),
  };
}

export type FilesService = ReturnType<typeof createFilesService>;
