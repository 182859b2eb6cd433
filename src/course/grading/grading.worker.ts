// Grades a student's commands or code off the main thread, and posts its progress.

import { assert } from '#base/assert.ts';
import { serveWorker } from '#simulator/lab/workers/worker-rpc.ts';
import { type CheckStage, checkCode } from '../coding/check';
import { findCodingExercise } from '../content/coding/index';
import type { StudentWork } from './attempt';
import { type Grade, gradeAcrossSeeds, prepareGrading } from './grading';
import { requireTask } from './task';

const api = {
  /** A task contains functions and cannot be posted, so `link` identifies it. */
  async grade(link: string, work: Omit<StudentWork, 'task'>, onProgress: (now: Grade) => unknown): Promise<Grade> {
    const task = requireTask(link);
    await prepareGrading();
    const grades = gradeAcrossSeeds({ ...work, task });
    for (let step = grades.next(); ; step = grades.next()) {
      if (step.done) return step.value;
      await onProgress(step.value);
    }
  },

  check(name: string, source: string, onProgress: (stage: CheckStage) => void) {
    const exercise = findCodingExercise(name);
    assert(exercise !== undefined, 'the page checks only exercises that exist');
    return checkCode(exercise, source, onProgress);
  },
};

export type GradingWorker = typeof api;

serveWorker(api);
