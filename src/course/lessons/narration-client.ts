// Prepares a lesson's narration in a Web Worker.
import type { WorkControl } from '#simulator/lab/runs/work-control.ts';
import { connectWorker, type WorkerClient } from '#simulator/lab/workers/worker-rpc.ts';
import type { Narrator, PreparedLesson } from './narration.worker';

export type { PreparedLesson } from './narration.worker';

/** Starts a narration worker. The caller must terminate it. */
export function startNarrator(signal?: AbortSignal): WorkerClient<Narrator> {
  const worker = new Worker(new URL('./narration.worker.ts', import.meta.url), { type: 'module', name: 'lesson' });
  return connectWorker<Narrator>(worker, { label: 'lesson', code: 'teller-died', ...(signal && { signal }) });
}

/** `text` is the content of a lesson file. Rejects with a LabError that gives the error's location and cause. */
export async function prepareLesson(
  text: string,
  { signal, confirm, report }: Partial<WorkControl> = {},
): Promise<PreparedLesson> {
  const { call, terminate } = startNarrator(signal);
  return await call('narrate', text, confirm, report).finally(terminate);
}
