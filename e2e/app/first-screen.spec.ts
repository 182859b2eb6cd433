// Tests the first visit, and switching the central area (the stage) between the views.
import type { Page } from '@playwright/test';
import {
  clickOnNetwork,
  client,
  inPage,
  liveNodes,
  networkLink,
  networkNode,
  nodeRow,
  openPage,
  openQuiet,
  operations,
} from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ firstVisit: true, viewport: { width: 1366, height: 768 } });

const CONTROLS = 'button, a[href], input, select, textarea, summary, [role=slider], hr[tabindex]';
const visibleControls = (page: Page) =>
  page
    .locator(CONTROLS)
    .evaluateAll((all) =>
      all
        .filter((one) => one.checkVisibility({ opacityProperty: true }) && one.closest('.sr-only') === null)
        .map((one) => one.ariaLabel ?? one.textContent),
    );

test('a first visit shows a welcome card and at most 48 controls; controls revealed later stay after a reload', async ({
  page,
}) => {
  await openPage(page);
  const welcome = page.getByRole('complementary', { name: 'Welcome' });
  await expect(welcome).toContainText('Ringside runs a Dynamo-style');
  for (const name of ['Watch the demo', 'Take the course', 'Debug a conflict'])
    await expect(welcome.getByRole('button', { name })).toBeVisible();
  await expect(page.getByRole('img', { name: /^Cluster of 5 nodes[^.]*\.$/ })).toBeVisible();
  for (const node of ['n1', 'n3', 'n4']) await expect(nodeRow(page, node)).toContainText('no value yet');
  for (const node of ['n2', 'n5']) await expect(nodeRow(page, node)).toContainText('not a replica');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect.poll(() => inPage(page, (lab) => lab.now())).toBeGreaterThan(0);
  // These load last.
  for (const name of ['Start traffic', 'Show cart:alice', 'Client phone, plugged into n1', 'Enlarge Hash ring'])
    await expect(page.getByRole('button', { name, exact: true })).toBeVisible();
  const controls = await visibleControls(page);
  expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(48);
  await expect(page.locator('#root')).not.toContainText(/sloppy|blind|contexts honoured/);

  await welcome.getByRole('button', { name: 'Show all controls' }).click();
  await page.getByRole('button', { name: 'Options', exact: true }).click();
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  await expect(client(page).getByRole('checkbox', { name: 'blind' })).toBeVisible();
  await expect(welcome).toBeHidden();
});

test.describe('the demo’s cluster', () => {
  const nodeWorkers = (page: Page) => page.workers().filter((worker) => worker.url().includes('node.worker'));

  test.beforeEach(async ({ page }) => {
    await openPage(page);
    await expect.poll(() => nodeWorkers(page).length).toBe(10);
  });

  test('starts before the click, so that the demo needs no further worker', async ({ page }) => {
    const before = nodeWorkers(page);
    await page.getByRole('button', { name: 'Watch the demo' }).click();
    await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('Alice’s cart');
    expect(nodeWorkers(page).filter((worker) => !before.includes(worker))).toEqual([]);
  });

  test('stops when the welcome card is closed', async ({ page }) => {
    await page.getByRole('button', { name: 'Show all controls' }).click();
    await expect.poll(() => nodeWorkers(page).length).toBe(5);
  });
});

test('the steppers appear after the first fault', async ({ page }) => {
  await openQuiet(page);
  await expect(page.getByRole('button', { name: 'Lower R' })).toBeHidden();
  await page.getByLabel('Crash n3', { exact: true }).click();
  await expect(page.getByRole('button', { name: 'Lower R' })).toBeVisible();
  await expect(page.getByRole('complementary', { name: 'Welcome' })).toBeHidden();
});

test('after the welcome, Put and Crash are each reachable within five presses of Tab and Enter', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Show all controls' }).click();
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  for (let i = 0; i < 4; i++) await page.keyboard.press('Tab');
  await expect(page.locator(':focus')).toHaveText('Crash n1');
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  for (const key of ['Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(client(page).getByLabel('Key')).toBeFocused();
  for (const key of ['Tab', 'Tab']) await page.keyboard.press(key);
  await expect(client(page).getByRole('button', { name: 'Put', exact: true })).toBeFocused();
});

test('each main view has its own URL, and links can be cut and nodes killed from the small ring beside it', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  const stage = page.locator('[data-stage]');
  const views = page.getByRole('radiogroup', { name: 'View' });
  await expect(stage).toHaveAttribute('data-stage', 'ring');
  for (const name of ['messages', 'versions', 'gossip', 'storage', 'merkle']) {
    await page.goto(`/#stage=${name}`);
    await expect(stage).toHaveAttribute('data-stage', name);
    await expect(stage.locator('[data-headline]')).toBeVisible();
  }
  await clickOnNetwork(page, networkLink(page, 'n1-n3'));
  await expect(page.getByRole('button', { name: 'heal 1 link' })).toBeAttached();
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(operations(page).last()).toContainText('1 hint');
  await clickOnNetwork(page, networkNode(page, 'n2'));
  await page.getByRole('menuitem', { name: 'Crash n2' }).click();
  await expect(liveNodes(page)).toHaveCount(4);

  await views.getByRole('radio', { name: 'Gossip' }).click();
  await expect(page).toHaveURL(/#stage=gossip$/);
  await page.reload();
  await expect(stage).toHaveAttribute('data-stage', 'gossip');
  await views.getByRole('radio', { name: 'Overview' }).click();
  await expect(page).toHaveURL(/\/$/);
});

test('a cluster that is created on the first screen shows its settings at once', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.goto('/');
  await expect(page.getByRole('button', { name: 'Show all controls' })).toBeVisible();
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  for (const name of ['Linearizable', 'Create cluster']) await page.getByRole('button', { name }).click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(page.getByRole('banner')).toContainText('linearizable');
});
