// The narrated story: captions, the list of beats, moving by beats, and the pace of the live clock.

import type { Page } from '@playwright/test';
import { inPage, nodeRow, openPage, openQuiet, operations, putByHand, withPlayerOptions } from '../support/lab-page';
import { horizontalOverflow } from '../support/layout';
import { expect, test } from '../support/test';

const caption = (page: Page) => page.locator('[data-caption]');
const beats = (page: Page) => page.locator('[data-beat]');
const transport = (page: Page) => inPage(page, (lab) => lab.status().transport);

const PUT = [
  'phone asks n1 to put cart = “pen”.',
  'n1 stores “pen” and sends it to n2 and n5. It needs W=2 copies stored.',
  /^n1 and n\d have acknowledged \(W=2\), so n1 tells phone that the put succeeded, without waiting for n\d\.$/,
] as const;

const KEY_MOMENTS = [
  'phone puts cart = “pen”. n1 stores it, and sends it to n2 and n5.',
  /^n1 and n\d acknowledge “pen” \(W=2\), so phone’s put succeeds/,
] as const;

const showEveryStep = (page: Page) => withPlayerOptions(page, (options) => options.getByLabel('Every step').check());

async function openPlaying(page: Page): Promise<void> {
  await openQuiet(page, {}, { executor: 'in-process' });
  await inPage(page, async (lab) => {
    await lab.put('other', 1);
    await lab.play();
  });
  await expect(caption(page)).toContainText('succeeds');
}

test('a request has its key moments as captions, and its opened line has every step', async ({ page }) => {
  await openQuiet(page);
  await putByHand(page, 'cart', 'pen');
  await expect(caption(page)).toHaveText(KEY_MOMENTS[1]);
  await expect(operations(page).last()).not.toContainText(KEY_MOMENTS[0]);

  await operations(page).last().getByRole('button').first().click();
  await expect(beats(page)).toHaveText([...PUT]);
  await beats(page).first().click();
  await expect(caption(page)).toHaveText(PUT[0]);
  for (const moment of KEY_MOMENTS) {
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(caption(page)).toHaveText(moment);
  }

  await showEveryStep(page);
  await page.reload();
  await withPlayerOptions(page, (options) => expect(options.getByLabel('Every step')).toBeChecked());
});

test('a phone held sideways shows the latest line of the story', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 844, height: 340 });
  await openQuiet(page);
  for (const value of ['pen', 'ink', 'cup']) {
    await putByHand(page, 'cart', value);
    await expect(operations(page).last()).toContainText(new RegExp(`${value}.*ok`));
  }
  await expect(operations(page).last().getByRole('button').first()).toBeInViewport({ ratio: 0.99 });

  await expect(page.locator('[data-rows]')).toBeVisible();
  expect(await horizontalOverflow(page), 'px wider than the window').toBe(0);
});

test('the lab can wait between actions, and each action resumes it', { tag: '@nightly' }, async ({ page }) => {
  await openPlaying(page);
  await withPlayerOptions(page, (options) => options.getByLabel('Wait between actions').check());
  await expect.poll(() => transport(page)).toBe('paused');
  await nodeRow(page, 'n5')
    .getByRole('button', { name: /^crash/i })
    .click();
  await expect(caption(page)).toHaveText('n5 crashes.');
  await putByHand(page, 'cart', 'pen');
  await expect(caption(page)).toContainText('n5 did not respond in time, so');
  await expect.poll(() => transport(page)).toBe('paused');
  const kinds = await inPage(page, (lab) => lab.events().map(({ kind }) => kind));
  expect(kinds.filter((kind) => kind === 'RequestClosed')).toHaveLength(2);
  expect(kinds).not.toContain('NodeSuspected');
});

test('an action also resumes a waiting lab if the narration has not loaded yet', async ({ page }) => {
  await openPage(page);
  await withPlayerOptions(page, (options) => options.getByLabel('Wait between actions').check());
  await expect.poll(() => transport(page)).toBe('paused');

  // The narration loads when the browser is idle.
  await page.addInitScript(() => {
    window.requestIdleCallback = (callback) => {
      window.addEventListener('idle', () => callback({ didTimeout: false, timeRemaining: () => 50 }));
      return 0;
    };
  });
  await page.reload();
  await putByHand(page, 'cart', 'pen');
  await expect.poll(() => inPage(page, (lab) => lab.events({ kind: 'RequestClosed' }).length)).toBe(1);
  await page.evaluate(() => window.dispatchEvent(new Event('idle')));

  await expect(operations(page).last()).toContainText('ok');
  await expect.poll(() => transport(page)).toBe('paused');
});
