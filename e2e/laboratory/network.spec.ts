// The main picture on other devices, and with other clusters.
import {
  clickOnNetwork,
  client,
  clientTab,
  inPage,
  middleOf,
  networkLink,
  networkNode,
  nodeRow,
  openQuiet,
  putByHand,
  runCommand,
  showTab,
} from '../support/lab-page';
import { cardFontPx } from '../support/ring-size';
import { expect, test } from '../support/test';

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 800 } });

  test('a node’s card can kill, start, isolate and reconnect it, by touch, mouse and keyboard', {
    tag: '@nightly',
  }, async ({ page }) => {
    await openQuiet(page);
    const button = (verb: string) => nodeRow(page, 'n3').getByRole('button', { name: `${verb} n3` });
    await button('Crash').tap();
    await expect(networkNode(page, 'n3')).toHaveAttribute('data-state', 'dead');
    await button('Restart').press('Enter');
    await expect(networkNode(page, 'n3')).toHaveAttribute('data-state', 'live');
    await expect(button('Crash')).toBeFocused();
    await button('More actions for').click();
    await page.getByRole('menuitem', { name: 'Isolate' }).click();
    await expect(page.locator('[data-cut=both]')).toHaveCount(4);
    await button('More actions for').press('Enter');
    await page.getByRole('menuitem', { name: 'Heal all its links' }).press('Enter');
    await expect(page.locator('[data-cut=both]')).toHaveCount(0);
  });
});

test('the two clients start with different values and nodes', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await openQuiet(page);
  for (const name of ['phone', 'laptop']) {
    await clientTab(page, name).click();
    await client(page).getByRole('button', { name: 'Put', exact: true }).click();
    await expect(page.locator(`[data-ring-client=${name}]`)).toHaveAttribute(
      'data-via',
      name === 'phone' ? 'n1' : 'n4',
    );
  }
  await inPage(page, (lab) => lab.runFor(3000));
  await expect(page.locator('[data-replica=n4]')).toHaveText(['D1 pen, ink', 'D2 pen, cup']);

  await runCommand(page, 'Projector on');
  await expect.poll(() => cardFontPx(page)).toBeGreaterThanOrEqual(20);
});

test('on a phone, a card keeps a key count of three digits', { tag: '@nightly' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 700 });
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await Promise.all(Array.from({ length: 400 }, (_, i) => lab.put(`k${i}`, i)));
    await lab.client('phone').put('cart:alice', 'pen');
    await lab.client('laptop').get('cart:alice');
  });
  await expect(nodeRow(page, 'n2').getByText(/^\d{3} keys$/)).toBeVisible();
});

test('of 16 nodes, the key’s replicas name its version on their tiles, and the keyboard reaches any other node', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { nodes: 16 });
  await putByHand(page, 'cart', 'pen');
  const replicas = page.locator('[data-node]:has([data-tile-words] > *)');
  await expect(replicas).toHaveText([/D1/, /D1/, /D1/]);
  const names = await replicas.evaluateAll((all) => all.map((tile) => tile.getAttribute('data-node')));
  const other = ['n1', 'n2', 'n3', 'n4'].find((node) => !names.includes(node)) ?? '';
  await page.getByRole('button', { name: 'All nodes' }).press('Enter');
  await page.getByRole('menuitem', { name: new RegExp(`^${other} `) }).press('Enter');
  await expect(page.getByRole('region', { name: `Values on ${other}` })).toBeVisible();
  const list = page.getByRole('navigation', { name: 'Cluster as a list' });
  await list.getByRole('button', { name: `Crash ${other}`, exact: true }).press('Enter');
  await expect(networkNode(page, other)).toHaveAttribute('data-state', 'dead');
});

test('the small ring beside another view has no cards, and cuts, heals, kills and starts', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await showTab(page, 'Versions');
  await clickOnNetwork(page, networkLink(page, 'n1-n3'));
  await expect(networkLink(page, 'n1-n3')).toHaveAttribute('data-cut', 'both');
  await page.getByRole('button', { name: 'heal 1 link' }).click();
  await expect(networkLink(page, 'n1-n3')).toHaveAttribute('data-cut', 'no');
  await expect(page.locator('[data-card]')).toHaveCount(0);
  for (const [verb, state] of Object.entries({ Crash: 'dead', Restart: 'live' })) {
    await clickOnNetwork(page, networkNode(page, 'n2'));
    await page.getByRole('menuitem', { name: `${verb} n2` }).click();
    await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', state);
  }
});

test('a link’s tooltip follows a cut and a heal while the pointer is still', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  const { x, y } = await middleOf(networkLink(page, 'n1-n2'));
  const tooltip = page.getByText(/^(Cut|Heal) n1 ↔ n2$/);
  await page.mouse.move(x, y);
  await expect(tooltip).toHaveText(/^Cut/);

  await inPage(page, (lab) => lab.cut('n1', 'n2'));
  await expect(tooltip).toHaveText(/^Heal/);

  await inPage(page, (lab) => lab.heal());
  await expect(tooltip).toHaveText(/^Cut/);
});

test('with a service rate from the form, nodes and cards show how busy they are', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await runCommand(page, 'New cluster');
  await page.getByText('More settings').click();
  await page.getByPlaceholder('unlimited').fill('20');
  await page.getByRole('button', { name: 'Create cluster' }).click();
  await expect(page.getByRole('dialog')).toBeHidden();

  await inPage(page, async (lab) => {
    await lab.pause();
    void lab.load({ perSecond: 60, reads: 1, keys: 1, durationMs: 2500, trace: 'counts' });
    await lab.runFor(2500);
  });
  await expect(page.locator('[data-ring] [data-load=overloaded]')).toHaveCount(3);
  await expect(page.locator('[data-card]', { hasText: 'overloaded' })).toHaveCount(3);

  await inPage(page, (lab) => lab.runFor(3000));
  await expect(page.locator('[data-ring] [data-load]')).toHaveCount(0);
});
