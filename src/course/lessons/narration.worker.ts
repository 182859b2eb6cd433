// Web Worker that plays and narrates a lesson, or plays a script. That work would block the main thread for too long.

import { create } from '../../lab/node-lab';
import { captureRun, type Run } from '../../lab/runs/run-file';
import { parseScript, runScript } from '../../lab/scripts/script';
import { serveWorker } from '../../lab/workers/worker-rpc';
import { type Lesson, parseLesson } from './lesson';
import type { LessonSummary } from './lesson-text';
import { type NarratedLesson, narrateAttempt, narrateLesson } from './narrate-lesson';
import { rehearse } from './rehearsal';
import type { Move } from './task-schema';
import { unknownPartWarnings } from './unknown-parts';

/** A lesson ready to display: its interpolated text, its questions and its run. */
export interface PreparedLesson
  extends NarratedLesson,
    LessonSummary,
    Pick<Lesson, 'version' | 'name' | 'title' | 'about' | 'minutes' | 'here'> {
  readonly warnings: readonly string[];
}

const narrator = {
  async narrate(text: string): Promise<PreparedLesson> {
    const { lesson, where } = parseLesson(text);
    const narrated = await narrateLesson(lesson, where);

    return { ...lesson, ...narrated, warnings: unknownPartWarnings(narrated.steps) };
  },
  /** Plays a script file as the command line does, and returns its run. */
  async playScript(text: string): Promise<Run> {
    const { script, where } = parseScript(text);
    const lab = await create(script.config, { seed: script.seed ?? 1 });
    await runScript(lab, script, where);
    return captureRun(lab);
  },
  rehearse,
  attempt: (text: string, step: number, moves: ReadonlyMap<number, readonly Move[]>) =>
    narrateAttempt(parseLesson(text).lesson, step, moves),
};

export type Narrator = typeof narrator;

serveWorker(narrator);
