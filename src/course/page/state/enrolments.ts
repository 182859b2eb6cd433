// The students who have started assignments in this browser, and which of them is signed in, in all tabs.
//
// Work is stored under an *owner*, which stands for a student id. A *person* is all the owners that a student has called
// their own, because they keep the id under which they enrolled for each assignment.

import { z } from 'zod';
import { create } from 'zustand';
import { isEqual, WorkDocument } from '#laboratory/state/work-document.ts';
import { isSameId, normalizeStudentId } from '../../assignments/student-id';
import { currentLessonName } from '../../content/lessons/former-names';

/** A student whose enrolment is dropped at this limit gets their work back by enrolling again. */
const MAX_ENROLMENTS = 200;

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

/** Earlier releases keep one student for each assignment. Their list is only read, into `storedStudents`. */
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
  isOwnWork: () => false,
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

const signInSchema = z.object({
  /** The owner who last signed in. */
  owner: z.string(),
  /** The owners of each person who has several. No owner is in two lists. */
  persons: z.array(z.array(z.string())),
  /** Pairs of owners with the same id, whom a student has called different people. */
  distinct: z.array(z.tuple([z.string(), z.string()])),
});

type SignIn = z.output<typeof signInSchema>;
type Persons = SignIn['persons'];

/** This is not part of `students`, because an open tab of release 10f0e110 drops the fields that it does not know. */
const storedSignIn = new WorkDocument<SignIn>({
  name: 'sign-in',
  schema: signInSchema,
  empty: { owner: NO_STUDENT, persons: [], distinct: [] },
  isOwnWork: () => false,
  merge(stored, changed, base) {
    const newer = <Key extends keyof SignIn>(key: Key) => (isEqual(changed[key], base[key]) ? stored : changed)[key];
    return { owner: newer('owner'), persons: newer('persons'), distinct: newer('distinct') };
  },
});

/** The owner who is signed in. They get the work that is done outside an assignment. */
export const useOwner = create<string>()(() => NO_STUDENT);

let switchListener: ((former: string, next: string) => void) | undefined;

/** Sets the only listener, which is called just before this tab follows another tab's change of student. */
export function onSwitchInOtherTab(listener: typeof switchListener): void {
  switchListener = listener;
}

async function followSignIn(): Promise<void> {
  await Promise.all([storedStudents.refresh(), storedSignIn.refresh()]);
  if (storedSignIn.value.owner === NO_STUDENT) storedSignIn.set(signInOfEarlierRelease(storedStudents.value));

  const former = useOwner.getState();
  const { owner } = storedSignIn.value;
  if (former !== owner && former !== NO_STUDENT) switchListener?.(former, owner);
  useOwner.setState(owner);
}

/** Earlier releases did not store whom a corrected id belongs to, or ask about ids at all. Only then does a name count. */
export function signInOfEarlierRelease({ enrolments, heirs }: z.output<typeof studentsSchema>): SignIn {
  const isOnePerson = (one: Enrolment, other: Enrolment): boolean =>
    one.student.name === other.student.name &&
    !isSameId(one.student.id, other.student.id) &&
    (one.id === other.id ? one.isCorrected === true : heirs.includes(one.owner) && heirs.includes(other.owner));

  let persons: Persons = [];
  for (const one of enrolments)
    for (const other of enrolments) if (isOnePerson(one, other)) persons = joined(persons, one.owner, other.owner);

  return { owner: enrolments.find(({ isCorrected }) => !isCorrected)?.owner ?? NO_STUDENT, persons, distinct: [] };
}

let loading: Promise<void> | undefined;

/** Resolves when `useOwner` and the enrolments are known. Never rejects. */
export function loadStudents(): Promise<void> {
  if (loading === undefined && typeof document !== 'undefined') {
    // A frozen or cached tab misses the notification of a switch.
    document.addEventListener('visibilitychange', () => document.hidden || void followSignIn());
  }
  loading ??= followSignIn();
  return loading;
}

storedStudents.useValue.subscribe(({ enrolments }) => {
  if (enrolments.length > 0 && useOwner.getState() === NO_STUDENT) void followSignIn();
});
storedSignIn.useValue.subscribe(({ owner }) => owner === useOwner.getState() || void followSignIn());

const ownersOfPerson = (persons: Persons, owner: string): readonly string[] =>
  persons.find((owners) => owners.includes(owner)) ?? [owner];

function joined(persons: Persons, one: string, other: string): Persons {
  const owners = [...new Set([...ownersOfPerson(persons, one), ...ownersOfPerson(persons, other)])];
  return [owners, ...persons.filter((each) => !each.includes(one) && !each.includes(other))].slice(0, MAX_ENROLMENTS);
}

export const isSamePerson = (one: string, other: string): boolean =>
  ownersOfPerson(storedSignIn.value.persons, one).includes(other);

export const isSignedIn = (owner: string): boolean => isSamePerson(useOwner.getState(), owner);

export const areKnownToDiffer = (one: string, other: string): boolean =>
  storedSignIn.value.distinct.some((pair) => pair.includes(one) && pair.includes(other));

/** What a student has said about themselves when signing in. */
interface Relations {
  /** Whether the owner is not, after all, the same person as those they were joined with. */
  readonly leavesPerson: boolean;
  readonly sameAs: readonly string[];
  readonly distinctFrom: readonly string[];
}

/** Makes `owner` the student of all tabs. The other tabs follow by themselves. */
export function signIn(owner: string, { leavesPerson, sameAs, distinctFrom }: Relations): void {
  let { persons, distinct } = storedSignIn.value;
  if (leavesPerson) persons = persons.map((owners) => owners.filter((each) => each !== owner));
  for (const other of sameAs) persons = joined(persons, owner, other);
  for (const other of distinctFrom) if (!areKnownToDiffer(owner, other)) distinct = [[owner, other], ...distinct];

  useOwner.setState(owner);
  storedSignIn.set({
    owner,
    persons: persons.filter((owners) => owners.length > 1),
    distinct: distinct.slice(0, MAX_ENROLMENTS),
  });
}

export const enrolmentsIn = (assignmentId: string): readonly Enrolment[] =>
  storedStudents.value.enrolments.filter(({ id }) => id === assignmentId);

/** Returns the signed-in person's enrolment for the assignment. */
export function findEnrolment(assignmentId: string): Enrolment | undefined {
  const own = enrolmentsIn(assignmentId).filter(({ owner, isCorrected }) => isSignedIn(owner) && !isCorrected);
  return own.find(({ owner }) => owner === useOwner.getState()) ?? own[0];
}

/** Returns the assignment's link as the signed-in person has it, or else as anybody last opened it. */
export const findAssignmentLink = (assignmentId: string): string | undefined =>
  (findEnrolment(assignmentId) ?? enrolmentsIn(assignmentId)[0])?.link;

/** Returns the signed-in person's enrolments, most recently opened first. */
export const readEnrolments = (): readonly Enrolment[] =>
  [...new Set(storedStudents.value.enrolments.map(({ id }) => id))].flatMap((id) => findEnrolment(id) ?? []);

/** Returns the latest enrolment of an owner, by default of the one who is signed in. */
export const latestEnrolment = (owner = useOwner.getState()): Enrolment | undefined =>
  storedStudents.value.enrolments.find((each) => each.owner === owner);

/** Returns the result of `find`, or else the signed-in owner's latest enrolment, and renders again if it changes. */
export function useEnrolment(find: () => Enrolment | undefined): Enrolment | undefined {
  useOwner();
  return storedStudents.useValue(() => find() ?? latestEnrolment());
}

export const isHeir = (owner: string): boolean => storedStudents.value.heirs.includes(owner);

export function saveEnrolments(latest: Enrolment, ...others: readonly Enrolment[]): void {
  const { enrolments, heirs } = storedStudents.value;
  storedStudents.set({
    enrolments: withNewest(enrolments, [latest, ...others]),
    heirs: heirs.length === 0 ? [latest.owner] : heirs,
  });
}
