// The ring as the main picture: the buttons on its nodes, labelled messages, timers and the client's slots.
import type { Page } from '@playwright/test';
import { inPage, openQuiet, ringNode } from './support/lab-page';
import { watchCanvases } from './support/readable';
import { expect, test } from './support/test';

const drawnTexts = (page: Page) =>
  page
    .locator('[data-ring] canvas')
    .evaluate((canvas) => [...((canvas as { written?: Map<string, number> }).written?.keys() ?? [])]);

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 800 } });

  test('a node’s own buttons kill, start, isolate and reconnect it, by touch, mouse and keyboard', async ({ page }) => {
    await openQuiet(page);
    const button = (verb: string) => page.getByRole('button', { name: `${verb} node n3` });
    await button('Kill').tap();
    await expect(ringNode(page, 'n3')).toHaveAttribute('data-state', 'dead');
    await button('Start').press('Enter');
    await expect(ringNode(page, 'n3')).toHaveAttribute('data-state', 'live');
    await expect(button('Kill')).toBeFocused();
    await button('Isolate').click();
    await expect(page.locator('[data-cut=both]')).toHaveCount(4);
    await button('Reconnect').press('Enter');
    await expect(page.locator('[data-cut=both]')).toHaveCount(0);
  });
});

test('a write to a dead replica shows a timer, then a labelled hint, while the W slots fill', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await watchCanvases(page);
  await openQuiet(page, { w: 3 });
  await inPage(page, async (lab) => {
    await lab.kill('n3');
    await lab.pause();
    void lab.client('phone').put('cart:alice', ['pen', 'cup'], { via: 'n1' });
    await lab.runFor(60);
  });
  const slots = page.locator('[data-ring-client=phone] [data-slot]');
  await expect(slots).toHaveText(['n1 ✓', 'n4 ✓', '…']);
  await expect.poll(() => drawnTexts(page)).toContain('waiting');
  await inPage(page, (lab) => lab.runFor(45));
  await expect.poll(() => drawnTexts(page)).toEqual(expect.arrayContaining(['timed out', 'hint for n3', 'pen, cup']));
  await expect(ringNode(page, 'n2')).toHaveAttribute('data-emphasis', 'active');
  await expect(ringNode(page, 'n5')).not.toHaveAttribute('data-emphasis', 'active');
  await inPage(page, (lab) => lab.runFor(100));
  await expect(slots).toHaveText(['n1 ✓', 'n4 ✓', 'n2 ✓']);
});
