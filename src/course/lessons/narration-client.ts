// Prepares a lesson's narration in a Web Worker.
import { connectWorker } from '../../lab/workers/worker-rpc';
import type { Narrator, PreparedLesson } from './narration.worker';

export type { PreparedLesson } from './narration.worker';

/** `text` is the content of a lesson file. Rejects with a LabError that gives the error's location and cause. */
export async function prepareLesson(text: string): Promise<PreparedLesson> {
  const worker = new Worker(new URL('./narration.worker.ts', import.meta.url), { type: 'module', name: 'lesson' });
  const { call, terminate } = connectWorker<Narrator>(worker, { label: 'lesson', code: 'teller-died' });
  return await call('narrate', text).finally(terminate);
}
