// The controls of an improvised demo: the header's R and W, a stale read, and projector mode.
import type { Page } from '@playwright/test';
import { client, clientTab, inPage, openQuiet, operations, putByHand, showTab } from '../support/lab-page';
import { cardFontPx } from '../support/ring-size';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last(); // a node's first button is for screen readers
const header = (page: Page) => page.getByRole('banner');

test('the via menu names the sides of a partition, and the Value box is empty after siblings', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await putByHand(page, 'cart', '["pen"]');
  await expect(operations(page).last()).toContainText('ok');
  await clientTab(page, 'laptop').click();
  await putByHand(page, 'cart', '["ink"]');
  await expect(client(page).getByRole('button', { name: 'use their merge' })).toBeVisible();
  await expect(client(page).getByLabel('Value')).toHaveValue('');

  await inPage(page, (lab) => lab.partition([['n1', 'n4']]).then(() => lab.kill('n5')));
  await client(page).getByRole('button', { name: /via/ }).click();
  await expect(page.getByRole('menuitemcheckbox')).toHaveText([
    /^auto/,
    'n1replica · Side A',
    'n2replica · Side B',
    'n3Side B',
    'n4Side A',
    'n5replica · Side B · down',
  ]);
});

test('projector mode keeps the ring large, and every view keeps Put in place and the controls on screen', async ({
  page,
}) => {
  await openQuiet(page);
  await putByHand(page, 'cart', 'pen');
  await expect(operations(page).last()).toContainText('ok');
  const ringWidth = async () => {
    const lefts = await page
      .locator('[data-ring] [data-node]')
      .evaluateAll((nodes) => nodes.map((node) => node.getBoundingClientRect().left));
    return Math.max(...lefts) - Math.min(...lefts);
  };
  const expectFixedControls = async () => {
    const put = await button(page, 'Put').boundingBox();
    for (const view of ['Versions', 'Gossip', 'Storage', 'Merkle']) {
      await showTab(page, view);
      expect(await button(page, 'Put').boundingBox(), view).toEqual(put);
    }
    for (const name of ['Lower R', 'Raise W', 'Repair now'])
      await expect(button(page, name), name).toBeInViewport({ ratio: 1 });
    await showTab(page, 'Overview');
  };
  const [normalWidth, normalFontPx] = [await ringWidth(), await cardFontPx(page)];
  await expectFixedControls();
  await button(page, 'Help and appearance').click();
  await page.getByRole('menuitemcheckbox', { name: /^Projector/ }).click();
  await expect.poll(ringWidth).toBeGreaterThan(0.8 * normalWidth);
  await expect.poll(() => cardFontPx(page)).toBeGreaterThan(normalFontPx);
  await expect(header(page)).toContainText('N3R2W2');
  await expectFixedControls();
  for (const name of ['Crash n1', 'Crash n5']) await expect(button(page, name)).toBeInViewport({ ratio: 1 });
  await page.setViewportSize({ width: 1366, height: 650 });
  for (const name of ['Put', 'Lower R', 'Crash n5']) await expect(button(page, name)).toBeInViewport({ ratio: 1 });
});
