// The browser's Back and Forward buttons move between views, dialogs and lessons.
import type { Page } from '@playwright/test';
import { inPage, openQuiet, runCommand } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ simulated: true });

const showView = (page: Page, view: string) =>
  page.getByLabel('View', { exact: true }).getByText(view, { exact: true }).click();
const expectView = (page: Page, view: string) => expect(page.locator(`[data-stage=${view}]`)).toBeVisible();
const goBack = (page: Page) => page.evaluate(() => history.back());

test('Back closes a dialog and returns through the views, and Forward repeats them', async ({ page }) => {
  const dialog = page.getByRole('dialog');
  await openQuiet(page);
  await showView(page, 'Gossip');
  await showView(page, 'Merkle');
  await runCommand(page, 'Compare placement strategies');
  await expect(page).toHaveURL(/#placement$/);
  await goBack(page);
  await expect(dialog).toHaveCount(0);
  await expect(page).toHaveURL(/#stage=merkle$/);
  await page.goForward();
  await expect(dialog).toContainText('placement');
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#stage=merkle$/);
  // Dialogs that were closed do not cost extra presses.
  for (const _ of [1, 2]) {
    await page.getByRole('button', { name: 'Share' }).click();
    await expect(dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(dialog).toHaveCount(0);
  }
  await goBack(page);
  await expectView(page, 'gossip');
  await page.reload();
  await expectView(page, 'gossip');
  await goBack(page);
  await expectView(page, 'ring');
  await page.goForward();
  await expectView(page, 'gossip');
});

test('Back closes a dialog over a lesson, and then leaves the lesson for the view before it', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await showView(page, 'Storage');
  await runCommand(page, 'Lesson: Hint expiry');
  await expect(page).toHaveURL(/#lesson=hint-expiry/);
  await page.getByRole('button', { name: /^Next/ }).click();
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toBeVisible();
  await goBack(page);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page).toHaveURL(/#lesson=hint-expiry/);
  await goBack(page);
  await expectView(page, 'storage');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await goBack(page);
  await expectView(page, 'ring');
  await page.goForward();
  await page.goForward();
  await expect(page).toHaveURL(/#lesson=hint-expiry/);
});

test('Back stays in a branch while it returns through the branch’s views', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await showView(page, 'Gossip');
  await runCommand(page, 'Branch from here');
  const strip = page.getByRole('region', { name: 'Run', exact: true });
  await expect(strip).toBeVisible();
  await showView(page, 'Merkle');
  await goBack(page);
  await expectView(page, 'gossip');
  await expect(strip).toBeVisible();
});

test('Back returns through the views of an exercise after its attempt was saved', { tag: '@nightly' }, async ({
  page,
}) => {
  const card = page.getByRole('complementary', { name: 'Exercise' });
  await page.goto('/#exercise=two-truths');
  await expect(card).toContainText('0 commands');
  await showView(page, 'Messages');
  await inPage(page, (lab) => lab.kill('n3'));
  await expect(card).toContainText('1 command');
  await showView(page, 'Overview');
  await goBack(page);
  await expectView(page, 'messages');
  await expect(card).toContainText('1 command');
});
