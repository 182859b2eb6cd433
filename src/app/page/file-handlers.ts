// Gives the laboratory the worker that detects every product's files, and their openers.
import type { FileHandlers } from '#laboratory/context/file-handlers.ts';

export const FILE_HANDLERS: FileHandlers = {
  createWorker: () =>
    new Worker(new URL('../files/files.worker.ts', import.meta.url), { type: 'module', name: 'files' }),
  loadOpeners: async () => (await import('./file-openers')).FILE_OPENERS,
};
