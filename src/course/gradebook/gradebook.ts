// Grades a class's submissions against the teacher's assignment file, giving each student points, feedback and flags.

import { hexOf, utf8 } from '#base/bytes.ts';
import { groupBy } from '#base/collections.ts';
import { sha256Of } from '#base/sha256.ts';
import { type Assignment, type Item, isTaskItem, itemKey, studentTaskLink, sumPoints } from '../assignments/assignment';
import { itemTitle, kindOf, type Mark } from '../assignments/item-kinds';
import { formerIdsOf } from '../assignments/item-work';
import { normalizeStudentId } from '../assignments/student-id';
import { workHashes, workOnItem } from '../assignments/submission';
import type { JobRunner, Outcome } from '../grading/grading-job';
import { truncatedNameList } from '../grading/similarity';
import { requireTask } from '../grading/task';
import { type Participant, participantKey, sharesNoNameWord } from './participant';
import { type Roster, supersededFile, type Upload } from './roster';

export interface ItemGrade
  extends Omit<Mark, 'status'>,
    Pick<Outcome, 'seed' | 'at' | 'held' | 'timingHash' | 'comment'> {
  readonly key: string;
  readonly title: string;
  readonly status: Mark['status'] | 'missing';
  readonly reason: string;
  readonly points: number;
  readonly maxPoints: number;
  /** Changes whenever the student's work on the item does. */
  readonly workHash?: string | undefined;
  /** The other student ids under which the work was done (untrusted text). */
  readonly formerIds?: readonly string[];
}

export interface StudentGrade {
  /** The name and id as the student typed them (untrusted text). */
  readonly name: string;
  readonly id: string;
  readonly participant: Participant | undefined;
  readonly file: string;
  /** Undefined if the teacher must decide: the upload is unreadable, or an item could not be graded. */
  readonly points: number | undefined;
  /** One grade per assignment item, in order; empty if the upload is unreadable. */
  readonly items: readonly ItemGrade[];
  readonly problem: string;
  /** Warnings about possible copying, a mistyped id or a missing reason. They never change the points. */
  readonly flags: readonly string[];
  /** The account's submissions under other ids, which scored no more. */
  readonly others?: readonly { readonly id: string; readonly points: number }[];
  /** The points of the latest file, if an earlier one with the same id counts. */
  readonly latestPoints?: number | undefined;
  /** Set if the course site hides who this is. Labels and flags then leave out the typed name and id. */
  readonly isAnonymous?: boolean;
}

export interface Gradebook {
  readonly assignment: Assignment;
  readonly students: readonly StudentGrade[];
  readonly files: Roster['files'];
}

/** Rejects with a LabError if the assignment has invalid settings. */
export async function gradeClass(
  assignment: Assignment,
  roster: Roster,
  runJobs: JobRunner,
  allSeeds = false,
): Promise<Gradebook> {
  // Validate the assignment first, so that a mistake in the teacher's file does not fail every student.
  for (const item of assignment.items) if (isTaskItem(item)) requireTask(studentTaskLink(assignment, item, ''));
  const pending = roster.students.map((uploads) =>
    uploads.map((upload) => ({
      upload,
      items: assignment.items.flatMap((item) => buildUnscoredGrade(assignment, item, upload) ?? []),
    })),
  );

  const allItems = pending.flat().flatMap(({ items }) => items);
  const texts = [...new Set(allItems.flatMap(({ result }) => result ?? []))].sort();
  const designs = new Set(allItems.flatMap(({ result, choices }) => (choices === undefined ? [] : (result ?? []))));
  // Only a sample of seeds is replayed. A hash of all submissions picks it, so it is reproducible but unpredictable.
  const classHash = hexOf(texts.reduce<Uint8Array>((hash, text) => sha256Of(hash, utf8(text)), new Uint8Array()));
  const isSampled = !allSeeds && roster.students.length > 1;
  const outcomes = await runJobs(
    texts.map((text, i) => ({
      text,
      sampleKey: isSampled ? `${i} ${classHash}` : undefined,
      isDesign: designs.has(text),
    })),
  );
  const byText = new Map<string | undefined, Outcome | undefined>(texts.map((text, i) => [text, outcomes[i]]));

  const replaced = new Map<string, string>();
  const students = pending.map((uploads) => {
    const grades = uploads.map(({ upload, items }) =>
      buildStudentGrade(
        upload,
        items.map((item) => ({ ...item, ...byText.get(item.result) })),
      ),
    );
    const best = bestGrade(grades);
    for (const { file } of grades) if (file !== best.file) replaced.set(file, best.file);
    return { ...best, ...comparedWithOthers(best, grades) };
  });

  const files = roster.files.map((file) => {
    const by = replaced.get(file.path);
    return by === undefined ? file : supersededFile(file.path, by);
  });
  return { assignment, students: withFlags(assignment, students), files };
}

/**
 * Returns the best grade, and of equal ones the first. An upload that could not be graded wins if it might be better,
 * so that the teacher reviews it.
 */
function bestGrade(grades: readonly StudentGrade[]): StudentGrade {
  const mostPoints = ({ items }: StudentGrade): number =>
    sumPoints(items.map(({ status, points, maxPoints }) => ({ points: status === 'ungraded' ? maxPoints : points })));

  return grades.reduce((best, next) => {
    const lead = mostPoints(next) - mostPoints(best);
    return lead > 0 || (lead === 0 && best.points === undefined && next.points !== undefined) ? next : best;
  });
}

/** REQUIRES: `grades` are those of one student, newest first. */
function comparedWithOthers(
  best: StudentGrade,
  grades: readonly StudentGrade[],
): Pick<StudentGrade, 'others' | 'latestPoints'> {
  const byId = [...groupBy(grades, ({ id }) => normalizeStudentId(id)).values()];
  const others = byId.filter((own) => !own.includes(best)).map(bestGrade);
  const [latest = best] = byId.find((own) => own.includes(best)) ?? [];

  return {
    others: others.map(({ id, items }) => ({ id, points: sumPoints(items) })),
    latestPoints: latest === best ? undefined : sumPoints(latest.items),
  };
}

/** `points` is set if the item earns partial credit. */
type UnscoredItem = Omit<ItemGrade, 'points'> & { readonly points?: number };

function buildUnscoredGrade(assignment: Assignment, item: Item, { submission }: Upload): UnscoredItem | undefined {
  if (submission === undefined) return undefined;

  const work = workOnItem(submission.work, item);
  const answer = work.solution ?? work.attempt;
  const base = { key: itemKey(item), title: itemTitle(item), maxPoints: item.points, reason: '' };
  if (answer === undefined) return { ...base, status: 'missing', reason: 'Not done.' };

  const mark = kindOf(item).mark({ assignment, item, studentId: submission.student.id }, answer, work);
  const formerIds = mark.marked?.tries.flatMap(({ formerId }) => formerId ?? []) ?? formerIdsOf(work);
  return { ...base, ...mark, formerIds, workHash: workHashes({ [base.key]: work })[0] };
}

function buildStudentGrade(
  { path, participant, submission, note }: Upload,
  unscored: readonly UnscoredItem[],
): StudentGrade {
  const items = unscored.map((item) => ({
    ...item,
    points: item.points ?? (item.status === 'solved' ? item.maxPoints : 0),
  }));
  const isComplete = submission !== undefined && items.every(({ status }) => status !== 'ungraded');
  const student = submission?.student ?? { name: participant?.name ?? '', id: '' };
  return {
    ...student,
    participant,
    file: path,
    points: isComplete ? sumPoints(items) : undefined,
    items,
    problem: note,
    flags: [],
  };
}

/** Returns a label that distinguishes students with the same name. */
export function studentLabel({ name, id, participant, isAnonymous }: StudentGrade): string {
  if (participant === undefined) return `${name} (${id})`;
  return `${participant.name || (isAnonymous ? 'Anonymous' : name)} (${participantKey(participant)})`;
}

export function reasonFlags({ title, status, reported }: ItemGrade): readonly string[] {
  if (reported?.isReasonCut) return [`The written reason for “${title}” was too long, and is cut off.`];
  return status === 'solved' && reported?.reason === '' ? [`“${title}” passed without the written reason.`] : [];
}

export const uploaderMismatchFlag = ({ name, participant, isAnonymous }: StudentGrade): string | undefined =>
  !isAnonymous && sharesNoNameWord(name, participant?.name ?? '')
    ? `The file names ${name}, but ${participant?.name} uploaded it.`
    : undefined;

/** A former id that is a classmate's suggests a copied submission rather than a typing mistake. */
function changedIdFlags(student: StudentGrade, students: readonly StudentGrade[]): readonly string[] {
  const tries = student.items.flatMap(({ title, formerIds = [] }) =>
    formerIds.map((formerId) => ({ title, formerId })),
  );

  return [...groupBy(tries, ({ formerId }) => formerId)].map(([formerId = '', answered]) => {
    const titles = [...new Set(answered.map(({ title }) => `“${title}”`))];
    const owners = students.filter(
      (other) => other !== student && normalizeStudentId(other.id) === normalizeStudentId(formerId),
    );
    const ids = student.isAnonymous ? '' : ` from ${formerId} to ${student.id}`;
    const change = `The student id was changed${ids} after work on ${titles.join(', ')}.`;

    return owners.length === 0
      ? change
      : `${change} The former id belongs to ${truncatedNameList(owners.map(studentLabel))}.`;
  });
}

const otherSubmissionFlags = ({ others = [], isAnonymous }: StudentGrade): readonly string[] =>
  others.map(
    ({ id, points }) =>
      `Another submission, under ${isAnonymous ? 'another id' : `the id ${id}`}, scored ${points} points. The best submission counts.`,
  );

const earlierFileFlags = ({ latestPoints }: StudentGrade): readonly string[] =>
  latestPoints === undefined ? [] : [`The latest file scored ${latestPoints} points, so an earlier one counts.`];

export function withFlags(assignment: Assignment, students: readonly StudentGrade[]): readonly StudentGrade[] {
  const createDuplicateFinder = (keyOf: (student: StudentGrade) => string | undefined) => {
    const groups = groupBy(students, keyOf);
    return (student: StudentGrade) => (groups.get(keyOf(student)) ?? []).filter((other) => other !== student);
  };
  const sameId = createDuplicateFinder(({ id }) => normalizeStudentId(id) || undefined);
  const sameTiming = assignment.items.map((_, i) => createDuplicateFinder(({ items }) => items[i]?.timingHash));
  const flagWithNames = (text: string, others: readonly StudentGrade[]) =>
    others.length === 0 ? [] : [`${text} ${truncatedNameList(others.map(studentLabel))}.`];
  return students.map((student) => {
    const flags = [
      ...earlierFileFlags(student),
      ...otherSubmissionFlags(student),
      ...changedIdFlags(student, students),
      ...flagWithNames('Same student id as', sameId(student)),
      ...sameTiming.flatMap((others, i) =>
        flagWithNames(`“${student.items[i]?.title}” has the same command timing as`, others(student)),
      ),
      ...[uploaderMismatchFlag(student) ?? []].flat(),
      ...student.items.flatMap(reasonFlags),
    ];
    return { ...student, flags };
  });
}
