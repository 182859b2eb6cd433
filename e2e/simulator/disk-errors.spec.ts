// Databases that fail to open: the page promptly names the node and a remedy, and recovers once they open.
import { unzipSync } from 'fflate';
import { serveWithWorkerPrelude } from '../support/broken-browser';
import { inPage, liveNodes, networkNode, nodeRow, openPage, showTab } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ ownPage: true });

test('a node reports that an old connection blocks its database, and can start once that connection closes', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  await inPage(page, (lab) => lab.speed('max'));
  expect(await inPage(page, async (lab) => (await lab.put('k', 'v')).outcome)).toBe('ok');
  await inPage(page, (lab) => lab.kill('n2'));
  // Open a connection that ignores `versionchange`.
  await page.evaluate(async () => {
    const names = (await indexedDB.databases()).map(({ name }) => name ?? '');
    const request = indexedDB.open(names.find((name) => name.endsWith('/n2')) ?? '');
    await new Promise((resolve) => {
      request.onsuccess = resolve;
    });
    Object.assign(window, { stubborn: request.result });
  });
  await inPage(page, (lab) => lab.start('n2'));
  await expect(nodeRow(page, 'n2')).toContainText('crashed: An older connection to this database is still open.');
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'crashed');
  await page.keyboard.press('2');
  const card = page.getByRole('complementary', { name: 'node' });
  await expect(card).toContainText('because');
  await expect(card).toContainText('is still open.');
  await expect(card.getByRole('button', { name: 'Wipe its disk' })).toBeEnabled();
  expect(
    await inPage(page, (lab) => lab.events({ kind: 'NodeCrashed' }).map((event) => 'code' in event && event.code)),
  ).toEqual(['disk-blocked']);
  await page.evaluate(() => (window as unknown as { stubborn: IDBDatabase }).stubborn.close());
  await inPage(page, (lab) => lab.start('n2'));
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await inPage(page, async (lab) => (await lab.get('k', { via: 'n2' })).siblings)).toEqual(['v']);
});

/**
 * Shortens the 60 s database open timeout to 2 s. Other timeouts are left alone, because shorter ones could fire on a
 * busy machine.
 */
const SHORTEN_OPEN_TIMEOUT =
  '{ const wait = self.setTimeout; self.setTimeout = (run, ms) => wait(run, ms === 60_000 ? 2000 : ms); }';

test('the page reports databases that never open and offers to run as a Simulation', { tag: '@nightly' }, async ({
  page,
}) => {
  const broken = await serveWithWorkerPrelude(
    `IDBFactory.prototype.databases = () => new Promise(() => {}); ${SHORTEN_OPEN_TIMEOUT}`,
  );
  try {
    await page.goto(broken.address);
    await expect(page.getByText('The browser did not open the database in time.').first()).toBeVisible();
    await page.getByRole('button', { name: 'Run as Simulation' }).click();
    await expect(liveNodes(page)).toHaveCount(5);
  } finally {
    broken.close();
  }
});

test('a node with a corrupt log is rebuilt from other replicas, and its damaged disk can be exported (rule 37)', async ({
  page,
}) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed('max');
    for (let i = 0; i < 10; i++) await lab.put(`k${i}`, `value ${i}`);
    await lab.whenIdle();
  });
  await inPage(page, (lab) => lab.speed(2));
  const before = await inPage(page, (lab) => lab.view('nodes').get('n1' as never)?.keys);
  await showTab(page, 'Storage');
  await page.getByRole('button', { name: 'Show n1' }).click();
  await page.getByRole('button', { name: 'Disk', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Flip a bit in the log' }).click();
  await expect(page.getByText(/Disk corruption was detected at [\d.]+ s: log \d+ is damaged/)).toBeVisible();
  await expect(liveNodes(page)).toHaveCount(5);
  await expect.poll(() => inPage(page, (lab) => lab.view('nodes').get('n1' as never)?.keys)).toBe(before);
  // The export must include the damaged disk even after a reload, although the corruption happened before it.
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  const exported = unzipSync(new Uint8Array(await inPage(page, async (lab) => [...(await lab.exportDisk('n1'))])));
  expect(Object.keys(exported)).toEqual(expect.arrayContaining(['CURRENT', 'damaged/CURRENT']));
});
