// @module-tag long
// Homework of earlier releases, in downloads and grade sheets as they come from Canvas, Moodle and Excel.
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { fixturePath } from '#base/testing/fixtures.ts';
import { type GradingJob, gradeJob, type Outcome } from '../grading/grading-job';
import { gradeCommand } from './command-options';
import { run } from './grade';

// Every LMS download contains the same submissions, so outcomes are cached and each is replayed only once.
const outcomes = new Map<string, Promise<Outcome>>();
const replayOnce = (job: GradingJob) =>
  outcomes.getOrInsertComputed(job.text, () => gradeJob({ ...job, sampleKey: undefined }));
// Passed in, not mocked: test files share their modules, so a mock has no effect after another file has loaded `grade`.
const cachingPool = () => (jobs: readonly GradingJob[]) => Promise.all(jobs.map(replayOnce));

const folder = mkdtempSync(join(tmpdir(), 'ringside-homework-'));
afterAll(() => rmSync(folder, { recursive: true }));
const log = vi.spyOn(console, 'error').mockImplementation(() => undefined);
beforeEach(() => {
  log.mockClear();
  rmSync(folder, { recursive: true });
  mkdirSync(folder);
});

const homework = (name: string) => fixturePath('released/00dde93/homework', name);
const gradingCase = (name: string) => fixturePath('grading', name);
const messages = () => log.mock.calls.join('\n');
const readTable = (name: string) =>
  Papa.parse<Record<string, string>>(readFileSync(join(folder, name), 'utf8').trimEnd(), { header: true }).data;

async function grade(...args: string[]) {
  await gradeCommand()
    .action((files, options) => run(files, options, cachingPool))
    .parseAsync([...args, '--save', join(folder, 'grades.csv')], { from: 'user' });
  return readTable('grades.csv');
}

/** Returns the grade cells of the filled-in sheet. */
async function gradesIn(download: string, sheet: string, ...options: string[]) {
  copyFileSync(sheet, join(folder, 'sheet.csv'));
  await grade(download, '--assignment', homework('assignment.json'), '--sheet', join(folder, 'sheet.csv'), ...options);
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
    { points: all, 'out of': all, flags: '' },
    { points: partial, flags: '' },
  ]);
});

it('a coding result from an earlier release gets the same verdict as before', async () => {
  expect(await grade(homework('coding-result.json'))).toMatchObject([{ verdict: 'solved' }]);
});

it.each([
  [homework('canvas.zip'), homework('canvas.csv'), ['10.00', '10', '3.33']],
  [homework('moodle.zip'), homework('moodle.csv'), ['100', '33.33']],
  [gradingCase('canvas-group.zip'), gradingCase('canvas.csv'), ['10', '3.33']],
  [gradingCase('corrected-name.zip'), gradingCase('canvas.csv'), ['10', '3.33']],
])(
  'the grade command fills in a grade sheet without flagging any student (case %#)',
  async (download, sheet, grades) => {
    expect(await gradesIn(download, sheet)).toEqual(grades);
    expect(messages()).not.toContain('flagged');
  },
);

it('a sheet that Excel saved in Windows-1252 needs --encoding, and is saved as UTF-8', async () => {
  const inputs = [gradingCase('plain.zip'), gradingCase('canvas-excel.csv')] as const;
  await expect(gradesIn(...inputs)).rejects.toThrow(/encoding is not UTF-8.*--encoding.*CSV UTF-8/);

  expect(await gradesIn(...inputs, '--encoding', 'windows-1252')).toEqual(['10', '3,33']);
  expect(readFileSync(join(folder, 'sheet-graded.csv'), 'utf8')).toMatch(/^\ufeff[^\ufffd]+$/);
});

it.each([
  ['borrowed.zip', 'canvas.csv', /flagged: cother .*the id in the file belongs to Student B \(102\)/],
  ['anonymous.zip', 'canvas-unposted.csv', /post the assignment’s grades first.*Student B \(102\)/],
])('the grade command fills in no grades from %s, and says why', async (download, sheet, reason) => {
  await expect(gradesIn(gradingCase(download), gradingCase(sheet))).rejects.toThrow('no row gets a grade');
  expect(messages()).toMatch(reason);
});

describe('downloads from Moodle 4.5', () => {
  const moodle = (name: string) => gradingCase(`moodle-4.5/${name}`);
  const textOf = (name: string) => readFileSync(moodle(`${name}.csv`), 'utf8');
  const expected = Papa.parse<Record<string, string>>(textOf('expected-grades'), { header: true }).data;
  const COMMENT = 'Feedback comments';

  async function fill(download: string, sheet: string, ...options: string[]) {
    const path = join(folder, 'sheet.csv');
    writeFileSync(path, sheet);
    log.mockClear();
    await grade(moodle(`${download}.zip`), '--assignment', moodle('assignment.json'), '--sheet', path, ...options);
    return readTable('sheet-graded.csv');
  }

  it.each([
    ...['plain', 'anonymous', 'groups', 'drafts'].flatMap((name) => [
      [name, 'folders'],
      [name, 'flat'],
    ]),
    ['anonymous-groups', 'folders'],
  ])('%s (%s) gets the expected grades', async (name = '', layout) => {
    const rows = await fill(`${name}-${layout}`, textOf(`${name}-worksheet`));
    expect(rows.map((row) => [row.Identifier, row.Grade])).toEqual(
      expected.filter((row) => row.case === name && row.grade !== '').map((row) => [row.identifier, row.grade]),
    );

    const table = readTable('grades.csv');
    expect(/Namesake|Àccent|00100\d/.test(JSON.stringify([rows, table, messages()]))).toBe(!name.includes('anonymous'));
    expect(table.filter(({ late }) => late === 'late')).toHaveLength(name === 'drafts' ? 3 : 0);
    expect(table.filter(({ flags }) => flags?.includes('draft'))).toHaveLength(name === 'drafts' ? 1 : 0);
  });

  it('refuses a grading scale', () =>
    expect(fill('scale-folders', textOf('scale-worksheet'))).rejects.toThrow('not a number of points'));

  it.each([
    ['overridden-worksheet', /remove its override or lock/g],
    ['gradebook-export-no-ids', /has no student ids|was not used|Not filled/g],
    ['drafts-worksheet', /different assignments|was not used|Not filled/g],
  ])('fills in no row of %s, and gives the cause once', async (sheet, cause) => {
    await expect(fill('plain-folders', textOf(sheet))).rejects.toThrow('no row gets a grade');
    expect(messages().match(cause)).toHaveLength(1);
  });

  it('scales a gradebook export to --maximum, and writes no sheet without it', async () => {
    const column = 'Assignment: Week 3 (Real)';
    await expect(fill('plain-folders', textOf('gradebook-export'))).rejects.toThrow(/no maximum.*--maximum/);
    expect(existsSync(join(folder, 'sheet-graded.csv'))).toBe(false);

    const rows = await fill('plain-folders', textOf('gradebook-export-feedback'), '--maximum', '100');
    expect(rows.map((row) => row[column])).toEqual(['21.43', '78.57', '100']);
    expect(rows[0]?.['Assignment: Week 3 (Feedback)']).toContain('0 of 4');
    expect(messages()).toContain('Download grading worksheet');
    await expect(fill('plain-folders', '', '--maximum', '1,000')).rejects.toThrow('takes a positive number');
  });

  it('finds the comments and the locked rows of a translated worksheet', async () => {
    const headings =
      'ID,Name,E-Mail,Status,Bewertung,Bestwertung,Änderbar,Geändert (Abgabe),Geändert (Bewertung),Kommentar';
    const sheet = textOf('plain-worksheet').replace(/.*/, headings).replace('Yes', 'Nein');

    expect((await fill('plain-folders', sheet, '--column', 'Bewertung')).slice(0, 1)).toMatchObject([
      { Bewertung: '21.43', Kommentar: expect.stringContaining('0 of 4') },
    ]);
  });

  it('tells students what was wrong, unless the answers are withheld', async () => {
    const linesOf = async (...options: string[]) =>
      (await fill('plain-folders', textOf('plain-worksheet'), ...options))[1]?.[COMMENT]?.split(' <br>') ?? [];
    const [, design, problem] = await linesOf();
    expect(design).toMatch(/^Design: .*0 of 4\..*598 ms.*You wrote: “Writing to all makes one read enough\.”$/);
    expect(problem).toMatch(/^Problem: Comparing clocks: 1\.5 of 3\..*larger/);

    const assignment = JSON.parse(readFileSync(moodle('assignment.json'), 'utf8'));
    assignment.items[1].answers = 'withheld';
    writeFileSync(join(folder, 'withheld.json'), JSON.stringify(assignment));
    expect((await linesOf('--assignment', join(folder, 'withheld.json')))[2]).toBe(
      'Problem: Comparing clocks: 1.5 of 3. The answers are withheld.',
    );
  });

  it('keeps the remark and the grade that a teacher added to an earlier release’s comment', async () => {
    const rows = await fill('plain-folders', textOf('commented-worksheet'));
    expect(rows.map((row) => row.Identifier)).not.toContain('Participant 21');
    expect(messages()).toMatch(/21\) keeps 40.00, and the computed grade is 21.43.*Nothing to change/s);
  });

  /** What Moodle's export makes of a comment. */
  const exported = (html: string) =>
    html.replaceAll('<br>', '').replace(/&#(\d+);/g, (_, code) => String.fromCharCode(code));

  it.each<[string, (html: string) => string, string]>([
    ['as it was written', (html) => html, '5'],
    ['as Moodle exports it', (html) => `${exported(html)}   `, '5'],
    ['with decomposed accents', (html) => exported(html).normalize('NFD'), '5'],
    ['with text after it', (html) => `${exported(html)} See me.`, '5'],
    ['with text before it', (html) => `See me. ${exported(html)}`, ''],
    ['with text inside it', (html) => exported(html).replace('overlap', 'overlap (See me.)'), '5'],
    ['that the teacher replaced', () => 'See me.', '5'],
  ])('keeps the teacher’s grade beside a comment %s', async (_, edit, before) => {
    const [first = {}, ...others] = await fill('plain-folders', textOf('plain-worksheet'));
    const rows = readTable('sheet.csv').with(0, { ...first, Grade: before, [COMMENT]: edit(first[COMMENT] ?? '') });

    expect(await fill('plain-folders', Papa.unparse(rows))).toEqual(others);
    expect(messages()).toContain(`keeps ${before || 'no grade'}, and the computed grade is 100.`);
  });

  describe('a regrade after release bd2fd933', () => {
    const file = (name: string) => gradingCase(`regrade/${name}`);
    const worksheet = (number: number) => readFileSync(file(`worksheet-${number}.csv`), 'utf8');

    async function regrade(sheet: string, assignment = file('assignment.json'), ...options: string[]) {
      const path = join(folder, 'sheet.csv');
      writeFileSync(path, sheet);
      log.mockClear();
      await grade(file('submissions.zip'), '--assignment', assignment, '--sheet', path, ...options);
      return readTable('sheet-graded.csv');
    }

    it('fills in the late student alone, and then has nothing to change', async () => {
      const [late = {}, ...others] = await regrade(worksheet(2));
      expect([late['Full name'], late.Grade, others]).toEqual(['Student C', '100', []]);
      expect(readTable('grades.csv').map(({ points }) => points)).toEqual(['9', '2', '9']);
      expect(messages()).toMatch(/A .* keeps 90.00, and the computed grade is 100.*B .* keeps 30.00, .* is 22.22/s);

      const applied = readTable('sheet.csv').with(2, {
        ...late,
        Grade: '100.00',
        [COMMENT]: exported(late[COMMENT] ?? ''),
      });
      for (const sheet of [Papa.unparse(applied), worksheet(3)]) {
        expect(await regrade(sheet)).toEqual([]);
        expect(messages()).toContain('Nothing to change');
      }
    });

    it('notices that an item’s points have changed, and replaces a deduction only on request', async () => {
      const assignment = JSON.parse(readFileSync(file('assignment.json'), 'utf8'));
      assignment.items[0].points = 5;
      const path = join(folder, 'reweighted.json');
      writeFileSync(path, JSON.stringify(assignment));

      expect(await regrade(worksheet(3), path)).toEqual([]);
      expect(messages()).toMatch(/keeps 80.00, and the computed grade is 100.*--replace-grades/s);

      const replaced = await regrade(worksheet(3), path, '--replace-grades');
      expect(replaced).toMatchObject([{ 'Full name': 'Student A', Grade: '100' }]);
      expect(messages()).toContain('the grade 80.00 was replaced by 100');
    });

    it('begins a comment with the total, and names each wrong part and a failed design’s cause', async () => {
      const [row] = await regrade(
        'Identifier,Full name,Grade,Maximum Grade,Feedback comments\nParticipant 4,Student B,,100,',
      );
      const [total, design, problem] = row?.[COMMENT]?.split(' <br>') ?? [];

      expect(total).toBe('2 of 9 points.');
      expect(design).toMatch(/not met, 598 ms.*n3 was down/);
      expect(design).not.toContain('stale reads');
      expect(problem).toMatch(/The least W.*The most replicas/);
    });
  });

  it('a resubmission gets its grade, and one block below the remark on a comment of release 10f0e110', async () => {
    const file = (name: string) => gradingCase(`remarks/${name}`);
    const path = join(folder, 'sheet.csv');
    writeFileSync(path, readFileSync(file('worksheet-again.csv')));
    const options = ['--assignment', file('assignment.json'), '--sheet', path, '--replace-grades'];
    await grade(file('submissions-again.zip'), ...options);

    const row = readTable('sheet-graded.csv').find((each) => each['Full name'] === 'Student B');
    expect(row?.Grade).toBe('58.33');
    expect(exported(row?.[COMMENT] ?? '')).toMatch(
      /^Good try\. Keep W<N & R<N; hand in again by Friday\. +7 of 12 points\.[^[]*\[Ringside ref\. [\w-]+\]$/,
    );
    expect(messages()).toMatch(/Student B.*the grade 41.67 was replaced by 58.33/s);
  });
});

it.each([
  [['--separator', 'semicolon'], ';1.5;7;'],
  [['--decimal-comma'], ';1,5;7;'],
  [['--decimal-comma', '--separator', 'comma'], ',"1,5",7,'],
])('a wildcard is expanded, and %j writes the points as %s', async (options, cells) => {
  const file = (name: string) => fixturePath('released/490dd679/homework', `${name}.json`);

  expect(await grade(file('student-*'), '--assignment', file('assignment'), ...options)).toHaveLength(2);
  expect(readFileSync(join(folder, 'grades.csv'), 'utf8')).toContain(cells);
});

it('each folder of a Gradescope export is an account, so a file that two of them uploaded is flagged', async () => {
  const rows = await grade(
    gradingCase('gradescope-export.zip'),
    '--assignment',
    gradingCase('gradescope-assignment.json'),
  );

  expect(rows.map((row) => row['lms id'])).toEqual(['5101', '5102', '5103', '5104']);
  expect(rows.filter(({ flags }) => flags?.includes('Same student id'))).toHaveLength(2);
});
