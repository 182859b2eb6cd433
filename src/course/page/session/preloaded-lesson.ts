// Narrates a lesson and starts its cluster before the user asks for it, so that the lesson opens at once.

import { labTime } from '#base/ids.ts';
import { preloadRun } from '#laboratory/state/open-run.ts';
import type { PageRun } from '#simulator/lab/browser-session/page-run.ts';
import { type PreparedLesson, prepareLesson } from '../../lessons/narration-client';
import { truncateRun } from './lesson-runs';

interface PreloadedLesson {
  readonly story: PreparedLesson;
  /** Hands over the run, which is at the end of the first step. Returns undefined once it has been taken or closed. */
  takeRun(): PageRun | undefined;
}

/** A lesson that is opening may still take the run after the button that opened it has gone. */
const CLOSE_AFTER_MS = 3000;

/** By lesson file. A failure gives undefined: the lesson then opens as any other, which reports the error. */
const preloads = new Map<string, Promise<PreloadedLesson | undefined>>();

export const preloadOf = (text: string) => preloads.get(text);

/**
 * Returns a function that closes the cluster, unless the lesson has taken it. REQUIRES: the first step has no question
 * or task, because its outcome is computed in advance.
 */
export function preloadLesson(text: string): () => void {
  const preload = load(text).catch(() => undefined);
  preloads.set(text, preload);

  return () => {
    if (preloads.get(text) === preload) preloads.delete(text);
    void preload.then((lesson) => setTimeout(() => void lesson?.takeRun()?.close(), CLOSE_AFTER_MS));
  };
}

async function load(text: string): Promise<PreloadedLesson> {
  const story = await prepareLesson(text);
  const { run = story.run, to = labTime(0) } = story.steps[0] ?? {};
  const untaken = [await preloadRun(truncateRun(run, to))];
  return { story, takeRun: () => untaken.pop() };
}
