// Runs designs off the main thread.

import { serveWorker } from '../../lab/workers/worker-rpc';
import { runDesign } from '../comparison/run-design';
import { findRemedies } from '../remedies/find-remedies';

const api = { runDesign, findRemedies };

export type DesignWorker = typeof api;

serveWorker(api);
