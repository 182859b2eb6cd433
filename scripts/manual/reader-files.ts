// The files that a page of the manual expects its reader to have, such as the submissions of a class.
import { zipSync } from 'fflate';
import { assert } from '#base/assert.ts';
import { utf8 } from '#base/bytes.ts';
import { assignmentText, parseAssignment } from '#course/assignments/assignment-file.ts';
import { assignmentOf, solvedSubmission } from '#course/assignments/testing/simulated-students.ts';
import { readyTasks } from '#course/design/task-scenarios.ts';
import type { CodeBlock } from './code-blocks';

type Files = Readonly<Record<string, string | Uint8Array>>;

export function readerFilesOf(page: string, blocks: readonly CodeBlock[]): Files {
  if (page === 'docs/homework.md') return homeworkFiles();
  if (page === 'docs/assignments.md') return canvasFiles(blocks);
  return {};
}

/** The assignment that the guide builds on the page, a submission of each design that it tries, and their worksheet. */
function homeworkFiles(): Files {
  const task = readyTasks()[0]?.task;
  assert(task !== undefined, 'there is a ready task');

  const solvedWith = (...choices: string[]) => {
    const solution = Object.fromEntries(task.settings.map(({ label }, i) => [label, choices[i] ?? '']));
    return assignmentOf(
      { kind: 'design', name: 'design', points: 4, task, solution },
      { kind: 'problem', name: 'quorum-sizes', points: 1, problem: 'quorum-sizes', version: 2 },
    );
  };
  const passing = solvedWith('2', '2');
  const failing = solvedWith('1', '1');

  return {
    'week-3.json': assignmentText(passing),
    'submissions/Student A_1_assignsubmission_file/a.json': solvedSubmission(passing, 'Student A', 'a1'),
    'submissions/Student B_2_assignsubmission_file/b.json': solvedSubmission(failing, 'Student B', 'b2'),
    'worksheet.csv': [
      'Identifier,Full name,Status,Grade,Maximum Grade,Feedback comments',
      'Participant 1,Student A,Submitted for grading,,100.00,',
      'Participant 2,Student B,Submitted for grading,,100.00,',
    ].join('\n'),
  };
}

function canvasFiles(blocks: readonly CodeBlock[]): Files {
  const assignment = parseAssignment(blocks.find(({ file }) => file === 'quorums.json')?.text ?? '');

  return {
    'submissions.zip': zipSync({ 'a.json': utf8(solvedSubmission(assignment, 'Student A', 'a1')) }),
    'canvas.csv': 'Student,ID,SIS User ID,Quorums (1)\nPoints Possible,,,4\nStudent A,11,a1,\n',
  };
}
