// Runs designs off the main thread.
import { runDesign } from '../../analysis/comparison/run-design';
import { findRemedies } from '../../analysis/remedies/find-remedies';
import { serveWorker } from '../../lab/workers/worker-rpc';
import type { Move } from '../lessons/task-schema';

const api = {
  runDesign,
  findRemedies,
  /** Loads the lesson player on first use, so that Compare does not wait for it. */
  async playDesign(text: string, step: number, design: Move) {
    const [{ parseLesson }, { playDesign }] = await Promise.all([
      import('../lessons/lesson'),
      import('../lessons/narrate-lesson'),
    ]);
    return playDesign(parseLesson(text).lesson, step, design);
  },
};

export type DesignWorker = typeof api;

serveWorker(api);
