// What if on a cluster in Web Workers. The component tests have the rest.
import { inPage, liveNodes, openPage, waitForWorkspace } from '../support/lab-page';
import { expect, test } from '../support/test';

test('What if replays a run from before a reload, leads to Compare, and saves no run', async ({ page }) => {
  const button = (name: string | RegExp) => page.getByRole('button', { name, exact: true });
  const runs = page.getByRole('button', { name: /^Runs/ });
  const reload = async () => {
    await waitForWorkspace(page);
    await page.reload();
    await expect(liveNodes(page)).toHaveCount(4);
  };

  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.pause();
    await lab.kill('n3');
    await Promise.all([lab.client('phone').put('cart:alice', ['pen'], { via: 'n1' }), lab.runFor(300)]);
  });
  await reload();

  await page.getByTitle('All settings of this cluster').click();
  await page.getByRole('dialog').getByRole('button', { name: 'What if…' }).click();
  await button(/^strict quorum/).click();
  await expect(page.locator('[data-caption]')).toHaveText('Same outcomes, but no hint was kept for n3.');
  expect(await inPage(page, (lab) => lab.config.hintedHandoff)).toBe(true);

  await button('Compare').click();
  await expect(page.locator('[data-comparison=finished] [data-design]')).toHaveText([/sloppy quorum/, /strict quorum/]);
  await page.getByRole('link', { name: 'Back to my cluster' }).click();
  await expect(page.getByRole('radio', { name: 'What if' })).toBeChecked();

  await reload();
  await expect(page.getByRole('radio', { name: 'What if' })).toBeHidden();
  await runs.click();
  await expect(page.getByRole('menu')).toHaveText(/^My cluster\s*Open a run…$/);
});
