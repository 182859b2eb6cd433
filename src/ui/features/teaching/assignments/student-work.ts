// Moves a student's work between this browser's stores and a submission file.

import { textDigest } from '../../../../base/sha256';
import { type Assignment, currentItemName, type Item, itemKey } from '../../../../course/assignments/assignment';
import { assignmentLink, parseAssignmentLink } from '../../../../course/assignments/assignment-file';
import { withChangedId } from '../../../../course/assignments/problem-tries';
import { parseSubmission, type Student, type Work, workOnItem } from '../../../../course/assignments/submission';
import { findEnrolment, saveEnrolment } from '../../../state/enrolments';
import { addProblemWork, readProblemWork } from '../../course/problems/problem-work';
import { pageOf } from './item-pages';

export async function collectWork(assignment: Assignment, studentId: string): Promise<Work> {
  const entries = assignment.items.map(async (item) => [
    itemKey(item),
    await pageOf(item).read({ assignment, item, studentId }),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

/** Hashes each item that has work. Times are left out, because they change when a student only looks at an exercise. */
export const workHashes = (work: Work): readonly string[] =>
  Object.entries(work).flatMap(([key, { solution, attempt }]) => {
    if (solution === undefined && attempt === undefined) return [];
    const answers = [solution, attempt].map(
      (answer) =>
        answer && [answer.choice, answer.commands, answer.source ?? answer.answers ?? answer.choices ?? answer.task],
    );
    const reason = attempt?.reason ? [attempt.reason] : [];
    return textDigest(JSON.stringify([key, answers, ...reason])).slice(0, 16);
  });

/** Records which work is in a submission file. */
export function markSaved(assignmentId: string, hashes: readonly string[]): void {
  const enrolment = findEnrolment(assignmentId);
  if (enrolment !== undefined) saveEnrolment({ ...enrolment, savedHashes: [...hashes] });
}

/**
 * Registers the student for the assignment in this browser. If the teacher has published a new version, the work on
 * unchanged items is carried over.
 */
export async function enrol(assignment: Assignment, student: Student): Promise<void> {
  const { id, title, items } = assignment;
  const link = assignmentLink(assignment);
  const before = findEnrolment(id);
  if (before !== undefined && before.link !== link) {
    const earlier = parseAssignmentLink(before.link);
    await storeWork(earlier, assignment, student.id, await collectWork(earlier, student.id), 0);
  }
  saveEnrolment({
    id,
    title,
    link,
    student,
    lessons: items.flatMap((item) => (item.kind === 'lesson' ? currentItemName(item) : [])),
    savedHashes: before?.savedHashes ?? [],
  });
}

/** Keeps the enrolled student's tries at problems under a new id, so that changing the id gives no further try. */
export async function carryTriesTo(assignment: Assignment, studentId: string): Promise<void> {
  const formerId = findEnrolment(assignment.id)?.student.id;
  if (formerId === undefined || formerId === studentId) return;

  markSaved(assignment.id, []); // any saved submission has the former id
  for (const item of assignment.items) {
    if (item.kind !== 'problem') continue;
    const work = await readProblemWork({ assignment, item, studentId: formerId });
    await addProblemWork({ assignment, item, studentId }, withChangedId(work, formerId, studentId));
  }
}

/**
 * Imports a submission's work into this browser and returns the assignment's id. If the text does not come from a file,
 * `savedHashes` says which of its work is in one. Rejects with a LabError.
 */
export async function restoreSubmission(
  text: string,
  open?: Assignment,
  savedHashes?: readonly string[],
): Promise<string> {
  const { link, student, work, savedAtMs } = parseSubmission(text);
  const saved = parseAssignmentLink(link);
  const current = open?.id === saved.id ? open : parseAssignmentLink(findEnrolment(saved.id)?.link ?? link);
  await storeWork(saved, current, student.id, work, savedAtMs);
  // A file with another name is another student's, who must not inherit the tries in this browser.
  if (findEnrolment(current.id)?.student.name === student.name) await carryTriesTo(current, student.id);
  await enrol(current, student);
  markSaved(current.id, savedHashes ?? workHashes(work));
  return current.id;
}

/** Blanks the fields that a teacher can change without invalidating a student's work. */
const ADJUSTABLE = {
  points: undefined,
  requireTasks: undefined,
  asksReason: undefined,
  tries: undefined,
  answers: undefined,
  wording: undefined,
  anyOrder: undefined,
};

const itemFingerprint = (item: Item): string => JSON.stringify({ ...item, name: currentItemName(item), ...ADJUSTABLE });

/**
 * Stores the work on items that are identical in `from` and `to`. Never overwrites a newer attempt or a shorter
 * solution.
 */
async function storeWork(
  from: Assignment,
  to: Assignment,
  studentId: string,
  work: Work,
  savedAtMs: number,
): Promise<void> {
  const unchanged = new Set(from.items.map(itemFingerprint));
  for (const item of to.items.filter((each) => unchanged.has(itemFingerprint(each))))
    await pageOf(item).store({ assignment: to, item, studentId }, workOnItem(work, item), savedAtMs);
}
