// Grades a student again after the work, the grade or the comment has changed.
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { utf8 } from '../../base/bytes';
import { submissionText } from '../../course/assignments/submission';
import { assignmentOf } from '../../course/assignments/testing/simulated-students';
import { collectFiles } from './collect-files';
import { commentText } from './feedback-comment';
import { fillSheet } from './fill-sheet';
import { gradeClass } from './gradebook';
import { buildRoster } from './roster';
import { parseSheet } from './sheet';

const LESSONS = ['replication', 'cap-theorem'];
const ASSIGNMENT = assignmentOf(...LESSONS.map((name) => ({ kind: 'lesson', name, points: 1 }) as const));
const HEADINGS = ['Identifier', 'Full name', 'Grade', 'Maximum Grade', 'Feedback comments'];
const REMARK = 'Keep W<N next time';

async function fill(lessons: readonly string[], grade: string, comment: string, keeps?: boolean, task = 'solved') {
  const work = Object.fromEntries(lessons.map((name) => [`lesson/${name}`, { solution: { task } }]));
  const bytes = utf8(submissionText(ASSIGNMENT, { name: 'Ann', id: 'a1' }, work, 1));
  const files = await collectFiles([{ path: 'Ann_7_assignsubmission_file/a.json', sizeBytes: 1, read: () => bytes }]);
  const gradebook = await gradeClass(ASSIGNMENT, buildRoster(ASSIGNMENT, files), async () => []);

  const sheet = parseSheet(utf8(Papa.unparse([HEADINGS, ['Participant 7', 'Ann', grade, '100', comment]])));
  const result = fillSheet(sheet, 2, gradebook, { keepsGrade: keeps === undefined ? undefined : () => keeps });
  const [, row] = Papa.parse<string[]>(result.text, { skipEmptyLines: true }).data;
  return { grade: row?.[2], html: row?.[4] ?? '', cause: result.differences[0]?.cause };
}

const firstComment = async () => commentText((await fill(['replication'], '', '')).html).replaceAll('\n', ' ');

it.each([
  ['50.00', '', true, '100', undefined],
  ['40.00', '', undefined, '100', 'changed'],
  ['40.00', '', true, undefined, 'changed'],
  ['50.00', REMARK, undefined, undefined, 'changed'],
])(
  'new work after the grade %s and the remark "%s" (keep: %s) gets %s',
  async (before, remark, keeps, grade, cause) => {
    expect(await fill(LESSONS, before, `${await firstComment()} ${remark}`, keeps)).toMatchObject({ grade, cause });
  },
);

it('other work with the same points gets a new comment', async () => {
  expect((await fill(['replication'], '50', await firstComment(), true, 'skipped')).html).toContain('skipped');
});

it('a remark survives a replaced grade, and a later deduction is recognised', async () => {
  const { html } = await fill(LESSONS, '40', `${await firstComment()} ${REMARK}`, false);
  expect(html).toMatch(/^2 of 2 points\..*Earlier comment: 1 of 2 .*Keep W&#60;N next time$/);
  expect(await fill(LESSONS, '90', commentText(html))).toMatchObject({ grade: undefined, cause: 'adjusted' });
});

it('a comment that the teacher wrote before grading is escaped', async () => {
  expect(await fill(LESSONS, '', `${REMARK}\nR & W`)).toMatchObject({
    grade: '100',
    html: 'Keep W&#60;N next time <br>R &#38; W',
  });
});
