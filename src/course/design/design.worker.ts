// Runs designs off the main thread.
import { runDesign } from '#simulator/analysis/comparison/run-design.ts';
import { findRemedies } from '#simulator/analysis/remedies/find-remedies.ts';
import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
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
