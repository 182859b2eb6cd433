// Starts the file worker that knows no added types. The page loads this at its start, and the client only later.
import type { CreateFileWorker } from './files-client';

export const createPlainFileWorker: CreateFileWorker = () =>
  new Worker(new URL('./plain-files.worker.ts', import.meta.url), { type: 'module', name: 'files' });
