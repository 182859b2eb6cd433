// Seeing a conflict in Versions, and resolving it by touch or with the debugger.
import { inPage, openQuiet, showDetails, showTab, showVersions, viewTab } from '../support/lab-page';
import { interceptedTaps } from '../support/readable';
import { expect, test } from '../support/test';

test('a function that is typed for a key’s siblings in the debugger gives the value that Resolve stores', async ({
  page,
}) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    const phone = lab.client('phone');
    const laptop = lab.client('laptop');
    await phone.put('cart:alice', ['pen', 'ink']);
    await laptop.get('cart:alice');
    await phone.put('cart:alice', ['ink']);
    await laptop.put('cart:alice', ['pen', 'ink', 'cup']);
  });
  await page.keyboard.press('Control+k');
  await page.keyboard.type('conflict');
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Debug this conflict' }).click();
  await expect(page.getByRole('table', { name: 'Edits' })).toContainText(/phone D2.*laptop D3/);
  await page.getByRole('textbox', { name: 'Merge function' }).fill('(base, siblings) => siblings.flat().length');
  await page.getByRole('textbox', { name: 'Call', exact: true }).fill('merge(base, siblings)');
  await expect(page.locator('[data-version=result]').first()).toContainText('4');

  // A replay shows another run, and the way back still leads to the user's own.
  await page.getByRole('button', { name: 'Replay on a cluster' }).first().click();
  await page.getByRole('link', { name: 'Back to the debugger' }).click();
  await expect(page.locator('[data-version=result]').first()).toContainText('4');
  await page.getByRole('button', { name: 'Back to Resolve' }).click();
  await expect(page.getByLabel('Or store the result of your merge function')).toHaveValue('4');
  await page.getByRole('button', { name: 'Put merged value' }).click();
  await expect
    .poll(() => inPage(page, async (lab) => (await lab.get('cart:alice', { all: true })).siblings))
    .toEqual([4]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('Resolve responds to a tap, and adjacent controls do not intercept taps', {
    tag: '@nightly',
  }, async ({ page }) => {
    await openQuiet(page);
    await inPage(page, async (lab) => {
      await lab.put('cart:alice', ['pen']);
      await lab.put('cart:alice', ['ink']);
      await lab.client('phone').get('cart:alice', { all: true });
    });
    await viewTab(page, 'Story').tap();
    const dialog = page.getByRole('dialog', { name: 'Resolve cart:alice' });
    await page.getByRole('button', { name: 'Resolve…' }).tap();
    await expect(dialog).toBeVisible();
    await dialog.getByRole('button', { name: 'Close' }).tap();
    await expect(dialog).toBeHidden();
    // A line that has scrolled out of the list would count as lying beneath the form.
    await page.getByRole('region', { name: 'Story' }).evaluate((list) => list.scrollTo(0, 0));
    for (const part of ['Story', 'Versions']) {
      await viewTab(page, part).tap();
      expect(await interceptedTaps(page), part).toEqual([]);
    }
  });
});

test('in a laptop’s window, Versions shows the graph, the replicas and Resolve for a write on each side of a partition', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openQuiet(page);
  await inPage(page, async (lab) => {
    const phone = lab.client('phone');
    const laptop = lab.client('laptop');
    const cart = ['pen', 'ink', 'cup'];
    await phone.put('cart:alice', cart, { via: 'n1' });
    await laptop.get('cart:alice');
    await lab.partition([['n1', 'n2']]);
    await laptop.put('cart:alice', [...cart, 'notebook'], { via: 'n4' });
    await phone.put('cart:alice', [...cart, 'stapler'], { via: 'n1' });
    await lab.runFor(1000);
  });
  await showVersions(page);
  await showDetails(page);
  const view = page.locator('[data-stage=versions]');
  await expect(view.locator('[data-status=sibling] [data-differs]')).toHaveText([/notebook$/, /stapler$/]);
  const parts = view
    .locator('[data-version], [aria-label=Replicas] > li:first-child')
    .or(view.getByRole('button', { name: 'Resolve…' }));
  await expect(parts).toHaveCount(3 + 1 + 1);
  for (const part of await parts.all()) await expect(part).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('[data-caption]')).toContainText('as a hint');
});

test('siblings that differ only beyond their previews look different, and a click shows the whole value', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    for (const qty of [2, 3]) await lab.put('order', { note: 'fragile '.repeat(40), qty });
  });
  await showVersions(page);
  await expect(page.locator('[data-version] [data-field=qty]')).toHaveText(['qty 2', 'qty 3']);
  await page.locator('[data-version]').last().click();
  await expect(page.getByRole('region', { name: 'Selected version' })).toContainText('fragile ","qty":3}');

  await showTab(page, 'Messages');
  await showDetails(page);
  const puts = page.locator('[data-item=arrow]', { hasText: 'put order' });
  await expect(puts).toHaveCount(2);
  expect(new Set(await puts.allTextContents()).size).toBe(2);
  await puts.last().click();
  await expect(page.getByRole('region', { name: 'Whole value' })).toContainText('fragile ","qty":3}');
});
