// Grading changes only this assignment's grades, counts a student's best work, and shows flags only to the teacher.
import { describe, expect, it } from 'vitest';
import { commandFolder } from './testing/command-folder';
import { ASSIGNMENT, submission } from './testing/lesson-homework';
import { subcommand } from './testing/subcommand';

const assign = subcommand('assign');
const grade = subcommand('grade');

const GRADE = './work --assignment ./assignment.json --save ./grades.csv';

describe('a Canvas sheet', () => {
  const files = {
    'assignment.json': ASSIGNMENT,
    'work/leeann_101_9001_week3.json': submission('Ann Lee', 'a1', 2),
    'work/kimbo_102_9002_week3.json': submission('Bo Kim', 'b2', 1),
    'canvas.csv': [
      '\ufeffStudent,ID,SIS User ID,Section,Notes,Midterm (11),Week 3 (12),Current Score',
      ',,,,,,Manual Posting,',
      '    Points Possible,,,,,50.00,100.00,(read only)',
      '"Lee, Ann",101,a1,S1,"two\nlines",,70.00,70.00',
      '"Kim, Bo",102,b2,S1,,31.00,,62.00',
    ].join('\r\n'),
  };
  const filled = (ann: string) =>
    [
      '\ufeffStudent,ID,SIS User ID,Section,Week 3 (12)',
      ',,,,Manual Posting',
      '    Points Possible,,,,100.00',
      `"Lee, Ann",101,a1,S1,${ann}`,
      '"Kim, Bo",102,b2,S1,60',
    ].join('\r\n');

  it('gets only the students’ columns and this assignment’s, and keeps a grade that it has', async () => {
    const { run, read } = commandFolder(files);
    const { stderr } = await run(grade, `${GRADE} --sheet ./canvas.csv`);

    expect(read('canvas-graded.csv')).toBe(filled('70.00'));
    expect(stderr).toContain('Lee, Ann (101) keeps 70.00, and the computed grade is 100.');
  });

  it('has that grade replaced with --replace-grades', async () => {
    const { run, read } = commandFolder(files);
    const line = `${GRADE} --sheet ./canvas.csv --replace-grades`;
    await run(grade, line);

    expect(read('canvas-graded.csv')).toBe(filled('100'));
  });
});

it.each([
  { solved: [2, 0], counts: 'laptop', isFlagged: true },
  { solved: [0, 2], counts: 'library', isFlagged: false },
  { solved: [2, 2], counts: 'library', isFlagged: false },
])('of files with $solved lessons solved, that from the $counts counts', async ({ solved, counts, isFlagged }) => {
  const { run, read } = commandFolder({
    'assignment.json': ASSIGNMENT,
    'work/leeann_101_9001_laptop.json': submission('Ann Lee', 'a1', solved[0] ?? 0, 1000),
    'work/leeann_101_9003_library.json': submission('Ann Lee', 'a1', solved[1] ?? 0, 2000),
  });
  const { stderr } = await run(grade, GRADE);

  expect(read('grades.csv').trim().split('\n').slice(1)).toEqual([expect.stringMatching(`,5,5,.*${counts}.json`)]);
  expect(stderr).toContain('Graded 1 of 2 files.');
  expect(/flagged: .*The latest file scored 0 points/.test(stderr)).toBe(isFlagged);
  expect(stderr.includes('flagged')).toBe(isFlagged);
});

describe('Gradescope', () => {
  const ANN = { name: 'Ann Lee', email: 'a1@example.invalid' };
  const BO = { name: 'Bo Kim', email: 'b2@example.invalid' };

  async function resultsOf(metadata: object, ...submissions: string[]) {
    const { run, read } = commandFolder({
      'assignment.json': ASSIGNMENT,
      'submission_metadata.json': JSON.stringify(metadata),
      ...Object.fromEntries(submissions.map((text, i) => [`submission/${i}.json`, text])),
    });
    const line = '--assignment ./assignment.json --gradescope ./';
    await run(grade, line);
    const { stdout } = await run(grade, line);
    return { stdout, ...JSON.parse(read('results/results.json')) };
  }

  it.each([
    ['Ann Lee', 'The name and id in the file do not match'],
    ['Bo Kim', 'The id in the file does not match'],
  ])('flags a classmate’s file under the name %s, for the teacher only', async (name, flag) => {
    const { stdout, extra_data, ...shown } = await resultsOf({ users: [BO] }, submission(name, 'a1', 2));

    expect(shown).toMatchObject({ score: 5, stdout_visibility: 'hidden' });
    expect(JSON.stringify(shown)).not.toContain('match');
    expect(extra_data.flags).toEqual([expect.stringContaining(flag)]);
    expect(stdout).toContain(flag);
  });

  it('gives a group the grade of its best file, and flags one from outside the group', async () => {
    const files = [submission('Ann Lee', 'a1', 1), submission('Bo Kim', 'b2', 2)];

    expect(await resultsOf({ users: [ANN, BO] }, ...files)).toMatchObject({ score: 5, stdout: '' });
    expect(await resultsOf({ users: [ANN], assignment: { group_submission: true } }, ...files)).toMatchObject({
      score: 5,
      stdout: expect.stringContaining('Bo Kim (b2): The name and id'),
    });
    expect(await resultsOf({ users: [ANN] }, ...files)).toMatchObject({
      score: 0,
      output: expect.stringContaining('Upload only your own'),
    });
  });
});

it('the assign command says that students cannot open a link to this computer', async () => {
  const { run } = commandFolder({ 'assignment.json': ASSIGNMENT });

  expect((await run(assign, './assignment.json')).stderr).toMatch(/^Students cannot open this link.*--url/);
  expect((await run(assign, './assignment.json --url https://example.edu/ringside/')).stderr).toBe('');
});
