// The main picture: the nodes' cards, the hash ring, labelled messages, timers and the client's slots.
import type { Locator } from '@playwright/test';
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
  showNodeDetails,
  showTab,
} from '../support/lab-page';
import { drawnTexts, watchCanvases } from '../support/readable';
import { cardFontPx, ringDiameter } from '../support/ring-size';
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
  await expect(slots).toHaveText(['n1✓', 'n4✓', '…']);
  await expect.poll(() => drawnTexts(page)).toContainEqual(expect.stringMatching(/^n3: \d+ ms left$/));
  await inPage(page, (lab) => lab.runFor(45));
  await expect.poll(() => drawnTexts(page)).toEqual(expect.arrayContaining(['hint for n3', 'pen, cup']));
  expect((await drawnTexts(page)).join()).not.toContain('left');
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-emphasis', 'active');
  await expect(networkNode(page, 'n5')).not.toHaveAttribute('data-emphasis', 'active');
  await inPage(page, (lab) => lab.runFor(100));
  await expect(slots).toHaveText(['n1✓', 'n4✓', 'n2✓']);
});

test('a partition moves no card, and cards show what differs and open the whole value', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openQuiet(page);
  const before = await middleOf(networkNode(page, 'n4'));
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.client('phone').put('cart:alice', { name: 'Alice', qty: 2, city: 'Oslo' }, { via: 'n1' });
    await lab.client('laptop').put('cart:alice', { name: 'Alice', qty: 3, city: 'Oslo' }, { via: 'n4' });
    await lab.runFor(300);
  });
  await expect(page.locator('[data-ring] [data-replica]')).toHaveText([
    /^D1 (name: Alice, )?qty: 2, /,
    /^D2 (name: Alice, )?qty: 3, /,
    /^D2 (name: Alice, )?qty: 3, /,
  ]);
  await expect(page.locator('[data-region]')).toHaveCount(2);
  expect((await middleOf(networkNode(page, 'n4'))).x).toBeCloseTo(before.x);

  const colourOf = (part: Locator) => part.evaluate((element) => getComputedStyle(element).color);
  const [two, three] = await Promise.all(['n1', 'n4'].map((node) => colourOf(page.locator(`[data-replica=${node}]`))));
  expect(two).not.toBe(three);
  expect(await colourOf(page.locator('[data-ring-client=laptop]').getByText('D2'))).toBe(three);

  await showNodeDetails(page, 'n4');
  await expect(page.getByRole('region', { name: 'Values on n4' })).toContainText(/Alice.*3.*Oslo/s);
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'heal 6 links' }).click();
  await expect(page.locator('[data-region]')).toHaveCount(0);
  await showTab(page, 'Versions');
  expect(await colourOf(page.locator('[data-version] [data-part=label]', { hasText: 'D2' }))).toBe(three);
});

test('the hash ring names the key’s owners, and takes the stage on a click and during a ring change', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openQuiet(page);
  await putByHand(page, 'cart:alice', 'pen');
  await expect(page.locator('[data-rank] text')).toHaveText(['n1', 'n3', 'n4']);
  const walk = page.locator('[data-figure=ring]');
  await expect(walk.locator('[data-step=skipped]')).toHaveCount(2);
  const settings = page.getByTitle('All settings of this cluster').locator('.truncate');
  await expect(page.getByRole('button', { name: 'Lower R' })).toBeVisible();
  expect(await settings.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth), 'clipped').toBe(0);

  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await expect(page.locator('[data-enlarged-ring] [data-rank] text')).toHaveText(['n1', 'n3', 'n4']);
  await expect(page.locator('[data-ring] [data-replica]')).toHaveText(['D1 pen', 'D1 pen', 'D1 pen']);
  const chip = page.locator('[data-ring] [data-replica] [title=pen], [data-ring] [data-replica][title=pen]').first();
  const colourOf = (element: typeof chip) => element.evaluate((each) => getComputedStyle(each).color);
  expect(await colourOf(chip), 'versions keep their colours').not.toBe(await colourOf(page.locator('body')));
  await page.getByRole('button', { name: 'Shrink the hash ring' }).click();
  await expect(walk).toBeVisible();
  await expect(page.locator('[data-band]')).toHaveCount(0);

  await inPage(page, async (lab) => {
    await lab.pause();
    void lab.addNode();
    while (lab.view('ring').change === undefined) await lab.runFor(2);
  });
  await expect.poll(() => ringDiameter(page)).toBeGreaterThanOrEqual(350);
  await inPage(page, (lab) => lab.runFor(30_000));
  await expect(walk).toBeVisible();
  await expect(page.locator('[data-band]')).toHaveCount(0);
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

test('tiles tell an old version from a new one by its place, not only by its colour', async ({ page }) => {
  await openQuiet(page, { nodes: 16, n: 16, r: 1, w: 2 });
  await inPage(page, async (lab) => {
    await lab.client('phone').put('cart', 'old', { via: 'n1' });
    await lab.runFor(200);
    await lab.kill('n3');
  });
  await putByHand(page, 'cart', 'new');
  await inPage(page, (lab) => lab.runFor(200));
  await page.setViewportSize({ width: 683, height: 200 });

  const placesOn = (node: string) =>
    networkNode(page, node)
      .locator('[data-held]')
      .evaluateAll((bars) => bars.map((bar) => getComputedStyle(bar).visibility));
  await expect.poll(() => placesOn('n1')).toEqual(['hidden', 'visible']);
  expect(await placesOn('n3')).toEqual(['visible', 'hidden']);
});
