// Client for the worker that parses user files. The worker stays alive while a file is open.

import type { Lab } from '../../lab/api/lab-api';
import { connectWorker, type WorkerClient } from '../../lab/workers/worker-rpc';
import type { ImportOptions, ParsedData } from '../data/data-file';
import { exportAllDisks, type KeyExportFormat } from '../data/key-export';
import type { HistoryVerdict } from '../histories/check-history';
import type { Counterexample } from '../histories/minimisation';
import type { FileContent } from './detect-file';
import type { FilesService, OpenedFile } from './files-service';
import type { OpenOptions } from './input-formats';

/** Starts a worker that serves `createFilesService`. The page has one such function, and passes it to every call. */
export type CreateFileWorker = () => Worker;

let reader: WorkerClient<FilesService> | undefined;
let pendingOpens = 0;

function getFileWorker(create: CreateFileWorker): WorkerClient<FilesService> {
  if (reader === undefined || reader.isStopped())
    reader = connectWorker(create(), { label: 'file', code: 'reading-failed' });
  return reader;
}

/** Rejects with LabError `bad-encoding` or `bad-data`, whose message is a sentence fragment such as “it is empty”. */
export function openFileInWorker(
  create: CreateFileWorker,
  name: string,
  content: FileContent,
  options: OpenOptions,
): Promise<OpenedFile> {
  // Restart the worker if it is still parsing a file: a ShiViz log's own regular expression may never finish.
  if (pendingOpens++ > 0) terminateFileWorker();
  return getFileWorker(create)
    .call('open', name, content, options)
    .finally(() => pendingOpens--);
}

/** Checks the most recently opened Jepsen history. Rejects with LabError `bad-data` if `initial` is not valid EDN. */
export const checkHistoryInWorker = (
  create: CreateFileWorker,
  initial: string | undefined,
): Promise<HistoryVerdict | undefined> => getFileWorker(create).call('check', initial);

/** Runs one step of shrinking the latest check's counterexample. Resolves to undefined when shrinking is done. */
export const minimiseInWorker = (create: CreateFileWorker): Promise<Counterexample | undefined> =>
  getFileWorker(create).call('minimise');

/** REQUIRES: the most recently opened file is a data file. Rejects with LabError `bad-data`. */
export const readDataInWorker = (create: CreateFileWorker, options: ImportOptions): Promise<ParsedData> =>
  getFileWorker(create).call('read', options);

export async function exportKeysInWorker(create: CreateFileWorker, format: KeyExportFormat, lab: Lab): Promise<string> {
  const disks = await exportAllDisks(lab);
  return getFileWorker(create).call('keys', format, disks, lab.config);
}

export function terminateFileWorker(): void {
  reader?.terminate();
}
