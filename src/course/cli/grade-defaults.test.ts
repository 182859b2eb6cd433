// Grading changes only this assignment's grades, and counts a student's best work.
import { describe, expect, it } from 'vitest';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { ASSIGNMENT, submission } from './testing/lesson-homework';
import { assign, grade } from './testing/subcommands';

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
      '"Roe, Cy",103,c3,S1,,,,',
      '"Poe, Di",,d4,S1,,,,',
      '"Kim, Bo",102,b2,S1,,31.00,,62.00',
    ].join('\r\n'),
  };
  const filled = (...rows: string[]) =>
    [
      '\ufeffStudent,ID,SIS User ID,Section,Week 3 (12)',
      ',,,,Manual Posting',
      '    Points Possible,,,,100.00',
      ...rows,
      '"Kim, Bo",102,b2,S1,60',
    ].join('\r\n');

  it('gets only the rows that change and the columns of students and this assignment, and keeps a grade that it has', async () => {
    const { run, read } = commandFolder(files);
    const { stderr } = await run(grade, `${GRADE} --sheet ./canvas.csv`);

    expect(read('canvas-graded.csv')).toBe(filled());
    expect(stderr).toContain('Lee, Ann (101) keeps 70.00, and the computed grade is 100.');
  });

  it('has that grade replaced with --replace-grades', async () => {
    const { run, read } = commandFolder(files);
    await run(grade, `${GRADE} --sheet ./canvas.csv --replace-grades`);

    expect(read('canvas-graded.csv')).toBe(filled('"Lee, Ann",101,a1,S1,100'));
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

it('the assign command says that students cannot open a link to this computer', async () => {
  const { run } = commandFolder({ 'assignment.json': ASSIGNMENT });

  expect((await run(assign, './assignment.json')).stderr).toMatch(/^Students cannot open this link.*--url/);
  expect((await run(assign, './assignment.json --url https://example.edu/ringside/')).stderr).toBe('');
});
