// Per-request quorums and datacenters, driven through the page's forms.
import type { Page } from '@playwright/test';
import { TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { client, inPage, liveNodes, openQuiet, operations, toggleLine } from '../support/lab-page';
import { expect, test } from '../support/test';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const level = (page: Page) => client(page).getByLabel('Consistency level');
const region = (page: Page, name: string) => page.locator(`[data-region-panel=${name}]`);
const dock = (page: Page, name: string) => page.locator(`[data-client=${name}]`);

async function runCommand(page: Page, name: string): Promise<void> {
  await page.keyboard.press('Control+k');
  await page.keyboard.type(name);
  await page.getByRole('dialog').getByRole('option', { name }).first().click();
}

test('with a datacenter cut off, local_quorum requests succeed and each_quorum requests fail', async ({ page }) => {
  await openQuiet(page, TWO_REGIONS);
  await expect(page.getByRole('img', { name: 'Datacenter west: n5, n6, n7, n8.' })).toBeVisible();
  const link = page.locator('[data-region-link]');
  await expect(link).toHaveText('80 ms');
  await click(page, 'Cut off west');
  await expect(link).toHaveText('✕ cut');

  await level(page).selectOption('local_quorum');
  await click(page, 'Put');
  await toggleLine(operations(page).last(), true);
  await expect(operations(page).last()).toContainText(/ok.*W=2.*W=local_quorum/);
  await level(page).selectOption('each_quorum');
  await click(page, 'Put');
  await expect(operations(page).last()).toContainText(/unknown.*W=each_quorum/);
  await expect(dock(page, 'phone')).toContainText(/W=4 n\d✓ n\d✓ ✕ ✕.*unknown/);
  await click(page, 'Reconnect west');

  const chooseOnLink = async (name: string) => {
    await link.click();
    await page.getByRole('menu').getByText(name).click();
  };
  await chooseOnLink('Cut only west → east');
  await expect(link).toHaveText('✕ west → east');
  await chooseOnLink('Heal');
  await chooseOnLink('250 ms one way');
  await expect(page.getByText(/round trip of 500 ms does not fit in replicaTimeoutMs/)).toBeVisible();
  await chooseOnLink('90 ms one way');
  await expect(link).toHaveText('90 ms');

  await page.getByLabel('Crash n5').click();
  await runCommand(page, 'Crash datacenter west');
  await expect(liveNodes(page)).toHaveCount(4);
  await page.getByRole('button', { name: /^Undo / }).click();
  await expect(liveNodes(page)).toHaveCount(7);
});

test('a first visit reaches a stale read in another region and a regional outage in ten clicks', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.goto('/');
  await click(page, 'Cluster');
  await page.getByRole('menuitem', { name: 'New cluster' }).click();
  await click(page, 'Three regions');
  await click(page, 'Create cluster');
  await expect(page.locator('[data-region-link]')).toHaveText(['40 ms', '90 ms', '110 ms']);

  await click(page, 'Cut off eu');
  await click(page, 'Put');
  await expect(dock(page, 'phone')).toContainText(/phone put.*ok in \d/, { timeout: 30_000 });
  await page.getByRole('tab', { name: 'laptop' }).click();
  await click(page, 'Get');
  await expect(dock(page, 'laptop')).toContainText(/laptop get.*stale/, { timeout: 30_000 });

  await click(page, 'Start traffic');
  await expect(region(page, 'eu')).toContainText(/0 of \d+ failed [1-9]\d* stale read/, { timeout: 60_000 });
  await click(page, 'Compare levels');
  await expect(page.locator('[data-comparison=finished]')).toContainText(/each_quorum.*In eu, /s, { timeout: 60_000 });

  await click(page, 'Set as homework…');
  const levels = page.getByRole('group', { name: 'Consistency level' });
  await expect(levels.locator('label:has(:checked)')).toHaveText(['local_quorum', 'quorum', 'each_quorum']);
  await expect(page.getByLabel('The scenario, as students read it')).toHaveValue(/eu is cut off/);
});

test('the “Quorum calculator”, “Add a node” and design dialogs work with a cluster that has three datacenters', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await runCommand(page, 'New cluster');
  await click(page, 'Three regions');
  await page.getByLabel('Replicas in asia').fill('2');
  await click(page, 'Create cluster');
  await expect(page.locator('[data-datacenter]')).toHaveCount(3);
  await expect(page.locator('[data-region]')).toHaveCount(0); // regions are tinted only during a partition
  await inPage(page, (lab) => lab.pause());
  await runCommand(page, 'Quorum calculator');
  await expect(page.getByRole('dialog')).toContainText(/N = 8, set per datacenter.*does not apply to datacenters/);
  await page.keyboard.press('Escape');
  await runCommand(page, 'Add a node');
  await page.getByRole('combobox', { name: 'Datacenter' }).selectOption('eu');
  await click(page, 'Add the node');
  await expect(page.getByRole('img', { name: 'Datacenter eu: n4, n5, n6, n10.' })).toBeVisible();
  await click(page, 'Put');
  await expect.poll(() => inPage(page, (lab) => lab.commandLog().length)).toBe(2);
  await runCommand(page, 'Compare designs');
  await page.getByRole('button', { name: 'Edit' }).first().click();
  await page.getByLabel('W: write quorum').fill('2');
  await click(page, 'Run design');
  await page.getByRole('button', { name: 'Open in the lab' }).first().click();
  await expect(page.getByRole('banner')).toContainText('3 regions · 10 nodes');
  await expect(page.getByLabel('Name of this run')).toHaveValue('sloppy quorum, W = 2');
});
