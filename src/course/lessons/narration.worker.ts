// Web Worker that plays and narrates a lesson. That work would block the main thread for too long.

import { type Watchers, watched } from '#simulator/lab/runs/work-control.ts';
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

const narrator = {
  async narrate(text: string, ...watchers: Watchers): Promise<PreparedLesson> {
    const { lesson, where } = parseLesson(text);
    const narrated = await watched('lesson', workOfLesson(lesson), watchers, () => narrateLesson(lesson, where));

    return { ...lesson, ...narrated, warnings: unknownPartWarnings(narrated.steps) };
  },
  rehearse,
  attempt: (text: string, step: number, moves: ReadonlyMap<number, readonly Move[]>) =>
    narrateAttempt(parseLesson(text).lesson, step, moves),
};

export type Narrator = typeof narrator;

serveWorker(narrator);
