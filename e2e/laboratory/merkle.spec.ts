// The Merkle view: the replicas' current trees, a real anti-entropy round, and the node queries behind both.
import type { Page } from '@playwright/test';
import { inPage, openPage, openQuiet, putByHand } from '../support/lab-page';
import { expect, test } from '../support/test';

const view = (page: Page) => page.locator('[data-view=merkle]');
const headline = (page: Page) => view(page).locator('[data-headline]');
const root = (page: Page) => page.getByRole('treeitem', { name: /^root/ });

test('the Merkle view compares partitioned replicas, then plays the round that repairs them (rule 30)', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, {}, { executor: 'workers' });
  await page.getByRole('radio', { name: 'Merkle' }).click();
  await expect(headline(page)).toHaveText('No replica holds a key yet');
  await page.getByRole('button', { name: 'Make two replicas differ' }).click();
  await expect(headline(page)).toHaveText('n1 and n2 differ in 1 of 12 keys');
  await expect(view(page)).toContainText('The link between n1 and n2 is cut');
  await expect(view(page).locator('[data-key="item:1"]')).toContainText(/n1 is stale.*10 in stock.*9 in stock/);
  await expect(page.getByRole('treeitem', { name: /empty on both/ }).first()).toBeVisible();
  const [, staleRoot = ''] = /n1 has (\w{4})/.exec((await root(page).getAttribute('aria-label')) ?? '') ?? [];

  // A stopped node's tree is built from its IndexedDB database.
  await inPage(page, (lab) => lab.kill('n1'));
  await expect(view(page)).toContainText('n1 is down');
  await page.getByLabel('Pair').selectOption('n1,n3');
  await expect(root(page)).toHaveAccessibleName(new RegExp(`n1 has ${staleRoot}, n3 has`));
  await expect(view(page).locator('[data-key="item:1"]')).toContainText(/n1 older clock.*n3 newer clock/);

  await inPage(page, (lab) => lab.speed(1));
  await page.getByRole('button', { name: 'Reconnect and watch the repair' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect(headline(page)).toHaveText(/^The roots match: n1 and n3/);
  await expect(page.getByText('You are viewing the past')).toBeHidden();
  await expect(page.getByRole('button', { name: 'Make two replicas differ' })).toBeEnabled();
  await expect(view(page).locator('[data-key="item:1"]')).toContainText(/n1 is repaired.*had 10 in stock.*9 in stock/);
  await expect(page.getByRole('treeitem', { name: /^bucket \d+: matches; repaired/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Add 1,000 keys' })).toBeEnabled();

  // A replay shows the old hashes, and returns to the present by itself.
  await page.getByRole('button', { name: 'Replay the round' }).click();
  await expect(root(page)).toHaveAccessibleName(new RegExp(`n1 has ${staleRoot}`));
  await expect(page.getByRole('button', { name: 'Make two replicas differ' })).toBeEnabled();
});

test('on a playing clock, the samples are one row in Story, and nothing is said about waiting', async ({ page }) => {
  await openPage(page);
  await putByHand(page, 'cart', 'pen');
  await expect(page.locator('[data-caption]')).toContainText('succeeds');
  await page.getByRole('radio', { name: 'Merkle' }).click();
  const notices = await page.evaluateHandle(() => {
    const seen = new Set<string>();
    new MutationObserver(() => {
      for (const [notice] of document.body.textContent.matchAll(/Next: partition|waited for/g)) seen.add(notice);
    }).observe(document.body, { childList: true, characterData: true, subtree: true });
    return seen;
  });

  await page.getByRole('button', { name: 'Make two replicas differ' }).click();
  await expect(headline(page)).toHaveText(/differ in 1 of 1\d keys/);
  await expect(page.getByRole('region', { name: 'Story' }).locator('li > button')).toContainText([
    '12 sample keys',
    'Partition',
    '9 in stock',
  ]);
  expect(await notices.evaluate((seen) => [...seen])).toEqual([]);
});

test('a Merkle tree of 1,024 buckets works by keyboard, even with anti-entropy off', async ({ page }) => {
  await openQuiet(page, { nodes: 3, merkleBuckets: 1024, antiEntropy: false });
  await inPage(page, async (lab) => {
    await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`key ${i}`, i)));
    await lab.partition([['n3']]);
    await Promise.all(Array.from({ length: 30 }, (_, i) => lab.put('cart', i, { via: 'n1' })));
  });
  await page.getByRole('radio', { name: 'Merkle' }).click();
  await expect(headline(page)).toHaveText('n1 and n3 differ in 1 of 201 keys: 21 hashes lead to 1 bucket');
  await expect(view(page)).toContainText('Anti-entropy is off in this cluster');
  await expect(view(page).locator('[data-key=cart]')).toContainText(/n3 is stale \(no value\).*30 siblings/);
  await root(page).focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('treeitem', { name: /^buckets 0 to 511/ })).toBeFocused();
  await page
    .getByRole('treeitem', { name: /keys skipped/ })
    .first()
    .press('Enter');
  await expect(
    view(page)
      .getByRole('region', { name: /^Bucket/ })
      .first(),
  ).toContainText('key ');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByRole('treeitem')).toHaveCount(21);
});
