// Leaves a student's work when another tab signs in somebody else. Each change was saved as it was made.

import { currentHash, redirect } from '#laboratory/browser/address.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { studentText } from '../assignments/student-id';
import { progressNameOf } from './session/active-lesson';
import { activeExercise, activeLesson, closeActivity } from './session/commands';
import { shownExerciseOf, shownLessonOf } from './session/session';
import { useSession } from './session/store';
import { latestEnrolment } from './state/enrolments';
import { STUDENT_TOAST } from './state/history-student';
import { assignmentRoute, COURSE_ROUTE } from './state/routes';

const ITEM_ADDRESS = /^#(code=|problem=|exercise=|lesson=|chapter=|assignment\/[\w-]+\/)/;
const LIST_ADDRESS = /^#(assignment|lessons$)/;
const ASSIGNMENT_IN_ADDRESS = /(?:^#assignment\/|&part-of=|&back=assignment%2F)([\w-]+)/;

export function leaveStudentsWork(formerOwner: string, nextOwner: string): void {
  const hash = currentHash();
  const session = useSession.getState();
  const lesson = activeLesson();

  // A teacher's lesson outside an assignment saves nothing, so it stays.
  const hasWork = activeExercise() !== undefined || (lesson !== undefined && progressNameOf(lesson) !== undefined);
  const showsWork = hasWork && (shownExerciseOf(session) ?? shownLessonOf(session)) !== undefined;
  const isItem = showsWork || ITEM_ADDRESS.test(hash);

  if (hasWork) closeActivity();
  if (isItem) {
    const assignmentId = ASSIGNMENT_IN_ADDRESS.exec(hash)?.[1];
    redirect(assignmentId === undefined ? COURSE_ROUTE : assignmentRoute(assignmentId));
  }
  if (!hasWork && !isItem && !LIST_ADDRESS.test(hash)) return;

  toast(`${nameOf(nextOwner)} signed in from another tab.`, {
    id: STUDENT_TOAST,
    description: `This tab has left the work of ${nameOf(formerOwner)}. It is kept, and returns with that id.`,
    duration: Number.POSITIVE_INFINITY,
    closeButton: true,
  });
}

function nameOf(owner: string): string {
  const enrolment = latestEnrolment(owner);
  return enrolment === undefined ? owner : studentText(enrolment.student);
}
