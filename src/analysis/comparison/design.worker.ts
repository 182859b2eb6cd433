// Runs designs off the main thread.
import { serveWorker } from '../../lab/workers/worker-rpc';
import { runDesign } from './run-design';

const api = { runDesign };

export type DesignWorker = typeof api;

serveWorker(api);
