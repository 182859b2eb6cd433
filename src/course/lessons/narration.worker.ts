// Web Worker that plays and narrates a lesson, or plays a script. That work would block the main thread for too long.

import { meterLabTime } from '#base/time-meter.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { labTimeReachedText, longWorkWarning, type Work } from '#simulator/lab/runs/replay-work.ts';
import { captureRun, type Run } from '#simulator/lab/runs/run-file.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { workOfScript } from '#simulator/lab/scripts/script-work.ts';
import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import { type Lesson, parseLesson } from './lesson';
import type { LessonSummary } from './lesson-text';
import { workOfLesson } from './lesson-work';
import { type NarratedLesson, narrateAttempt, narrateLesson } from './narrate-lesson';
import { rehearse } from './rehearsal';
import type { Move } from './task-schema';
import { unknownPartWarnings } from './unknown-parts';

/** A lesson ready to display: its interpolated text, its questions and its run. */
export interface PreparedLesson
  extends NarratedLesson,
    LessonSummary,
    Pick<Lesson, 'hasObjective' | 'name' | 'title' | 'about' | 'minutes' | 'here'> {
  readonly warnings: readonly string[];
}

/** `confirm` resolves when the user has accepted long work. `report` is that of `WorkControl`. */
type Watchers = [
  confirm?: ((warning: string) => Promise<void>) | undefined,
  report?: ((done: number, reached?: string) => void) | undefined,
];

const PROGRESS_STEP = 0.04;

async function watched<Result>(
  what: string,
  work: Work,
  [confirm, report]: Watchers,
  play: () => Promise<Result>,
): Promise<Result> {
  const warning = longWorkWarning(what, work);
  if (warning !== undefined) await confirm?.(warning);

  let reported: { done: number; reached?: string | undefined } = { done: 0 };
  const stop = meterLabTime((ms) => {
    const done = ms / work.labMs;
    const reached = warning && labTimeReachedText(ms, work.labMs);
    if ((done < reported.done + PROGRESS_STEP && reached === reported.reached) || done > 1) return;
    reported = { done, reached };
    report?.(done, reached);
  });
  return play().finally(stop);
}

const narrator = {
  async narrate(text: string, ...watchers: Watchers): Promise<PreparedLesson> {
    const { lesson, where } = parseLesson(text);
    const narrated = await watched('lesson', workOfLesson(lesson), watchers, () => narrateLesson(lesson, where));

    return { ...lesson, ...narrated, warnings: unknownPartWarnings(narrated.steps) };
  },
  /** Plays a script file as the command line does, and returns its run. */
  async playScript(text: string, ...watchers: Watchers): Promise<Run> {
    const { script, where } = parseScript(text);
    return watched('script', workOfScript(script), watchers, async () => {
      const lab = await create(script.config, { seed: script.seed ?? 1 });
      await runScript(lab, script, where);
      return captureRun(lab);
    });
  },
  rehearse,
  attempt: (text: string, step: number, moves: ReadonlyMap<number, readonly Move[]>) =>
    narrateAttempt(parseLesson(text).lesson, step, moves),
};

export type Narrator = typeof narrator;

serveWorker(narrator);
