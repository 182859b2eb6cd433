// Web Worker that plays and narrates a lesson. That work would block the main thread for too long.

import { serveWorker } from '../../lab/workers/worker-rpc';
import { type Lesson, parseLesson } from './lesson';
import type { LessonSummary } from './lesson-text';
import { type NarratedLesson, narrateAttempt, narrateLesson } from './narrate-lesson';
import type { Move } from './task-schema';

/** A lesson ready to display: its interpolated text, its questions and its run. */
export interface PreparedLesson
  extends NarratedLesson,
    LessonSummary,
    Pick<Lesson, 'version' | 'name' | 'title' | 'about' | 'minutes' | 'here'> {}

const narrator = {
  async narrate(text: string): Promise<PreparedLesson> {
    const { lesson, where } = parseLesson(text);
    const { name, title, about, minutes, here, version, terms, takeaway, differences, reading } = lesson;
    return {
      ...(await narrateLesson(lesson, where)),
      name,
      title,
      about,
      minutes,
      here,
      version,
      terms,
      takeaway,
      differences,
      reading,
    };
  },
  attempt: (text: string, step: number, moves: ReadonlyMap<number, readonly Move[]>) =>
    narrateAttempt(parseLesson(text).lesson, step, moves),
};

export type Narrator = typeof narrator;

serveWorker(narrator);
