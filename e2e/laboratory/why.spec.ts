// Why? on the page and in an embed.
import type { FrameLocator, Page } from '@playwright/test';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { seriousViolations } from '../support/accessibility';
import { client, inPage, openQuiet, operations, showTab } from '../support/lab-page';
import { expect, test } from '../support/test';

const NO_REPAIR = { nodes: 3, hintedHandoff: false, readRepair: false, antiEntropy: false };

const answer = (page: Page | FrameLocator) => page.getByRole('region', { name: 'Why', exact: true });
const WHY = { name: 'Why?' };

test('Why? shows each replica of a stale read, goes to its events, and gives way to the next action', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openQuiet(page, NO_REPAIR);
  await inPage(page, async (lab) => {
    await lab.kill('n1');
    await lab.client('phone').put('seat', { row: 12, place: 'window' }, { via: 'n2' });
    await lab.start('n1');
    await lab.runFor(2000);
    await lab.wipe('n2');
    await lab.kill('n3');
    await lab.client('laptop').get('seat', { via: 'n2' });
    await lab.runFor(200);
  });

  await page.locator('[data-stage=ring] [data-ring-client=laptop]').getByRole('button', WHY).click();
  await expect(answer(page).getByRole('heading', { level: 2 })).toContainText('The get returned no value, and missed');
  await expect(answer(page).locator('[data-experiments=finished] dd')).toHaveText([
    /n2 lost.*disk wipe.*the crash of n1/,
    /Restart n3, and repair n2.*Watch/,
    /takes time/,
    /R=3/,
  ]);
  await expect(answer(page).getByRole('button', { name: 'Try in Compare' })).toBeHidden();
  const quorums = answer(page).getByRole('table', { name: 'Quorums' });
  await expect(quorums).toBeInViewport({ ratio: 1 });
  await expect(quorums.getByRole('row', { name: 'Acknowledged the write (W=2) no yes yes' })).toBeVisible();
  await expect(quorums.getByRole('row', { name: 'Answered the read (R=2) yes yes no' })).toBeVisible();

  await answer(page).getByText('Replica histories').click();
  await expect(answer(page).locator('[aria-label=Replicas] > li')).toHaveText([
    /^n1.*Missed.*\(down\).*no value/,
    /^n2.*Disk wiped.*no value/,
    /^n3.*Down since.*only copy.*no response/,
  ]);
  await expect(page.locator('[data-caption]')).toBeEmpty();
  expect(await seriousViolations(answer(page), 'all')).toEqual([]);

  const stored = answer(page)
    .getByRole('button', { name: /^Stored/ })
    .first();
  await stored.press('Enter');
  await expect(stored).toHaveAttribute('aria-current', 'true');
  await expect(page.locator('[data-caption]')).toContainText('n2 stores');
  await page.keyboard.press('Escape');
  await expect(answer(page)).toBeHidden();
  await page.keyboard.press('Escape');

  const ask = () => operations(page).last().getByRole('button', WHY).click();
  await ask();
  await expect(answer(page)).toBeVisible();
  await showTab(page, 'Gossip');
  await expect(answer(page)).toBeHidden();

  await ask();
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(answer(page)).toBeHidden();
});

test('a remedy has its rule, opens in What if, and is the second design in Compare', async ({ page }) => {
  await openQuiet(page, { ...NO_REPAIR, r: 1, w: 1 });
  await inPage(page, async (lab) => {
    await lab.partition([['n3']]);
    await lab.client('phone').put('seat', 'window', { via: 'n1' });
    await lab.client('laptop').get('seat', { via: 'n3' });
    await lab.runFor(200);
  });
  await operations(page).last().getByRole('button', WHY).click();

  await answer(page).getByRole('button', { name: 'Rule', exact: true }).click();
  await expect(page.getByRole('dialog')).toContainText(/^Rule 21: reads.*unless a disk is lost/);
  await page.keyboard.press('Escape');

  await answer(page).getByRole('button', { name: 'Try in What if' }).click();
  await expect(page.getByRole('button', { name: 'What if…' })).toHaveText('What if: R = 2, W = 2');
  await expect(page.locator('[data-caption]')).toContainText('laptop’s get is rejected');
  await page.getByRole('button', { name: 'Close What if' }).click();
  await operations(page).last().getByRole('button', WHY).click();

  await expect(answer(page).locator('[data-experiments=finished]')).toBeVisible();
  await answer(page).getByRole('button', { name: 'Try in Compare' }).click();
  await expect(page.locator('[data-comparison=finished] [data-design]')).toHaveText([/R = 1, W = 1/, /R = 2, W = 2/]);
});

test('a mark in Compare leads to the answer for its request', async ({ page }) => {
  await page.goto('/#compare/concurrent-updates');
  await expect(page.locator('[data-comparison=finished]')).toBeVisible();
  await page.locator('[data-design]').last().getByRole('application').press('ArrowRight');
  await page.keyboard.press('Enter');

  await page.getByRole('region', { name: 'Selected request' }).getByRole('button', WHY).click();
  await expect(answer(page).locator('[data-headline]')).toContainText('was discarded');
  await expect(answer(page)).toContainText(
    /last-write-wins keeps only.*Keep siblings.*not replayed.*generated traffic.*Try in Compare.*Discarded/,
  );
  await answer(page).getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('[data-stage=traffic]').getByRole('application').first()).toBeVisible();
});

test('an embed says why a put failed', async ({ page }) => {
  const lab = await create({ nodes: 5 }, { seed: 21 });
  await lab.kill('n5');
  await lab.cut('n3', 'n4');
  await lab.client('phone').put('shelf:4', 'oak', { via: 'n3', pw: 2 });
  const link = encodeRunLink(await captureRun(lab));
  await lab.close();

  await page.setViewportSize({ width: 800, height: 500 });
  await page.goto(`/?embed#${link}`);
  await page.getByRole('button', { name: 'Play', exact: true }).first().click();
  await page.locator('[data-ring-client=phone]').getByRole('button', WHY).click();

  await expect(answer(page)).toContainText(/PW=2.*Cause.*n4.*Cut off from n3.*n5.*Down since.*not awaited/);
  await answer(page).getByRole('button', { name: 'Close' }).click();
  await expect(page.locator('[data-ring]').first()).toBeVisible();
});
