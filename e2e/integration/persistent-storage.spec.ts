// The page asks for persistent storage when it first stores the user's own work. Firefox shows that as a question.
import type { Page } from '@playwright/test';
import { createLab, inPage, openQuiet, putByHand } from '../support/lab-page';
import { storedWork } from '../support/stored-work';
import { expect, test } from '../support/test';

test.use({ simulated: true, ownPage: true });

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    navigator.storage.persist = async () => {
      performance.mark('persist');
      return false;
    };
  });
});

const requests = (page: Page): Promise<number> => page.evaluate(() => performance.getEntriesByName('persist').length);
const field = (page: Page, name: RegExp) => page.getByRole('textbox', { name });

test('typing in a draft or in the debugger asks once, and opening them does not', async ({ page }) => {
  await page.goto('/#assign');
  await field(page, /^Title/).click();
  expect(await requests(page)).toBe(0);
  await field(page, /^Title/).pressSequentially('Week 1');
  await expect.poll(() => storedWork(page, 'assignment-draft')).toContain('Week 1');
  expect(await requests(page)).toBe(1);

  await page.reload();
  await field(page, /^Title/).click();
  await page.evaluate(() => location.assign('#debug-conflict'));
  await field(page, /^Base$/).click();
  expect(await requests(page)).toBe(0);
  await field(page, /^Base$/).fill('"pear"');
  await expect.poll(() => requests(page)).toBe(1);
});

test('an attempt at an exercise asks, but not when it opens again or in an embed', async ({ page }) => {
  const card = page.getByRole('complementary', { name: 'Exercise' });
  const attempt = async (address: string): Promise<void> => {
    await page.goto(address);
    await expect(card).toBeVisible();
    await putByHand(page, 'cart', 'pen');
    await expect(card).toContainText('1 command');
  };

  await attempt('/#exercise=two-truths');
  await expect.poll(() => requests(page)).toBe(1);

  await page.reload();
  await expect(card).toContainText('1 command');
  expect(await requests(page)).toBe(0);

  await attempt('/?embed=1#exercise=two-truths');
  expect(await requests(page)).toBe(0);
});

test('a put asks only if it is stored, and generated traffic does not', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart', 'pen'));
  expect(await requests(page)).toBe(0);

  await createLab(page, { nodes: 3 }, { executor: 'workers' });
  await inPage(page, (lab) => lab.load({ clients: 2, durationMs: 300 }).then(() => undefined));
  expect(await requests(page)).toBe(0);
  await inPage(page, (lab) => lab.put('cart', 'pen'));
  expect(await requests(page)).toBe(1);
});

test('saving a run asks', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart', 'pen'));
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  expect(await requests(page)).toBe(0);

  await page.getByRole('button', { name: 'Save in this browser' }).click();
  await expect.poll(() => requests(page)).toBe(1);
});
