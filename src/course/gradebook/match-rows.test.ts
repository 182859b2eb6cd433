// Generates classes with realistic mistakes and id collisions, and checks that every grade lands in its student's row.
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { randomStream } from '#base/random.ts';
import { CATALOGUE, itemKey } from '../assignments/assignment';
import { submissionText } from '../assignments/submission';
import { assignmentOf } from '../assignments/testing/simulated-students';
import { collectFiles } from './collect-files';
import { fillSheet, findGradeColumn } from './fill-sheet';
import { gradeClass } from './gradebook';
import { buildRoster } from './roster';
import { parseSheet } from './sheet';

type Random = ReturnType<typeof randomStream>;

/**
 * The items are worth 0.5, 1, 2, 4, … points. Each submission completes a different subset, so a grade in the sheet
 * identifies the file that it came from.
 */
const ASSIGNMENT = assignmentOf(
  ...CATALOGUE.lesson.slice(0, 6).map(({ name }, bit) => ({ kind: 'lesson', name, points: 2 ** bit / 2 }) as const),
);
const CLASS_SIZE = 12;
const DOWNLOADS = ['Canvas', 'Canvas groups', 'Canvas anonymous', 'Moodle', 'Moodle groups', 'Moodle blind'] as const;
const BEHAVIOURS = [
  'careful',
  'absent',
  'resubmits',
  'corrects name',
  'mistypes later',
  'mistypes',
  'borrows',
] as const;

function generateClass(random: Random) {
  const pick = <Value>(values: readonly Value[]) => random.sample(values, 1)[0] as Value;
  const download = pick(DOWNLOADS);
  const hasGroups = download.endsWith('groups');

  // Draw account, group, attachment and student ids from one small range, to provoke collisions between them.
  const numbers = () => random.sample([...Array(16).keys()], CLASS_SIZE).map((number) => number + 1);
  const accounts = numbers();
  const groups = numbers();
  const ids = numbers();
  const students = accounts.map((account, i) => ({
    account,
    first: pick(['Ann', 'Bo', 'Zoë', 'Li']),
    last: pick(['Lee', 'Müller', "O'Neil", 'Li', 'van Dam']),
    id: pick([`${ids[i]}`, `00${ids[i]}`, `0${i}00`, `S${ids[i]}`]),
    group: groups[hasGroups ? Math.floor(i / 3) : i],
    behaviour: pick(BEHAVIOURS),
    isRenamed: random.integer(0, 9) === 0,
  }));

  const isCanvas = download.startsWith('Canvas');
  const files: { path: string; text: string; points: number; group: number | undefined; counts: boolean }[] = [];
  const uploaders = hasGroups ? students.filter((_, i) => i % 3 === 0) : students;
  for (const { account, first, last, id, group, behaviour } of uploaders) {
    const name = `${first} ${last}`;
    // Canvas names a group's file after a representative, who need not be the uploader.
    const representative = pick(students.filter((each) => each.group === group)).account;
    // Pick another student whose id this student may type by mistake. The names must differ: a file with the same name
    // and id would be indistinguishable from the other student's own.
    const other = pick(students.filter((each) => each.group !== group && each.first !== first && each.last !== last));
    const otherId = other?.id ?? 'none';

    const upload = (typed: { name: string; id: string }, counts: boolean, order = 1): void => {
      const bits = 2 * uploaders.findIndex((each) => each.account === account) + order + 1;
      const done = ASSIGNMENT.items.filter((_, bit) => bits & (1 << bit));
      const work = Object.fromEntries(done.map((item) => [itemKey(item), { solution: {} }]));
      const file = `${pick(['', '', '3_', '7_12_'])}work${files.length}.json`;
      const slug = hasGroups ? `team_${group}` : (last + first).toLowerCase().replace(/\P{L}/gu, '');
      const canvas = download.endsWith('anonymous')
        ? `anon_x${account}`
        : `${slug}${pick(['', '_LATE'])}_${representative}`;
      const moodle = hasGroups
        ? `Team ${group}_${group}`
        : `${download === 'Moodle' ? name : 'Participant'}_${account}`;
      files.push({
        path: isCanvas ? `${canvas}_${random.integer(1, 16)}_${file}` : `${moodle}_assignsubmission_file/${file}`,
        text: submissionText(ASSIGNMENT, typed, work, files.length),
        points: bits / 2,
        group,
        counts,
      });
    };

    if (behaviour === 'resubmits') upload({ name, id }, false, 0);
    if (behaviour === 'corrects name') upload({ name: pick([first, 'asdf']), id }, false, 0);
    if (behaviour === 'mistypes') upload({ name, id: pick([`${id}x`, otherId]) }, true);
    else if (behaviour === 'borrows') upload({ name, id: otherId }, true);
    else if (behaviour !== 'absent') upload({ name, id }, true);
    if (behaviour === 'mistypes later') upload({ name, id: pick([`${id}x`, otherId]) }, false, 0);
  }

  return { download, isCanvas, hasGroups, students, files: random.sample(files, files.length) };
}

type Class = ReturnType<typeof generateClass>;

/**
 * Generates the class's grade sheet, half the time as Excel would save it: without leading zeros, in Windows-1252, with
 * semicolons and decimal commas.
 */
function generateSheet({ download, isCanvas, hasGroups, students }: Class, random: Random) {
  const isExcel = random.integer(0, 1) === 1;
  const listsGroups = !isCanvas && hasGroups && random.integer(0, 3) > 0;
  const maximum = isExcel ? '31,5' : '31.50';
  const rows = random.sample(students, CLASS_SIZE).map((student) => {
    const { account, first, id, group } = student;
    const last = student.isRenamed ? 'Married' : student.last;
    const savedId = isExcel ? id.replace(/^0+(?=\d+$)/, '') : id;
    const name = download === 'Moodle blind' ? '' : `${first} ${last}`;
    const cells = isCanvas
      ? [`${last}, ${first}`, `${account}`, savedId, 'Übung', '']
      : [`Participant ${account}`, name, name && savedId, listsGroups ? `Team ${group}` : '', '', maximum];
    return { student, cells, label: `(${cells[isCanvas ? 1 : 0]})` };
  });
  const head = isCanvas
    ? [
        ['Student', 'ID', 'SIS User ID', 'Section', 'Quorums (7)'],
        ['Points Possible', '', '', '', maximum],
      ]
    : [['Identifier', 'Full name', 'ID number', 'Group', 'Grade', 'Maximum Grade']];
  const delimiter = isExcel ? ';' : ',';
  const text = Papa.unparse([...head, ...rows.map(({ cells }) => cells)], { delimiter });
  return { bytes: isExcel ? Buffer.from(text, 'latin1') : utf8(text), delimiter, head, rows, listsGroups, isExcel };
}

const GRADE_COLUMN = 4;

async function checkClass(seed: number): Promise<void> {
  const random = randomStream(seed, 'class');
  const course = generateClass(random);
  if (course.files.length === 0) return;
  const { bytes, delimiter, head, rows, listsGroups, isExcel } = generateSheet(course, random);
  const entries = course.files.map(({ path, text }) => ({ path, sizeBytes: text.length, read: () => utf8(text) }));
  const gradebook = await gradeClass(ASSIGNMENT, buildRoster(ASSIGNMENT, await collectFiles(entries)), async () => []);
  const sheet = parseSheet(bytes, { encoding: isExcel ? 'windows-1252' : undefined });
  const { text, notes, filled } = fillSheet(sheet, findGradeColumn(sheet, ASSIGNMENT.title), gradebook);
  const after = Papa.parse<string[]>(text, { delimiter, skipEmptyLines: true }).data;
  const omitsRows = !notes[0]?.startsWith('No row matches');
  expect(after).toHaveLength(head.length + (omitsRows ? filled : rows.length));
  expect(after.slice(0, head.length)).toEqual(head);
  const exported = rows.map(({ cells }) => cells);
  for (const row of after.slice(head.length)) expect(exported).toContainEqual(row.with(GRADE_COLUMN, ''));
  const sameNumber = (id: string) =>
    course.students.filter((each) => each.id.replace(/^0+/, '') === id.replace(/^0+/, ''));
  for (const { student, cells, label } of rows) {
    const where = `seed ${seed}, ${course.download}, ${label}`;
    const row = after.find((each) => `${each.with(GRADE_COLUMN, '')}` === `${cells}`) ?? cells;
    const grade = row[GRADE_COLUMN] ?? '';
    const own = course.files.filter(({ group }) => group === student.group);
    const gradeOf = ({ points }: { points: number }) => `${points}`.replace('.', isExcel ? ',' : '.');
    if (grade !== '') expect(own.map(gradeOf), where).toContain(grade);
    else if (notes[0]?.startsWith('No row matches')) expect(text, where).toBe(sheet.text);
    else expect(notes.filter((note) => note.startsWith('Not filled in')).join(), where).toContain(label);

    // A student who is clearly identified must get a grade. Otherwise an empty sheet would pass the checks above.
    const uploader = course.students.find(({ group }) => group === student.group) ?? student;
    const isHonest = !['absent', 'mistypes', 'borrows'].includes(uploader.behaviour);
    const isIdentified = course.hasGroups && !course.isCanvas ? listsGroups : uploader === student;
    const isClear = !uploader.isRenamed && sameNumber(uploader.id).length === 1;
    // A group's uploads under two different ids are ambiguous, because each id could belong to a different member.
    const hasTwoIds = course.download === 'Canvas groups' && uploader.behaviour === 'mistypes later';
    if (isHonest && isIdentified && isClear && !hasTwoIds)
      expect([grade], `${where}\n${notes.join('\n')}`).toEqual(own.filter(({ counts }) => counts).map(gradeOf));
    const showsIds = course.download !== 'Moodle blind';
    if (uploader.behaviour === 'borrows' && showsIds && isClear && !own[0]?.text.includes('"none"'))
      expect(grade, where).toBe('');
  }
}

it('fillSheet puts each grade in its student’s row, changes no other cell and explains each empty row', {
  tags: 'long',
}, async () => {
  for (let seed = 1; seed <= 500; seed++) await checkClass(seed);
});
