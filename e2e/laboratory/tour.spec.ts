// Follows docs/tour.md step by step, pressing each control by the label that the tour prints in bold.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import {
  client,
  clientTab,
  inPage,
  nodeRow,
  openAddNode,
  openQuiet,
  operations,
  showDetails,
  showTab,
  stageView,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const TOUR = readFileSync(join(import.meta.dirname, '../../docs/tour.md'), 'utf8');

/** Returns the button with this label, and asserts that the tour mentions it. */
function tourButton(place: Page | Locator, label: string): Locator {
  expect(TOUR, 'the tour names what is pressed').toContain(`**${label}**`);
  return place.getByRole('button', { name: label, exact: true });
}

test('every step of the documented tour works', async ({ page }) => {
  const advance = (ms: number): Promise<void> => inPage(page, (lab, given) => lab.runFor(given), ms);
  const value = client(page).getByLabel('Value');
  const put = async (text: string): Promise<void> => {
    await value.fill(text);
    await tourButton(client(page), 'Put').click();
    await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  };
  await openQuiet(page, { tokensPerNode: 3 }); // as on a first visit

  await tourButton(client(page), 'Put').click();
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  const third = await inPage(page, (lab) =>
    lab.events({ kind: 'CoordinationStarted' }).flatMap((event) => ('preference' in event ? event.preference : [])),
  ).then(([, , node]) => node ?? '');

  await nodeRow(page, third)
    .getByRole('button', { name: `Crash ${third}` })
    .click();
  await put('["pen"]');
  await expect(operations(page).last()).toContainText('1 hint');
  await advance(8000);
  await showTab(page, 'Gossip');
  await expect(
    page.getByRole('heading', { name: `${third} crashed and its heartbeat stopped: 4 nodes have marked it down` }),
  ).toBeVisible();
  await showTab(page, 'Overview');

  await nodeRow(page, third)
    .getByRole('button', { name: `Restart ${third}` })
    .click();
  await advance(4000);
  await expect(nodeRow(page, third)).toContainText('1 key');
  await showTab(page, 'Versions');
  await showDetails(page);
  await expect(page.locator('[aria-label=Replicas] > li', { hasText: 'from a hint' })).toContainText(third);
  await showTab(page, 'Overview');

  const openClient = async (name: string): Promise<void> => {
    expect(TOUR, 'the tour names the client').toContain(`*${name}*`);
    await clientTab(page, name).click();
  };
  await openClient('laptop');
  await tourButton(client(page), 'Get').click();
  await expect(client(page)).toContainText('from its last get');
  await tourButton(page, 'Partition').click();
  await page.getByRole('button', { name: 'Create partition' }).click();
  await put('["right"]');
  await openClient('phone');
  await put('["left"]');
  expect(TOUR).toContain('*1 key differs*');
  await expect(page.locator('[data-mechanism=merkle]')).toContainText('1 key differs');
  expect(TOUR).toContain('**Heal**');
  await page.getByRole('button', { name: 'heal 6 links' }).click();
  await advance(8000);
  await tourButton(client(page), 'Get').click();
  await expect(operations(page).last()).toContainText('2 siblings');
  await tourButton(page, 'Resolve…').first().click();
  await page.getByRole('button', { name: 'Put merged value' }).click();
  await showTab(page, 'Versions');
  await expect(page.locator('[data-version][data-status=current]')).toContainText('left, right');
  await showTab(page, 'Overview');

  await openAddNode(page);
  await page.getByRole('button', { name: 'Add the node' }).click();
  await inPage(page, (lab) => lab.whenIdle());
  await expect(nodeRow(page, 'n6')).toContainText('joined');
  await page.getByRole('button', { name: 'More actions for n6' }).click();
  await page.getByRole('menuitem', { name: 'Remove from the ring…' }).click();
  await page.getByRole('button', { name: 'Remove n6' }).click();
  await inPage(page, (lab) => lab.whenIdle());
  await expect(nodeRow(page, 'n6')).toHaveCount(0);

  await showTab(page, 'Storage');
  const storage = stageView(page, 'Storage');
  await tourButton(storage, 'Flush now').click();
  await expect(storage.locator('[data-table]').first()).toBeVisible();
  await showDetails(page);
  await storage.locator('[data-table] [data-entry]').getByRole('button').first().click();
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(storage).toContainText('Found: Bloom filter match');
  await client(page).getByLabel('Value', { exact: true }).fill('pen');
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(storage.locator('[data-place=log] [data-entry]').first()).toBeVisible();
  await tourButton(storage, 'Disk').click();
  await page.getByRole('menuitem', { name: 'Flip a bit in the log' }).click();
  await expect(storage).toContainText('switched to an empty disk, and the other replicas are restoring its data');
});
