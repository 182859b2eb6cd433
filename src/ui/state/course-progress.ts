// Tracks completed lessons and exercises. Progress stays in localStorage unless the user exports it to a file.

import { z } from 'zod';
import { create } from 'zustand';
import { exactObject } from '../../base/text/exact-object';
import { parseFile } from '../../base/text/parse-file';
import { currentLessonName } from '../../course/content/lessons/former-names';
import { readStored, writeStored } from '../browser/local-storage';

export interface Progress {
  readonly lessons: readonly string[];
  /** The number of commands in the student's shortest solution, by exercise name. */
  readonly exercises: Readonly<Record<string, number>>;
}

const STORAGE_KEY = 'ringside.progress';
const FORMAT = 'ringside-progress';
const VERSION = 1;
const MAX_LESSONS = 1000;

const name = z.string().min(1).max(200);
const commands = z.int().min(0).max(1_000_000);
const done = {
  lessons: z.array(name.transform(currentLessonName)).max(MAX_LESSONS),
  exercises: z.record(name, commands),
};
const storedSchema = z.object(done);
const fileSchema = exactObject('field', {
  format: z.literal(FORMAT, `must be "${FORMAT}"`),
  version: z.literal(VERSION, `this version is not supported: Ringside reads version ${VERSION}`),
  ...done,
});

const loadProgress = (): Progress => readStored(STORAGE_KEY, storedSchema) ?? { lessons: [], exercises: {} };

export const useProgress = create<Progress>()(loadProgress);

export const markLessonDone = (lesson: string): void => addProgress({ lessons: [lesson], exercises: {} });

export const markExerciseSolved = (exercise: string, solved: { readonly commands: number }): void =>
  addProgress({ lessons: [], exercises: { [exercise]: solved.commands } });

export const serializeProgress = ({ lessons, exercises }: Progress): string =>
  `${JSON.stringify({ format: FORMAT, version: VERSION, lessons, exercises }, undefined, 2)}\n`;

/** Merges an exported file into the current progress. Throws LabError `bad-progress` if the file is invalid. */
export function importProgress(text: string): void {
  const advice = 'This is not a progress file. Choose a file saved with “Export progress”.';
  addProgress(parseFile(text, fileSchema, 'bad-progress', 'The progress file is invalid', advice));
}

/** Keeps this tab's progress up to date with other tabs. Returns an unsubscribe function. */
export function syncProgressAcrossTabs(): () => void {
  const reloadProgress = (): void => useProgress.setState(mergeProgress(useProgress.getState(), loadProgress()));
  reloadProgress();
  window.addEventListener('storage', reloadProgress);
  return () => window.removeEventListener('storage', reloadProgress);
}

function addProgress(more: Progress): void {
  const all = mergeProgress(mergeProgress(useProgress.getState(), loadProgress()), more);
  useProgress.setState(all);
  writeStored(STORAGE_KEY, all);
}

function mergeProgress(one: Progress, other: Progress): Progress {
  const exercises = { ...one.exercises };
  for (const [exercise, count] of Object.entries(other.exercises))
    exercises[exercise] = Math.min(count, exercises[exercise] ?? count);
  return { lessons: [...new Set([...one.lessons, ...other.lessons])], exercises };
}
