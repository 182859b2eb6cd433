// The Merkle view: the replicas' current trees, a real anti-entropy round, and the node queries behind both.
import type { Page } from '@playwright/test';
import { inPage, openPage, putByHand } from '../support/lab-page';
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
