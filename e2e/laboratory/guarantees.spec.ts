// The guarantees indicator: what it says at the viewed time, and the details that it opens.
import type { Page } from '@playwright/test';
import { recordAnnouncements } from '../support/announcements';
import {
  clickOnNetwork,
  guaranteeIndicator,
  inPage,
  networkLink,
  openPage,
  openQuiet,
  operations,
  runCommand,
  showTab,
  stageView,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const details = (page: Page) => page.getByRole('dialog', { name: 'Guarantees in detail' });
const guarantee = (page: Page, name: string) => details(page).locator('[data-promise]').filter({ hasText: name });

test('a row says that replicas differ, and the indicator that a write is lost once all are wiped', async ({ page }) => {
  const heard = await recordAnnouncements(page);
  await openQuiet(page, { hintedHandoff: false });
  const indicator = guaranteeIndicator(page);
  await expect(indicator).toHaveAttribute('data-indicator', 'not-checked');
  await expect(indicator).toBeHidden();
  await inPage(page, (lab) => lab.client('phone').put('cart:alice', 'pen'));
  await expect(indicator).toHaveAttribute('data-indicator', 'holds');
  await expect(indicator).toBeHidden();
  await clickOnNetwork(page, networkLink(page, 'n1-n3'));
  await inPage(page, (lab) => lab.client('phone').put('cart:alice', 'ink', { via: 'n1' }));
  await inPage(page, (lab) => lab.runFor(2000));
  await expect(page.locator('[data-mechanism=merkle]')).toContainText('1 key differs');
  await expect(indicator).toBeHidden();
  await runCommand(page, 'Show the guarantees');
  const agree = guarantee(page, 'replicas agree');
  await expect(agree).toContainText('n1 → n3 and n3 → n1 are cut');
  await expect(agree.getByRole('button')).toContainText('the home replicas of cart:alice differ');
  await page.keyboard.press('Escape');

  await inPage(page, async (lab) => {
    for (const node of ['n1', 'n3', 'n4']) {
      await lab.kill(node);
      await lab.wipe(node);
    }
  });
  await expect(indicator).toHaveText('1 acknowledged write lost');
  await expect(operations(page).last()).toContainText('no node in the ring has a copy');
  await expect(indicator).toHaveAttribute('data-indicator', 'lost');
  await expect.poll(heard).toContain('1 acknowledged write lost');
  await indicator.click();
  await details(page)
    .getByRole('button', { name: /no member’s disk has it any more/ })
    .first()
    .click();
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await showTab(page, 'Versions');
  await expect(stageView(page, 'Versions')).toContainText('ink');
  await expect(indicator).not.toHaveAttribute('data-indicator', 'lost'); // not yet lost at the viewed time
  await page.keyboard.press('Escape');
  await expect(indicator).toHaveAttribute('data-indicator', 'lost');
});

test('the guarantees depend on the settings, and the indicator stays in view on a phone', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page, { consistency: 'cp' });
  await page.setViewportSize({ width: 390, height: 700 });
  await inPage(page, async (lab) => {
    await lab.kill('n1');
    await lab.put('cart:alice', 'pen', { via: 'n2' });
  });
  await expect(page.getByRole('banner').locator('[data-indicator]')).toBeInViewport({ ratio: 1 });
  await guaranteeIndicator(page).click();
  await expect(details(page).locator('summary')).toHaveCount(5);
  await expect(details(page).locator('summary').nth(3)).toHaveText(/^linearizable /);
});

test('“replicas agree” stays pending after a reload while a partition keeps replicas apart', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart:alice', 'pen', { via: 'n1' });
    await lab.put('cart:alice', 'ink', { via: 'n5' });
  });
  await expect(guaranteeIndicator(page)).toHaveAttribute('data-indicator', 'not-yet');
  await page.reload();
  await expect(guaranteeIndicator(page)).toHaveAttribute('data-indicator', 'not-yet');
  await runCommand(page, 'Show the guarantees');
  await expect(guarantee(page, 'replicas agree')).toContainText('replicas of cart:alice differ');
  await expect(page.getByText('only the time since the page was reloaded')).toBeVisible();

  await page.keyboard.press('Escape');
  await showTab(page, 'Messages');
  await page.getByRole('checkbox', { name: 'Details', exact: true }).check();
  await expect(page.locator('[data-stage]')).toContainText(/page reloaded.*6 links still cut/s);
});

test('“replicas agree” holds for the sample data once a new node has joined', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'Load sample data' }).click();
  await expect(guaranteeIndicator(page)).toHaveText('All guarantees hold');
  await inPage(page, async (lab) => {
    await lab.addNode();
    await lab.runFor(5000);
  });
  await expect(page.getByRole('region', { name: 'Guarantees' })).toHaveAttribute('aria-busy', 'false');
  await expect(guaranteeIndicator(page)).toHaveText('All guarantees hold');
  await runCommand(page, 'Show the guarantees');
  await expect(guarantee(page, 'replicas agree')).toContainText('Checked 6 keys.');
});
