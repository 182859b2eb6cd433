// Saves and restores a task's current attempt and best solution.

import { addTime } from '../../../../base/ids';
import { thrownMessage } from '../../../../base/lab-error';
import { countCommands, type StudentWork } from '../../../../course/grading/attempt';
import { parseResultFile, type Result, resultFileText } from '../../../../course/grading/result-file';
import type { Task } from '../../../../course/grading/task';
import { currentHash, entryState, writeEntry } from '../../../browser/address';
import { toast } from '../../../browser/toast';
import type { Solution } from '../../../session/open-exercise';
import {
  attemptSchema,
  readAttempt,
  readSolutions,
  type StoredAttempt,
  writeAttempt,
  writeSolution,
} from '../../../state/work-store';

const UNGRADED = { held: 0, tried: 0, miss: undefined };

/** Stores the attempt. A copy in the history entry survives a reload even if browser storage is blocked or full. */
export function saveAttempt(work: StudentWork, hints: number): void {
  const last = work.commands.at(-1);
  const until = last === undefined || last.at < work.until ? work.until : addTime(last.at, 1);
  const attempt: StoredAttempt = {
    exercise: resultFileText('', { ...work, until }, UNGRADED),
    hints,
    savedAtMs: Date.now(),
  };
  writeAttempt(work.task.link, attempt).catch(warnNotSaved);
  if (currentHash() === `#${work.task.link}`) writeEntry('replace', { state: attempt });
}

/** Returns the newer of the stored attempt and the one in the browser's history entry. */
export async function loadAttempt(
  task: Task,
): Promise<{ readonly work: StudentWork; readonly hints: number } | undefined> {
  return [attemptSchema.safeParse(entryState()).data, await readAttempt(task.link)]
    .filter((attempt) => attempt !== undefined)
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .flatMap(({ exercise, hints }) => {
      const work = parseResultOrWarn(exercise)?.work;
      return work?.task.link === task.link ? { work, hints } : [];
    })[0];
}

/** Never rejects: shows a warning if the solution cannot be stored. */
export const saveSolution = ({ work, grade }: Solution): Promise<void> =>
  writeSolution(work.task.link, {
    name: work.task.exercise.name,
    commands: countCommands(work),
    result: resultFileText('', work, grade),
  }).catch(warnNotSaved);

export async function loadSolution(task: Task): Promise<Solution | undefined> {
  const [stored] = await readSolutions(task.link);
  const result = stored && parseResultOrWarn(stored.result);
  return result && { work: result.work, grade: { held: result.held, tried: result.tried, miss: undefined } };
}

function parseResultOrWarn(text: string): Result | undefined {
  try {
    return parseResultFile(text);
  } catch (thrown) {
    toast.error(`Your saved work on this exercise could not be read. ${thrownMessage(thrown)}`);
    return undefined;
  }
}

function warnNotSaved(thrown: unknown): void {
  toast.error(
    `This browser could not store your work (${thrownMessage(thrown)}). Use “Save result” before you leave the exercise.`,
    { id: 'work-not-saved' },
  );
}
