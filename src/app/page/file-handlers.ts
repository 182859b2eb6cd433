// Gives the laboratory the worker that detects every product's files, and their openers.
import type { FileHandlers } from '#laboratory/context/file-handlers.ts';
import { createFileWorker } from '../files/create-worker';

export const FILE_HANDLERS: FileHandlers = {
  createWorker: createFileWorker,
  loadOpeners: async () => (await import('./file-openers')).FILE_OPENERS,
};
