// The ring during a partition: sides, clients and hints, on screen and in a saved diagram.
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { inPage, nodeRow, openQuiet } from '../support/lab-page';
import { clippedTexts, drawnTexts, smallTexts, watchCanvases } from '../support/readable';
import { expect, test } from '../support/test';

async function writeOnBothSides(page: Page, consistency: 'ap' | 'cp'): Promise<void> {
  await openQuiet(page, { consistency });
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n3']]);
    await lab.runFor(10_000);
    await lab.client('phone').put('cart:alice', 'ink', { via: 'n1' });
    await lab.client('laptop').put('cart:alice', 'cup', { via: 'n4' });
    await lab.runFor(100);
  });
}

test('on a phone, the ring shows which side of a partition can write and what the client received', async ({
  page,
}) => {
  await page.setViewportSize({ width: 380, height: 740 });
  await writeOnBothSides(page, 'cp');
  await expect(page.locator('[data-side="Side A"] text')).toContainText('can read and write');
  await expect(page.locator('[data-side="Side B"] text')).toContainText('cannot read or write');
  await expect(page.locator('[data-ring] [data-replica]')).toContainText(['ink', 'ink', 'no value']);
  await expect(page.locator('[data-ring-client=laptop]')).toContainText(/put.*unavailable/);
  await expect(page.getByRole('img', { name: 'Side B: n2, n4, n5: cannot read' })).toBeVisible();
  expect([...(await clippedTexts(page)), ...(await smallTexts(page))]).toEqual([]);
});

test('a hint is labelled with its owner and delivered after the partition heals', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await watchCanvases(page);
  await writeOnBothSides(page, 'ap');
  await expect(nodeRow(page, 'n2')).toContainText(/for n1.*cup/);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('select cart:alice');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-ring] [data-replica]')).toHaveText(['D1 ink', 'D1 ink', 'D2 cup']);
  await inPage(page, async (lab) => {
    await lab.heal();
    const isSent = () =>
      [...lab.view('messages').inFlight.values()].some(({ type, to }) => type === 'DeliverHint' && to === 'n1');
    for (let ms = 0; ms < 10_000 && !isSent(); ms += 4) await lab.runFor(4);
  });
  await expect(page.locator('[data-region]')).toHaveCount(0);
  // The file is a copy of the screen, which follows the lab with a short delay.
  await expect.poll(() => drawnTexts(page)).toContain('hint to n1');

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /Save ring .* as SVG/ }).click();
  const svg = await readFile(await (await download).path(), 'utf8');
  for (const text of ['hint for n1', 'cup', 'hint to n1', 'laptop']) expect(svg).toContain(`>${text}<`);

  await inPage(page, (lab) => lab.runFor(10_000));
  await expect(page.locator('[data-hints]')).toHaveCount(0);
});
