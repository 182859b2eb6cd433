// Web Worker that runs the smaller clusters with which the Gossip view compares a large one.
import { serveWorker } from '../../lab/workers/worker-rpc';
import { referenceSpread } from './reference-spread';

const epidemics = { referenceSpread };

export type Epidemics = typeof epidemics;

serveWorker(epidemics);
