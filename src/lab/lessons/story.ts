// Has a lesson told in a worker of its own.
import { wrap } from 'comlink';
import { Fault } from '../../base/fault';
import { watchWorker } from '../worker-watch';
import type { Story, Teller } from './teller.worker';

export type { Story } from './teller.worker';

/** From a lesson's text. Rejects with a Fault that names the place and what is wrong there. */
export async function storyOf(text: string): Promise<Story> {
  const worker = new Worker(new URL('./teller.worker.ts', import.meta.url), { type: 'module', name: 'lesson' });
  const watched = watchWorker(
    worker,
    () => new Fault('teller-died', 'The lesson could not be prepared: reload the page.'),
  );
  try {
    const told = await watched<Awaited<ReturnType<Teller['tell']>>>(wrap<Teller>(worker).tell(text));
    if (told.ok) return told.value;
    throw new Fault(told.code, told.sentence);
  } finally {
    worker.terminate();
  }
}
