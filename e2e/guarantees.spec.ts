// The guarantee indicators below the ring: their state at the viewed time, and the reason for it.
import { clickOnRing, inPage, openQuiet, ringLink } from './support/lab-page';
import { expect, test } from './support/test';

test('a guarantee shows “pending” while replicas differ, and “violated” with a link once all are wiped', async ({
  page,
}) => {
  await openQuiet(page, { hintedHandoff: false });
  const guarantees = page.getByRole('region', { name: 'Guarantees' });
  const chip = (name: string) => guarantees.getByRole('button', { name });
  await expect(guarantees.getByRole('button')).toHaveText([
    'nothing acknowledged is lost',
    'contexts honoured',
    'replicas agree',
  ]);
  await inPage(page, (lab) => lab.put('cart:alice', 'pen'));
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
  await expect(chips.last()).toHaveText('linearizable');
  await page.setViewportSize({ width: 1280, height: 480 });
  await expect(chips).toHaveCount(0);
});
