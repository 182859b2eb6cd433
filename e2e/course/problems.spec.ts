// Short-answer problems: practice, a teacher's numbers, worksheets, and homework from the builder to the grades.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { zipSync } from 'fflate';
import { seriousViolations } from '../support/accessibility';
import { dropFile } from '../support/drop-file';
import { openQuiet, operations } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
const WORDING = 'The <b>shop</b> has {n1, n2} and three more.';
const OWN_LESSON = {
  format: 'ringside-lesson',
  version: 4,
  name: 'my-lesson',
  title: 'One write',
  about: 'Follow a write.',
  part: 'Mine',
  minutes: 1,
  steps: [{ say: 'This is the cluster.' }],
};

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const feedback = (page: Page) => page.getByRole('region', { name: 'Feedback' });
const upload = (page: Page, label: string, name: string, content: string | Uint8Array) =>
  page.getByLabel(label, { exact: true }).setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(content) });

async function saveFile(page: Page, name: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFileSync(await download.path(), 'utf8');
}

/** Works out the preference list from the question and the ring's description. */
async function solveRing(page: Page): Promise<string[]> {
  await button(page, 'Check').waitFor();
  const [n, hash = 0] = (await page.getByRole('heading').textContent())?.match(/\d+/g)?.map(Number) ?? [];
  const ring = await page.getByRole('img', { name: /^A ring/ }).getAttribute('aria-label');
  const clockwise = [...String(ring).matchAll(/\b([A-E]) at (\d+)/g)]
    .map(([, node = '', token]) => ({ node, distance: (Number(token) - hash + 64) % 64 }))
    .sort((a, b) => a.distance - b.distance);
  return [...new Set(clockwise.map(({ node }) => node))].slice(0, n);
}

test('a figure is saved in dark ink on white, also from the dark theme', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('/#problem=moved-keys&seed=417');
  await button(page, 'Save the figure').click();
  const svg = await saveFile(page, 'Save keys that move as SVG');

  expect(svg).toMatch(/^<svg [^>]*><rect [^>]*fill="#ffffff"/);
  expect(svg).toMatch(/<text [^>]*fill="#151922"[^>]*font-family="Arial[^>]*>lamp: 16</);
  await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
});

test('a problem names its chapter, and leads back to it', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/#problem=preference-list&seed=1');
  await expect(page.getByRole('link', { name: 'Chapter 4 practice' })).toBeVisible();
  await page.getByRole('textbox').fill((await solveRing(page)).join());
  await button(page, 'Check').click();
  await expect(feedback(page).getByRole('link')).toHaveText([/^Next: Primary/, 'Back to chapter 4']);
});

test('a teacher’s numbers get feedback, play on a cluster and print', async ({ page }) => {
  await page.goto('/#lessons');
  await page
    .locator('[data-chapter="4"]')
    .getByRole('link', { name: /Preference lists$/ })
    .click();
  await button(page, 'Use my own numbers').click();
  await page.getByLabel('Nodes and their tokens').fill('A 22 51, B 5, C 45 51');
  await expect(page.getByRole('dialog')).toContainText('token 51 of C already belongs to A');
  await page.getByLabel('Nodes and their tokens').fill('A 22 51, B 5, C 45 58');
  await page.getByLabel('Keys and their hashes').fill('lamp 41');
  await page.getByLabel('N, the replicas').fill('3');
  await button(page, 'Open problem').click();

  const answer = page.getByLabel('Preference list of “lamp”');
  await answer.fill('C, Q');
  await answer.press('Enter');
  await expect(page.locator('[data-answer]')).toContainText('“Q” is not one of');
  expect(await seriousViolations(page.locator('[data-problem="preference-list"]'), 'all')).toEqual([]);
  await answer.fill('c a c');
  await answer.press('Enter');
  await expect(feedback(page)).toContainText('C already has a replica');

  await button(page, 'Watch the cluster do it').click();
  await expect(page.getByRole('region', { name: 'Lesson' })).toContainText('stores it on C, A, B');
  await button(page, 'Back to the problem').click();
  await expect(feedback(page)).toContainText('C already has a replica');
  await button(page, 'New numbers').click();
  await expect(page).toHaveURL(/#problem=preference-list&seed=2$/);
  await page.getByRole('link', { name: 'Print a worksheet' }).click();
  await expect(page.getByRole('region', { name: /Variant \d/ })).toHaveCount(4);
  await expect(page.getByRole('region', { name: 'Answer key' })).toContainText('Variant 4 (seed 5)');
});

async function checkPrintedSheets(page: Page): Promise<void> {
  await button(page, 'Print the problems…').click();
  await page.getByLabel('Variants').selectOption('2');
  await expect(page.getByRole('region', { name: /Variant \d/ })).toContainText([WORDING, WORDING]);
  await expect(page.getByRole('region', { name: 'Answer key' })).toContainText('while writes still succeed: 2');

  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1');
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(3); // two sheets and the key
  await button(page, 'Back to the assignment').click();
}

async function checkMistakeInGrader(page: Page): Promise<void> {
  const ann = page.locator('details', { hasText: '4 of 5Ann' });
  await ann.getByText('flagged').click();
  await expect(ann).toContainText('The student id was changed from a7 to a1');
  await expect(ann).toContainText('Try 2 of 2, under the id a7 (counted)');
  await expect(ann).toContainText(`${WORDING}N = 5 and W = 3.`);
  await expect(ann.getByRole('row', { name: /wrong$/ }).getByRole('cell')).toHaveText([
    /while writes/,
    '3',
    '2',
    'wrong',
  ]);
  expect(await seriousViolations(ann, 'all')).toEqual([]);

  expect(await saveFile(page, 'Save answers as text')).toMatch(
    /writes still succeed: wrong\s+Typed: 3\s+Right answer: 2/,
  );
}

test('problems are assigned, printed, solved by keyboard and by touch, and a mistake is found in the grader', {
  tag: '@nightly',
}, async ({ page, browser }) => {
  await page.goto('/#assign');
  await page.getByLabel('Title').fill('Rings');
  await page.getByText('Problems', { exact: true }).click();
  await button(page, 'Add Preference lists').click();
  await button(page, 'Use my own numbers for Quorum sizes').click();
  await page.getByLabel('N, the replicas').fill('5');
  await page.getByLabel('The given quorum').fill('W = 3');
  await page.getByLabel('Your wording').fill(WORDING);
  await button(page, 'Add problem').click();
  await page.getByRole('listitem', { name: 'Problem: Quorum sizes' }).getByLabel('Points').fill('3');
  await upload(page, 'Add a lesson file', 'lesson.json', JSON.stringify(OWN_LESSON));
  await expect(page.getByRole('listitem', { name: 'Lesson: One write' })).toBeVisible();
  await page.getByRole('listitem', { name: 'Problem: Preference lists' }).getByLabel('Tries').selectOption('2');
  await expect(page.getByText('The practice page can solve any problem')).toBeVisible();
  await checkPrintedSheets(page);
  await button(page, 'Create link and file').click();
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  const file = await saveFile(page, 'Save assignment file');
  const enrol = async (name: string, id: string, device = {}) => {
    const student = await browser.newPage(device);
    await student.goto(link);
    await student.getByLabel('Your name').fill(name);
    await student.getByLabel('Student id').fill(id);
    await button(student, 'Start').click();
    await student.getByRole('link', { name: 'Preference lists' }).press('Enter');
    return student;
  };

  const ann = await enrol('Ann', 'a7');
  const type = async (label: string, keys: string) => {
    await ann.getByLabel(label).focus();
    await ann.keyboard.type(keys);
  };
  await type('Preference list of', 'none\n');
  await expect(feedback(ann)).toContainText('✗');
  await ann.reload();
  await expect(feedback(ann)).toContainText('✗'); // a reload gives no second try
  await button(ann, 'New numbers').press('Enter');
  await type('Preference list of', `${(await solveRing(ann)).join(' ').toLowerCase()}\n`);
  await expect(feedback(ann)).toContainText('Correct.');
  await expect(button(ann, 'New numbers')).toHaveCount(0);
  await button(ann, 'Back to the assignment').press('Enter');
  await ann.getByRole('link', { name: 'Quorum sizes' }).press('Enter');
  await type('The least R', '3');
  await type('while reads', '2');
  await type('while writes', '3\n');
  await button(ann, 'Back to the assignment').press('Enter');

  await button(ann, 'Change').click();
  await ann.getByLabel('Student id').fill('a1');
  await button(ann, 'Start').click();
  await button(ann, 'Correct my id').click();
  await ann.getByRole('link', { name: 'Quorum sizes' }).press('Enter');
  await expect(ann.getByRole('region', { name: 'Your answers' }).getByRole('button')).toHaveText([
    'Back to the assignment',
  ]);
  await expect(ann.locator('[data-problem]')).not.toContainText(/✗|Answer:|2 of 3/);
  await button(ann, 'Back to the assignment').press('Enter');
  await ann.getByRole('link', { name: 'One write' }).press('Enter');
  await button(ann, 'Next').press('Enter');
  await button(ann, 'Continue').press('Enter');
  await expect(ann.getByRole('region', { name: 'Progress' })).toContainText(
    '3 of 3 done · 2 of 5 points · 3 still to be marked',
  );
  const annWork = JSON.parse(await saveFile(ann, 'Save submission'));
  await ann.close();

  const bo = await enrol('Bo', 'b2', PHONE);
  for (const node of await solveRing(bo)) await button(bo, node).tap();
  await bo.reload();
  await button(bo, 'Check').tap();
  await button(bo, 'Back to the assignment').tap();
  const boWork = await saveFile(bo, 'Save submission');
  await bo.close();

  Object.assign(annWork.work['problem/quorum-sizes'].solution, { score: 1, points: 3 });
  const copy = { ...JSON.parse(boWork), student: { name: 'Cy', id: 'c3' } };
  await page.getByRole('link', { name: 'grade submissions' }).click();
  await upload(page, 'Choose assignment file', 'rings.json', file);
  const files = { 'a.json': JSON.stringify(annWork), 'b.json': boWork, 'c.json': JSON.stringify(copy) };
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])));
  await upload(page, 'Choose submissions', 'all.zip', zip);
  await expect(page.locator('summary').filter({ hasText: / of 5/ })).toHaveText([/4 of 5Ann/, /1 of 5Bo/, /0 of 5Cy/]);
  await checkMistakeInGrader(page);
});

test('on a phone, the ring stays in view while the last field is answered', { tag: '@nightly' }, async ({
  browser,
  baseURL,
}) => {
  const phone = await browser.newPage({ ...PHONE, viewport: { width: 390, height: 700 } });
  await phone.goto(new URL('/#problem=moved-keys&seed=42', baseURL).href);
  await button(phone, 'Check').scrollIntoViewIfNeeded();
  await expect(phone.getByRole('img', { name: /^A ring/ })).toBeInViewport({ ratio: 0.99 });
  await button(phone, 'rug').last().tap();
  await button(phone, 'A').last().tap();
  await expect(phone.getByLabel('On the ring, N = 2')).toHaveValue('rug → A');
  await phone.close();
});

test('the scripts that every visit loads do not contain the problems', () => {
  const assets = new URL('../../dist/assets/', import.meta.url);
  const holders = readdirSync(assets).filter(
    (name) => name.endsWith('.js') && readFileSync(new URL(name, assets), 'utf8').includes('Which SSTables does it'),
  );
  expect(holders).toEqual([expect.not.stringMatching(/^(next|common|page-common|mount|main)/)]);
});

test('a script file opens as a run, with its chosen tokens', async ({ page }) => {
  await openQuiet(page);
  const config = { nodes: 3, tokenRange: [0, 63], keyTokens: { lamp: 41 } };
  await dropFile(page, 'script.json', JSON.stringify({ config, steps: [{ put: ['lamp', 'on'] }, { whenIdle: true }] }));
  await expect(operations(page)).toHaveText([/put .*lamp/]);
  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await expect(page.getByRole('img', { name: /Tokens, clockwise.*: n1 at 0, n3 at 16, n2 at 32/ })).toBeAttached();
});
