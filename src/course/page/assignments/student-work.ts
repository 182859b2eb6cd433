// Enrols a student, and moves their work between this browser and a submission file, and to a corrected id.

import { toast } from '#laboratory/browser/toast.ts';
import { type Assignment, CATALOGUE, currentItemName, type Item, itemKey } from '../../assignments/assignment';
import { assignmentLink, parseAssignmentLink } from '../../assignments/assignment-file';
import { withFormerIds } from '../../assignments/item-work';
import { isSameId } from '../../assignments/student-id';
import {
  type AssignmentSubmission,
  type Student,
  type Work,
  workHashes,
  workOnItem,
} from '../../assignments/submission';
import { closeActivity } from '../session/commands';
import { assignedLessonName, signedProgress, storedProgress } from '../state/course-progress';
import {
  type Enrolment,
  enrolmentsIn,
  findAssignmentLink,
  findEnrolment,
  isSamePerson,
  saveEnrolments,
  signIn,
  storedStudents,
  useOwner,
} from '../state/enrolments';
import { STUDENT_TOAST } from '../state/history-student';
import { assignmentRoute } from '../state/routes';
import { storedProblems } from '../state/solved-problems';
import { type Owned, practiceDocument } from '../state/work-store';
import { type Answer, findNamedOwner, newOwner } from './identity';
import { pageOf } from './item-pages';

export const ownedBy = ({ owner, student }: Enrolment): Owned => ({ owner, studentId: student.id });

export async function collectWork(assignment: Assignment, owned: Owned): Promise<Work> {
  const entries = assignment.items.map(async (item) => [
    itemKey(item),
    await pageOf(item).read({ assignment, item, ...owned }),
  ]);
  return Object.fromEntries(await Promise.all(entries));
}

/** Registers the student for the assignment, and signs them in. REQUIRES: `nextQuestion` has nothing more to ask. */
export async function enrol(
  assignment: Assignment,
  student: Student,
  answers: readonly Answer[] = [],
): Promise<Enrolment> {
  const answered = (about: Answer['about'], isSame: boolean): readonly Enrolment[] =>
    answers.filter((each) => each.about === about && each.isSamePerson === isSame).map(({ other }) => other);
  const [corrected] = answered('id', true);
  const [claimed] = answered('name', true);
  const named = findNamedOwner(assignment.id, student);
  const owner = claimed?.owner ?? named ?? newOwner(student);

  // Whoever returns to an id that was called a mistake is not the person who called it that.
  const leavesPerson =
    enrolmentsIn(assignment.id).some((each) => each.owner === owner && each.isCorrected) ||
    answered('id', false).some((other) => isSamePerson(other.owner, owner));
  const isSwitch = findEnrolment(assignment.id)?.owner !== owner;

  const enrolment = await updatedEnrolment(assignment, student, owner);
  const changed: Enrolment[] = [];
  if (named !== undefined && named !== owner) changed.push(...(await mergeOwner(named, enrolment)));
  if (corrected !== undefined) await carryWork(assignment, ownedBy(corrected), ownedBy(enrolment));
  if (corrected?.id === assignment.id) changed.push({ ...corrected, isCorrected: true });

  if (isSwitch && owner !== useOwner.getState()) closeActivity();
  toast.dismiss(STUDENT_TOAST);
  saveEnrolments(enrolment, ...changed);
  signIn(isSwitch || answers.length > 0 ? owner : useOwner.getState(), {
    leavesPerson,
    sameAs: [corrected?.owner ?? [], named ?? []].flat(),
    distinctFrom: answered('name', false).map((other) => other.owner),
  });
  return enrolment;
}

/** Returns the owner's enrolment for this version of the assignment. The work on unchanged items is carried over. */
export async function updatedEnrolment(assignment: Assignment, student: Student, owner: string): Promise<Enrolment> {
  const { id, title, items } = assignment;
  const link = assignmentLink(assignment);
  const owned = { owner, studentId: student.id };

  const before = enrolmentsIn(id).find((each) => each.owner === owner);
  if (before !== undefined && before.link !== link) {
    const earlier = parseAssignmentLink(before.link);
    await storeWork(earlier, assignment, owned, await collectWork(earlier, owned), 0);
  }

  const lessons = items.flatMap((item) => (item.kind === 'lesson' ? currentItemName(item) : []));
  const savedHashes = before?.savedHashes ?? [];
  return { id, title, link, student, owner, lessons, stakes: stakesOf(assignment), savedHashes };
}

/** Adds all the work of `owner` to that of `to`, who has the same id. Returns the other enrolments that this changes. */
async function mergeOwner(owner: string, to: Enrolment): Promise<readonly Enrolment[]> {
  const changed: Enrolment[] = [];
  for (const from of storedStudents.value.enrolments.filter((each) => each.owner === owner)) {
    const assignment = parseAssignmentLink(from.link);
    if (from.id !== to.id && !from.isCorrected) changed.push(await updatedEnrolment(assignment, to.student, to.owner));

    await carryWork(assignment, ownedBy(from), ownedBy(to));
    changed.push({ ...from, isCorrected: true });
  }
  return changed;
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

/**
 * Copies the work on the assignment and on the course to another owner. If the id differs, marks what can earn points
 * for the grader. The former owner keeps its work, in case the "correction" was another person's.
 */
async function carryWork(assignment: Assignment, from: Owned, to: Owned): Promise<void> {
  const progress = await storedProgress.of(from.owner).refresh();
  await storedProgress.of(to.owner).add(signedProgress(progress, from.studentId));
  await storedProblems.of(to.owner).add(await storedProblems.of(from.owner).refresh());

  const carryItem = async (item: Item): Promise<void> => {
    const { read, carry, store } = pageOf(item);
    const work = await read({ assignment, item, ...from });
    const marked = carry?.(work, from.studentId, to.studentId) ?? withFormerIds(work, [from.studentId], to.studentId);
    await store({ assignment, item, ...to }, isSameId(from.studentId, to.studentId) ? work : marked, 0);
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
  readonly answers: readonly Answer[];
  /** If the submission does not come from a file: which of its work is in one. */
  readonly savedHashes: readonly string[] | undefined;
}

/** Adds a submission to its student's work, and returns the assignment's id. Rejects with a LabError. */
export async function restoreSubmission(
  { link, student, work, savedAtMs }: AssignmentSubmission,
  { open, answers, savedHashes = workHashes(work) }: RestoreOptions,
): Promise<string> {
  const saved = parseAssignmentLink(link);
  const current = open?.id === saved.id ? open : parseAssignmentLink(findAssignmentLink(saved.id) ?? link);
  const enrolment = await enrol(current, student, answers);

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
