// Exercise attempts and solutions survive navigation, a reload and a killed browser.
import { readFile } from 'node:fs/promises';
import { chromium, type Page } from '@playwright/test';
import { checkGoalWithSeed } from '#course/grading/attempt.ts';
import { parseResultFile } from '#course/grading/result-file.ts';
import { pageLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import { prepareKill } from '../support/killed-browser';
import { inPage } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const card = (page: Page) => page.getByRole('complementary', { name: 'Exercise' });
const click = (page: Page, name: string) => card(page).getByRole('button', { name }).click();

async function solve(page: Page): Promise<void> {
  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toContainText('0 commands · target 3');
  await writeAndReadSiblings(page);
}

async function writeAndReadSiblings(page: Page): Promise<void> {
  await inPage(page, async (lab) => {
    await lab.speed(2);
    await lab.client('phone').put('cart', ['pen']);
    await lab.client('laptop').put('cart', ['ink']);
    await lab.client('laptop').get('cart');
  });
  await expect(card(page)).toContainText('Solved.');
}

async function expectResultCanBeSaved(page: Page): Promise<void> {
  await card(page).getByLabel('Your name').fill('Ada');
  const [download] = await Promise.all([page.waitForEvent('download'), click(page, 'Save result')]);
  const result = parseResultFile(await readFile(await download.path(), 'utf8'));
  expect(result).toMatchObject({ student: 'Ada', held: 40, tried: 40 });
  expect(checkGoalWithSeed(result.work, 1).holds).toBe(true);
}

test('an exercise solution is kept after moving to the next exercise, restarting it and reloading', async ({
  page,
}) => {
  await solve(page);
  await card(page).getByRole('link', { name: 'Next' }).click();
  await expect(page).toHaveURL(/#lesson=/);
  await page.goto('/#exercise=bring-it-home');
  await expect(card(page)).toContainText('0 commands');
  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toContainText('3 commands · target 3');
  await click(page, 'Start over');
  await expect(card(page)).toContainText('0 commands · target 3');
  await page.reload();
  await expect(card(page)).toContainText('0 commands · target 3');
  await expectResultCanBeSaved(page);
  await click(page, 'Open solution');
  await expect(card(page)).toBeHidden();
  expect(await inPage(page, (lab) => lab.commandLog().length)).toBe(3);
});

test('a solved exercise is in the stored progress before the card says so', async ({ page }) => {
  await page.goto('/#exercise=two-truths');
  await expect(card(page)).toContainText('0 commands');
  const watch = await page.evaluateHandle(async () => {
    const opening = indexedDB.open('ringside-work');
    await new Promise((resolve) => opening.addEventListener('success', resolve));
    const progress = new Promise((resolve) => {
      new MutationObserver((_, observer) => {
        if (!document.body.textContent.includes('Solved.')) return;
        observer.disconnect();
        // This read does not see a write that begins after it.
        const read = opening.result.transaction('documents').objectStore('documents').get('progress');
        read.addEventListener('success', () => resolve(read.result?.value));
      }).observe(document.body, { subtree: true, childList: true, characterData: true });
    });
    return { progress };
  });
  await writeAndReadSiblings(page);
  expect(await watch.evaluate(({ progress }) => progress)).toMatchObject({ exercises: { 'two-truths': 3 } });
});

test(
  'exercise attempts, solutions and progress survive a SIGKILL of the browser',
  { tag: '@nightly' },
  async ({ baseURL }, info) => {
    const launch = () =>
      chromium.launchPersistentContext(info.outputPath('profile'), { ...pageLaunchOptions(), baseURL: baseURL ?? '' });
    let context = await launch();
    try {
      let page = await context.newPage();
      await page.goto('/#exercise=find-the-liar');
      await click(page, 'Tip 1');
      await inPage(page, async (lab) => {
        await lab.pause();
        await lab.kill('n4');
      });
      await expect(card(page)).toContainText('1 command ·');
      await solve(page);
      await (await prepareKill(context))();

      context = await launch();
      page = await context.newPage();
      await page.goto('/#lessons');
      await page.locator('[data-chapter="8"] summary').click();
      const row = page.getByRole('listitem').locator('a[href="#exercise=two-truths"]');
      await expect(row.getByRole('img', { name: 'done' })).toBeVisible();
      await row.click();
      await expect(card(page)).toContainText('3 commands · target 3');
      await expectResultCanBeSaved(page);
      await page.goto('/#exercise=find-the-liar');
      await expect(card(page)).toContainText(/Tip 2.*1 command ·/);
    } finally {
      await context.close();
    }
  },
);
