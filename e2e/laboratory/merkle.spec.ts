// The Merkle view: the replicas' current trees, a real anti-entropy round, and the node queries behind both.
import type { Page } from '@playwright/test';
import { inPage, openPage, openQuiet, putByHand } from '../support/lab-page';
import { expect, test } from '../support/test';

const view = (page: Page) => page.locator('[data-view=merkle]');
const headline = (page: Page) => view(page).locator('[data-headline]');
const root = (page: Page) => page.getByRole('treeitem', { name: /^root/ });

test('on a playing clock, the user’s key differs, is repaired level by level, and the links heal', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const caption = page.locator('[data-caption]');
  await openPage(page);
  await page.getByRole('radio', { name: 'Merkle' }).click();
  await expect(headline(page)).toHaveText('No replica holds a key yet');
  await putByHand(page, 'kiwi', 'green');
  await expect(caption).toContainText('succeeds');

  await button(/^Cut off n\d$/).click();
  await putByHand(page, 'kiwi', 'ripe');
  await expect(view(page).locator('[data-found=kiwi]')).toContainText(/is stale.*clocks decide/);
  await button('Repair now').click();
  await expect(caption).toContainText('compare Merkle root hashes');
  for (const step of [1, 2, 3, 4, 5, 6].map((level) => `Level ${level}`).concat('only kiwi', 'missed', '1 repair')) {
    await button('Next step').click();
    await expect(caption).toContainText(step);
  }

  await expect(view(page)).toContainText(/Sent: 13 hashes of the tree, .* only the key kiwi/);
  await expect(button('Pause')).toBeVisible();
  await button('Replay the round').click();
  await expect(root(page)).toHaveAccessibleName(/^root: differs/);
  await page.getByRole('button', { name: 'Back to now' }).first().click();
  await button('Heal the other links').click();
  await expect.poll(() => inPage(page, (lab) => lab.view('links').cut.size)).toBe(0);
});

test('a Merkle tree of 1,024 buckets works by keyboard, even with anti-entropy off', async ({ page }) => {
  await openQuiet(page, { nodes: 3, merkleBuckets: 1024, antiEntropy: false });
  await inPage(page, async (lab) => {
    await Promise.all(Array.from({ length: 200 }, (_, i) => lab.put(`key ${i}`, i)));
    await lab.partition([['n3']]);
    await Promise.all(Array.from({ length: 30 }, (_, i) => lab.put('cart', i, { via: 'n1' })));
  });
  await page.getByRole('radio', { name: 'Merkle' }).click();
  await expect(headline(page)).toHaveText('n1 and n3 differ in 1 of 201 keys');
  await expect(view(page)).toContainText('Anti-entropy is off in this cluster');
  await expect(view(page).locator('[data-found=cart]')).toContainText(/n3 is stale \(no value\).*30 siblings/);
  await root(page).focus();
  await page.keyboard.press('ArrowRight');
  await expect(page.getByRole('treeitem', { name: /^buckets 0 to 511/ })).toBeFocused();
  await page
    .getByRole('treeitem', { name: /keys skipped/ })
    .first()
    .press('Enter');
  await expect(view(page).locator('[data-key^="key "]').first()).toBeVisible();
  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.getByRole('treeitem', { name: /^bucket \d+: differs/ })).toBeVisible();
});
