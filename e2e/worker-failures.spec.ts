// Background workers that fail to load: the failure is reported, and the cluster keeps working.
import { guaranteeIndicator, inPage, liveNodes, openPage, openQuiet, toast } from './support/lab-page';
import { expect, test } from './support/test';

test.use({ allowedErrors: /Failed to load resource|history worker failed/ });

test('the page reports a failed guarantee check worker, and the cluster keeps working', async ({ page }) => {
  await page.route('**/guarantees.worker-*', (route) => route.abort());
  await openQuiet(page);
  await expect(guaranteeIndicator(page)).toHaveText('Guarantees not checked');
  await guaranteeIndicator(page).click();
  await expect(page.getByText('The guarantee check worker failed')).toBeVisible();
  await page.keyboard.press('Escape');
  expect(await inPage(page, (lab) => lab.put('key', 'value'))).toMatchObject({ outcome: 'ok' });
});

test('if the worker that restores history fails to load after a reload, the page reports it', async ({ page }) => {
  await openPage(page);
  await page.route('**/history.worker-*', (route) => route.abort());
  const warning = page.waitForEvent('console', (message) => message.text().includes('history worker failed'));
  await page.reload();
  await warning;
  await expect(toast(page)).toContainText('The history before the last reload could not be restored');
  await toast(page).getByRole('button', { name: 'Close toast' }).click();
  await expect(toast(page)).toHaveCount(0);
  await expect(liveNodes(page)).toHaveCount(5);
});
