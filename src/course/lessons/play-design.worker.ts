// Plays a lesson's task under one design after another, off the main thread, for the plot of all designs.
import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import { parseLesson } from './lesson';
import { playDesign } from './narrate-lesson';
import type { Move } from './task-schema';

const api = {
  playDesign: (text: string, step: number, design: Move) => playDesign(parseLesson(text).lesson, step, design),
};

export type PlayDesignWorker = typeof api;

serveWorker(api);
