// The views in which messages travel: the sequence diagram, and gossip between nodes and their tables.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { seriousViolations } from '../support/accessibility';
import { inPage, openQuiet, showDetails } from '../support/lab-page';
import { expect, test } from '../support/test';

const viewTab = (page: Page, name: string) =>
  page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name });

test('the Messages view labels a hinted handoff, follows it to the end, and saves all of it', async ({ page }) => {
  await openQuiet(page, { w: 3, antiEntropy: false });
  await viewTab(page, 'Messages').click();
  await expect(page).toHaveURL(/#stage=messages$/);
  const stage = page.locator('[data-stage=messages]');
  await expect(stage).toContainText('No messages yet');
  await inPage(page, async (lab) => {
    const phone = lab.client('phone');
    await phone.put('cart:alice', '<b>', { via: 'n1' });
    await lab.kill('n3');
    await phone.put('cart:alice', 'pen', { via: 'n1' });
    await lab.runFor(2000);
    await lab.start('n3');
    await lab.runFor(3000);
  });
  const diagram = stage.locator('[data-diagram=messages]');
  await expect(stage.locator('[data-headline]')).toContainText('with the help of a fallback');
  await expect(diagram.getByText('no response for 100 ms')).toBeVisible();
  await showDetails(page);
  await expect(diagram.getByText('deletes the hint')).toBeInViewport();
  for (const label of ['store “<b>”', 'hint for n3', 'ack · 3 of 3', 'n3 timed out: 100 ms', 'recovers stale “<b>”'])
    await expect(diagram.getByTitle(label, { exact: true }).first()).toBeAttached();
  await expect(diagram.locator('[data-lane]')).toHaveCount(5);
  await expect(diagram.locator('[data-fold]').first()).toContainText(/later; \d+ gossip messages not shown/);
  expect(await seriousViolations(stage, 'all')).toEqual([]);

  await expect(diagram.locator('[data-span=disk]')).toHaveCount(0);
  await stage.getByRole('checkbox', { name: 'Disk' }).check();
  await expect(diagram.locator('[data-span=disk]')).toHaveCount(6);
  await stage.getByRole('radio', { name: 'By time' }).click();
  await expect(diagram.getByText('W = 3 reached')).toHaveCount(2);
  await stage.getByRole('radio', { name: 'By order' }).click();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /Save messages .* as SVG/ }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  for (const text of ['>phone<', '>store', '>&lt;b&gt;<', '>deletes the hint<']) expect(svg).toContain(text);
  await page.keyboard.press('Escape');

  await page.setViewportSize({ width: 390, height: 800 });
  await expect(diagram.getByText('deletes the hint')).toBeInViewport({ ratio: 1 });
  for (const name of ['Overview', 'Story']) await expect(viewTab(page, name)).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'More views' }).click();
  await page.getByRole('menuitemcheckbox', { name: 'Storage' }).click();
  await expect(page.locator('[data-stage=storage]')).toBeVisible();
});

test('the Gossip view draws the counters that a message carries, and the requests to confirm a suspicion', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { nodes: 4, fanout: 1, antiEntropy: false });
  await viewTab(page, 'Gossip').click();
  const stage = page.locator('[data-stage=gossip]');
  const runUntilNext = (kind: 'MembershipMerged' | 'NodeSuspected' | 'NodeDeclaredDown') =>
    inPage(
      page,
      async (lab, wanted) => {
        const before = lab.events({ kind: wanted }).length;
        while (lab.events({ kind: wanted }).length === before) await lab.runFor(2);
        return lab.events({ kind: wanted })[before];
      },
      kind,
    );
  await inPage(page, (lab) => lab.runFor(3500));
  const merged = await runUntilNext('MembershipMerged');
  if (merged?.kind !== 'MembershipMerged') throw new Error('no gossip arrived');
  const message = stage.locator(`[data-message=Gossip][data-link="${merged.from}>${merged.node}"]`);
  await expect(stage.locator('[data-changed]')).toHaveCount(merged.rose.length);
  for (const [node, , heartbeat] of merged.rose) {
    await expect(message.locator(`[data-counter=${node}]`)).toHaveText(`${node}${heartbeat}`);
    const entry = stage.locator(`[data-table=${merged.node}] [data-subject=${node}][data-changed]`);
    await expect(entry).toContainText(String(heartbeat));
  }

  await inPage(page, (lab) => lab.kill('n3'));
  await expect(stage.locator('[data-node=n3]')).toContainText('down');
  await expect(stage.locator('[data-table]')).toHaveCount(3);
  await runUntilNext('NodeSuspected');
  await expect(stage.locator('[data-message=AskSuspicion]').getByText('n3 silent?')).toHaveCount(2);
  const decision = await runUntilNext('NodeDeclaredDown');
  await expect(stage.locator(`[data-table=${decision?.node}] [data-subject=n3]`)).toHaveAttribute('data-state', 'down');
  await expect(stage.locator('[data-message=AnswerSuspicion]').getByText('confirms').first()).toBeVisible();
  expect(await seriousViolations(stage, 'all')).toEqual([]);

  await inPage(page, (lab) => lab.runFor(100));
  await expect(stage.locator('[data-message=Gossip]').getByText('n3 is down').first()).toBeVisible();

  await showDetails(page);
  await expect(stage.locator('[data-subject=n3]')).toHaveCount(3);
  await expect(stage.getByRole('img', { name: /^Heartbeat of n3/ })).toBeVisible();
  await inPage(page, async (lab) => {
    await lab.create({ nodes: 7 }, { executor: lab.status().executor });
  });
  await expect(stage.locator('td [data-subject=n7]')).toHaveCount(7);
});
