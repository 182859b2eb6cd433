// A live class with the real `class` command, a teacher's page and students' phones.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { decode } from 'fast-png';
import jsQR from 'jsqr';
import { fixturePath } from '#base/testing/fixtures.ts';
import { CLASS_FROM_SOURCE, startClassProcess } from '#course/classroom/testing/class-process.ts';
import { replay } from '#simulator/lab/node-lab.ts';
import { decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { pageLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import {
  addItem,
  classBar,
  clickButton,
  joinClass,
  startTeaching,
  waitForText,
} from '../../scripts/browsers/live-class';
import { seriousViolations } from '../support/accessibility';
import { dropFile } from '../support/drop-file';
import { inPage, liveNodes } from '../support/lab-page';
import { test as base, expect, ownOrigins } from '../support/test';
import { translatePages } from '../support/translator';

type Server = Awaited<ReturnType<typeof startClassProcess>>;

const test = base.extend<{ server: Server }>({
  server: async ({ browser, context }, use) => {
    const others = new Set([context, ...browser.contexts()]);
    const server = await startClassProcess(CLASS_FROM_SOURCE);
    ownOrigins.add(new URL(server.url).origin);
    await use(server);
    for (const phone of browser.contexts()) if (!others.has(phone)) await phone.close();
    await server.kill();
  },
});

test.use({ simulated: true, ownPage: true, allowedErrors: /WebSocket connection|Failed to load resource/ });

async function scanQrCode(teacher: Page): Promise<string> {
  const { data, width, height, channels } = decode(await teacher.getByRole('img', { name: /QR code/ }).screenshot());
  const rgba = Uint8ClampedArray.from({ length: 4 * width * height }, (_, i) => data[(i >> 2) * channels] ?? 0);
  return jsQR(rgba, width, height)?.data ?? '';
}

/** Starts a class, opens the shared cart activity and returns the join code. */
async function teachWithOpenCart(page: Page, server: Server): Promise<string> {
  const code = await startTeaching(page, server.link);
  await clickButton(page, 'Continue');
  await clickButton(classBar(page), 'Open the shared cart');
  return code;
}

type Students = readonly [Page, Page, Page];
/** Called at each named point where a test may want to inspect the pages. */
type OnScene = (name: string) => Promise<unknown>;

/** Goes from step 2 to step 1 and back, as slowly as the phones follow. */
async function stepBackAndReturn(teacher: Page, phone: Page): Promise<void> {
  await clickButton(teacher, 'Previous step');
  await waitForText(phone, 'Step 1 of');
  await expect(async () => {
    await teacher.keyboard.press('PageDown');
    await expect(phone.getByText('Step 2 of')).toBeVisible({ timeout: 2000 });
  }).toPass();
}

async function runPoll(teacher: Page, [ann, bo, cy]: Students, onScene: OnScene): Promise<void> {
  const bar = classBar(teacher);
  await teacher.evaluate(() => location.assign('#lesson=quorum-overlap/2'));
  await clickButton(bar, 'Bring everyone to this step');
  await clickButton(ann, 'B. Only Alice');
  await clickButton(bo, 'A. Only Bob');
  await clickButton(cy, 'C. Both');
  await clickButton(cy, 'A. Only Bob');
  await waitForText(bar, '3 of 3 voted');
  await stepBackAndReturn(teacher, ann);
  await expect(bar).toContainText('3 of 3 voted');
  await cy.reload();
  await waitForText(cy, 'You voted A.');
  await onScene('poll-open');
  await clickButton(bar, 'Reveal the votes');
  await waitForText(bar, /^A\. Only Bob2$/);
  await waitForText(ann, /^A\. Only Bob67%$/);
  await onScene('poll-revealed');
  await clickButton(bar, 'Run the cluster');
  await waitForText(ann, 'You voted B. The answer is A.');
  await waitForText(bo, 'You voted A. Correct.');
  await onScene('poll-answered');
  await clickButton(teacher.getByRole('region', { name: 'Lesson' }), 'Next');
  await waitForText(cy, 'Raise W until');
  await clickButton(teacher, 'Previous step');
  await waitForText(ann, 'You voted B. The answer is A.');
  await stepBackAndReturn(teacher, ann);
  await expect(ann.getByRole('button', { name: 'C. Both' })).toBeDisabled();
  await waitForText(bar, /^A\. Only Bob2$/);
  await clickButton(bar, 'Run the cluster');
}

async function editSharedCart(teacher: Page, [ann, bo, cy]: Students, onScene: OnScene): Promise<void> {
  const bar = classBar(teacher);
  await clickButton(bar, 'Open the shared cart');
  await addItem(ann, 'notebook');
  await teacher.evaluate(() => window.ringside?.whenIdle());
  await clickButton(bar, 'Split the room');
  await waitForText(ann, 'You are on Side A');
  await waitForText(bo, 'You are on Side B');
  await addItem(ann, 'apples');
  await addItem(bo, 'bread');
  await addItem(cy, 'cheese');
  await waitForText(cy.getByRole('listitem'), 'apples');
  await onScene('cart-split');
  await clickButton(bar, 'Freeze and heal');
  await waitForText(bo, 'The teacher has frozen input.');
  await waitForText(bar, 'Show 2 siblings');
  await teacher.waitForFunction(() => {
    const lab = window.ringside;
    const isAllUp = [...(lab?.view('membership').values() ?? [])].every((peers) =>
      [...peers.values()].every(({ status }) => status === 'up'),
    );
    return isAllUp && lab?.view('hints').held.size === 0;
  });
  await clickButton(bar, 'Show 2 siblings');
  for (const item of ['cheese', 'bread']) await waitForText(teacher.locator('[data-stage=versions]'), item);
  await clickButton(bar, 'Unfreeze input');
  await clickButton(bo, 'Refresh');
  await waitForText(bo, 'The cart has 2 siblings');
  await addItem(bo, 'dates');
  await waitForText(bo, 'Last response: 5 items');
}

test('a teacher and three students hold a poll and edit one cart across a partition', async ({
  page,
  browser,
  server,
}) => {
  expect(server.output).toContain('Only this computer can connect');
  const code = await startTeaching(page, server.link);
  expect(page.url()).toBe(server.url);
  const students = [
    await joinClass(browser, await scanQrCode(page), 'Ann'),
    await joinClass(browser, `${server.url}join.html`, 'Bo', code),
    await joinClass(browser, `${server.url}join.html`, 'Cy', code),
  ] as const;
  await clickButton(page, 'Continue');
  const [ann, bo, cy] = students;
  // The steps below wait for each new text, so they also show that a translated page follows the class.
  await translatePages(bo, 'chrome');
  await translatePages(cy, 'firefox');
  for (const phone of [bo, cy]) await phone.reload();
  const inspect = async (scene: string) => {
    if (scene === 'poll-open') await expect(page.getByRole('list', { name: 'Votes' })).toHaveCount(0);
    if (scene === 'poll-revealed') await expect(ann.locator('body')).not.toContainText(/✓|stale read/);
    if (scene !== 'poll-answered' && scene !== 'cart-split') return;
    for (const part of [classBar(page), ann.locator('body')]) expect(await seriousViolations(part, 'all')).toEqual([]);
  };
  await runPoll(page, students, inspect);
  await editSharedCart(page, students, inspect);

  await expect(bo.getByText('Last response: 5 items')).toContainText('~');
  await expect(cy.getByText('Your requests go to')).toContainText('~');
  await expect(bo.locator('bdi font')).toHaveCount(0); // names and items
  expect(ann.workers()).toEqual([]);
  const downloaded = await ann.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .reduce((sum, file) => sum + (file as PerformanceResourceTiming).decodedBodySize, 0),
  );
  expect(downloaded).toBeLessThan(70_000);

  await clickButton(page, /^Share$/);
  const link = page.getByRole('dialog').getByRole('textbox', { name: /link/i });
  await expect(link).toHaveValue(/#run=/);
  const run = decodeRunLink(await link.inputValue());
  if (run === undefined) throw new Error('The link has no run.');
  const replayed = await replay(run);
  expect(await replayed.traceHash()).toMatch(new RegExp(`^${run.trace}`));
  expect((await replayed.get('cart:class')).siblings?.flat().sort()).toEqual([
    'apples',
    'bread',
    'cheese',
    'dates',
    'notebook',
  ]);
  await replayed.close();
});

test('a reload during the teacher’s own lesson keeps the class at its step, with its votes', async ({
  page,
  browser,
  server,
}) => {
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });
  const ann = await joinClass(browser, `${server.url}join.html`, 'Ann', await startTeaching(page, server.link));
  await clickButton(page, 'Continue');
  await dropFile(page, 'lesson.json', readFileSync(fixturePath('teaching/own-lesson.json'), 'utf8'));
  await clickButton(classBar(page), 'Bring everyone to this step');
  await expect(async () => {
    if (await lesson.getByText('3 / ').isVisible()) return;
    if (await lesson.getByRole('radiogroup').isVisible()) await page.keyboard.press('a');
    await page.keyboard.press('PageDown');
    await expect(lesson).toContainText('3 / ', { timeout: 1000 });
  }).toPass();
  await expect(ann.getByText(/step 3/i)).toBeVisible();
  await clickButton(ann, /^B\. /);
  await waitForText(classBar(page), '1 of 1 voted');

  await page.reload();
  await expect(lesson).toContainText('3 / ');
  await clickButton(classBar(page), 'Reveal the votes');
  await waitForText(ann, /^B\. .*100%$/);
});

test('student text is not interpreted as HTML, and the teacher can hide it, remove its author and end the class', async ({
  page,
  browser,
  server,
}) => {
  const code = await teachWithOpenCart(page, server);
  await expect(page.getByRole('form', { name: 'Client' }).getByLabel('Key')).toHaveValue('cart:class');
  const rude = await joinClass(browser, `${server.url}join.html`, '<u>Rude</u>', code);
  const bo = await joinClass(browser, `${server.url}join.html`, 'Bo', code);
  await addItem(rude, '<u>Rude item</u>');
  expect(await inPage(page, (lab) => lab.commandLog().length)).toBe(2); // the student's get and put, without any setup
  await addItem(bo, 'pen');
  await clickButton(classBar(page), 'Split the room');
  await expect(page.locator('body')).toContainText('<u>Rude item</u>');
  for (const each of [page, rude, bo]) await expect(each.locator('u')).toHaveCount(0);

  await clickButton(classBar(page), 'Hide student text');
  await expect(bo.getByRole('listitem')).toHaveText([/pen/, /\(hidden\)/]);
  await expect(classBar(page).getByRole('button', { name: 'Show student text' })).toBeVisible();
  await expect(page.locator('[data-ring] [data-replica]').first()).toContainText(/^D\d/);
  expect(await page.locator('body').textContent()).not.toContain('Rude');
  await page.reload();
  await clickButton(classBar(page), '2 students');
  await expect(page.getByRole('dialog').getByRole('listitem')).toHaveText([/Student 1/, /Student 2/]);
  expect(await page.locator('body').textContent()).not.toContain('Rude');

  await clickButton(page.getByRole('dialog').getByRole('listitem').first(), 'Remove');
  await expect(rude.getByRole('alert')).toHaveText('The teacher removed you from this class.');
  await clickButton(page.getByRole('dialog'), /^Close$/);
  await clickButton(classBar(page), 'End class');
  await clickButton(page.getByRole('dialog'), 'End class');
  await expect(bo.getByRole('alert')).toHaveText('This class has ended.');
  await expect(classBar(page)).toHaveCount(0);
  await expect(page.getByRole('form', { name: 'Client' })).toBeVisible();
});

test('the teacher’s bar and the phone name an item that a merge brings back', { tag: '@nightly' }, async ({
  page,
  browser,
  server,
}) => {
  const ann = await joinClass(browser, `${server.url}join.html`, 'Ann', await teachWithOpenCart(page, server));
  await inPage(page, async (lab) => {
    const { context } = await lab.put('cart:class', ['pen', 'mug']);
    if (context === undefined) throw new Error('the put has failed');
    for (const cart of [['mug'], ['pen', 'mug', 'ink']]) await lab.put('cart:class', cart, { context });
  });
  await addItem(ann, 'lamp');
  for (const screen of [classBar(page), ann.locator('body')])
    await expect(screen).toContainText('An edit merged 2 carts, and pen came back');
});

test('a second class starts with an empty cart on both sides of the first one’s partition', {
  tag: '@nightly',
}, async ({ page, browser, server }) => {
  const ann = await joinClass(browser, `${server.url}join.html`, 'Ann', await teachWithOpenCart(page, server));
  await addItem(ann, 'pen');
  await inPage(page, (lab) => lab.whenIdle());
  await clickButton(classBar(page), 'Split the room');
  await clickButton(classBar(page), 'End class');
  await clickButton(page.getByRole('dialog'), 'End class');
  await expect(classBar(page)).toHaveCount(0);

  const next = await teachWithOpenCart(page, server);
  for (const name of ['Cy', 'Di']) {
    const phone = await joinClass(browser, `${server.url}join.html`, name, next);
    await clickButton(phone, 'Refresh');
    await expect(phone.getByText('Last response: 0 items')).toBeVisible();
  }
});

test.describe('on Web Workers, whose data survives a reload', () => {
  test.use({ simulated: false });

  test('a class continues after the teacher reloads, and the teacher’s lab keeps running if the server dies', {
    tag: '@nightly',
  }, async ({ page, browser, server }) => {
    const code = await teachWithOpenCart(page, server);
    const ann = await joinClass(browser, `${server.url}join.html`, 'Ann', code);
    await addItem(ann, 'apples');

    await page.goto('about:blank');
    await clickButton(ann, '+ ink');
    await expect(ann.getByText('Waiting for the cluster…')).toBeVisible();
    await page.goBack();
    await expect(classBar(page)).toContainText(code);
    await expect(ann.getByRole('listitem')).toHaveText([/ink/, /apples/]);
    await expect.poll(() => inPage(page, (lab) => lab.status().speed)).toBe(1);

    await inPage(page, (lab) => lab.pause());
    await clickButton(ann, '+ tea');
    await expect(classBar(page)).toContainText('1 waiting until you press Play');
    await page.reload();
    await expect(ann.getByText('may or may not have taken effect')).toBeVisible();
    await clickButton(ann, 'Refresh');
    await expect(ann.getByRole('listitem')).toHaveText([/ink/, /apples/]);

    await server.kill();
    await expect(classBar(page)).toContainText('The classroom server is unreachable');
    await expect(ann.getByText('Connection lost')).toBeVisible();
    expect(await inPage(page, (lab) => lab.put('k', 1))).toMatchObject({ outcome: 'ok' });
    await expect(liveNodes(page)).toHaveCount(5);
  });
});

test('a live class works over plain http', { tag: '@nightly' }, async ({ playwright }) => {
  const server = await startClassProcess(CLASS_FROM_SOURCE, ['--url', 'http://hall.test/']);
  const { args, ...options } = pageLaunchOptions();
  const rule = `--host-resolver-rules=MAP hall.test 127.0.0.1:${server.port}`;
  const phones = await playwright.chromium.launch({ ...options, args: [...args, rule] });
  try {
    expect(server.output).toContain('Students join at: http://hall.test/join.html');
    const page = await phones.newPage();
    await startTeaching(page, `http://hall.test/#teach=${server.key}`);
    await expect(page.getByText(/plain http.*Simulation/)).toBeVisible();
    const ann = await joinClass(phones, await scanQrCode(page), 'Ann');
    expect(await ann.evaluate(() => [location.host, isSecureContext])).toEqual(['hall.test', false]);
    await clickButton(page, 'Continue');
    await clickButton(classBar(page), 'Open the shared cart');
    await addItem(ann, 'apples');
  } finally {
    await phones.close();
    await server.kill();
  }
});
