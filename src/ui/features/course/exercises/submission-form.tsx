// Form that downloads a student's result file for submission.

import type { StudentWork } from '../../../../course/grading/attempt';
import type { Grade } from '../../../../course/grading/grading';
import { resultFileText } from '../../../../course/grading/result-file';
import { assignmentRoute } from '../../../state/routes';
import { HandInForm } from './hand-in-form';

export function HandInOrReturnLink({ work, grade }: { readonly work: StudentWork; readonly grade: Grade }) {
  const { name } = work.task.exercise;
  if (work.task.assignment !== undefined)
    return (
      <a
        href={assignmentRoute(work.task.assignment)}
        className="inline-block rounded-sm py-1 font-medium underline underline-offset-2"
      >
        Back to the assignment
      </a>
    );
  return <HandInForm name={name} textOf={(student) => resultFileText(student, work, grade)} />;
}
