// Background workers that fail to load: the failure is reported, and the cluster keeps working.
import { readdirSync, readFileSync } from 'node:fs';
import { guaranteeIndicator, inPage, liveNodes, openPage, openQuiet, slowDown, toast } from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ allowedErrors: /Failed to load resource|history worker failed/ });

test('the page reports a failed guarantee check worker, and the cluster keeps working', { tag: '@nightly' }, async ({
  page,
}) => {
  await page.route('**/guarantees.worker-*', (route) => route.abort());
  await openQuiet(page);
  await expect(guaranteeIndicator(page)).toHaveText('Guarantees not checked');
  await guaranteeIndicator(page).click();
  await expect(page.getByText('The guarantee check worker failed')).toBeVisible();
  await page.keyboard.press('Escape');
  expect(await inPage(page, (lab) => lab.put('key', 'value'))).toMatchObject({ outcome: 'ok' });
});

test('if the worker that restores history fails to load after a reload, the page reports it', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  await page.route('**/history.worker-*', (route) => route.abort());
  const warning = page.waitForEvent('console', (message) => message.text().includes('history worker failed'));
  await page.reload();
  await warning;
  await expect(toast(page)).toContainText('The history before the last reload could not be restored');
  await toast(page).getByRole('button', { name: 'Close toast' }).click();
  await expect(toast(page)).toHaveCount(0);
  await expect(liveNodes(page)).toHaveCount(5);
});

test.describe('with a bug planted in the protocol', () => {
  test.use({ ownPage: true });

  test('a failed assertion stops its node, gives the seed and a link, and deletes nothing', async ({
    page,
    context,
  }) => {
    const invariant = /,["`]a write must keep every sibling/;
    for (const name of readdirSync('dist/assets').filter((each) => each.endsWith('.js'))) {
      const code = readFileSync(`dist/assets/${name}`, 'utf8');
      const failsSecondWrite = '&&(globalThis.writes=(globalThis.writes??0)+1)<2$&';
      if (!invariant.test(code)) continue;
      await context.route(`**/${name}`, (route) =>
        route.fulfill({ contentType: 'text/javascript', body: code.replace(invariant, failsSecondWrite) }),
      );
    }

    await openPage(page);
    const { node, seed } = await inPage(page, async (lab) => {
      await lab.speed('max');
      const via = String((await lab.put('planted', 'pen', { w: 3 })).coordinator);
      await lab.put('planted', 'ink', { via });
      return { node: via, seed: lab.seed };
    });
    await slowDown(page);

    const banner = page
      .getByRole('alert')
      .filter({ hasText: `${node} has stopped` })
      .locator('..');
    await expect(banner).toContainText(`(rule 9)”, but no data was deleted. Save or share this run (seed ${seed})`);
    await banner.getByRole('button', { name: 'Share this run…' }).click();
    await expect(page.getByRole('dialog').getByRole('textbox', { name: /link/i }).first()).toHaveValue(/#run=/);
    await page.keyboard.press('Escape');

    const read = await inPage(
      page,
      async (lab, via) => {
        await lab.partition([[via]]); // only its own disk can supply the value
        await lab.start(via);
        return lab.get('planted', { via, r: 1 });
      },
      node,
    );
    expect(read?.siblings).toEqual(['pen']);
    await expect(banner).toBeHidden();

    await page.reload();
    await expect(liveNodes(page)).toHaveCount(5);
    const reread = await inPage(
      page,
      (lab, via) => lab.speed('max').then(() => lab.get('planted', { via, r: 1 })),
      node,
    );
    expect(reread?.siblings).toEqual(['pen']);
  });
});
