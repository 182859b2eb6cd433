// Prepares a lesson's narration in a Web Worker.
import { connectWorker, type WorkerClient } from '../../lab/workers/worker-rpc';
import type { Narrator, PreparedLesson } from './narration.worker';

export type { PreparedLesson } from './narration.worker';

/** Starts a narration worker. The caller must terminate it. */
export function startNarrator(): WorkerClient<Narrator> {
  const worker = new Worker(new URL('./narration.worker.ts', import.meta.url), { type: 'module', name: 'lesson' });
  return connectWorker<Narrator>(worker, { label: 'lesson', code: 'teller-died' });
}

/** `text` is the content of a lesson file. Rejects with a LabError that gives the error's location and cause. */
export async function prepareLesson(text: string): Promise<PreparedLesson> {
  const { call, terminate } = startNarrator();
  return await call('narrate', text).finally(terminate);
}
