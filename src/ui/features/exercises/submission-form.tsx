// Form that downloads a student's result file for submission.

import { EXERCISES } from '../../../course/content/exercises/index';
import type { StudentWork } from '../../../course/grading/attempt';
import type { Grade } from '../../../course/grading/grading';
import { resultFileText } from '../../../course/grading/result-file';
import { IS_EMBED } from '../../browser/embedding';
import { assignmentRoute, exerciseRoute } from '../../state/routes';
import { HandInForm } from './hand-in-form';

export function HandInOrReturnLink({ work, grade }: { readonly work: StudentWork; readonly grade: Grade }) {
  const { name } = work.task.exercise;
  const next = EXERCISES[EXERCISES.findIndex((each) => each.name === name) + 1];
  if (work.task.assignment !== undefined)
    return (
      <a
        href={assignmentRoute(work.task.assignment)}
        className="inline-block rounded-sm py-1 font-medium underline underline-offset-2"
      >
        Back to the assignment
      </a>
    );
  return (
    <HandInForm name={name} textOf={(student) => resultFileText(student, work, grade)}>
      {next !== undefined && !IS_EMBED && (
        <a
          href={exerciseRoute(next.name)}
          className="rounded-sm text-ink-2 underline underline-offset-2 hover:text-ink"
        >
          Next: {next.title}
        </a>
      )}
    </HandInForm>
  );
}
