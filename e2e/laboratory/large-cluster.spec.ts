// Clusters of more than 64 nodes: the form, the grid and the epidemic.

import type { Page } from '@playwright/test';
import { seriousViolations } from '../support/accessibility';
import { inPage, liveNodes, openPage, openQuiet, showTab } from '../support/lab-page';
import { expect, test } from '../support/test';

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const grid = (page: Page) => page.locator('[data-stage]').getByRole('img', { name: /^Grid of/ });

async function createCluster(page: Page, preset: string, nodes: number): Promise<void> {
  await click(page, 'Cluster');
  await page.getByRole('menuitem', { name: 'New cluster' }).click();
  await click(page, preset);
  await page.getByRole('dialog').getByLabel('Nodes', { exact: true }).fill(String(nodes));
  await expect(page.getByRole('dialog')).toContainText('More than 64 nodes run as a Simulation');
  await click(page, 'Create cluster');
}

test('a cancelled start keeps the old cluster, and a finished one replaces it', { tag: '@nightly' }, async ({
  page,
}) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed(1);
    await lab.put('cart', 'pen');
  });

  await createCluster(page, '1,000 nodes', 10_000);
  await expect(page.getByRole('progressbar', { name: 'Starting the cluster' })).toBeVisible();
  await click(page, 'Cancel');
  expect(await inPage(page, async (lab) => (await lab.get('cart')).siblings)).toEqual(['pen']);

  const hasProgressed = page.waitForFunction(() => document.querySelector('progress')?.value === 130);
  await createCluster(page, 'Two regions', 130);
  await hasProgressed;
  await expect(grid(page)).toHaveAccessibleName(/east: 65 nodes; west: 65 nodes/);
  await page.reload();
  await expect(grid(page)).toHaveAccessibleName(/^Grid of 130 nodes/);

  await inPage(page, (lab) => lab.pause());
  await page.getByRole('searchbox', { name: 'Find a node' }).fill('n1-n60');
  await click(page, 'Cut off');
  await expect(grid(page)).toHaveAccessibleName(/Side A: 60 nodes; Side B: 70 nodes/);
  await click(page, 'heal all links');
  await expect(grid(page)).toHaveAccessibleName(/east: 65 nodes/);
  await page.getByRole('button', { name: /^Undo / }).click();
  await expect(grid(page)).toHaveAccessibleName(/Side A: 60 nodes/);

  await inPage(page, (lab) => lab.heal());
  await page.keyboard.press('p');
  await page.getByRole('textbox', { name: 'One side' }).fill('n1, n700');
  await expect(page.getByRole('button', { name: 'Create partition' })).toBeDisabled();
  await page.getByRole('textbox', { name: 'One side' }).fill('N1, n7-n9,');
  await expect(page.getByRole('dialog')).toContainText('4 nodes apart from 126 nodes');
  await click(page, 'Create partition');
  await expect(grid(page)).toHaveAccessibleName(/Side A: 4 nodes/);
});

test('the grid shows a put, the news of a crash and a block that is cut off', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => void (await lab.create({ nodes: 70 }, { executor: 'in-process' })));
  await expect(grid(page)).toHaveAccessibleName(/^Grid of 70 nodes; home replica: 3; not involved: 67$/);
  await click(page, 'Put');
  await click(page, 'Enlarge Hash ring');
  await click(page, 'Shrink the hash ring');
  await expect(liveNodes(page).filter({ hasText: 'pen' })).toHaveCount(3);

  await showTab(page, 'Gossip');
  await page.getByRole('searchbox', { name: 'Find a node' }).fill('n9');
  await page.locator('[data-stage]').getByRole('button', { name: 'Crash n9', exact: true }).click();
  await inPage(page, (lab) => lab.runFor(14_000));
  await expect(page.locator('[data-headline]')).toHaveText('69 of 69 running nodes know that n9 is down');
  await expect(page.getByRole('list', { name: 'Time until all know' })).toHaveText(
    /10 nodes: all know.*70 nodes.*all know/,
  );
  expect(await seriousViolations(page.locator('[data-stage]'), 'all')).toEqual([]);

  await grid(page).dragTo(grid(page), { sourcePosition: { x: 5, y: 5 }, targetPosition: { x: 60, y: 60 } });
  await click(page, 'Cut off');
  await expect(grid(page)).toHaveAccessibleName(/Side A: 4 nodes; Side B: 66 nodes/);
});
