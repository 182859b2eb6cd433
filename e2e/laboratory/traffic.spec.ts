// Traffic that is started on the page, and what the Traffic view shows of faults.
import type { Page } from '@playwright/test';
import { clickOnNetwork, inPage, networkNode, openPage, openQuiet, showTab, stageView } from '../support/lab-page';
import { expect, test } from '../support/test';

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();
const headline = (page: Page) => page.locator('[data-headline]');
const table = (page: Page) => page.getByRole('table', { name: 'Traffic by period' });

test.describe('on a first visit', () => {
  test.use({ firstVisit: true, viewport: { width: 1366, height: 650 } });

  test('ten clicks start traffic, crash, restart, partition and heal, and a reload keeps the figures', {
    tag: '@nightly',
  }, async ({ page }) => {
    await openPage(page);
    await press(page, 'Start traffic');
    await expect(page).toHaveURL(/#stage=traffic$/);
    await expect(headline(page)).toContainText('With no fault');

    for (const [item, fact] of [
      ['Crash n3', 'With n3 down'],
      ['Restart n3', 'After n3 restarted'],
    ] as const) {
      await clickOnNetwork(page, networkNode(page, 'n3'));
      await page.getByRole('menuitem', { name: item }).click();
      await expect(headline(page)).toContainText(fact);
    }

    await press(page, 'Partition');
    await page.getByRole('dialog').getByText('n1', { exact: true }).click(); // n3 is selected, so the dialog proposes it
    await press(page, 'Create partition');
    await expect(headline(page)).toContainText('During the partition');
    await press(page, /^heal \d/);
    await expect(headline(page)).toContainText('After the network healed');

    const partition = table(page).getByRole('row', { name: /^partition n1 n3/ });
    const figures = await partition.textContent();
    await page.reload();
    await expect(partition).toHaveText(figures ?? '');
    await press(page, 'Start traffic');
    await expect(headline(page)).toContainText('With no fault');
  });
});

test('the keyboard selects an anomaly, which is explained and can be watched twice', { tag: '@main' }, async ({
  page,
}) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.startLoad({ perSecond: 12, keys: 10, failover: true, untilStopped: true });
    await lab.runFor(3000);
    await lab.partition([['n1', 'n2']]);
    await lab.runFor(4000);
  });
  await showTab(page, 'Traffic');
  await expect(headline(page)).toHaveText(/^During the partition, \d+ of \d+ reads were stale$/);
  await page.locator('[data-band=healthy]').click();
  await expect(headline(page)).toContainText('With no fault');

  const card = page.getByRole('region', { name: 'Selected request' });
  await page.getByRole('application').press('End');
  await expect(card).toContainText(/stale read.*and missed.*Why\?/);
  const title = String(await card.getByRole('heading').textContent());

  for (let round = 0; round < 2; round++) {
    await press(page, 'Watch this request');
    await expect(stageView(page, 'Overview')).toContainText(title);
    await expect(page.getByRole('region', { name: 'Story' })).toContainText(`${title.split(' via')[0]}`);
    await press(page, 'Back to traffic');
    await expect(card).toContainText(title);
    await expect(page.getByRole('region', { name: 'Story' })).toContainText('Partition: ');
    await expect(page.getByRole('button', { name: 'Stop traffic' })).toBeEnabled();
  }
});

test('a load that Web Workers cannot keep up with can continue in Simulation mode with the same trace', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed(100); // too fast for any machine, so the lab falls behind
    await lab.startLoad({ clients: 2, durationMs: 600_000 });
  });
  await page.getByRole('button', { name: 'Run as a Simulation' }).click();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).toContainText('A branch at');
  await expect(page.getByLabel('Name of this run')).toHaveValue('Simulation');
  await expect
    .poll(() => inPage(page, (lab) => lab.status()))
    .toMatchObject({ executor: 'in-process', transport: 'playing' });
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('complementary', { name: 'Slow load' })).toBeHidden();
  await expect(page.getByRole('region', { name: 'Run', exact: true })).not.toContainText(/differ/i);
});
