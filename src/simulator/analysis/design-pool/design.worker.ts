// Runs designs off the main thread.

import type { Move } from '#course/lessons/task-schema.ts';
import { serveWorker } from '../../lab/workers/worker-rpc';
import { runDesign } from '../comparison/run-design';
import { findRemedies } from '../remedies/find-remedies';

const api = {
  runDesign,
  findRemedies,
  /** Loads the lesson player on first use, so that Compare does not wait for it. */
  async playDesign(text: string, step: number, design: Move) {
    const [{ parseLesson }, { playDesign }] = await Promise.all([
      import('#course/lessons/lesson.ts'),
      import('#course/lessons/narrate-lesson.ts'),
    ]);
    return playDesign(parseLesson(text).lesson, step, design);
  },
};

export type DesignWorker = typeof api;

serveWorker(api);
