// Saves and restores a task's current attempt and best solution.

import { addTime } from '../../../../base/ids';
import { thrownMessage } from '../../../../base/lab-error';
import { variantSeed } from '../../../../course/assignments/assignment';
import { countCommands, type StudentWork } from '../../../../course/grading/attempt';
import { parseResultFile, type Result, resultFileText } from '../../../../course/grading/result-file';
import type { Task } from '../../../../course/grading/task';
import { currentHash, entryState, writeEntry } from '../../../browser/address';
import { toast } from '../../../browser/toast';
import type { Solution } from '../../../session/open-exercise';
import { enrolmentsIn, NO_STUDENT, useOwner } from '../../../state/enrolments';
import { attemptSchema } from '../../../state/legacy-work';
import { practiceDocument, requestPersistence, variantDocument } from '../../../state/work-store';

const UNGRADED = { held: 0, tried: 0, miss: undefined };

/** An assigned task's link identifies its student, who need not be this tab's. */
function documentOf({ link, assignment = '' }: Task) {
  const seed = new URLSearchParams(link).get('student');
  const matches = enrolmentsIn(assignment).filter(({ student }) => variantSeed(assignment, student.id) === seed);
  const enrolment = matches.find(({ owner }) => owner === useOwner.getState()) ?? matches[0];

  return enrolment === undefined
    ? practiceDocument(seed === null ? useOwner.getState() : NO_STUDENT, link)
    : variantDocument({ owner: enrolment.owner, studentId: enrolment.student.id }, link);
}

/** Stores the attempt. A copy in the history entry survives a reload even if browser storage is blocked or full. */
export function saveAttempt(work: StudentWork, hints: number): void {
  const last = work.commands.at(-1);
  const until = last === undefined || last.at < work.until ? work.until : addTime(last.at, 1);
  const attempt = {
    exercise: resultFileText('', { ...work, until }, UNGRADED),
    hints,
    savedAtMs: Date.now(),
  };
  const stored = documentOf(work.task);
  stored.set({ ...stored.value, attempt });
  requestPersistence();
  if (currentHash() === `#${work.task.link}`) writeEntry('replace', { state: attempt });
}

/** Returns the newer of the stored attempt and the one in the browser's history entry. */
export async function loadAttempt(
  task: Task,
): Promise<{ readonly work: StudentWork; readonly hints: number } | undefined> {
  return [attemptSchema.safeParse(entryState()).data, (await documentOf(task).refresh()).attempt]
    .filter((attempt) => attempt !== undefined)
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .flatMap(({ exercise, hints }) => {
      const work = parseResultOrWarn(exercise)?.work;
      return work?.task.link === task.link ? { work, hints } : [];
    })[0];
}

/** Never rejects: shows a warning if the solution cannot be stored. */
export const saveSolution = ({ work, grade }: Solution): Promise<void> =>
  documentOf(work.task).add({
    solution: {
      name: work.task.exercise.name,
      commands: countCommands(work),
      result: resultFileText('', work, grade),
    },
  });

export async function loadSolution(task: Task): Promise<Solution | undefined> {
  const { solution: stored } = await documentOf(task).refresh();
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
