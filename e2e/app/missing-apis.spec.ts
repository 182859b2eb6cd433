// Browser APIs that are missing over plain http or in older browsers.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { pageLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import { serveWithWorkerPrelude } from '../support/broken-browser';
import { client, inPage, liveNodes } from '../support/lab-page';
import { expect, ownOrigins, test } from '../support/test';

const options = pageLaunchOptions();
test.use({ launchOptions: { ...options, args: [...options.args, '--host-resolver-rules=MAP phone.test 127.0.0.1'] } });

async function clickInDialog(page: Page, dialog: string, button: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(`${dialog}\n`);
  await page.getByRole('dialog').getByRole('button', { name: button }).click();
}

test('over plain http, settings and links can be copied and an exercise opens', async ({ page, baseURL }) => {
  const origin = `http://phone.test:${new URL(baseURL ?? '').port}`;
  ownOrigins.add(origin);
  await page.goto(origin);
  expect(await page.evaluate(() => 'clipboard' in navigator)).toBe(false);
  await expect(liveNodes(page)).toHaveCount(5);
  for (const [dialog, button, copied] of [
    ['All settings', 'Copy as JSON', /"seed": 1/],
    ['Share this run', 'Copy link', /#run=/],
  ] as const) {
    await clickInDialog(page, dialog, button);
    await page.keyboard.press('Escape');
    await client(page).getByLabel('Value').press('ControlOrMeta+v');
    await expect(client(page).getByLabel('Value')).toHaveValue(copied);
  }
  await page.goto(`${origin}/#exercise=two-truths`);
  await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeVisible();
});

test('without storage.estimate, a cluster that starts from existing disks can be saved as a run', {
  tag: '@nightly',
}, async ({ page }) => {
  const host = await serveWithWorkerPrelude('delete StorageManager.prototype.estimate;');
  try {
    // Simulate a cluster from the first release, which kept no journal. Opening it checks for free space (normally with
    // `storage.estimate`) and then snapshots the disks.
    const record = {
      format: 1,
      settings: {},
      seed: 1,
      executor: 'workers',
      session: 1,
      at: 0,
      down: [],
      links: [],
      starts: [],
    };
    const script = await page.addInitScript(
      (text) => localStorage.setItem('ringside/demo', text),
      JSON.stringify(record),
    );
    await page.goto(host.address);
    await expect(liveNodes(page)).toHaveCount(5);
    await script.dispose();
    await inPage(page, (lab) => lab.kill('n4'));
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      clickInDialog(page, 'Share this run', 'Download'),
    ]);
    expect(await readFile(await download.path(), 'utf8')).toContain('"Kill"');
    await page.goto('about:blank');
  } finally {
    host.close();
  }
});

test('without a journal, disks that the browser fails to list once are not erased', async ({ page }) => {
  const host = await serveWithWorkerPrelude(`{
    const list = indexedDB.databases.bind(indexedDB);
    let calls = 0;
    indexedDB.databases = () =>
      /conductor/.test(location.pathname) && new Error().stack.includes('disks') && calls++ === 0
        ? Promise.reject(new DOMException('', 'UnknownError'))
        : list();
  }`);
  try {
    await page.goto(host.address);
    await expect(liveNodes(page)).toHaveCount(5);
    await inPage(page, (lab) => lab.put('cart', 'milk', { w: 3 }));

    // For a document without an icon of its own, the browser asks for this one.
    await page.route('**/favicon.ico', (route) => route.fulfill({ status: 204 }));
    await page.goto(`${host.address}favicon.svg`);
    await page.evaluate(async () => {
      localStorage.clear();
      const request = indexedDB.deleteDatabase('ringside/demo/.logbook');
      await new Promise((resolve) => request.addEventListener('success', resolve));
    });
    await page.goto(host.address);
    await expect(liveNodes(page)).toHaveCount(5);
    expect(await inPage(page, async (lab) => (await lab.get('cart')).siblings)).toEqual(['milk']);
    await page.goto('about:blank');
  } finally {
    host.close();
  }
});
