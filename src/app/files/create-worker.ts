// Starts the page's file worker. The page itself may not construct workers.
import type { CreateFileWorker } from '#simulator/interop/files/files-client.ts';

export const createFileWorker: CreateFileWorker = () =>
  new Worker(new URL('./files.worker.ts', import.meta.url), { type: 'module', name: 'files' });
