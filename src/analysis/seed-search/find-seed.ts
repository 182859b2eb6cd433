// Searches seeds in parallel workers. The lowest matching seed wins, so every machine finds the same one.

import type { Run } from '../../lab/runs/run-file';
import { connectWorker } from '../../lab/workers/worker-rpc';
import { type SettingsInput, settingsFrom } from '../../protocol/settings';
import type { Anomaly } from './anomalies';
import type { SearchWorker } from './search.worker';

const MAX_WORKERS = 4;
/** Calls queued per worker, so that workers stay busy while the main thread renders. */
const CALLS_PER_WORKER = 8;

interface FindOptions {
  readonly anomaly: Anomaly;
  readonly config: SettingsInput;
  /** Searches seeds from 1 to this number. */
  readonly seeds: number;
  readonly signal: AbortSignal;
  /** Receives the number of seeds tried so far. */
  readonly onProgress: (tried: number) => void;
}

/**
 * Resolves to undefined if no seed matches or the search is aborted. Rejects with LabError `bad-config` or
 * `search-failed`.
 */
export async function findSeed({ anomaly, config, seeds, signal, onProgress }: FindOptions): Promise<Run | undefined> {
  const settings = settingsFrom(config, 'in-process');
  const workers = Array.from({ length: Math.min(MAX_WORKERS, Math.max(1, navigator.hardwareConcurrency - 1)) }, () => {
    const worker = new Worker(new URL('./search.worker.ts', import.meta.url), { type: 'module', name: 'search' });
    return connectWorker<SearchWorker>(worker, { label: 'seed search', code: 'search-failed', signal });
  });
  const queue: (Promise<Run | undefined> | undefined)[] = [];
  try {
    for (let seed = 1, next = 1; seed <= seeds; seed++) {
      for (; next <= seeds && queue.length < workers.length * CALLS_PER_WORKER; next++) {
        const result = workers[next % workers.length]?.call('search', anomaly, settings, next);
        result?.catch(() => undefined); // queued calls are never awaited once the search ends
        queue.push(result);
      }
      const found = await queue.shift();
      onProgress(seed);
      if (found !== undefined) return found;
    }
  } catch (thrown) {
    if (!signal.aborted) throw thrown;
  } finally {
    for (const worker of workers) worker.terminate();
  }
  return undefined;
}
