// The files that a page of the manual expects its reader to have, such as the submissions of a class.
import { zipSync } from 'fflate';
import { assert } from '../../src/base/assert';
import { utf8 } from '../../src/base/bytes';
import { assignmentText, parseAssignment } from '../../src/course/assignments/assignment-file';
import { assignmentOf, solvedSubmission } from '../../src/course/assignments/testing/simulated-students';
import type { DesignTask } from '../../src/course/design/design-task';
import { readyScenarios, withDrainedEnd } from '../../src/course/design/task-scenarios';
import type { CodeBlock } from './code-blocks';

type Files = Readonly<Record<string, string | Uint8Array>>;

export function readerFilesOf(page: string, blocks: readonly CodeBlock[]): Files {
  if (page === 'docs/homework.md') return homeworkFiles();
  if (page === 'docs/assignments.md') return canvasFiles(blocks);
  return {};
}

/** The assignment that the guide builds on the page, and a submission of each design that it tries. */
function homeworkFiles(): Files {
  const [ready] = readyScenarios();
  assert(ready !== undefined, 'there is a ready scenario');

  const setting = (label: string, name: string, values: readonly (number | string)[]) => ({
    label,
    options: values.map((value) => ({ label: String(value), config: { [name]: value } })),
  });
  const task: DesignTask = {
    ...ready,
    scenario: { ...withDrainedEnd(ready.scenario) },
    settings: [
      setting('R: read quorum', 'r', [1, 2, 3]),
      setting('W: write quorum', 'w', [1, 2, 3]),
      setting('Replica timeout (ms)', 'replicaTimeoutMs', [50, 100, 300]),
      setting('Conflicts', 'conflicts', ['siblings', 'last-write-wins']),
    ],
    limits: [
      { figure: 'p99Ms', max: 200 },
      { figure: 'lostWrites', max: 0 },
      { figure: 'failed', max: 5, percent: true },
    ],
    seeds: 3,
  };

  const solvedWith = (...choices: string[]) => {
    const solution = Object.fromEntries(task.settings.map(({ label }, i) => [label, choices[i] ?? '']));
    return assignmentOf({ kind: 'design', name: 'design', points: 4, task, solution });
  };
  const passing = solvedWith('2', '2', '50', 'siblings');
  const failing = solvedWith('2', '2', '300', 'last-write-wins');

  return {
    'week-3.json': assignmentText(passing),
    'submissions/a.json': solvedSubmission(passing, 'Student A', 'a1'),
    'submissions/b.json': solvedSubmission(failing, 'Student B', 'b2'),
  };
}

function canvasFiles(blocks: readonly CodeBlock[]): Files {
  const assignment = parseAssignment(blocks.find(({ file }) => file === 'quorums.json')?.text ?? '');

  return {
    'submissions.zip': zipSync({ 'a.json': utf8(solvedSubmission(assignment, 'Student A', 'a1')) }),
    'canvas.csv': 'Student,ID,SIS User ID,Quorums (1)\nPoints Possible,,,4\nStudent A,11,a1,\n',
  };
}
