// Gives the laboratory the worker that detects every product's files, and their openers.
import type { FileHandlers } from '#laboratory/context/file-handlers.ts';
import { parseRoute } from '#laboratory/state/routes.ts';
import { PRODUCTS } from './products';

export const FILE_HANDLERS: FileHandlers = {
  createWorker: () =>
    new Worker(new URL('../files/files.worker.ts', import.meta.url), { type: 'module', name: 'files' }),
  loadOpeners: async () => (await import('./file-openers')).FILE_OPENERS,

  yieldsToImport(hash) {
    const route = parseRoute(hash, PRODUCTS);
    return route.is === 'page' && route.page.yieldsToImport === true;
  },
};
