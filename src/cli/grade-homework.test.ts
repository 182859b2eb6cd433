// @module-tag long
// Homework of earlier releases, in downloads and grade sheets as they come from Canvas, Moodle and Excel.
import { copyFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import { afterAll, beforeEach, expect, it, vi } from 'vitest';
import { getOrInsert } from '../base/collections';
import { fixturePath } from '../base/testing/fixtures';
import { type GradingJob, gradeJob, type Outcome } from '../course/grading/grading-job';
import { runGrade } from './grade';

// Every LMS download contains the same submissions, so outcomes are cached and each is replayed only once.
const outcomes = new Map<string, Promise<Outcome>>();
const replayOnce = (job: GradingJob) =>
  getOrInsert(outcomes, job.text, () => gradeJob({ ...job, sampleKey: undefined }));
// Passed in, not mocked: test files share their modules, so a mock has no effect after another file has loaded `grade`.
const cachingPool = () => (jobs: readonly GradingJob[]) => Promise.all(jobs.map(replayOnce));

const folder = mkdtempSync(join(tmpdir(), 'ringside-homework-'));
afterAll(() => rmSync(folder, { recursive: true }));
const log = vi.spyOn(console, 'error').mockImplementation(() => undefined);
beforeEach(() => void log.mockClear());

const homework = (name: string) => fixturePath('released/00dde93/homework', name);
const gradingCase = (name: string) => fixturePath('grading', name);
const messages = () => log.mock.calls.join('\n');
const readTable = (name: string) =>
  Papa.parse<Record<string, string>>(readFileSync(join(folder, name), 'utf8').trimEnd(), { header: true }).data;

async function grade(...args: string[]) {
  await runGrade([...args, '--save', join(folder, 'grades.csv')], '', cachingPool);
  return readTable('grades.csv');
}

/** Returns the grade cells of the filled-in sheet. */
async function gradesIn(download: string, sheet: string) {
  copyFileSync(sheet, join(folder, 'sheet.csv'));
  await grade(download, '--assignment', homework('assignment.json'), '--sheet', join(folder, 'sheet.csv'));
  return readTable('sheet-graded.csv').map((row) => row.Grade ?? Object.values(row).at(-1));
}

it.each([[['canvas.zip']], [['moodle.zip']], [['student-a-submission.json', 'student-b-submission.json']]])(
  '%s from an earlier release gets the same points as before',
  async (files) => {
    expect(await grade(...files.map(homework), '--assignment', homework('assignment.json'))).toMatchObject([
      { student: 'Student A', points: '9', 'out of': '9' },
      { student: 'Student B', points: '3' },
    ]);
  },
);

it('version 1 of every kind of problem gets the same points as before, and its answers are exported', async () => {
  const file = (name: string) => fixturePath('released/cf2f4f18/homework', `${name}.json`);
  const submissions = [...'abcdefgh'].map((letter) => file(`student-${letter}`));
  const answers = join(folder, 'answers.txt');
  const rows = await grade(...submissions, '--assignment', file('assignment'), '--answers', answers);

  expect(rows.map(({ points, flags }) => [points, flags])).toEqual(submissions.map(() => ['9', '']));
  expect(readFileSync(answers, 'utf8').match(/Try 1 of 1 \(counted\)/g)).toHaveLength(8 * 9);
});

it('a version 3 assignment with version 2 problems gets the same points as before', async () => {
  const file = (name: string) => fixturePath('released/f3726980/homework', `${name}.json`);
  const submissions = [...'abcd'].map((letter) => file(`student-${letter}`));
  const rows = await grade(...submissions, '--assignment', file('assignment'));

  expect(rows.map(({ points, flags }) => [points, flags])).toEqual(submissions.map(() => ['9', '']));
});

it('a version 4 assignment with a design task gets the same points as before', async () => {
  const file = (name: string) => fixturePath('released/ece28458/homework', `${name}.json`);

  expect(await grade(file('student-a'), file('student-b'), '--assignment', file('assignment'))).toMatchObject([
    { student: 'Student A', points: '3', 'out of': '3', flags: '' },
    { student: 'Student B', points: '0', flags: '' },
  ]);
});

it('a version 5 assignment keeps its points, tries and reasons', async () => {
  const file = (name: string) => fixturePath('released/75c538af/homework', `${name}.json`);
  const task = 'design/742e9872ec1f';

  expect(await grade(file('student-a'), file('student-b'), '--assignment', file('assignment'))).toMatchObject([
    { student: 'Student A', points: '12', 'out of': '12', [`${task} tries (self-reported)`]: '5', flags: '' },
    { student: 'Student B', points: '4', [`${task} reason`]: '“=1+1”' },
  ]);
});

it.each([
  ['45c0b4f1', '5', '0.67'],
  ['d6ebba60', '10', '2.67'],
  ['490dd679', '7', '1.5'],
])('homework from release %s keeps its points and partial credit', async (release, all, partial) => {
  const file = (name: string) => fixturePath('released', release, 'homework', `${name}.json`);

  expect(await grade(file('student-a'), file('student-b'), '--assignment', file('assignment'))).toMatchObject([
    { student: 'Student A', points: all, 'out of': all, flags: '' },
    { student: 'Student B', points: partial, flags: '' },
  ]);
});

it('a coding result from an earlier release gets the same verdict as before', async () => {
  expect(await grade(homework('coding-result.json'))).toMatchObject([{ verdict: 'solved' }]);
});

it.each([
  [homework('canvas.zip'), homework('canvas.csv'), ['10.00', '10', '3.33', '', '', '', '', '']],
  [homework('moodle.zip'), homework('moodle.csv'), ['100', '33.33', '', '', '', '', '']],
  [gradingCase('moodle-group.zip'), gradingCase('moodle-groups.csv'), ['33.33', '33.33', '']],
  [gradingCase('canvas-group.zip'), gradingCase('canvas.csv'), ['10', '3.33', '']],
  [gradingCase('corrected-name.zip'), gradingCase('canvas.csv'), ['10', '3.33', '']],
  [gradingCase('plain.zip'), gradingCase('canvas-excel.csv'), ['10', '3,33', '']],
])(
  'the grade command fills in a grade sheet without flagging any student (case %#)',
  async (download, sheet, grades) => {
    expect(await gradesIn(download, sheet)).toEqual(grades);
    expect(messages()).not.toContain('flagged');
    expect(messages().includes('Windows-1252')).toBe(sheet.includes('excel'));
  },
);

it.each([
  ['borrowed.zip', 'canvas.csv', /flagged: cother .*the id in the file belongs to Student B \(102\)/],
  ['anonymous.zip', 'canvas-unposted.csv', /post the assignment’s grades first.*Student B \(102\)/],
])('the grade command fills in no grades from %s, and says why', async (download, sheet, reason) => {
  await expect(gradesIn(gradingCase(download), gradingCase(sheet))).rejects.toThrow('no row gets a grade');
  expect(messages()).toMatch(reason);
});
