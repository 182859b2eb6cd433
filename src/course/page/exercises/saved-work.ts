// Saves and restores a task's current attempt and best solution.

import { addTime } from '#base/ids.ts';
import { thrownMessage } from '#base/lab-error.ts';
import { currentHash, entryState, writeEntry } from '#laboratory/browser/address.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { variantSeed } from '../../assignments/assignment';
import { countCommands, type StudentWork } from '../../grading/attempt';
import { parseResultFile, type Result, resultFileText } from '../../grading/result-file';
import type { Task } from '../../grading/task';
import type { Solution } from '../session/open-exercise';
import { markExerciseSolved } from '../state/course-progress';
import { type Enrolment, findEnrolment, NO_STUDENT, useOwner } from '../state/enrolments';
import { attemptSchema } from '../state/legacy-work';
import { practiceDocument, variantDocument } from '../state/work-store';

const UNGRADED = { held: 0, tried: 0, miss: undefined };

/** Whether the task is this enrolment's variant of an assigned exercise. */
export const isVariantOf = ({ link }: Task, { id, student }: Enrolment): boolean =>
  variantSeed(id, student.id) === new URLSearchParams(link).get('student');

/** Returns the signed-in person's enrolment, if the task earns points in it. */
export function ownEnrolmentOf(task: Task): Enrolment | undefined {
  const enrolment = findEnrolment(task.assignment ?? '');
  return enrolment !== undefined && isVariantOf(task, enrolment) ? enrolment : undefined;
}

/** The variant of a student who has not enrolled in this browser has no owner yet. */
function ownerOf(task: Task): string {
  const isVariant = new URLSearchParams(task.link).has('student');
  return isVariant ? (ownEnrolmentOf(task)?.owner ?? NO_STUDENT) : useOwner.getState();
}

function documentOf(task: Task) {
  const enrolment = ownEnrolmentOf(task);
  return enrolment === undefined
    ? practiceDocument(ownerOf(task), task.link)
    : variantDocument({ owner: enrolment.owner, studentId: enrolment.student.id }, task.link);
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
  if (currentHash() === `#${work.task.link}`)
    writeEntry('replace', { state: { ...attempt, attemptOwner: ownerOf(work.task) } });
}

/** Returns the newer of the stored attempt and the same student's in the browser's history entry. */
export async function loadAttempt(
  task: Task,
): Promise<{ readonly work: StudentWork; readonly hints: number } | undefined> {
  const { attemptOwner = ownerOf(task), ...state } = entryState();
  const inEntry = attemptOwner === ownerOf(task) ? attemptSchema.safeParse(state).data : undefined;

  return [inEntry, (await documentOf(task).refresh()).attempt]
    .filter((attempt) => attempt !== undefined)
    .sort((a, b) => b.savedAtMs - a.savedAtMs)
    .flatMap(({ exercise, hints }) => {
      const work = parseResultOrWarn(exercise)?.work;
      return work?.task.link === task.link ? { work, hints } : [];
    })[0];
}

/**
 * Returns a function that saves a solution for the student who is signed in now, even if another is by then. It never
 * rejects, and shows a warning if the solution cannot be stored.
 */
export function solutionSaver(task: Task): (solution: Solution) => Promise<void> {
  const stored = documentOf(task);
  const owner = useOwner.getState();

  return async ({ work, grade }) => {
    const { name } = task.exercise;
    const commands = countCommands(work);
    await stored.add({ solution: { name, commands, result: resultFileText('', work, grade) } });
    await markExerciseSolved(name, { commands }, owner);
  };
}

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
