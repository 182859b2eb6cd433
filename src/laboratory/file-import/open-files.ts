// Opens a file according to its detected type. Runs and scripts open alongside the main cluster, data opens in the import
// dialog, and a file of an added type goes to its opener. Errors appear as toasts and leave the page unchanged.

import { assert } from '#base/assert.ts';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { checkFileSize } from '#simulator/interop/data/data-file.ts';
import type { FileContent } from '#simulator/interop/files/detect-file.ts';
import { openFileInWorker, terminateFileWorker } from '#simulator/interop/files/files-client.ts';
import type { InputFormat, OpenOptions } from '#simulator/interop/files/input-formats.ts';
import { playScriptInWorker } from '#simulator/interop/files/script-client.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';
import { currentHash, navigate } from '../browser/address';
import { withChunkRetry } from '../browser/chunk-retry';
import type { DroppedItems } from '../browser/dropped-items';
import { toast } from '../browser/toast';
import type { FileHandlers } from '../context/file-handlers';
import { openSharedRun } from '../sharing/shared-view-state';
import { openRuns } from '../state/open-run';
import { CLUSTER_ROUTE, isCompareRoute } from '../state/routes';
import { openDialog, useUiStore } from '../state/ui-store';
import { readDroppedFiles } from './folder-files';
import { type SelectedFile, useSelectedFile } from './selected-file';

type UnopenedFile = Omit<SelectedFile, 'opened'>;

export async function openFiles(handlers: FileHandlers, dropped: DroppedItems): Promise<void> {
  const [{ name } = { name: '' }] = dropped;
  await withErrorToast(name, () => openContent(handlers, name, () => readDroppedContent(dropped)));
}

/** Opens a file again with the encoding or format that the user selected. */
export async function reopenFile(
  handlers: FileHandlers,
  { name, content, options }: UnopenedFile,
  change: OpenOptions,
): Promise<void> {
  await withErrorToast(name, () => openContent(handlers, name, async () => content, { ...options, ...change }));
}

async function withErrorToast(name: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (thrown) {
    toast.error(`“${name}” cannot be opened: ${thrownMessage(thrown).replace(/\.$/, '')}.`);
  }
}

function showInDialog(handlers: FileHandlers, file: SelectedFile): void {
  useSelectedFile.setState(({ count }) => ({ file, count: count + 1 }));
  if (handlers.yieldsToImport(currentHash())) navigate(CLUSTER_ROUTE);
  openDialog('data');
}

async function readDroppedContent(dropped: DroppedItems): Promise<FileContent> {
  const [only, second] = dropped;
  if (only instanceof File && second === undefined) {
    checkFileSize(only.size);
    return new Uint8Array(await only.arrayBuffer());
  }
  const files = await readDroppedFiles(dropped);
  const isLevelDb = files.some(([path]) => /(^|\/)CURRENT$/.test(path));
  if (!isLevelDb) throw new LabError('many-files', 'only one file can be opened at a time.');
  return files;
}

async function openScript(name: string, text: string): Promise<void> {
  const isOpen = await openRuns(name, {}, async (replay, _signal, control) => {
    const run = await playScriptInWorker(text, control);
    await replay({ ...run, name }, {});
    return {};
  });
  if (isOpen) useUiStore.getState().choose({ stage: 'ring', keptFigure: undefined });
}

/** Most files are read sooner, and their progress would only flash. */
const PROGRESS_DELAY_MS = 200;

/** Belongs to the file that is being read. */
let reading: AbortController | undefined;

/** Ends the reading of a file without an error, and frees the file that the worker holds. */
export function stopReading(): void {
  reading?.abort();
  terminateFileWorker();
}

/** Shows the progress in the import dialog, or else as a toast. Returns a function that removes it. */
function showReading(name: string): () => void {
  const id = `reading ${name}`;
  const timer = setTimeout(() => {
    const action = { label: 'Cancel', onClick: stopReading };
    if (useUiStore.getState().dialog === 'data') useSelectedFile.setState({ reading: name });
    else toast(`Reading “${name}”…`, { id, action, duration: Number.POSITIVE_INFINITY });
  }, PROGRESS_DELAY_MS);

  return () => {
    clearTimeout(timer);
    toast.dismiss(id);
    useSelectedFile.setState({ reading: undefined });
  };
}

/** Resolves to undefined if the user has stopped the reading, or has opened another file meanwhile. */
async function readFile(handlers: FileHandlers, name: string, load: () => Promise<FileContent>, options: OpenOptions) {
  reading?.abort();
  const controller = new AbortController();
  const { signal } = controller;
  reading = controller;
  signal.addEventListener('abort', showReading(name));

  try {
    const content = await load();
    const opened = await withChunkRetry(async () => {
      signal.throwIfAborted();
      return openFileInWorker(handlers.createWorker, name, content, options);
    }).catch(problemOf);
    return signal.aborted ? undefined : { content, opened };
  } catch (thrown) {
    if (signal.aborted) return undefined;
    throw thrown;
  } finally {
    controller.abort(); // removes the progress
  }
}

/** Rethrows an error that another encoding or format would not fix. */
function problemOf(thrown: unknown) {
  if (!(thrown instanceof LabError) || !['bad-encoding', 'bad-data'].includes(thrown.code)) throw thrown;
  return { problem: thrown.message.replace(/\.$/, ''), asksEncoding: thrown.code === 'bad-encoding' };
}

/** `options` is undefined the first time a file is opened. */
async function openContent(
  handlers: FileHandlers,
  name: string,
  load: () => Promise<FileContent>,
  options?: OpenOptions,
): Promise<void> {
  const read = await readFile(handlers, name, load, options ?? {});
  if (read === undefined) return;

  const { content, opened } = read;
  if ('problem' in opened || opened.is === 'data' || opened.is === 'history') {
    const showFile = (): void => showInDialog(handlers, { name, content, options: options ?? {}, opened });
    if ('problem' in opened && !opened.asksEncoding && options === undefined)
      toast.error(`“${name}” cannot be opened: ${opened.problem}.`, {
        action: content instanceof Uint8Array && { label: 'Choose format', onClick: showFile },
      });
    else showFile();
    return;
  }
  terminateFileWorker();
  useUiStore.getState().choose({ dialog: undefined });
  if (opened.is === 'converted') {
    await openSharedRun(opened.run);
    return;
  }
  if (opened.is === 'added') {
    const reopenAs = (format: InputFormat) =>
      void reopenFile(handlers, { name, content, options: options ?? {} }, { format });
    const open = (await withChunkRetry(handlers.loadOpeners))[opened.type];
    assert(open !== undefined, 'every added type of file has an opener');
    await open({ name, text: opened.text, reopenAs });
    return;
  }
  const { is, text } = opened;
  const title = name.replace(/\.json$/i, '');
  if (is === 'comparison' || isCompareRoute(currentHash())) {
    const { compareFile } = await withChunkRetry(() => import('../compare/comparison-source'));
    compareFile(text);
  } else if (is === 'script') await openScript(title, text);
  else {
    const run = parseRun(text);
    await openSharedRun({ ...run, name: run.name ?? title });
  }
}
