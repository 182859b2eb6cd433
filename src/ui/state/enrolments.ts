// The students who have started assignments in this browser, and which of them works in this tab.

import { z } from 'zod';
import { create } from 'zustand';
import { isSameId, normalizeStudentId } from '../../course/assignments/student-id';
import { currentLessonName } from '../../course/content/lessons/former-names';
import { readStored, writeStored } from '../browser/local-storage';
import { isEqual, WorkDocument } from './work-document';

/** A student whose enrolment is dropped at this limit gets their work back by enrolling again. */
const MAX_ENROLMENTS = 200;
const TAB_OWNER_KEY = 'ringside.owner';

/** Owns the work that is done before anybody enrols, and what earlier releases shared between all students. */
export const NO_STUDENT = '';

const legacySchema = z.object({
  /** The assignment's id. */
  id: z.string(),
  title: z.string(),
  link: z.string(),
  lessons: z.array(z.string().transform(currentLessonName)),
  student: z.object({ name: z.string(), id: z.string() }),
  /** A hash of each item's work in the submission file that was last saved or restored. */
  savedHashes: z.array(z.string()).default([]),
});

const enrolmentSchema = legacySchema.extend({
  /** The key under which the student's work is stored. */
  owner: z.string(),
  /** The points that a skipped task costs, by the name under which its lesson's progress is saved. */
  stakes: z.record(z.string(), z.number()).optional(),
  /** Set if the student has since called this id a mistake. */
  isCorrected: z.boolean().optional(),
});

const studentsSchema = z.object({
  /** One for each student and assignment, most recently opened first. */
  enrolments: z.array(enrolmentSchema),
  /** The owners who get the work of `NO_STUDENT`: the first to enrol, and all who enrolled in an earlier release. */
  heirs: z.array(z.string()),
});

export type Enrolment = z.output<typeof enrolmentSchema>;
type Keyed = { readonly id: string; readonly owner?: string };

function withNewest<T extends Keyed>(all: readonly T[], newest: readonly T[]): T[] {
  const others = all.filter(({ id, owner }) => !newest.some((each) => each.id === id && each.owner === owner));
  return [...newest, ...others].slice(0, MAX_ENROLMENTS);
}

function mergeEnrolments<T extends Keyed>(stored: readonly T[], changed: readonly T[], base: readonly T[]): T[] {
  const isEdited = (enrolment: T): boolean => !base.some((before) => isEqual(before, enrolment));
  return withNewest(stored, isEqual(stored, base) ? changed : changed.filter(isEdited));
}

/** Earlier releases keep one student for each assignment, so their open tabs would delete the others from this list. */
const legacyEnrolments = new WorkDocument<z.output<typeof legacySchema>[]>({
  name: 'enrolments',
  schema: z.array(legacySchema),
  empty: [],
  merge: mergeEnrolments,
});

export const storedStudents = new WorkDocument<z.output<typeof studentsSchema>>({
  name: 'students',
  schema: studentsSchema,
  empty: { enrolments: [], heirs: [] },
  merge: (stored, changed, base) => ({
    enrolments: mergeEnrolments(stored.enrolments, changed.enrolments, base.enrolments),
    heirs: [...new Set([...stored.heirs, ...changed.heirs])],
  }),
  async readLegacy() {
    const legacy = await legacyEnrolments.refresh();
    const enrolments = legacy.map((each) => ({ ...each, owner: normalizeStudentId(each.student.id) }));
    return legacy.length === 0 ? undefined : { enrolments, heirs: enrolments.map(({ owner }) => owner) };
  },
});

/** Whose work this tab shows. Another student's enrolment in another tab does not change it. */
export const useOwner = create<string>()(() => NO_STUDENT);

export function setOwner(owner: string): void {
  writeStored(TAB_OWNER_KEY, owner, 'sessionStorage');
  useOwner.setState(owner);
}

legacyEnrolments.useValue.subscribe(() => void storedStudents.refresh());
storedStudents.useValue.subscribe(({ enrolments }) => {
  const owner = useOwner.getState() || readStored(TAB_OWNER_KEY, z.string(), 'sessionStorage');
  const enrolment = ownOrLatest(enrolments, owner);
  if (enrolment !== undefined) setOwner(enrolment.owner);
});

/** Follows a correction of the owner's id, unless it changed the name too, which suggests another person. */
function ownOrLatest(enrolments: readonly Enrolment[], owner: string | undefined): Enrolment | undefined {
  const own = enrolments.find((each) => each.owner === owner);
  if (!own?.isCorrected) return own ?? enrolments[0];

  return (
    enrolments.find(
      ({ id, student, isCorrected }) => id === own.id && student.name === own.student.name && !isCorrected,
    ) ?? own
  );
}

export const enrolmentsIn = (assignmentId: string): readonly Enrolment[] =>
  storedStudents.value.enrolments.filter(({ id }) => id === assignmentId);

/** Returns the enrolment of this tab's student, or else the assignment's latest. */
export const findEnrolment = (assignmentId: string): Enrolment | undefined =>
  ownOrLatest(enrolmentsIn(assignmentId), useOwner.getState());

/** Returns one enrolment for each assignment, most recently opened first. */
export const readEnrolments = (): readonly Enrolment[] =>
  [...new Set(storedStudents.value.enrolments.map(({ id }) => id))].flatMap((id) => findEnrolment(id) ?? []);

/** Returns the latest enrolment of an owner, by default that of this tab's student. */
export const latestEnrolment = (owner = useOwner.getState()): Enrolment | undefined =>
  storedStudents.value.enrolments.find((each) => each.owner === owner);

export const isHeir = (owner: string): boolean => storedStudents.value.heirs.includes(owner);

/** Like `findEnrolment`, but never returns one that would put this tab's student into another person's work. */
export function findOwnEnrolment(assignmentId: string): Enrolment | undefined {
  const found = findEnrolment(assignmentId);
  const present = latestEnrolment();
  if (found === undefined || present === undefined) return found;

  const isSamePerson = present.owner === found.owner || present.student.name === found.student.name;
  // Earlier releases did not ask whether two ids are one person's.
  return isSamePerson || (isHeir(found.owner) && isHeir(present.owner)) ? found : undefined;
}

/** The owner is the student's id. If somebody else has typed that id by mistake, the name keeps their work apart. */
export function ownerOf({ id, name }: Enrolment['student']): string {
  const withId = storedStudents.value.enrolments.filter(({ student }) => isSameId(student.id, id));
  if (withId.length === 0) return normalizeStudentId(id);

  const known = withId.find(({ student }) => isSameId(student.name, name)) ?? withId.find((each) => !each.isCorrected);
  return known?.owner ?? `${normalizeStudentId(id)} ${normalizeStudentId(name)}`;
}

export function saveEnrolments(latest: Enrolment, ...others: readonly Enrolment[]): void {
  const { enrolments, heirs } = storedStudents.value;
  storedStudents.set({
    enrolments: withNewest(enrolments, [latest, ...others]),
    heirs: heirs.length === 0 ? [latest.owner] : heirs,
  });
}
