// The controls of an improvised demo: the header's R and W, a stale read, and projector mode.
import type { Page } from '@playwright/test';
import {
  chooseVia,
  client,
  clientTab,
  createLab,
  inPage,
  openQuiet,
  operations,
  putByHand,
  showTab,
} from '../support/lab-page';
import { cardFontPx } from '../support/ring-size';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1366, height: 768 } });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last(); // a node's first button is for screen readers
const header = (page: Page) => page.getByRole('banner');

test('the steppers set the quorum of every client’s next requests, within what the cluster allows', async ({
  page,
}) => {
  await openQuiet(page);
  await button(page, 'Lower R').click();
  await button(page, 'Raise W').click();
  await expect(header(page)).toContainText('N3R1W3');
  for (const name of ['Lower R', 'Raise W']) await expect(button(page, name)).toBeDisabled();
  await clientTab(page, 'laptop').click();
  await putByHand(page, 'cart', 'pen');
  await expect(operations(page).last()).toContainText('3 acks (W=3)');
  await button(page, 'Get').click();
  await expect(operations(page).last()).toContainText('R=1');
  expect(await inPage(page, ({ config }) => [config.r, config.w])).toEqual([2, 2]);

  await button(page, 'Cluster').click();
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  for (const name of ['Linearizable', 'Create cluster']) await button(page, name).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(header(page)).toContainText(/linearizable.*N3R2W2/);
  await expect(button(page, 'Lower R')).toBeDisabled();
  await expect(button(page, 'Raise R')).toBeEnabled();
  await createLab(page, { consistency: 'ca' }, { executor: 'in-process' });
  await expect(header(page)).toContainText('N3R3W3');
  await expect(button(page, 'Lower W')).toBeDisabled();
});

test('a stale read can be made by hand in projector mode, and its row offers Why?', async ({ page }) => {
  await openQuiet(page);
  await putByHand(page, 'cart:alice', 'old');
  await expect(operations(page).last()).toContainText('ok');
  await button(page, 'Help and appearance').click();
  await page.getByRole('menuitemcheckbox', { name: /^Projector/ }).click();
  await button(page, 'Lower R').click();
  await button(page, 'Crash n3').click();
  await putByHand(page, 'cart:alice', 'new');
  await expect(operations(page).last()).toContainText('1 hint');
  await button(page, 'Restart n3').click();
  await chooseVia(page, 'n3');
  await button(page, 'Get').click();
  await expect(operations(page).last()).toContainText(/old.*stale/);
  await expect(operations(page).last().getByRole('button', { name: /^Why/ })).toBeInViewport({ ratio: 1 });
});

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
