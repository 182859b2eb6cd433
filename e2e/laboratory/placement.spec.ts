// The comparison of four placement strategies: it opens by URL, recomputes at each step and does not affect the
// cluster.
import { readFile } from 'node:fs/promises';
import { seriousViolations } from '../support/accessibility';
import { inPage, openQuiet, operations, toggleLine } from '../support/lab-page';
import { horizontalOverflow } from '../support/layout';
import { expect, test } from '../support/test';

test('the placement comparison shows how many keys a join or leave would move, without changing the cluster', async ({
  page,
}) => {
  await openQuiet(page);
  await page.goto('/#placement');
  const board = page.getByRole('dialog');
  const movedUnder = async (placement: string): Promise<number> => {
    const words = board.locator(`[data-placement=${placement}]`).getByText(/ moved$/);
    return Number.parseInt((await words.textContent()) ?? '', 10);
  };
  await expect(board).toContainText('n6 has joined');
  expect(await movedUnder('modulo')).toBeGreaterThan(2 * (await movedUnder('virtual-nodes')));

  await board.getByRole('button', { name: /^n2/ }).click();
  await page.getByRole('menuitem', { name: 'Remove n2' }).click();
  await expect(board).toContainText('n2 has left');
  await expect(board.getByRole('list', { name: 'Keys per node, one token per node' })).not.toContainText('n2');

  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => horizontalOverflow(page)).toBe(0); // wait for the layout to update
  expect(await seriousViolations(board, 'all')).toEqual([]);

  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/#/);
  expect(await inPage(page, (lab) => lab.config.nodes.length)).toBe(5);
});

test('the page explains a key’s placement and a request’s quorum; a saved SVG keeps special characters in keys', {
  tag: '@nightly',
}, async ({ page }) => {
  const key = '<b>&amp; "k" 名前'; // short enough for the figure's title
  await openQuiet(page);
  await inPage(page, (lab, name) => lab.put(name, 1), key);
  const [owner] = await inPage(page, (lab) => lab.view('requests').recent.values().next().value?.preference ?? []);

  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await page.locator('[data-enlarged-ring] circle[data-part=key]').click({ force: true });
  const why = page.getByRole('complementary', { name: 'Placement explanation' });
  await expect(why).toContainText(`Why does ${owner} own ${key}?`);
  await why.getByRole('button', { name: 'hash' }).click();
  await expect(page.getByRole('dialog', { name: 'hash' })).toContainText('A fixed-size number computed from data');
  await page.keyboard.press('Escape');

  await toggleLine(operations(page).last(), true);
  await page.getByRole('button', { name: 'Show in Messages' }).click();
  const messages = page.locator('[data-stage=messages]');
  await expect(messages.getByRole('img', { name: /W = 2 reached/ })).toBeVisible();
  expect(await seriousViolations(messages, 'all')).toEqual([]);
  await page.getByRole('radio', { name: 'Overview' }).click();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /Save (ring|overview) .* as SVG/i }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  const texts = await page.evaluate((source) => {
    const drawing = new DOMParser().parseFromString(source, 'image/svg+xml');
    return [...drawing.querySelectorAll('text')].map(({ textContent }) => textContent);
  }, svg);
  expect(texts).toContain('n1');
  expect(texts.some((text) => text?.includes(key))).toBe(true);
});
