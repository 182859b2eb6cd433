// Runs designs off the main thread.

import { serveWorker } from '../../lab/workers/worker-rpc';
import { runDesign } from '../comparison/run-design';
import { findRemedies } from '../remedies/find-remedies';
import { replayChanged, replayOriginal } from '../what-if/replay';

const api = { runDesign, findRemedies, replayOriginal, replayChanged };

export type DesignWorker = typeof api;

serveWorker(api);
