// Notes in a history entry who worked there, so that the next student at the computer does not continue that visit.

import { entryState, writeEntry } from '#laboratory/browser/address.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { studentText } from '../../assignments/student-id';
import { type Enrolment, isSignedIn, latestEnrolment, loadStudents } from './enrolments';

/** Each notification about who is signed in replaces the previous one. */
export const STUDENT_TOAST = 'student';
const NOTICE_MS = 10_000;

/** Returns an enrolment of the history entry's student, if that is not the signed-in person. */
function otherStudentOfEntry(): Enrolment | undefined {
  const { workedBy } = entryState();
  return typeof workedBy === 'string' && !isSignedIn(workedBy) ? latestEnrolment(workedBy) : undefined;
}

export async function isOtherStudentsEntry(): Promise<boolean> {
  if (entryState().workedBy === undefined) return false;

  await loadStudents();
  return otherStudentOfEntry() !== undefined;
}

export function reportOtherStudent(other: Enrolment, own: Enrolment | undefined): void {
  const description =
    own === undefined
      ? 'Enter your name and id to open your own work.'
      : `You now see the work of ${studentText(own.student)}, who is signed in.`;
  toast(`That page belonged to ${studentText(other.student)}.`, {
    id: STUDENT_TOAST,
    description,
    duration: NOTICE_MS,
  });
}

/** Makes the history entry this student's. If it was another's, says so. */
export function claimEntry(own: Enrolment): void {
  const other = otherStudentOfEntry();
  if (other !== undefined) reportOtherStudent(other, own);
  writeEntry('replace', { state: { workedBy: own.owner } });
}
