// Grades a student again after the work, the grade or the comment has changed.
import Papa from 'papaparse';
import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { randomStream } from '#base/random.ts';
import { submissionText } from '../assignments/submission';
import { assignmentOf } from '../assignments/testing/simulated-students';
import { collectFiles } from './collect-files';
import { commentText } from './feedback-comment';
import { fillSheet } from './fill-sheet';
import { type Gradebook, gradeClass } from './gradebook';
import { scoreText } from './reports';
import { buildRoster } from './roster';
import { parseSheet } from './sheet';

const LESSONS = ['replication', 'cap-theorem'];
const ASSIGNMENT = assignmentOf(...LESSONS.map((name) => ({ kind: 'lesson', name, points: 1 }) as const));
const HEADINGS = ['Identifier', 'Full name', 'Grade', 'Maximum Grade', 'Feedback comments'];
const REMARK = 'Keep W<N next time';

async function gradebookOf(lessons: readonly string[], task = 'solved'): Promise<Gradebook> {
  const work = Object.fromEntries(lessons.map((name) => [`lesson/${name}`, { solution: { task } }]));
  const bytes = utf8(submissionText(ASSIGNMENT, { name: 'Ann', id: 'a1' }, work, 1));
  const files = await collectFiles([{ path: 'Ann_7_assignsubmission_file/a.json', sizeBytes: 1, read: () => bytes }]);
  return gradeClass(ASSIGNMENT, buildRoster(ASSIGNMENT, files), async () => []);
}

function fillRow(gradebook: Gradebook, grade: string, comment: string, keeps?: boolean) {
  const sheet = parseSheet(utf8(Papa.unparse([HEADINGS, ['Participant 7', 'Ann', grade, '100', comment]])));
  const result = fillSheet(sheet, 2, gradebook, { keepsGrade: keeps === undefined ? undefined : () => keeps });
  const [, row] = Papa.parse<string[]>(result.text, { skipEmptyLines: true }).data;
  return { grade: row?.[2], html: row?.[4] ?? '', cause: result.differences[0]?.cause };
}

const fill = async (lessons: readonly string[], grade: string, comment: string, keeps?: boolean, task = 'solved') =>
  fillRow(await gradebookOf(lessons, task), grade, comment, keeps);

/** What Moodle exports after it has imported `html`. It takes any other `<` for the start of a tag. */
const exported = (html: string): string => commentText(html.replace(/<(?!br>)[^>]*>?/g, '')).replaceAll('\n', ' ');

const blockFor = async (lessons: readonly string[]) => exported((await fill(lessons, '', '')).html);
const firstComment = () => blockFor(['replication']);

it.each([
  ['50.00', '', true, '100', undefined],
  ['40.00', '', undefined, '100', 'changed'],
  ['40.00', '', true, undefined, 'changed'],
  ['40.00', REMARK, undefined, undefined, 'changed'],
  ['50.00', REMARK, undefined, '100', 'outdated'],
  ['50.00', REMARK, true, undefined, 'outdated'],
  ['100.00', REMARK, true, '100', undefined],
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
  expect(exported(html)).toBe(`${REMARK}  ${await blockFor(LESSONS)}`);
  for (const comment of [html, exported(html)])
    expect(await fill(LESSONS, '90', comment)).toMatchObject({ grade: undefined, cause: 'adjusted' });
});

it('a comment that the teacher wrote before grading is escaped, and gets the block', async () => {
  const { html } = await fill(LESSONS, '', `-1: ${REMARK}\nR & W, not <br>`);
  expect(html).toMatch(/^&#45;1: Keep W&#60;N next time <br>R &#38; W, not &#60;br&#62; <br> <br>2 of 2 points\./);
});

it('an edited block keeps its grade by default, and stays once when that is replaced', async () => {
  const edited = (await firstComment()).replace('Not done.', 'See me.');
  expect(await fill(LESSONS, '50', edited)).toMatchObject({ grade: undefined, cause: 'changed' });
  expect(exported((await fill(['replication'], '40', edited, false)).html)).toBe(edited);

  const kept = edited.replace(/ \[.*/, '');
  const second = exported((await fill(LESSONS, '50', edited, false)).html);
  expect(second).toBe(`${kept}  ${await blockFor(LESSONS)}`);
  expect(exported((await fill(['replication'], '100', second)).html)).toBe(`${kept}  ${await firstComment()}`);
});

it.each(['', 'Well done. '])('the nested comments of release 10f0e110 are dropped (remark: "%s")', async (between) => {
  const nested = `${await firstComment()} ${between}Earlier comment: ${await blockFor([])} ${REMARK}`;
  const { grade, html } = await fill(LESSONS, '50', nested);
  expect([grade, exported(html)]).toEqual(['100', `${between}${REMARK}  ${await blockFor(LESSONS)}`]);
});

it('a block without a reference is recognised beside a remark', async () => {
  const gradebook = await gradebookOf(LESSONS);
  const scores = gradebook.students[0]?.items.map(scoreText).join(' ');
  const { html } = fillRow(gradebook, '90', `Ringside: ${scores}   ${REMARK}`, false);
  expect(exported(html)).toBe(`${REMARK}  ${await blockFor(LESSONS)}`);
});

const REMARKS = [REMARK, 'R & W > N', '-10, =1+1', 'Not 1 of 2 points.', '&lt; or &#60; <b>', 'Ringside: ask me'];
const ROUNDS = 60;

it.each([1, 2, 3])('remarks and deductions survive resubmissions and regrades, seed %i', async (seed) => {
  const random = randomStream(seed, 'regrade');
  const pick = <T>(options: readonly T[]): T => random.sample(options, 1)[0] as T;
  const versions = await Promise.all(
    [[], ['replication'], ['cap-theorem'], LESSONS].map(async (lessons) => ({
      gradebook: await gradebookOf(lessons),
      computed: 50 * lessons.length,
      block: await blockFor(lessons),
    })),
  );

  let work = pick(versions);
  let graded: typeof work | undefined;
  let grade = '';
  let comment = '';
  const remarks: string[] = [];

  const addRemark = (): void => {
    const remark = `(${remarks.length}) ${pick(REMARKS)} ${remarks.length}`;
    remarks.push(remark);
    comment = pick([`${remark} ${comment}`, `${comment}         ${remark}   `]);
  };

  const regrade = (): void => {
    const keeps = pick([undefined, true, false]);
    const result = fillRow(work.gradebook, grade, comment, keeps);
    const isTyped = grade !== '' && Number(grade) !== work.computed && Number(grade) !== graded?.computed;
    if (isTyped) expect(result.cause, 'a deduction is listed').toBeDefined();
    if (isTyped && (keeps ?? graded === work)) expect(result.grade, 'a deduction is kept').toBeUndefined();
    if (!isTyped && keeps !== true) expect(Number(result.grade ?? grade)).toBe(work.computed);

    if (result.grade !== undefined) {
      [grade, comment, graded] = [result.grade, exported(result.html), work];
      expect(comment.endsWith(work.block), 'the block comes last').toBe(true);
    }
    if (grade === String(work.computed)) expect(comment).toContain(work.block);
    const rest = [graded?.block ?? '', ...remarks].reduce((text, part) => text.replace(part, '|'), comment);
    expect(rest.replaceAll(' ', ''), 'each remark and one block').toBe('|'.repeat(remarks.length + 1));
    expect(fillRow(work.gradebook, grade, comment, keeps).grade, 'a second regrade').toBeUndefined();
  };

  for (let round = 0; round < ROUNDS; round++) {
    if (random.chance(0.5)) work = pick(versions);
    if (random.chance(0.3)) addRemark();
    if (random.chance(0.25)) grade = pick(['0', '40', '50', '90', '100']);
    regrade();
  }
});
