// What the autograder shows to a student, and what it keeps for the teacher.
import { describe, expect, it } from 'vitest';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { seedOfRound } from '../assignments/assigned-problem';
import type { Assignment, ProblemItem } from '../assignments/assignment';
import { assignmentText } from '../assignments/assignment-file';
import { submissionText } from '../assignments/submission';
import { assignmentOf, exerciseItem, solvedSubmission } from '../assignments/testing/simulated-students';
import { ASSIGNMENT, submission } from './testing/lesson-homework';
import { grade } from './testing/subcommands';

const LINE = '--assignment ./assignment.json --gradescope ./';
const ANN = { name: 'Ann Lee', email: 'a1@example.invalid' };
const BO = { name: 'Bo Kim', email: 'b2@example.invalid' };

interface Setup {
  readonly assignment?: string;
  readonly metadata?: object;
  readonly line?: string;
}

/** Returns results.json and the log. The submissions are named 0.json, 1.json and so on. */
async function resultsOf(submissions: readonly string[], { assignment, metadata = {}, line = LINE }: Setup) {
  const { run, read, path } = commandFolder({
    'assignment.json': assignment ?? ASSIGNMENT,
    'submission_metadata.json': JSON.stringify(metadata),
    'results/results.json': '{ "score": 0 }',
    ...Object.fromEntries(submissions.map((text, i) => [`submission/${i}.json`, text])),
  });
  const { stdout } = await run(grade, line);

  const results = JSON.parse(read('results/results.json'));
  return { ...results, stdout, output: results.output.replaceAll(path('submission/'), '') };
}

it.each([
  ['Ann Lee', 'The name and id in the file do not match'],
  ['Bo Kim', 'The id in the file does not match'],
])('a classmate’s file under the name %s is flagged, for the teacher only', async (name, flag) => {
  const { stdout, extra_data, ...shown } = await resultsOf([submission(name, 'a1', 2)], { metadata: { users: [BO] } });

  expect(shown).toMatchObject({ score: 5, stdout_visibility: 'hidden' });
  expect(JSON.stringify(shown)).not.toContain('match');
  expect(extra_data.flags).toEqual([expect.stringContaining(flag)]);
  expect(stdout).toContain(flag);
});

it.each(['a1', 'another id'])('the latest file counts although a better one has the id %s', async (id) => {
  const files = [submission('Ann Lee', 'a1', 1, 2000), submission('Ann Lee', id, 2, 1000)];
  const { score, output } = await resultsOf(files, {});

  expect(score).toBe(3);
  expect(output).toContain('graded: 0.json\nsuperseded: 1.json Only the latest file counts, which is 0.json.');
});

it('a group gets the grade of its latest file, which is flagged if it is from outside the group', async () => {
  const files = [submission('Ann Lee', 'a1', 2, 1000), submission('Bo Kim', 'b2', 1, 2000)];
  const resultsWith = (metadata: object) => resultsOf(files, { metadata });

  expect(await resultsWith({ users: [ANN, BO] })).toMatchObject({ score: 3, stdout: '' });
  expect(await resultsWith({ users: [ANN], assignment: { group_submission: true } })).toMatchObject({
    score: 3,
    stdout: expect.stringContaining('The name and id in the file do not match'),
  });
  expect(await resultsWith({ users: [ANN] })).toMatchObject({
    score: 0,
    output: expect.stringContaining('Upload only your own'),
  });
});

describe('a problem', () => {
  const PROBLEM: ProblemItem = { kind: 'problem', name: 'a', points: 3, problem: 'quorum-sizes', version: 2 };
  const numbers = { n: '5', quorum: 'W = 3' };
  const RIGHT = ['3', '2', '2'];
  const WRONG = ['9', '9', '9'];

  function answered(assignment: Assignment, answers: readonly string[], id: string, savedAtMs: number, round = 0) {
    const solution = { round, seed: seedOfRound({ assignment, item: PROBLEM, studentId: id }, round), answers };
    return submissionText(assignment, { name: id, id }, { 'problem/a': { solution } }, savedAtMs);
  }

  it.each([
    ['one try', { numbers }, ['a1', 'a1']],
    ['tries left', { numbers, tries: 3 }, ['a1', 'a1']],
    ['a group’s files', { numbers }, ['a1', 'b2']],
  ] as const)('with %s shows the student the same, whatever the answers', async (_, settings, [first, second]) => {
    const assignment = assignmentOf({ ...PROBLEM, ...settings });
    const setup = { assignment: assignmentText(assignment), metadata: { users: [ANN, BO] } };
    const resultsFor = (earlier: readonly string[], latest: readonly string[]) =>
      resultsOf([answered(assignment, earlier, first, 1000), answered(assignment, latest, second, 2000)], setup);

    const failed = await resultsFor(RIGHT, WRONG);
    const passed = await resultsFor(WRONG, RIGHT);

    expect(failed.output).toBe(passed.output);
    // Gradescope hides the total too while a test is hidden.
    expect([failed, passed]).toMatchObject([
      { score: 0, tests: [{ visibility: 'after_published' }] },
      { score: 3, tests: [{ visibility: 'after_published' }] },
    ]);
  });

  it.each([
    ['new numbers for each try', {}, 0],
    ['the teacher’s numbers, after the last try', { numbers, tries: 2 }, 1],
  ])('with %s shows its result', async (_, settings, round) => {
    const assignment = assignmentOf({ ...PROBLEM, ...settings });
    const file = answered(assignment, WRONG, 'a1', 1000, round);
    const { tests } = await resultsOf([file], { assignment: assignmentText(assignment) });

    expect(tests).toMatchObject([{ status: 'failed' }]);
    expect(tests[0].visibility).toBeUndefined();
  });
});

it.each(['--deadline', '--timeout'])(
  'an item that exceeds %s is not graded and is flagged, and the others keep their points',
  { tags: 'long' },
  async (limit) => {
    const lesson = { kind: 'lesson', name: 'consistent-hashing', points: 1 } as const;
    const assignment = assignmentOf(lesson, exerciseItem('two-truths'));
    const slow = solvedSubmission(assignment, 'Ann', 'a').replace(/"until": \d+/, '"until": 3500000000');
    const setup = { assignment: assignmentText(assignment), line: `${LINE} ${limit} 1` };
    const { score, tests, extra_data, stdout } = await resultsOf([slow], setup);

    expect([score, tests[0].score]).toEqual([1, 1]);
    expect(tests[1]).toEqual({
      number: '2',
      name: expect.any(String),
      max_score: 2,
      output: expect.stringMatching(/^Not graded\b/),
    });
    expect(extra_data.flags).toEqual([expect.stringContaining(`“${tests[1].name}” was not graded`)]);
    expect(stdout).toContain(extra_data.flags[0]);
  },
);
