// Measures the spread of a crash in smaller clusters, in a Web Worker.
import { connectWorker } from '../../lab/workers/worker-rpc';
import type { Settings } from '../../trace/events/event';
import type { Epidemics } from './epidemic.worker';
import type { ReferenceSpread } from './reference-spread';

const SIZES = [10, 100];

/** Returns a spread for each reference size below that of the cluster. Rejects with a LabError. */
export function referenceSpreads(settings: Settings): Promise<readonly ReferenceSpread[]> {
  const worker = new Worker(new URL('./epidemic.worker.ts', import.meta.url), { type: 'module', name: 'epidemic' });
  const { call, terminate } = connectWorker<Epidemics>(worker, { label: 'gossip comparison', code: 'unexpected' });
  const sizes = SIZES.filter((size) => size < settings.nodes.length);
  return Promise.all(sizes.map((size) => call('referenceSpread', size, settings))).finally(terminate);
}
