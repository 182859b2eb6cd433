// Finds whose work a typed name and id open. Wherever that is uncertain, the student is asked.

import { isSameId, normalizeStudentId } from '../../assignments/student-id';
import type { Student } from '../../assignments/submission';
import {
  areKnownToDiffer,
  type Enrolment,
  findEnrolment,
  isSamePerson,
  latestEnrolment,
  storedStudents,
} from '../state/enrolments';

/** `id`: does a new id correct the signed-in student's? `name`: is other work under the same id this student's? */
export interface Question {
  readonly about: 'id' | 'name';
  readonly other: Enrolment;
}

export interface Answer extends Question {
  readonly isSamePerson: boolean;
}

/** Who a student says they are. */
export interface Identity {
  readonly student: Student;
  readonly answers: readonly Answer[];
  /** Whether to repeat the questions about a name that were answered on an earlier visit. */
  readonly asksAgain?: boolean;
}

const enrolmentsWithId = (id: string): readonly Enrolment[] =>
  storedStudents.value.enrolments.filter(({ student }) => isSameId(student.id, id));

/** Returns an enrolment of each person who has used the id. The signed-in person's comes first. */
function holdersOf(assignmentId: string, id: string): readonly Enrolment[] {
  const own = findEnrolment(assignmentId) ?? latestEnrolment();
  const rank = (each: Enrolment): number => (each === own ? -1 : Number(each.isCorrected === true));
  const ranked = enrolmentsWithId(id).toSorted((a, b) => rank(a) - rank(b));

  return ranked.filter((each) => each === ranked.find(({ owner }) => isSamePerson(owner, each.owner)));
}

/** Returns the owner of the work under this id and this name, apart from their case and spaces. */
export function findNamedOwner(assignmentId: string, { id, name }: Student): string | undefined {
  const named = enrolmentsWithId(id).filter(({ student }) => isSameId(student.name, name));
  return holdersOf(assignmentId, id).find((holder) => named.some(({ owner }) => owner === holder.owner))?.owner;
}

/** The owner is the student's id. If somebody else has used that id, the name keeps their work apart. */
export function newOwner({ id, name }: Student): string {
  const withName = `${normalizeStudentId(id)} ${normalizeStudentId(name)}`;
  let owner = normalizeStudentId(id);
  for (let count = 1; latestEnrolment(owner) !== undefined; count++)
    owner = count === 1 ? withName : `${withName} ${count}`;
  return owner;
}

/** Returns undefined once the answers are enough to enrol the student. */
export function nextQuestion(assignmentId: string, { student, answers, asksAgain }: Identity): Question | undefined {
  const holders = holdersOf(assignmentId, student.id);
  const present = findEnrolment(assignmentId) ?? (holders.length === 0 ? latestEnrolment() : undefined);
  if (present !== undefined && !isSameId(present.student.id, student.id) && answers.length === 0)
    return { about: 'id', other: present };

  const aboutNames = answers.filter(({ about }) => about === 'name');
  if (aboutNames.some((answer) => answer.isSamePerson)) return undefined;

  const named = findNamedOwner(assignmentId, student);
  const isSettled = (owner: string): boolean =>
    owner === named ||
    aboutNames.some(({ other }) => other.owner === owner) ||
    (named !== undefined && !asksAgain && areKnownToDiffer(named, owner));
  const other = holders.find(({ owner }) => !isSettled(owner));
  return other && { about: 'name', other };
}
