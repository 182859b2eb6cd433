// Worker that parses user files and exports stored keys, so that large files do not block the UI.

import { buildAttemptRun } from '#course/grading/attempt.ts';
import { parseResultFile } from '#course/grading/result-file.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Run } from '../../lab/runs/run-file';
import { serveWorker } from '../../lab/workers/worker-rpc';
import type { DataFile, ImportOptions, ParsedData } from '../data/data-file';
import type { KeyExportFormat } from '../data/key-export';
import { keysAsCsv, keysAsJson } from '../data/ringside-format';
import { storedKeysOnDisks } from '../data/stored-keys';
import type { HistoryCheck, HistoryVerdict } from '../histories/check-history';
import { type HistoryFile, type ParsedHistory, parseHistory } from '../histories/history-file';
import type { Counterexample } from '../histories/minimisation';
import { detectFile, type FileContent, type RingsideFile } from './detect-file';
import type { OpenOptions } from './input-formats';

export type OpenedFile =
  | (RingsideFile & { readonly is: Exclude<RingsideFile['is'], 'result'> })
  /** A student's exercise result, converted to a run. */
  | { readonly is: 'result'; readonly run: Run }
  | { readonly is: 'data'; readonly format: string }
  | { readonly is: 'history'; readonly history: HistoryFile; readonly isCheckable: boolean };

/** The most recently opened data file. */
let data: DataFile | undefined;
/** The most recently opened history and its latest check. */
let history: ParsedHistory | undefined;
let check: HistoryCheck | undefined;

const service = {
  open: (name: string, content: FileContent, options: OpenOptions): OpenedFile => {
    const file = detectFile(name, content, options);
    if (file.is === 'history') {
      history = parseHistory(file);
      return { is: 'history', history: history.file, isCheckable: history.check !== undefined };
    }
    if (file.is === 'result') return { is: 'result', run: namedRunFromResultFile(file.text) };
    if (file.is !== 'data') return { is: file.is, text: file.text };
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

export type FilesService = typeof service;

function namedRunFromResultFile(text: string): Run {
  const { student, work } = parseResultFile(text);
  const run = buildAttemptRun(work, 1);
  return { ...run, name: student === '' ? run.name : `${run.name}: ${student}` };
}

serveWorker(service);
