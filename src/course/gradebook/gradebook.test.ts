// Tests grading unmodified Canvas and Moodle downloads, and filling in their grade sheets.
import { readFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import Papa from 'papaparse';
import { beforeAll, describe, expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { fixturePath } from '#base/testing/fixtures.ts';
import type { Item } from '../assignments/assignment';
import { assignmentText, parseAssignment } from '../assignments/assignment-file';
import { submissionText } from '../assignments/submission';
import { assignmentOf, exerciseItem, solvedSubmission } from '../assignments/testing/simulated-students';
import { CODING_EXERCISES } from '../content/coding/index';
import { runInThread } from '../grading/testing/run-in-thread';
import { gradebookToShow } from './anonymity';
import { answersText } from './answers-report';
import { collectFiles } from './collect-files';
import { fillSheet, findGradeColumn } from './fill-sheet';
import { type Gradebook, gradeClass } from './gradebook';
import { reconcileWithSheet } from './match-rows';
import { participantFromPath } from './participant';
import { classSummary, filesCsv, gradesCsv } from './reports';
import { buildRoster } from './roster';
import { parseSheet } from './sheet';

type Files = Readonly<Record<string, string | Uint8Array>>;

const LESSON = { kind: 'lesson', name: 'consistent-hashing', points: 1 } as const;
const ASSIGNMENT = assignmentOf(LESSON, exerciseItem('two-truths'));
const zip = (files: Files) =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([path, content]) => [path, typeof content === 'string' ? utf8(content) : content]),
    ),
  );
const collect = (bytes: Uint8Array) =>
  collectFiles([{ path: 'hw_2026_10_01.zip', sizeBytes: bytes.length, read: () => bytes }]);
const grade = async (files: Files, assignment = ASSIGNMENT) =>
  gradeClass(assignment, buildRoster(assignment, await collect(zip(files))), runInThread);
const solvedBy = (name: string, id: string, timing?: string) => solvedSubmission(ASSIGNMENT, name, id, timing);

function fill(text: string, gradebook: Gradebook, column?: string) {
  const sheet = parseSheet(utf8(text));
  return fillSheet(sheet, findGradeColumn(sheet, 'Quorums', column), gradebook);
}

describe('a lesson with a task', () => {
  const older = parseAssignment(readFileSync(fixturePath('teaching/skip-earns-points.json'), 'utf8'));
  const strict = { ...older, items: older.items.map((item) => ({ ...item, requireTasks: true })) };

  it.each<[{ task?: string }, unknown, unknown]>([
    [{ task: 'solved' }, ['solved', 4], ['solved', 4]],
    [{ task: 'skipped' }, ['skipped', 4], ['skipped', 0]],
    [{}, ['solved', 4], ['skipped', 0]],
  ])('with the answer %j gets %j, and %j if tasks are required', async (solution, ...expected) => {
    const file = submissionText(older, { name: 'Ann', id: 'a' }, { 'own-lesson/tail-lab': { solution } }, 1);
    const books = [await grade({ 'a.json': file }, older), await grade({ 'a.json': file }, strict)];

    expect(books.map(({ students: [ann] }) => [ann?.items[0]?.status, ann?.points])).toEqual(expected);
    expect(classSummary(books[0] as Gradebook)[0]?.text.includes('1 skipped')).toBe(solution.task === 'skipped');
  });
});

it('a design is replayed with the teacher’s task, whatever the submission claims', { tags: 'long' }, async () => {
  const options = [1, 3].map((w) => ({ label: String(w), config: { w } }));
  const steps = [{ kill: 'n3' }, { startLoad: { perSecond: 20, durationMs: 500, failover: true } }, { runFor: 3000 }];
  const task = {
    title: 'Crash',
    brief: '',
    settings: [{ label: 'W', options }],
    limits: [{ figure: 'failed', max: 0 }],
    seeds: 2,
    scenario: { config: { nodes: 3 }, steps },
  };
  const assignment = assignmentOf({ kind: 'design', name: 'a', points: 5, task });
  const handIn = (id: string, choices: unknown) =>
    submissionText(assignment, { name: id, id }, { 'design/a': { solution: { choices } } }, 1);

  const files = {
    'a.json': handIn('a', { W: '1' }),
    'b.json': handIn('b', { W: '3' }),
    'c.json': handIn('c', { W: '0' }),
    'd.json': handIn('d', 7),
  };
  const gradebook = await grade(files, assignment);
  expect(gradebook.students.map(({ points }) => points)).toEqual([5, 0, 0, 0]);
  expect(answersText(gradebook)).toMatch(
    /W = 3\. This design breaks 1 of 1 limit, and fails on all 2 seeds\. No unsuccessful requests: not met, \d+ of \d+/,
  );
});

it.each(['lesson/crdt-counter', 'own-lesson/own', 'code/compare-clocks', 'design/crash'])(
  '%s is flagged if it was done under another id, and keeps its points',
  async (key) => {
    const assignment = parseAssignment(readFileSync(fixturePath('teaching/every-kind.json'), 'utf8'));
    const file = submissionText(
      assignment,
      { name: 'Bo', id: 'b2' },
      { [key]: { solution: { formerIds: ['a1'] } } },
      1,
    );
    const roster = buildRoster(assignment, await collect(zip({ 'b.json': file })));

    const { students } = await gradeClass(assignment, roster, async () => [{ status: 'solved', reason: '' }]);
    expect(students).toMatchObject([
      { points: 1, flags: expect.arrayContaining([expect.stringContaining('changed from a1 to b2')]) },
    ]);
  },
);

it('a try is numbered among those that were allowed', async () => {
  const assignment = assignmentOf({
    kind: 'problem',
    name: 'a',
    points: 1,
    problem: 'quorum-sizes',
    version: 1,
    tries: 2,
  });
  const gradebook = await grade({ 'a.json': solvedSubmission(assignment, 'Ann', 'a') }, assignment);
  expect(answersText(gradebook)).toContain('Try 1 of 2 (counted)');
});

describe('problems', () => {
  const generated = { kind: 'problem', name: 'a', points: 4, problem: 'quorum-sizes', version: 1 } as const;
  const own = { ...generated, name: 'b', points: 3, numbers: { n: '5', quorum: 'W = 3' } };
  const assignment = assignmentOf(generated, own);
  const solved = () => JSON.parse(solvedSubmission(assignment, 'Ann', 'a1'));
  const pointsOf = async (submission: unknown) =>
    (await grade({ 'a.json': JSON.stringify(submission) }, assignment)).students[0]?.items.map(({ points }) => points);

  it('earn partial credit from their answers alone', async () => {
    const submission = solved();
    expect(await pointsOf(submission)).toEqual([4, 3]);
    Object.assign(submission.work['problem/b'].solution, { answers: ['3', '2', '?'], score: 1, points: 3 });
    submission.work['problem/a'].solution.answers = 'all right';
    expect(await pointsOf(submission)).toEqual([0, 2]);
  });

  it('earn nothing with another student’s answers', async () => {
    expect(await pointsOf({ ...solved(), student: { name: 'Bo', id: 'b2' } })).toEqual([0, 0]);
  });

  it('are flagged if they were answered under a classmate’s id', async () => {
    const copy = { ...solved(), student: { name: 'Bo', id: 'b2' } };
    copy.work['problem/a'].solution.formerId = 'a1';
    const { students } = await grade(
      { 'a.json': JSON.stringify(solved()), 'b.json': JSON.stringify(copy) },
      assignment,
    );

    expect(students.map(({ flags }) => flags)).toEqual([
      [],
      [expect.stringMatching(/from a1 to b2 .* belongs to Ann \(a1\)/)],
    ]);
  });

  it('are exported as text in which a student cannot start a line', async () => {
    const submission = solved();
    submission.student.name = '=Ann\nPoints: 7 of 7';
    submission.work['problem/b'].solution.answers = ['<b>\u2028=1\u001b[2J', '2', '2'];
    const gradebook = await grade({ 'a.json': JSON.stringify(submission) }, assignment);
    const text = answersText(gradebook);

    expect(text.match(/^Points.*/gm)).toEqual(['Points: 6 of 7']);
    expect(text).toMatch(/N = 5 and W = 3.*: wrong\n +Typed: <b> =1 \[2J\n +Right answer: 3\n/s);
    expect(gradesCsv(gradebook)).toContain(`"'=Ann`);
  });

  it('need a known generator and valid numbers', () => {
    const reread = (item: Item) => parseAssignment(assignmentText(assignmentOf(item)));
    expect(() => reread({ ...generated, parts: ['most'] })).toThrow("no part 'most'");
    expect(() => reread({ ...generated, version: 9 })).toThrow('needs version 9 of its generator');
    expect(() => reread({ ...own, numbers: { n: '2', quorum: 'W = 3' } })).toThrow('W must not exceed N');
  });
});

it.each([
  ['doejane_LATE_1234_98765_a_1_2_b.json', 'Canvas', '1234'],
  ['team_3_102_901_a.json', 'Canvas', '3 or 102'],
  ['LATE_anon_Xy3_98765_a.json', 'Canvas', 'anon_Xy3'],
  ['doejane_1234_text.html', 'Canvas', '1234'],
  ['doejane_1234_5_Bo_7_assignsubmission_file_a.json', 'Canvas', '1234'],
  ['hw_1_2_x/Zoë Li_7_assignsubmission_file_/bo_1_2_a.json', 'Moodle', '7'],
  ['Participant_7_assignsubmission_file_bo_1_2_a.json', 'Moodle', '7'],
])('the uploader is extracted from the path %s', (path, lms, id) => {
  expect(participantFromPath(path)).toMatchObject({ lms, id });
});

it('two students stay separate even if their file names look like uploads from one Canvas account', async () => {
  const files = { 'hw_3_1001_ann.json': solvedBy('Ann', 'a1'), 'hw_3_1002_bo.json': solvedBy('Bo', 'b2') };
  expect(buildRoster(ASSIGNMENT, await collect(zip(files))).students).toHaveLength(2);
});

describe('grading a Canvas download', () => {
  let gradebook: Gradebook;
  beforeAll(async () => {
    gradebook = await grade({
      'leeann_1_10_a.json.txt': `\ufeff${solvedBy('Ann Lee', 'a1')}`,
      'leeann_1_11_old.json': solvedBy('Ann Lee', 'a1').replace('"savedAtMs": 1000', '"savedAtMs": 1'),
      'leeann_LATE_2_12_work.zip': zip({ 'hw\\x_1_1_a.json': solvedBy('Ann Lee', 'a2'), '__MACOSX/._a.json': 'x' }),
      'eve_3_13_a.json': solvedBy('=cmd()\nEve', 'other').replace('"other"', '"e3"'),
      'bo_4_14_a.json': solvedBy('Bo', 'b4').slice(0, 200),
      'cy_5_15_essay.pdf': '%PDF',
    });
  });

  it('reports a status for every file, and keeps students with the same name apart', () => {
    expect(gradebook.files.map(({ status }) => status).join(' ')).toBe(
      'graded superseded graded ignored graded unreadable ignored',
    );
    expect(gradebook.students.map(({ points }) => points)).toEqual([3, 3, 1, undefined, undefined]);
    expect(gradebook.students.flatMap(({ flags }) => flags)).toEqual([]);
    expect(classSummary(gradebook)[0]).toMatchObject({
      key: 'exercise/two-truths',
      text: '2 solved, 1 failed, 0 not done, 2 not graded',
    });
  });

  it('escapes students’ spreadsheet formulas in the grades CSV', () => {
    const [, late, eve] = Papa.parse(gradesCsv(gradebook), { header: true }).data;
    expect(late).toMatchObject({ late: 'late', 'lms id': '2', points: '3' });
    expect(eve).toMatchObject({ student: "'=cmd()\nEve", feedback: expect.stringContaining('Use the key cart:') });
  });

  it('fills in only the grade cells of the Canvas grade sheet, and drops other assignments and unchanged rows', () => {
    const sheet = `\ufeffStudent,ID,Section,Quorums 2 (8),Quorums (9)\r\n    Points Possible,,,5,3.00\r\n"Lee, Ann",2,"a\r\n""b""",007,\r\n\r\n"Lee, Ann",1,"",,1\r\nEve,3,,,EX\r\nBo,4,,,2`;
    const { text, notes, differences } = fill(sheet, gradebook);
    expect(text).toBe(
      `\ufeffStudent,ID,Section,Quorums (9)\r\n    Points Possible,,,3.00\r\n"Lee, Ann",2,"a\r\n""b""",3\r\n\r\n"Lee, Ann",1,"",3\r\n`,
    );
    expect(differences).toMatchObject([{ inSheet: '1', computed: '3', isKept: false }]);
    expect(notes.join()).toMatch(/excused: Eve.*review: Bo/);
    expect(fill('Student,ID,Quorums\nAnn Lee,1.0,', gradebook).text).toContain('1.0,3');
    expect(() => fill('Student,ID,Section,Other (1)\n', gradebook)).toThrow('no column “Quorums”');
  });

  it('reads full-width characters and exponents, and names the cause if a sheet has no students', () => {
    for (const maximum of ['３０', '3.00E+01'])
      expect(fill(`Student,ID,Quorums （9）\nPoints Possible,,${maximum}\nAnn Lee,1,`, gradebook).text).toMatch(
        /1,30$/,
      );
    expect(() => fill('Student,ID,Quorums\nPoints Possible,,3\n', gradebook)).toThrow('it lists no students');
    expect(() => fill('\ufeff\r\n', gradebook)).toThrow('it is empty');
  });
});

it('a Moodle grade sheet is filled in with its own number format, and points are scaled to its maximum', async () => {
  const assignment = assignmentOf(LESSON, { ...LESSON, name: 'replication', points: 2 });
  const gradebook = await grade(
    { 'Ann_7_assignsubmission_file/a.json': solvedSubmission(assignmentOf(LESSON), '<b>Ann', 'a1') },
    assignment,
  );
  expect(fill('ID;Name;Bewertung;Bestwertung\nTeilnehmer/in7;Ann;;100,00\n', gradebook, 'Bewertung').text).toContain(
    'Ann;33,33;100,00\n',
  );
  const withoutOwnMaximum = 'Identifier,Grade,Maximum Grade,Status\nParticipant 7,,,-\nParticipant 8,,30,-';
  expect(fill(withoutOwnMaximum, gradebook).text).toContain('Participant 7,10,,');
});

it('grading flags 59 identical files, and a copy with renamed keys and nodes', { tags: 'long' }, async () => {
  const original = solvedBy('Ann', 'a1');
  const copies = Array.from({ length: 59 }, (_, i) => [`student_${i}_1_a.json`, original]);
  const { students } = await grade({ 'eve_99_1_a.json': solvedBy('Eve', 'e', 'a1'), ...Object.fromEntries(copies) });
  expect(students[0]?.flags).toEqual([expect.stringMatching(/same command timing as .* and 54 more/)]);
  expect(students.filter(({ flags }) => flags[0]?.startsWith('Same student id'))).toHaveLength(59);
});

it('grading uses the teacher’s exercise rules, not the student’s, and rejects runs longer than an hour', async () => {
  const lenient = assignmentOf(exerciseItem('bring-it-home', { points: 99 }));
  const strict = assignmentOf(exerciseItem('bring-it-home', { allow: ['cut'] }), exerciseItem('two-truths'));
  const { students } = await grade(
    {
      'a.json': solvedSubmission(lenient, 'Ann', 'a'),
      'b.json': solvedBy('Bo', 'b').replace(/"until": \d+/, '"until": 80000000000'),
    },
    strict,
  );
  expect(students.map(({ points }) => points)).toEqual([0, 0]);
  expect(students[0]?.items[0]?.reason).toContain('cannot crash');
  expect(students[1]?.items[1]?.reason).toContain('60 minutes');
});

it('coding exercises in a submission are graded', { tags: 'long' }, async () => {
  const assignment = assignmentOf({ kind: 'code', name: CODING_EXERCISES[0]?.name ?? '', points: 5 });
  const looping = solvedSubmission(assignment, 'Bo', 'b').replace(/"source": .*/, '"source": "() => { for (;;); }"');
  const { students } = await grade(
    { 'a.json': solvedSubmission(assignment, 'Ann', 'a'), 'b.json': looping },
    assignment,
  );
  expect(students.map(({ points }) => points)).toEqual([5, 0]);
});

it('grading fails if no file is a submission for this assignment', async () => {
  await expect(grade({ 'a.json': solvedBy('Ann', 'a').replace('week-3', 'week-2') })).rejects.toThrow(
    /No readable.*another assignment/s,
  );
});

it('oversized, nested and damaged zips are reported without stopping the grading', { tags: 'long' }, async () => {
  const zipDeclaringSize = (sizeBytes: number) => {
    const bytes = Buffer.from(zip({ 'a.json': new Uint8Array(100_000) }));
    bytes.writeUInt32LE(sizeBytes, bytes.lastIndexOf('PK\x01\x02') + 24);
    return bytes;
  };
  const files = await collect(
    zip({
      'large.zip': zipDeclaringSize(2 ** 30),
      'understated.zip': zipDeclaringSize(1000),
      'cut.zip': zipDeclaringSize(1).subarray(0, 50),
      'deep.zip': zip({ a: zip({ b: zip({ c: zip({ d: 'x' }) }) }) }),
      'many.zip': zipSync(Object.fromEntries(Array.from({ length: 2001 }, (_, i) => [i, new Uint8Array()])), {
        level: 0,
      }),
      'good.json': solvedBy('Ann', 'a'),
    }),
  );
  expect(files.map(({ text }) => (typeof text === 'string' ? 'read' : text.problem))).toEqual(
    ['32 MiB', 'damaged', 'damaged', 'nested', '2001 entries', 'read'].map((part) => expect.stringContaining(part)),
  );
});

it('if a student uploads again under a different id, the higher-scoring submission is graded and flagged', {
  tags: 'long',
}, async () => {
  const later = submissionText(ASSIGNMENT, { name: 'Ann Lee', id: '1a' }, {}, 2000);
  const { students, files } = await grade({
    'leeann_1_10_a.json': solvedBy('Ann Lee', 'a1'),
    'leeann_1_11_a.json': later,
  });
  expect(students).toMatchObject([
    { id: 'a1', points: 3, flags: [expect.stringContaining('under the id 1a, scored 0 points')] },
  ]);
  expect(files.map(({ status }) => status)).toEqual(['graded', 'superseded']);
});

it('every group member gets a grade when an older Moodle exports one copy of the submission per member', {
  tags: 'long',
}, async () => {
  const file = solvedBy('Ann', 'a1');
  const gradebook = await grade({
    'Pair-Ann_1_assignsubmission_file_/a.json': file,
    'Pair-Bo_2_assignsubmission_file_/a.json': file,
  });
  const sheet = 'Identifier,Full name,Group,Grade\nParticipant 1,Ann,Pair,\nParticipant 2,Bo,Pair,\n';
  expect(fill(sheet, gradebook).text).toBe(sheet.replaceAll(',\n', ',3\n'));
});

it('the number in a Moodle path is matched to an account only if the path names a student, not a group', {
  tags: 'long',
}, async () => {
  const file = solvedBy('Zoë', 'z1');
  const sheet = 'Identifier,Full name,Grade\nParticipant 3,???,';
  expect(fill(sheet, await grade({ 'Zoë Roe_3_assignsubmission_file/a.json': file })).filled).toBe(1);
  expect(fill(sheet, await grade({ 'Pair One_3_assignsubmission_file/a.json': file })).filled).toBe(0);
});

it('the given encoding is applied only to submissions that are not in UTF-8', async () => {
  const entries = (['utf8', 'latin1'] as const).map((encoding) => ({
    path: `${encoding}.json`,
    sizeBytes: 1,
    read: () => Buffer.from(solvedBy('Zoë', 'z'), encoding),
  }));
  for (const { text } of await collectFiles(entries, { encoding: 'windows-1252' })) expect(text).toContain('"Zoë"');
});

it.each([
  ['the-ring', 'the-ring'],
  ['the-ring', 'consistent-hashing'],
  ['consistent-hashing', 'the-ring'],
])('a renamed lesson is graded when assigned as %s and submitted as %s', async (assigned, submitted) => {
  const submission = solvedSubmission(assignmentOf({ ...LESSON, name: submitted }), 'Ann', 'a1');
  const gradebook = await grade({ 'a.json': submission }, assignmentOf({ ...LESSON, name: assigned }));
  expect(gradebook.students[0]?.points).toBe(1);
  expect(gradesCsv(gradebook)).toContain(`"lesson/${assigned}"`);
});

it.each([
  ['Participant_1_assignsubmission_file/', 'Participant_2_assignsubmission_file/'],
  ['Teilnehmerin_1_assignsubmission_file_', 'Teilnehmerin_2_assignsubmission_file_'],
  ['anon_x1_7_', 'LATE_anon_x2_8_'],
])('flags and files name nobody in the anonymous download %s', async (first, second) => {
  const assignment = assignmentOf({ kind: 'problem', name: 'a', points: 4, problem: 'quorum-sizes', version: 1 });
  const changed = {
    ...JSON.parse(solvedSubmission(assignment, 'Zelda', 'id-1')),
    student: { name: 'Zoe', id: 'id-2' },
  };
  changed.work['problem/a'].solution.formerId = 'id-1';
  const files = {
    [`${first}Zelda.json`]: solvedSubmission(assignment, 'Zelda', 'id-1'),
    [`${first}Zelda 2.json`]: submissionText(assignment, { name: 'Zelda', id: 'id-3' }, {}, 2000),
    [`${second}Zoe.json`]: JSON.stringify(changed),
  };
  const shown = gradebookToShow(await grade(files, assignment), undefined);

  const reports = gradesCsv(shown) + filesCsv(shown) + answersText(shown);
  expect(reports).toMatch(/The student id was changed after.*\(counted\)/s);
  expect(reports).not.toMatch(/Zelda|Zoe|id-\d/);
});

it('the error about a download for another assignment has no file names, in case its groups are anonymous', async () => {
  const files = { 'Team 2_2_assignsubmission_file/Zelda.json': solvedSubmission(assignmentOf(LESSON), 'Zelda', 'a1') };

  await expect(grade(files, { ...assignmentOf(LESSON), id: 'other' })).rejects.toThrow(
    'Team 2_2_assignsubmission_file: It is a submission for another assignment.',
  );
});

/** Grades one finished lesson per path. Returns each row's grade, or `-` if it is omitted, the notes and the flags. */
async function gradeWithSheet(sheet: string, files: Readonly<Record<string, readonly [name: string, id: string]>>) {
  const assignment = assignmentOf(LESSON);
  const texts = Object.entries(files).map(([path, [name, id]]) => [path, solvedSubmission(assignment, name, id)]);
  const gradebook = await grade(Object.fromEntries(texts), assignment);
  const { text, notes } = fill(sheet, gradebook);
  const rowsOf = (csv: string) => Papa.parse<string[]>(csv, { skipEmptyLines: true }).data.slice(1);
  const gradeOf = ([student]: readonly string[]) =>
    rowsOf(text)
      .find(([first]) => first === student)
      ?.at(-1) || '-';
  return {
    grades: rowsOf(sheet).map(gradeOf).join(''),
    notes: notes.join('\n'),
    flags: reconcileWithSheet(gradebook, parseSheet(utf8(sheet))).students.flatMap(({ flags }) => flags),
  };
}

describe('a Canvas group’s file, whose path has a representative’s id', () => {
  const sheet =
    'Student,ID,SIS User ID,Quorums\n"Lee, Ann",101,a1,\n"Roe, Bo",102,b2,\n"Wu, Cy",103,c3,\n"Fox, Di",3,d4,';
  const BO = ['Bo Roe', 'b2'] as const;

  it.each([
    ['team7_101_900_a.json', '11--', /add a column “Group”/],
    ['annbo_LATE_101_900_a.json', '11--', /add a column “Group”/],
    ['team_7_101_900_a.json', '11--', /add a column “Group”/],
    ['team7_102_900_a.json', '-1--', /add a column “Group”/],
    ['team_3_101_900_a.json', '-1--', /several possible account numbers, so only Roe, Bo \(102\)/],
  ])('%s grades the known members without a flag', async (path, grades, note) => {
    expect(await gradeWithSheet(sheet, { [path]: BO })).toEqual({
      grades,
      notes: expect.stringMatching(note),
      flags: [],
    });
  });

  it('grades every member in a Group column, also if two groups’ names differ only in punctuation', async () => {
    const grouped =
      'Student,ID,SIS User ID,Group,Quorums\nAnn Lee,101,a1,Team 1.1,\nBo Roe,102,b2,Team 1.1,\nCy Wu,103,c3,Team 1.1,\nDi Fox,3,d4,Team 11,';
    expect(await gradeWithSheet(grouped, { 'team11_101_900_a.json': BO })).toMatchObject({ grades: '111-', flags: [] });
  });

  it.each([
    [{ 'leeann_101_900_a.json': BO }, '----'],
    [{ 'oldnameann_101_900_a.json': BO }, '-1--'],
    [{ 'team7_101_900_a.json': BO, 'team8_102_901_a.json': BO }, '-1--'],
    [{ 'team7_101_900_a.json': BO, 'team8_103_901_a.json': BO }, '----'],
  ])('a borrowed file is flagged and earns its uploader nothing (case %#)', async (files, grades) => {
    const result = await gradeWithSheet(sheet, files);
    expect(result.grades).toBe(grades);
    expect(result.flags.join()).toContain('The file names Bo Roe');
  });
});

it.each([
  ['Ann &amp; Bo', 'Ann amp; Bo'],
  ['R + W > N', 'R + W gt; N'],
  ['W < N', 'W lt; N'],
  ['We <3 quorums', 'We '],
  ['We <3 quorums', 'We lt;3 quorums'],
  ['<b>Bold</b>', 'Bold'],
  ['<b>Bold</b>', 'bBoldb'],
  ['Ann\'s "A/B": x_y', 'Anns AB x y'],
  ['🦊', '🦊'],
  ['<span lang="en" class="multilang">Red</span><span class="multilang" lang="de">Rot</span> 1', 'Rot 1'],
  ['{mlang en}Red{mlang}{mlang de}Rot{mlang} 1', 'Red 1'],
])('the Moodle group %s is found under the download name %s', async (group, name) => {
  const sheet = Papa.unparse([
    ['Identifier', 'Full name', 'Group', 'Grade'],
    ['Participant 1', 'Ann', group, ''],
    ['Participant 2', 'Bo', group, ''],
    ['Participant 5', 'Cy', 'Ann Bo', ''],
  ]);
  const files = { [`${name}_5_assignsubmission_file/a.json`]: ['Bo', 'b2'] } as const;
  expect(await gradeWithSheet(sheet, files)).toMatchObject({ grades: '11-', flags: [] });
});

it.each([
  ['Statut', 'Brouillon (non remis)', 'Remis pour évaluation'],
  ['Status', 'Kladwerk (nog niet ingestuurd)', 'Ingestuurd om te beoordelen'],
])('a Moodle draft is graded and flagged (%s)', async (heading, draft, submitted) => {
  const sheet = `Identifier,Full name,${heading},Grade\nParticipant 1,Ann,${draft},\nParticipant 2,Bo,${submitted},`;
  const { grades, notes, flags } = await gradeWithSheet(sheet, {
    'Ann_1_assignsubmission_file/a.json': ['Ann', 'a1'],
    'Bo_2_assignsubmission_file/a.json': ['Bo', 'b2'],
  });
  expect([grades, flags]).toEqual(['11', [expect.stringContaining('draft')]]);
  expect(notes.match(/.*draft/g)).toEqual(['Ann (Participant 1): the graded file is a draft']);
});

it.each([
  ['Status', 'Utkast (ej inlämnad)', 'Inlämnad för betygsättning', 1],
  ['Stav', 'Odesláno k hodnocení', 'Odesláno k hodnocení', 1],
  ['Status', 'Submitted for grading', 'No submission', 0],
  ['Stato', 'Consegnato per la valutazione', 'Consegnato per la valutazione', 0],
  ['Email address', 'a1@example.org', 'b2@example.org', 0],
])('says once if drafts could not be checked (%s: %s)', async (heading, ann, bo, count) => {
  const sheet = `Identifier,Full name,${heading},Grade\nParticipant 1,Ann,${ann},\nParticipant 2,Bo,${bo},`;
  const { grades, notes, flags } = await gradeWithSheet(sheet, {
    'Ann_1_assignsubmission_file/a.json': ['Ann', 'a1'],
    'Bo_2_assignsubmission_file/a.json': ['Bo', 'b2'],
  });
  expect([grades, flags]).toEqual(['11', []]);
  expect(notes.match(/Drafts could not be checked/g) ?? []).toHaveLength(count);
});
