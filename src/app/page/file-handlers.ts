// Gives the laboratory the worker that detects every product's files, and their openers.
import type { FileHandlers } from '#laboratory/context/file-handlers.ts';

import { parseRoute } from '#laboratory/state/routes.ts';
import { createFileWorker } from '../files/create-worker';
import { PRODUCTS } from './products';

export const FILE_HANDLERS: FileHandlers = {
  createWorker: createFileWorker,
  loadOpeners: async () => (await import('./file-openers')).FILE_OPENERS,

  yieldsToImport(hash) {
    const route = parseRoute(hash, PRODUCTS);
    return route.is === 'page' && route.page.yieldsToImport === true;
  },
};
