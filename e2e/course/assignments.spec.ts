// Homework end to end: a teacher builds it, three students submit it, and the grades are exported for each LMS.
import { readFileSync } from 'node:fs';
import type { Browser, Page } from '@playwright/test';
import { zipSync } from 'fflate';
import { fixturePath } from '#base/testing/fixtures.ts';
import { CODING_EXERCISES } from '#course/content/coding/index.ts';
import { startHostSite } from '../support/host-site';
import { client, clientTab, inPage, openQuiet, operations, viewTab } from '../support/lab-page';
import { expect, startAsSimulation, test } from '../support/test';

test.use({ simulated: true });

const SIBLINGS = 'Concurrent writes and siblings';
const [CODING] = CODING_EXERCISES;
const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

const card = (page: Page) => page.getByRole('complementary', { name: 'Exercise' });
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const followLink = (page: Page, name: string) => page.getByRole('link', { name }).click();
const upload = (page: Page, label: string, name: string, content: string | Uint8Array) =>
  page
    .getByLabel(label, { exact: true })
    .setInputFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });

async function saveFile(page: Page, button: string): Promise<Buffer> {
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await download.path());
}

/** Presses a button at the bottom edge of the viewport, where it would be in a long assignment or on a phone. */
async function pressAtBottomOfScreen(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name }).evaluate((button) => button.scrollIntoView({ block: 'end' }));
  await press(page, name);
}

async function buildAssignment(page: Page): Promise<{ link: string; file: Buffer }> {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.kill('n4');
    await lab.runFor(500);
    await lab.put('cart:alice', 'pen');
    await lab.runFor(500);
  });

  await page.goto('/#lessons');
  await press(page, 'Teach');
  await followLink(page, 'Set homework');
  await page.getByLabel('Title').fill('Quorums');
  await page.getByLabel('Tip policy').selectOption('all-but-last');
  for (const [kind, name] of [
    ['Exercises', SIBLINGS],
    ['Exercises', 'Hinted handoff'],
    ['Coding exercises', CODING?.title],
    ['Lessons', ''],
  ]) {
    const summary = page.getByText(kind ?? '', { exact: true });
    await summary.click();
    await page
      .getByRole('checkbox', { name: name ?? '' })
      .first()
      .check();
    await summary.click();
  }
  await page.getByRole('listitem', { name: SIBLINGS }).getByLabel('Points').fill('7');

  await page.getByLabel('No points if a task is skipped').uncheck();

  const handoff = page.getByRole('listitem', { name: 'Hinted handoff' });
  await handoff.getByLabel('N', { exact: true }).fill('5');
  await pressAtBottomOfScreen(page, 'Create link and file');
  await expect(page.getByText('“Hinted handoff” cannot be assigned')).toBeInViewport();
  await handoff.getByRole('button', { name: 'Remove' }).click();

  await press(page, 'Write your own exercise…');
  await press(page, 'Use the current run');
  await page.getByLabel('Exercise title').fill('Store a hint');
  await page.getByLabel('Goal, as').fill('Make a fallback store a hint for n4.');
  await page.getByLabel('First command').selectOption({ index: 1 });
  await page.getByLabel('Formula', { exact: true }).fill("HintStored(owner = 'n4')");
  await press(page, 'Add exercise');

  await pressAtBottomOfScreen(page, 'Create link and file');
  await expect(page.getByRole('button', { name: 'Save assignment file' })).toBeInViewport();
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  return { link, file: await saveFile(page, 'Save assignment file') };
}

/** Runs `work` in a new browser profile and returns the submission. */
async function handIn(
  browser: Browser,
  link: string,
  work: (page: Page) => Promise<void>,
  device = {},
): Promise<Buffer> {
  const page = await browser.newPage(device);
  try {
    await startAsSimulation(page);
    await page.goto(link);
    await work(page);
    return await saveFile(page, 'Save submission');
  } finally {
    await page.close();
  }
}

async function enrol(page: Page, name: string, id: string): Promise<void> {
  await page.getByLabel('Your name').fill(name);
  await page.getByLabel('Student id').fill(id);
  await press(page, 'Start');
}

async function send(page: Page, button: string, response: RegExp): Promise<void> {
  await client(page).getByRole('button', { name: button, exact: true }).click();
  await expect(operations(page).last()).toContainText(response);
}

async function readSiblings(page: Page): Promise<void> {
  await clientTab(page, 'laptop').click();
  await client(page).getByLabel('Value').fill('ink');
  await send(page, 'Put', /put .*now 2 siblings/);
  await send(page, 'Get', / get .*2 siblings/);
  await followLink(page, 'Back to the assignment');
}

async function startSiblings(page: Page): Promise<void> {
  await followLink(page, SIBLINGS);
  await expect(card(page)).toContainText(/Use the key cart:.*Tip 1 of 2/);
  if (page.viewportSize()?.width === PHONE.viewport.width) await viewTab(page, 'Story').tap();
  await send(page, 'Put', /put .*ok/);
}

async function solveOthers(page: Page): Promise<void> {
  await followLink(page, 'Store a hint');
  await expect(card(page)).toContainText(/hint for [a-z]{3}\./);
  await send(page, 'Put', /put .*ok/);
  await inPage(page, async (lab) => {
    await lab.pause();
    await lab.runFor(1000);
  });
  await followLink(page, 'Back to the assignment');
  await followLink(page, 'Coding:');
  await page.locator('.cm-content').fill(CODING?.solution ?? '');
  await press(page, 'Check');
  await expect(page.getByText('Solved.')).toBeVisible();
  await followLink(page, 'Back to the assignment');
  await expect(page.getByText('3 of 4 done · 9 of 10 points')).toBeVisible();
}

async function finishLesson(page: Page): Promise<void> {
  await followLink(page, 'Lesson:');
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  await expect(lesson).toBeVisible();
  await expect(async () => {
    if (await lesson.getByRole('radiogroup').isVisible()) await page.keyboard.press('a');
    await page.keyboard.press('PageDown');
    await expect(page.getByText('Back to the assignment')).toBeVisible({ timeout: 100 });
  }).toPass();
  await press(page, 'Back to the assignment');
}

const CANVAS_SHEET =
  'Student,ID,SIS Login ID,Section,Quiz (1),Quorums (2)\nPoints Possible,,,,5,10\n"Lee, Ann",12,,A,4.50,\n"Lee, Ann",11,,A,,\n"Roe, Zoë",13,,A,EX,\nAbsent,14,,A,,\n';
const filledCanvasSheet = (...rows: readonly string[]) =>
  `Student,ID,SIS Login ID,Section,Quorums (2)\nPoints Possible,,,,10\n${rows.join('\n')}\n`;
const moodleSheet = (grades: readonly string[]) =>
  `\ufeffIdentifier,"Full name",Grade,"Maximum Grade","Last modified (grade)"\r\n${grades.map((grade, i) => `"Participant ${i + 1}","A name",${grade},100.00,-\r\n`).join('')}`;

test('homework goes from its link through a submission to the Canvas sheet', async ({ page, browser }) => {
  await page.goto('/#lessons');
  await press(page, 'Teach');
  await followLink(page, 'Set homework');
  await page.getByLabel('Title').fill('Quorums');
  await page.getByLabel('Tip policy').selectOption('all-but-last');
  await page.getByText('Exercises', { exact: true }).click();
  await page.getByRole('checkbox', { name: SIBLINGS }).first().check();
  await page.getByRole('listitem', { name: SIBLINGS }).getByLabel('Points').fill('10');
  await press(page, 'Create link and file');
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  const file = await saveFile(page, 'Save assignment file');

  await press(page, 'Copy link');
  await page.locator('main').evaluate((main) => main.insertAdjacentHTML('beforeend', '<p contenteditable></p>'));
  await page.locator('[contenteditable]').press('ControlOrMeta+v');
  await expect(page.getByRole('link', { name: 'Quorums', exact: true })).toHaveAttribute('href', link);

  const work = await handIn(browser, link, async (student) => {
    await enrol(student, 'Ann Lee', 's1');
    await startSiblings(student);
    await readSiblings(student);
  });

  await followLink(page, 'grade submissions');
  await upload(page, 'Choose assignment file', 'quorums.json', file);
  await upload(page, 'Choose submissions', 'submissions.zip', zipSync({ 'leeann_11_901_work.json': work }));
  await upload(page, 'Choose grade sheet', 'canvas.csv', CANVAS_SHEET);
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toBe(filledCanvasSheet('"Lee, Ann",11,,A,10'));
});

test('the grader asks for a missing maximum or encoding, offers decimal commas and keeps a download anonymous', async ({
  page,
}) => {
  const choose = (label: string, name: string) =>
    page.getByLabel(label, { exact: true }).setInputFiles(fixturePath('grading/moodle-4.5', name));
  await page.goto('/#grade');
  await choose('Choose assignment file', 'assignment.json');
  await choose('Choose submissions', 'anonymous-folders.zip');
  await expect(page.getByRole('region', { name: 'Students' }).getByText('Participant (Moodle 4)')).toBeVisible();
  await expect(page.locator('main')).not.toContainText(/Namesake|00100\d/);

  await page.getByLabel('Number format').selectOption(',');
  expect(String(await saveFile(page, 'Save points and feedback'))).toContain(';1,5;7;');

  await choose('Choose grade sheet', 'gradebook-export.csv');
  await expect(page.getByRole('button', { name: 'Save filled-in sheet' })).toBeDisabled();
  await page.getByLabel('Maximum grade').fill('100');
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toContain('sa@example.invalid,100,');

  const text = readFileSync(fixturePath('grading/moodle-4.5/gradebook-export.csv'), 'utf8');
  await upload(page, 'Choose grade sheet', 'excel.csv', Buffer.from(text.replace('\ufeff', ''), 'latin1'));
  await expect(page.getByRole('alert').filter({ hasText: 'its encoding is not UTF-8' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Grade sheet' })).toHaveCount(0);
  await page.getByLabel('Encoding').selectOption({ index: 1 });
  await page.getByLabel('Maximum grade').fill('100');
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toContain(
    'Tést,Àccentß,001001,,,sa@example.invalid,100,',
  );
});

test('a regrade keeps the teacher’s grades unless they choose otherwise, and shows flags and reasons', async ({
  page,
}) => {
  const choose = (label: string, name: string) =>
    page.getByLabel(label, { exact: true }).setInputFiles(fixturePath('grading/regrade', name));
  const sheet = page.getByRole('region', { name: 'Grade sheet' });
  await page.goto('/#grade');
  await choose('Choose assignment file', 'assignment.json');
  await choose('Choose submissions', 'submissions.zip');
  await choose('Choose grade sheet', 'worksheet-2.csv');

  await expect(sheet.getByRole('list', { name: 'Flags' })).toContainText(/Student C.*belongs to Student A/);
  await expect(page.getByRole('region', { name: 'Written reasons' }).getByRole('listitem')).toHaveText([
    /overlap/,
    /W<N/,
    /idk/,
  ]);
  expect(String(await saveFile(page, 'Save filled-in sheet')).match(/Student \w/g)).toEqual(['Student C']);

  await sheet.getByLabel('Replace with 22.22').check();
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toMatch(/Student B.*,22.22,.*Keep W&#60;N and R/);
  await choose('Choose grade sheet', 'worksheet-3.csv');
  await expect(sheet).toContainText('nothing to change');

  // Ringside's own grade is replaced although its row has a remark, unless the teacher keeps it.
  await choose('Choose assignment file', '../remarks/assignment.json');
  await choose('Choose submissions', '../remarks/submissions.zip');
  await choose('Choose grade sheet', '../remarks/worksheet-remark.csv');
  await expect(sheet.getByLabel('Replace with 41.67')).toBeChecked();
  await expect(sheet.getByLabel('Keep 90.00')).toBeChecked();
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toMatch(/Student B.*,41.67,.*Good try.*5 of 12 points/);
  await sheet.getByLabel('Keep 8.33').check();
  expect(String(await saveFile(page, 'Save filled-in sheet'))).not.toContain('Student B');
});

test('an assignment is built, submitted by three students and exported to Canvas and Moodle', {
  tag: '@nightly',
}, async ({ page, browser }) => {
  await page.setViewportSize({ width: 1366, height: 600 });
  const { link, file } = await buildAssignment(page);
  const first = await handIn(browser, link, async (student) => {
    await enrol(student, 'Ann Lee', 's1');
    await startSiblings(student);
    await readSiblings(student);
    await solveOthers(student);
  });
  const second = await handIn(
    browser,
    link,
    async (student) => {
      await enrol(student, 'Ann Lee', 's2');
      await startSiblings(student);
      await readSiblings(student);
    },
    PHONE,
  );
  const third = await handIn(browser, link, async (student) => {
    await enrol(student, '<i>Zoë</i>', 's3');
    await startSiblings(student);
    await press(student, 'Leave');
    await finishLesson(student);
  });
  const restored = await handIn(browser, link, (student) =>
    upload(student, 'Restore from a submission', 'a.json', first),
  );
  expect(JSON.parse(String(restored)).work).toEqual(JSON.parse(String(first)).work);

  await followLink(page, 'grade submissions');
  await upload(page, 'Choose assignment file', 'quorums.json', file);
  const zipped = zipSync({ 'homework/work.json': second });
  const canvas = {
    'leeann_11_901_work.json': restored,
    'leeann_LATE_12_902_work.zip': zipped,
    'roezoë_13_903_work.json.txt': third,
  };
  await upload(page, 'Choose submissions', 'submissions.zip', zipSync(canvas));
  await upload(page, 'Choose grade sheet', 'canvas.csv', CANVAS_SHEET);
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toBe(
    filledCanvasSheet('"Lee, Ann",12,,A,7', '"Lee, Ann",11,,A,9', '"Roe, Zoë",13,,A,1'),
  );

  const moodle = zipSync({
    'Ann Lee_1_assignsubmission_file/work.json': first,
    'Ann Lee_2_assignsubmission_file/work.zip': zipped,
    'Zoë Roe_3_assignsubmission_file/work.json': third,
    'Zoë Roe_3_assignsubmission_onlinetext/onlinetext.html': Buffer.from('<p>Sorry</p>'),
  });
  const dataTransfer = await page.evaluateHandle(
    ([bytes, sheet]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(bytes)], 'CS-Quorums-77.zip'));
      transfer.items.add(new File([sheet], 'moodle.csv'));
      return transfer;
    },
    [[...moodle], moodleSheet(['', '', ''])] as const,
  );
  await page.dispatchEvent('main', 'drop', { dataTransfer });
  await expect(page.getByText('Graded 3 of 4 files')).toBeVisible();
  expect(String(await saveFile(page, 'Save filled-in sheet'))).toBe(moodleSheet(['90', '70', '10']));
  await expect(page.getByRole('region', { name: 'Class summary' })).toContainText('2 solved, 1 failed');
  await expect(page.getByText('flagged')).toHaveCount(0);
  await page.getByText('<i>Zoë</i>').click();
  await press(page, 'Open run');
  await expect(operations(page)).toHaveText([/put .*cart:[a-z]+\d{3}/]);
  await press(page, 'Back to grades');
  await expect(page.getByText('Students: 3')).toBeVisible();
});

const RELEASED_LINK = new URL(readFileSync(fixturePath('released/00dde93/homework/link.txt'), 'utf8').trim()).hash;

test('editing the URL does not reveal hints that the assignment hides', async ({ page }) => {
  await page.goto(`/${RELEASED_LINK}`);
  await enrol(page, 'Ann', 'a1');
  const addressOf = async (name: string) => (await page.getByRole('link', { name }).getAttribute('href')) ?? '';
  const exercise = await addressOf(SIBLINGS);
  const coding = await addressOf('Coding:');
  const withoutPolicy = (address: string) => `/${address.replace('&hide=last-hint', '')}`;
  await page.goto(withoutPolicy(coding));
  await expect(page.getByRole('button', { name: 'Tip 1 of 2' })).toBeVisible();
  await page.goto(withoutPolicy(exercise));
  await expect(card(page)).toContainText('Tip 1 of 2');
  await page.goto(withoutPolicy(exercise).replace(/&part-of=\w+/, ''));
  await page.reload();
  await expect(card(page)).toContainText('Use the key cart:');
  await expect(card(page)).not.toContainText('Tip 1');
});

test.describe(() => {
  test.use({ allowedErrors: /Blocked form submission/, ownPage: true });

  test('an assignment works in an iframe with the documented sandbox flags, and reports a missing flag', {
    tag: '@nightly',
  }, async ({ page, baseURL }) => {
    const documented = /`(allow-scripts [^`]*)`/.exec(readFileSync('docs/hosting.md', 'utf8'))?.[1] ?? '';
    const site = await startHostSite();
    const frame = page.frameLocator('iframe');
    // Clear the saved assignments on every load, in case the browser lets a cross-site frame keep storage.
    await page.addInitScript('try { localStorage.clear(); indexedDB.deleteDatabase("ringside-work") } catch {}');
    const openInFrame = (sandbox: string) =>
      page.goto(site.publish(`<iframe sandbox="${sandbox}" src="${baseURL}${RELEASED_LINK}" width=900 height=800>`));
    const save = async () => {
      await frame.getByLabel('Your name').fill('Ann');
      await frame.getByLabel('Student id').fill('a1');
      await frame.getByRole('button', { name: 'Start' }).click();
      await frame.getByRole('button', { name: 'Save submission' }).click();
    };
    try {
      await openInFrame(documented.replace('allow-forms', ''));
      await expect(frame.getByText('a frame that blocks forms')).toBeVisible();
      await openInFrame(documented);
      await Promise.all([page.waitForEvent('download'), save()]);
      await expect(frame.getByText('a frame that blocks')).toHaveCount(0);
      await openInFrame(documented.replace('allow-downloads', ''));
      await save();
      await expect(frame.getByText('a frame that blocks downloads')).toBeVisible();
      await page.goto(site.publish(`<iframe sandbox="${documented}" src="${baseURL}#handout=read-repair">`));
      const handout = frame.getByRole('button', { name: /Print/ });
      await handout.evaluate(() =>
        addEventListener('beforeprint', () => document.body.setAttribute('data-printed', '')),
      );
      await handout.click();
      await expect(frame.locator('body[data-printed]')).toBeAttached();
    } finally {
      site.close();
    }
  });

  test('work in a frame on another site is reported as unsaved, and moves to its own tab', { tag: '@nightly' }, async ({
    page,
    baseURL,
  }) => {
    const site = await startHostSite();
    const frame = page.frameLocator('iframe');
    const progress = frame.getByRole('region', { name: 'Progress' });
    await page.addInitScript('navigator.storage.persist = async () => !(document.body.dataset.persist = "asked")');
    // Some browsers deny a cross-site frame all storage, and the page then gives the stronger warning.
    const unsaved = /Your work on 1 item is not in a saved submission|Your latest work is not saved in this browser/;
    let commands = 0;
    const workOnExercise = async (value: string) => {
      await progress.locator('a[href^="#exercise="]').first().click();
      await expect(frame.getByRole('complementary', { name: 'Exercise' })).toBeVisible(); // until then, the main cluster is shown
      await frame.getByRole('textbox', { name: 'Value' }).fill(value);
      await frame.getByRole('button', { name: 'Put', exact: true }).click();
      await expect(frame.getByRole('complementary', { name: 'Exercise' })).toContainText(`${++commands} command`);
      await expect(frame.locator('body[data-persist]')).toBeAttached();
      await frame.locator('body').evaluate(() => history.back());
    };
    try {
      await page.goto(site.publish(`<iframe src="${baseURL}${RELEASED_LINK}" width=1250 height=700></iframe>`));
      await frame.getByLabel('Your name').fill('Ann');
      await frame.getByLabel('Student id').fill('a1');
      await frame.getByRole('button', { name: 'Start' }).click();
      await expect(progress).toContainText('The browser may delete your work');
      await expect(frame.locator('body[data-persist]')).toHaveCount(0);
      await workOnExercise('pen');
      await expect(progress).toContainText(unsaved);
      await Promise.all([
        page.waitForEvent('download'),
        frame.getByRole('button', { name: 'Save submission' }).click(),
      ]);
      await expect(progress).toContainText('All your work is in a saved submission');
      await expect(progress).not.toContainText(unsaved);
      await workOnExercise('ink');
      await expect(progress).toContainText(unsaved);

      const opened = page.context().waitForEvent('page');
      await frame.getByRole('button', { name: 'Open in its own tab' }).click();
      const tab = await opened;
      await expect(frame.getByText('Continue in the new tab')).toBeVisible();
      await expect(tab.getByText('Your work on 1 item is not in a saved submission')).toBeVisible();
      await expect(tab.getByRole('button', { name: 'Open in its own tab' })).toHaveCount(0);
      const file = await saveFile(tab, 'Save submission');
      expect(JSON.parse(String(file)).student).toEqual({ name: 'Ann', id: 'a1' });
      await tab.reload();
      await expect(tab.getByText('All your work is in a saved submission')).toBeVisible();
      await tab.locator('a[href^="#exercise="]').first().click();
      await expect(operations(tab)).toHaveCount(2);
    } finally {
      site.close();
    }
  });
});
