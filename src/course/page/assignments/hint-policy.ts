// Reads the hint policy from the assignment stored in this browser, not from the URL, which a student can edit.

import { type Assignment, hintParameter, isTaskItem, studentTaskLink } from '../../assignments/assignment';
import { parseAssignmentLink } from '../../assignments/assignment-file';
import { requireTask, type Task } from '../../grading/task';
import { findEnrolment } from '../state/enrolments';
import { assignmentRoute } from '../state/routes';

function storedAssignment(id: string): { readonly assignment: Assignment; readonly studentId: string } | undefined {
  const enrolment = findEnrolment(id);
  return enrolment && { assignment: parseAssignmentLink(enrolment.link), studentId: enrolment.student.id };
}

function withoutHintPolicy(link: string): string {
  const fields = new URLSearchParams(link);
  fields.delete('hide');
  return fields.toString();
}

/** Applies the stored assignment's hint policy to an assigned task. If no stored item matches, removes all hints. */
export function applyAssignedHintPolicy(task: Task): Task {
  if (task.assignment === undefined && task.personal === undefined) return task;
  const stored = storedAssignment(task.assignment ?? '');
  const link = stored?.assignment.items
    .filter(isTaskItem)
    .map((item) => studentTaskLink(stored.assignment, item, stored.studentId))
    .find((each) => withoutHintPolicy(each) === withoutHintPolicy(task.link));
  return link === undefined ? { ...task, exercise: { ...task.exercise, hints: [] } } : requireTask(link);
}

/** Returns which hints the assignment at this URL fragment hides. An unknown assignment hides all hints. */
export function hiddenHintsFor(fragment: string): string | null {
  const stored = storedAssignment(`#${fragment}`.replace(assignmentRoute(''), ''));
  return stored === undefined ? 'hints' : new URLSearchParams(hintParameter(stored.assignment)).get('hide');
}
