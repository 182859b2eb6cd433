// People's files on a page: read in a worker that lives as long as one of them is open.
import { type Remote, wrap } from 'comlink';
import { Fault } from '../../base/fault';
import type { Lab } from '../lab-api';
import { type Watched, watchWorker } from '../worker-watch';
import type { Choice, Reading } from './data-file';
import type { FilesService, OpenedFile, Told } from './files.worker';
import { disksOf, type KeysForm } from './keys-out';
import type { FileContent } from './what-file';

interface Reader {
  readonly worker: Worker;
  readonly files: Remote<FilesService>;
  readonly watched: Watched;
}

let reader: Reader | undefined;

function newReader(): Reader {
  const worker = new Worker(new URL('./files.worker.ts', import.meta.url), { type: 'module', name: 'files' });
  const watched = watchWorker(
    worker,
    (message) =>
      new Fault('reading-failed', `reading it has failed: ${message || 'a part of the page did not arrive'}`),
  );
  return { worker, files: wrap<FilesService>(worker), watched };
}

async function ask<T>(work: (files: Remote<FilesService>) => Promise<Told<T>>): Promise<T> {
  reader ??= newReader();
  const told = await reader.watched(work(reader.files));
  if ('why' in told) throw new Fault(told.code, told.why);
  return told.value;
}

/** Rejects with Fault `bad-encoding` or `bad-data` and a clause about the file: “it …”. */
export const openOnPage = (name: string, content: FileContent, encoding?: string): Promise<OpenedFile> =>
  ask((files) => files.open(name, content, encoding));

/** REQUIRES: the file that was opened last is data. Rejects with Fault `bad-data`. */
export const readOnPage = (choice: Choice): Promise<Reading> => ask((files) => files.read(choice));

export async function keysOnPage(form: KeysForm, lab: Lab): Promise<string> {
  const disks = await disksOf(lab);
  return ask((files) => files.keys(form, disks, lab.config));
}

/** What was opened is forgotten. */
export function closeFiles(): void {
  reader?.worker.terminate();
  reader = undefined;
}
