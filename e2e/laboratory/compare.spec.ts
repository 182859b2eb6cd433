// Compare designs: the same run under other settings.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { compare } from '#simulator/analysis/comparison/compare.ts';
import { seriousViolations } from '../support/accessibility';
import { inPage, openPage, openQuiet, toast, waitForWorkspace } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1366, height: 650 } });

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last().click();
const designs = (page: Page) => page.locator('[data-design]');
const finished = (page: Page) => expect(page.locator('[data-comparison=finished]')).toBeVisible();
const figure = (page: Page, row: number, name: string) => designs(page).nth(row).locator(`[data-figure=${name}]`);

async function openCompare(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Compare designs' }).click();
}

async function downloadText(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), press(page, button)]);
  return readFileSync(await file.path(), 'utf8');
}

test('two clicks after a partition show the put that differs, and each cell opens its design', async ({ page }) => {
  await openQuiet(page);
  const hash = await inPage(page, async (lab) => {
    for (let i = 0; i < 20; i++) await lab.client('phone').put('cart:alice', { items: ['book'], i });
    await lab.runFor(2000);
    await lab.client('laptop').get('cart:alice');
    await lab.runFor(2000);
    await lab.partition([['n1', 'n2']]);
    await lab.client('laptop').put('cart:alice', { items: ['mug'] }, { via: 'n4' });
    await lab.client('phone').put('cart:alice', { items: ['ink'] }, { via: 'n1' });
    return lab.traceHash();
  });
  await openCompare(page);

  const put = page.locator('[data-differs]').first();
  await expect(put).toContainText(/phone puts.*ink.*acknowledged.*rejected/);
  await expect(put).toBeInViewport({ ratio: 1 });
  expect(await seriousViolations(page.locator('body'), 'all')).toEqual([]);

  // More visits than the limit of open runs.
  for (let visit = 0; visit < 5; visit++) {
    await put.getByRole('button', { name: /rejected/ }).click();
    await expect(page.locator('[data-caption]')).toContainText('phone’s put fails: it reached 1 of the 2');
    await (visit % 2 === 0 ? page.goBack() : press(page, 'Back to the comparison'));
  }

  await press(page, 'Repeat with 20 seeds');
  await expect(page.getByRole('main')).toContainText('medians and ranges of 20 seeds');
  await page.getByRole('link', { name: 'Back to my cluster' }).click();
  await expect(page.getByRole('banner')).toContainText('sloppy quorum');
  expect(await inPage(page, (lab) => lab.traceHash())).toBe(hash);
});

test('a crash that followed a put follows it in the slower design too', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    const { coordinator } = await lab.put('cart', 'pen');
    await lab.kill(coordinator);
  });
  await openCompare(page);
  await finished(page);

  await expect(page.getByRole('row', { name: /put cart/ })).toContainText(/acknowledged.*acknowledged/);
  await expect(page.locator('[data-differs]')).toHaveCount(0);
});

test('a new design starts from the user’s settings, and is named after what was changed', async ({ page }) => {
  await openQuiet(page, { r: 3 });
  await inPage(page, (lab) => lab.put('cart', 'pen'));
  await openCompare(page);

  await press(page, 'Add a design');
  await expect(page.getByLabel('R: read quorum')).toHaveValue('3');
  await expect(page.getByLabel('W: write quorum')).toHaveValue('2');
  await page.getByLabel('Conflicts').selectOption('last-write-wins');
  await press(page, 'Run design');
  await expect(page.getByRole('heading', { level: 3 }).last()).toHaveText('sloppy quorum, last-write-wins');
});

test('rows have the figures of Node, survive an edit and a reload, and are shared', { tag: '@nightly' }, async ({
  page,
}) => {
  const script = {
    steps: [
      { startLoad: { perSecond: 20, durationMs: 4000, keys: 5 } },
      { runFor: 1000 },
      { partition: [['n1', 'n2']] },
      { runFor: 4000 },
    ],
  };
  const inNode = await compare(script, { vary: { consistency: ['ap', 'cp'] } });
  await openPage(page);
  await openCompare(page);
  await expect(page.getByRole('heading', { name: 'What does a partition cost?' })).toBeVisible();

  const buffer = Buffer.from(`\ufeff${JSON.stringify(script)}`, 'utf16le');
  await page.getByLabel('Scenario file').setInputFiles({ name: 'split.json', mimeType: 'text/plain', buffer });
  await expect(page.getByRole('main')).toContainText(String(inNode.tradeOff));
  for (const [row, { failed, requests, staleReads, reads }] of inNode.designs.entries()) {
    await expect(figure(page, row, 'failed')).toContainText(` ${failed} of ${requests}`);
    await expect(figure(page, row, 'staleReads')).toContainText(` ${staleReads} of ${reads}`);
  }
  expect(await seriousViolations(page.locator('body'), 'all')).toEqual([]);

  const name = '=<b>all</b>';
  await press(page, 'Add a design');
  await page.getByLabel('W: write quorum').fill('4');
  await expect(page.getByRole('button', { name: 'Run design' })).toBeDisabled();
  await page.getByLabel('W: write quorum').fill('3');
  await page.getByLabel('Name', { exact: true }).fill(name);
  await press(page, 'Run design');
  await expect(figure(page, 2, 'failed')).toBeVisible();
  const rows = await designs(page).allTextContents();
  expect(rows[2]).toContain(`${name}sloppy quorum · W = 3`);

  await figure(page, 0, 'staleReads').click();
  await expect(page.getByRole('region', { name: 'Selected request' })).toContainText('stale read');
  await waitForWorkspace(page);
  await page.reload();
  await expect(page.getByRole('region', { name: 'Selected request' })).toContainText('stale read');
  await page.goBack();
  await page.reload();
  await expect(designs(page)).toHaveText(rows);

  await press(page, 'Share');
  expect(await downloadText(page, 'CSV')).toContain(`"'${name}"`);
  const picture = await downloadText(page, 'Save comparison as SVG');
  expect(picture).toContain('partition n1 n2');
  expect(picture.match(/>stale reads/g)).toHaveLength(1); // not the labels that are only for screen readers
  const link = await page.getByLabel('Link', { exact: true }).inputValue();
  const embed = /src="([^"]+)"/.exec(await page.getByLabel('Embed code').inputValue())?.[1] ?? '';
  for (const address of [embed, link]) {
    await page.goto(address);
    await expect(designs(page)).toHaveText(rows);
  }

  await page.goto(link.slice(0, -20));
  await expect(toast(page)).toContainText('truncated');
});

test('a long comparison can be cancelled, and a mark opens by keyboard', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/#compare/concurrent-updates');
  await finished(page);
  await designs(page).last().getByRole('application').press('ArrowRight');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Selected request' })).toContainText('lost write');
  await page.goBack();

  const buffer = Buffer.from('{"steps": [{"load": {"durationMs": 1800000}}]}');
  await page.getByLabel('Scenario file').setInputFiles({ name: 'long.json', mimeType: 'text/plain', buffer });
  await expect(designs(page)).toContainText(['sloppy quorum', 'linearizable']);
  await press(page, 'Cancel');
  await expect(designs(page)).toContainText(['Not run', 'Not run']);
  await expect.poll(() => page.workers().filter((worker) => worker.url().includes('design.worker'))).toEqual([]);
  await press(page, 'Run again');
  await expect(page.getByRole('progressbar')).toBeVisible();
});
