// The guarantee indicators below the ring: their state at the viewed time, and the reason for it.
import { clickOnRing, inPage, openPage, openQuiet, ringLink } from './support/lab-page';
import { expect, test } from './support/test';

test('a guarantee shows “pending” while replicas differ, and “violated” with a link once all are wiped', async ({
  page,
}) => {
  await openQuiet(page, { hintedHandoff: false });
  const guarantees = page.getByRole('region', { name: 'Guarantees' });
  const chip = (name: string) => guarantees.getByRole('button', { name });
  await expect(guarantees.getByRole('button')).toHaveText([
    'nothing acknowledged is lostnot checked',
    'contexts honourednot checked',
    'replicas agreenot checked',
  ]);
  await inPage(page, (lab) => lab.put('cart:alice', 'pen'));
  await expect(chip('nothing acknowledged is lost')).toHaveAttribute('data-promise', 'holds');
  await clickOnRing(page, ringLink(page, 'n1-n3'));
  await inPage(page, (lab) => lab.put('cart:alice', 'ink', { via: 'n1' }));
  await expect(chip('replicas agree')).toHaveText('replicas agreepending');
  await chip('replicas agree').click();
  const why = page.getByRole('dialog', { name: 'replicas agree' });
  await expect(why).toContainText('n1 → n3, n3 → n1 are cut');
  await expect(why.getByRole('button')).toContainText('the home replicas of cart:alice differ');
  await page.keyboard.press('Escape');

  await inPage(page, async (lab) => {
    for (const node of ['n1', 'n3', 'n4']) {
      await lab.kill(node);
      await lab.wipe(node);
    }
  });
  await expect(chip('nothing acknowledged is lost')).toContainText('violated');
  await expect(guarantees.getByText('Guarantee violated: nothing acknowledged is lost.')).toHaveAttribute(
    'aria-live',
    'polite',
  );
  await chip('nothing acknowledged is lost').click();
  await page
    .getByRole('dialog', { name: 'nothing acknowledged is lost' })
    .getByRole('button', { name: /no disk has it any more/ })
    .first()
    .click();
  await expect(page.getByText('You are viewing the past')).toBeVisible();
  await page.getByRole('tab', { name: 'Versions' }).last().click();
  await expect(page.getByRole('region', { name: 'Siblings' })).toContainText('"ink"');
  await expect(chip('nothing acknowledged is lost')).not.toContainText('violated'); // not yet violated at the viewed time
  await page.keyboard.press('Escape');
  await expect(chip('nothing acknowledged is lost')).toContainText('violated');
});

test('the guarantee indicators depend on the settings, and are hidden when the ring needs the space', async ({
  page,
}) => {
  await openQuiet(page, { consistency: 'cp' });
  const chips = page.getByRole('region', { name: 'Guarantees' }).getByRole('button');
  await expect(chips).toHaveCount(4);
  await expect(chips.last()).toHaveText('linearizablenot checked');
  await page.setViewportSize({ width: 1280, height: 480 });
  await expect(chips).toHaveCount(0);
});

test('“replicas agree” stays pending after a reload while a partition keeps replicas apart', async ({ page }) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart:alice', 'pen', { via: 'n1' });
    await lab.put('cart:alice', 'ink', { via: 'n5' });
  });
  const agree = page.getByRole('region', { name: 'Guarantees' }).getByRole('button', { name: 'replicas agree' });
  await expect(agree).toHaveAttribute('data-promise', 'not-yet');
  await page.reload();
  await expect(agree).toHaveAttribute('data-promise', 'not-yet');
  await agree.click();
  await expect(page.getByRole('dialog', { name: 'replicas agree' })).toContainText('replicas of cart:alice differ');
});

test('“replicas agree” holds for the sample data once a new node has joined', async ({ page }) => {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'Load sample data' }).click();
  const agree = page.getByRole('region', { name: 'Guarantees' }).getByRole('button', { name: 'replicas agree' });
  await expect(agree).toHaveAttribute('data-promise', 'holds');
  await inPage(page, async (lab) => {
    await lab.addNode();
    await lab.runFor(5000);
  });
  await expect(page.getByRole('region', { name: 'Guarantees' })).toHaveAttribute('aria-busy', 'false');
  await expect(agree).toHaveAttribute('data-promise', 'holds');
  await agree.click();
  await expect(page.getByRole('dialog', { name: 'replicas agree' })).toContainText('Checked 6 keys.');
});
