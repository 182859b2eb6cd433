// The Storage view shows engine contents, the effect of a crash and the read path. Also covers undo after data loss.
import type { Page } from '@playwright/test';
import {
  client,
  inPage,
  openQuiet,
  operations,
  showDetails,
  showTab,
  toast,
  toggleLine,
  viewTab,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

async function send(page: Page, op: 'Put' | 'Get' | 'Delete', key: string, value?: string): Promise<void> {
  await client(page).getByLabel('Key').fill(key);
  if (value !== undefined) await client(page).getByLabel('Value', { exact: true }).fill(value);
  await client(page).getByRole('button', { name: op, exact: true }).click();
}

test('a user makes two SSTables of their own keys, sees a get skip one, and compacts them (rule 36)', async ({
  page,
}) => {
  await openQuiet(page, { tokensPerNode: 3 });
  await showTab(page, 'Storage');
  const engine = page.getByRole('region', { name: 'Engine' });
  for (const [key, value] of Object.entries({ mango: 'ripe', apple: 'red', kiwi: 'green' }))
    await send(page, 'Put', key, value);
  await press(page, 'Flush now');
  await send(page, 'Put', 'mango', 'rotten');
  await send(page, 'Delete', 'apple');
  await press(page, 'Flush now');
  await send(page, 'Get', 'kiwi');
  await expect(engine.locator('[data-table] [data-step]')).toHaveText([/^Skipped: its Bloom filter/, /^Found/]);

  await showDetails(page);
  const read = page.getByRole('region', { name: 'Last read' });
  await expect(read.getByRole('listitem').last()).toContainText(/SSTable \d+: Found: Bloom filter match; block/);
  await expect(engine.locator('[data-filter]')).toHaveText([/“absent”/, /Every tested bit is 1“maybe”/]);

  await press(page, 'Compact now');
  await expect(engine.locator('[data-fate=dropped]')).toHaveText([/^apple red deleted/, /^mango ripe overwritten/]);
  await expect(engine.locator('[data-fate=kept]')).toHaveText([
    /^apple tombstone.*10 days/,
    /^kiwi green/,
    /^mango rotten/,
  ]);
  await expect(page.locator('[data-headline]')).toHaveText('n1 compacted 2 SSTables and dropped 2 obsolete entries');

  await page.keyboard.press('u');
  await expect(toast(page)).toContainText('Undone: compact n1');
  await expect(engine.locator('[data-table]')).toHaveCount(2);
});

test('the Storage view shows a read’s path without scrolling, and can show the engine at an earlier flush', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await openQuiet(page, { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 512 });
  await page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name: 'Storage' }).click();
  await inPage(page, async (lab) => {
    for (let i = 1; i <= 11; i++) {
      await lab.put(`cart ${i}`, `In this cart are ${i} pens, a bottle of ink, and paper for letters.`);
      await lab.put(`user ${i}`, `This user has written ${i} letters and waits for the answers.`);
    }
    await lab.get('order 157');
  });
  const view = page.locator('[data-view=storage]');
  await expect(view.locator('[data-step]')).toHaveText([/^Not here/, /^Skipped/, /^Skipped/, /^False positive/]);
  await expect(view.locator('[data-step=false-positive]')).toBeInViewport({ ratio: 1 });

  await showDetails(page);
  await expect(view.locator('[data-filter]')).toHaveText([/“absent”/, /“absent”/, /“maybe”/]);
  await expect(view.locator('[data-part=bloom]').last()).toHaveText(/^Bits of block \d+$/);
  await view.getByText('last flush').getByRole('button').first().click();
  await expect(view.locator('[data-table]')).toHaveCount(2);
  await expect(view.locator('[data-place=immutable] [data-entry]').first()).toBeVisible();
});

test('the Storage view stays on one node through a crash, the log’s replay and a compaction', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { memtableBytes: 512 });
  await page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name: 'Storage' }).click();
  const view = page.locator('[data-view=storage]');
  await client(page).getByLabel('Key').fill('item:6');
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(view.locator('[data-headline]')).toContainText('wrote “item:6” to its log');
  await view.getByRole('button', { name: 'Show n1' }).click();
  await showDetails(page);
  await expect(view).toContainText('n1 is not a replica of “item:6”');
  await expect(view.getByRole('button', { name: 'Show n1' })).toHaveAttribute('aria-pressed', 'true');

  await inPage(page, (lab) => lab.client('phone').put('cart:alice', 'pen'));
  await view.getByRole('button', { name: 'Crash n1' }).click();
  await expect(view.locator('[data-place=log]')).toContainText(/survived the crash.*cart:alice/);
  await view.getByRole('button', { name: 'Restart n1' }).click();
  await inPage(page, (lab) => lab.runFor(100));
  await expect(view.locator('[data-place=memtable]')).toContainText(/refilled from the log.*cart:alice/);

  const { inputs } = await inPage(page, async (lab) => {
    for (let i = 0; ; i++) {
      await lab.client('phone').put('cart:alice', `${i} pens`.repeat(20));
      const [event] = lab.events({ kind: 'CompactionEnded', node: 'n1' });
      if (event?.kind === 'CompactionEnded') return event;
    }
  });
  await expect(view.locator('[data-headline]')).toContainText(`compacted ${inputs.length} SSTables`);
  await expect(view).toContainText('new, from the merge');
});

test('the first undo restores a wiped disk, and the second reverts the kill before it', async ({ page }) => {
  await openQuiet(page);
  const more = page.getByRole('button', { name: 'More actions for n3' });
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await expect.poll(() => inPage(page, (lab) => lab.view('nodes').get('n1' as never)?.state)).toBe('dead');
  await more.click();
  await page.getByRole('menuitem', { name: 'Wipe' }).click();
  await expect.poll(() => inPage(page, (lab) => lab.events({ kind: 'DiskWiped' }).length)).toBe(1);
  await page.keyboard.press('u');
  await expect(toast(page)).toContainText('Undone: wipe the disk of n3');
  expect(await inPage(page, (lab) => lab.view('nodes').get('n1' as never)?.state)).toBe('dead');
  await page.keyboard.press('u');
  await expect.poll(() => inPage(page, (lab) => lab.view('nodes').get('n1' as never)?.state)).toBe('live');
});

test('arrow keys step through time even after a view tab was clicked', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('a', 1));
  await showTab(page, 'Storage');
  await page.keyboard.press('ArrowLeft');
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await expect(viewTab(page, 'Storage')).toBeChecked();
});

test('a delete concurrent with a write is shown as a sibling and can be resolved', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  const press = (name: string) => client(page).getByRole('button', { name, exact: true }).click();
  await press('Put');
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  await page.getByRole('button', { name: 'Options', exact: true }).click();
  await client(page).getByRole('checkbox', { name: 'blind' }).check();
  await press('Delete');
  await expect(operations(page).last()).toContainText('survive');
  await client(page).getByRole('checkbox', { name: 'blind' }).uncheck();
  await press('Get');
  await expect(operations(page).last()).toContainText('1 value, 1 deletion');
  await page.getByText('Resolve…', { exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete the key' }).click();
  await expect(operations(page).last()).toContainText(/delete .*ok/);
  await toggleLine(operations(page).last(), true);
  await expect(operations(page).last()).toContainText('with context');
  await press('Get');
  await expect(operations(page).last()).toContainText('not found');
});
