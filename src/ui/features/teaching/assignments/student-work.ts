// Moves a student's work between this browser and a submission file, and to a corrected id.

import {
  type Assignment,
  CATALOGUE,
  currentItemName,
  type Item,
  itemKey,
} from '../../../../course/assignments/assignment';
import { assignmentLink, parseAssignmentLink } from '../../../../course/assignments/assignment-file';
import { withFormerIds } from '../../../../course/assignments/item-work';
import { isSameId } from '../../../../course/assignments/student-id';
import {
  type AssignmentSubmission,
  type Student,
  type Work,
  workHashes,
  workOnItem,
} from '../../../../course/assignments/submission';
import { leaveLesson } from '../../../session/commands';
import { exerciseOf } from '../../../session/session';
import { useSession } from '../../../session/store';
import { assignedLessonName, signedProgress, storedProgress } from '../../../state/course-progress';
import {
  type Enrolment,
  enrolmentsIn,
  findEnrolment,
  latestEnrolment,
  ownerOf,
  saveEnrolments,
  setOwner,
  useOwner,
} from '../../../state/enrolments';
import { assignmentRoute } from '../../../state/routes';
import { closeRun } from '../../../state/runs';
import { storedProblems } from '../../../state/solved-problems';
import { type Owned, practiceDocument } from '../../../state/work-store';
import { pageOf } from './item-pages';

export const ownedBy = ({ owner, student }: Enrolment): Owned => ({ owner, studentId: student.id });

export async function collectWork(assignment: Assignment, owned: Owned): Promise<Work> {
  const entries = assignment.items.map(async (item) => [
    itemKey(item),
    await pageOf(item).read({ assignment, item, ...owned }),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

/** Returns the enrolment whose id `student` may be correcting, or undefined if there is nothing to ask. */
export function findPredecessor(assignmentId: string, student: Student): Enrolment | undefined {
  if (ownerOf(student) === useOwner.getState()) return undefined;

  const isKnown = latestEnrolment(ownerOf(student)) !== undefined;
  const enrolment = findEnrolment(assignmentId) ?? (isKnown ? undefined : latestEnrolment());
  return enrolment !== undefined && !isSameId(enrolment.student.id, student.id) ? enrolment : undefined;
}

/**
 * Registers the student for the assignment, and makes them this tab's student. If the teacher has published a new
 * version, the work on unchanged items is carried over. So is the work of the `corrected` enrolment.
 */
export async function enrol(assignment: Assignment, student: Student, corrected?: Enrolment): Promise<Enrolment> {
  const { id, title, items } = assignment;
  const link = assignmentLink(assignment);
  const current = findEnrolment(id);
  const owner = current !== undefined && isSameId(current.student.id, student.id) ? current.owner : ownerOf(student);
  const owned = { owner, studentId: student.id };

  const before = enrolmentsIn(id).find((each) => each.owner === owner);
  if (before !== undefined && before.link !== link) {
    const earlier = parseAssignmentLink(before.link);
    await storeWork(earlier, assignment, owned, await collectWork(earlier, owned), 0);
  }
  if (corrected !== undefined) await carryWork(assignment, ownedBy(corrected), owned);

  const lessons = items.flatMap((item) => (item.kind === 'lesson' ? currentItemName(item) : []));
  const enrolment = {
    id,
    title,
    link,
    student,
    owner,
    lessons,
    stakes: stakesOf(assignment),
    savedHashes: before?.savedHashes ?? [],
  };
  if (owner !== useOwner.getState()) closeActivity();
  saveEnrolments(enrolment, ...(corrected?.id === id ? [{ ...corrected, isCorrected: true }] : []));
  setOwner(owner);
  return enrolment;
}

function stakesOf({ id, items }: Assignment): Record<string, number> {
  const stakes: Record<string, number> = {};
  for (const item of items) {
    if (item.kind === 'lesson' && item.requireTasks) stakes[currentItemName(item)] = item.points;
    if (item.kind === 'own-lesson' && item.requireTasks)
      stakes[assignedLessonName(assignmentRoute(id), item.lesson.name)] = item.points;
  }
  return stakes;
}

/** A lesson or an exercise stays open behind other pages, and the next student must not continue it. */
function closeActivity(): void {
  const exercise = exerciseOf(useSession.getState());
  if (exercise === undefined) leaveLesson();
  else closeRun(exercise.run);
}

/**
 * Copies the work on the assignment and on the course to a corrected id, and marks what can earn points for the grader.
 * The former id keeps its work, in case the "correction" was another person's.
 */
async function carryWork(assignment: Assignment, from: Owned, to: Owned): Promise<void> {
  const progress = await storedProgress.of(from.owner).refresh();
  await storedProgress.of(to.owner).add(signedProgress(progress, from.studentId));
  await storedProblems.of(to.owner).add(await storedProblems.of(from.owner).refresh());

  const carryItem = async (item: Item): Promise<void> => {
    const { read, carry, store } = pageOf(item);
    const work = await read({ assignment, item, ...from });
    const carried = carry?.(work, from.studentId, to.studentId) ?? withFormerIds(work, [from.studentId], to.studentId);
    await store({ assignment, item, ...to }, carried, 0);
  };
  const carryPractice = async (link: string): Promise<void> =>
    practiceDocument(to.owner, link).add(await practiceDocument(from.owner, link).refresh());

  await Promise.all([
    ...assignment.items.filter(({ kind }) => kind !== 'code').map(carryItem),
    ...CATALOGUE.code.map(({ name }) => carryItem({ kind: 'code', name, points: 0 })),
    ...CATALOGUE.exercise.map(({ name }) => carryPractice(`exercise=${name}`)),
  ]);
}

interface RestoreOptions {
  /** The assignment on screen, which may be a newer version of the submission's. */
  readonly open: Assignment | undefined;
  readonly corrected: Enrolment | undefined;
  /** If the submission does not come from a file: which of its work is in one. */
  readonly savedHashes: readonly string[] | undefined;
}

/** Adds a submission to its student's work, and returns the assignment's id. Rejects with a LabError. */
export async function restoreSubmission(
  { link, student, work, savedAtMs }: AssignmentSubmission,
  { open, corrected, savedHashes = workHashes(work) }: RestoreOptions,
): Promise<string> {
  const saved = parseAssignmentLink(link);
  const current = open?.id === saved.id ? open : parseAssignmentLink(findEnrolment(saved.id)?.link ?? link);
  const enrolment = await enrol(current, student, corrected);

  await storeWork(saved, current, ownedBy(enrolment), work, savedAtMs);
  saveEnrolments({ ...enrolment, savedHashes: [...savedHashes] });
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
 * solution, and keeps replaced text as another version.
 */
async function storeWork(from: Assignment, to: Assignment, owned: Owned, work: Work, savedAtMs: number): Promise<void> {
  const unchanged = new Set(from.items.map(itemFingerprint));
  for (const item of to.items.filter((each) => unchanged.has(itemFingerprint(each))))
    await pageOf(item).store({ assignment: to, item, ...owned }, workOnItem(work, item), savedAtMs);
}
