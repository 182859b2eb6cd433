// Worker that runs the Monte Carlo staleness prediction off the main thread.
import { serveWorker } from '../../lab/workers/worker-rpc';
import { predictStaleness, type Quorum, type StalenessPrediction } from './prediction';
import type { Latencies } from './protocol-latencies';

export interface PredictionRequest {
  readonly settings: Latencies & Quorum;
  readonly nodes: number;
}

const api = {
  predict: ({ settings, nodes }: PredictionRequest): StalenessPrediction => predictStaleness(settings, nodes),
};

export type PredictionWorker = typeof api;

serveWorker(api);
