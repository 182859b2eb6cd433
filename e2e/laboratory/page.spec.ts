// Basic mouse and keyboard interactions, and the feedback the page gives.
import type { Locator } from '@playwright/test';
import {
  clickOnNetwork,
  client,
  clientTab,
  inPage,
  lasso,
  liveNodes,
  networkNode,
  nodeName,
  openPage,
  openQuiet,
  operations,
  putByHand,
  showDetails,
  showNodeDetails,
  showTab,
  showVersions,
  stageView,
  toast,
  toggleLine,
} from '../support/lab-page';
import { expect, test } from '../support/test';

test.use({ viewport: { width: 1920, height: 950 } });

test('after a put and a get by mouse during playback, the result text, the ring and the Versions view agree', async ({
  page,
}) => {
  await openPage(page);
  await putByHand(page, 'cart:bob', '["pen"]');
  const put = operations(page).last();
  await expect(put).toContainText(/put cart:bob .*?ok · 2 acks \(W=2\)/);
  await toggleLine(put, true);
  // The replicas that responded, in the order of the ring.
  for (const role of ['coordinator', 'replica']) await expect(put).toContainText(new RegExp(`n\\d${role}✓`));
  await toggleLine(put, false);

  const preference = await inPage(page, (lab) =>
    [...lab.view('requests').recent.values()].flatMap(({ preference }) => preference),
  );
  await expect(page.locator('[data-figure=ring]')).toContainText('cart:bob');
  await expect(page.locator('[data-rank]')).toHaveText(preference);
  await showVersions(page);
  await showDetails(page);
  const holders = page.locator('[aria-label=Replicas] > li');
  await expect(holders).toHaveText([new RegExp(`^${preference.toSorted().join(' ')} Stored D1 `)]);
  await expect(page.locator('[data-version][data-status=current]')).toContainText(/^D1.*pen/);

  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText(/get cart:bob → penok · 2 replies \(R=2\)/);
  await expect(client(page)).toContainText('phone has context n1:1 from its last get');
  await client(page).getByLabel('Value').fill('["pen","ink"]');
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(page.locator('[data-version][data-status=current]')).toContainText(/^D2.*pen, ink/);
  await expect(client(page)).toContainText('phone has context n1:2 from its last put');
  await expect(holders.locator('[data-reply]')).toHaveText(['D2']);
});

test('a put and a get work by keyboard, and Space activates the focused button', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await client(page).getByLabel('Key').focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('keys');
  await page.keyboard.press('Tab');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('only k? and 1 c');
  await client(page).getByLabel('Key').focus();
  await page.keyboard.press('Enter');
  await expect(operations(page).last()).toContainText(/put keys .*?ok · 2 acks \(W=2\)/);
  await showVersions(page);
  await expect(page.locator('[data-version][data-status=current]')).toContainText(/^D1.*only k\? and 1 c/);

  await client(page).getByRole('button', { name: 'Put', exact: true }).focus();
  await page.keyboard.press('Tab');
  await expect(client(page).getByRole('button', { name: 'Get', exact: true })).toBeFocused();
  await page.keyboard.press(' ');
  await expect(operations(page).last()).toContainText(/get keys .*?ok · 2 replies \(R=2\)/);
  expect(await inPage(page, (lab) => lab.status().transport)).toBe('on-demand');
  await expect(page.getByRole('dialog')).toBeHidden();
});

test('the details of a paused node say since when it is paused', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await putByHand(page, 'cart', 'pen');
  await nodeName(page, 'n1').click();
  await page.getByRole('menuitem', { name: 'Pause n1' }).click();
  await showNodeDetails(page, 'n1');
  await expect(page.getByText(/^paused since/)).toBeVisible();
});

test('loading the sample data shows six keys on the ring and in the key list', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'Load sample data' }).click();
  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await expect(page.locator('[data-ring] [data-key]')).toHaveCount(6);
  await expect(page.locator('[data-enlarged-ring]')).toContainText('hash(cart:alice)'); // the form keeps its key
  await expect(operations(page)).toHaveText(Array.from({ length: 6 }, () => /put .*ok · 2 acks \(W=2\)/));
  await showTab(page, 'Versions');
  await stageView(page, 'Versions').getByRole('heading', { level: 2 }).getByRole('button').click();
  await expect(page.getByRole('dialog', { name: 'Keys' }).getByRole('listitem')).toHaveCount(6);
  await page.keyboard.press('Escape');
  await showTab(page, 'Overview');
  await page.getByRole('button', { name: 'Enlarge Hash ring' }).click();
  await clickOnNetwork(page, page.locator('[data-ring] [data-key-name="session:5678"] text'));
  await showTab(page, 'Versions');
  await expect(page.locator('[data-version][data-status=current]')).toContainText('active');
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText(/get session:5678 .*?ok/);
});

test('dragging a line across links cuts them all, and one undo heals them all', async ({ page }) => {
  await openQuiet(page);
  const { x = 0, y = 0, width = 0, height = 0 } = (await networkNode(page, 'n1').boundingBox()) ?? {};
  await page.mouse.move(x + width + 15, y);
  await page.mouse.down();
  await page.mouse.move(x + width + 15, y + height + 15, { steps: 5 });
  await page.mouse.move(x, y + height + 15, { steps: 5 });
  await page.mouse.up();
  await expect(page.locator('[data-link^="n1-"][data-cut=both]')).toHaveCount(4);
  await expect(page.locator('[data-cut=both]')).toHaveCount(4);
  await page.getByRole('button', { name: /^Undo cut \d+ links$/ }).click();
  await expect(page.locator('[data-cut=both]')).toHaveCount(0);
});

test('writes on both sides of a lasso-drawn partition create siblings, which the conflict dialog resolves', {
  tag: '@main',
}, async ({ page }) => {
  await openQuiet(page);
  await lasso(page, ['n1', 'n2']);
  await expect(page.locator('[data-cut=both]')).toHaveCount(6);
  for (const [name, node, value] of [
    ['phone', 'n1', '["left"]'],
    ['laptop', 'n4', '["right"]'],
  ] as const) {
    await clientTab(page, name).click();
    await client(page).getByRole('button', { name: /^via / }).click();
    await page.getByRole('menuitemcheckbox', { name: node }).click();
    await putByHand(page, 'cart:alice', value);
    await expect(operations(page).filter({ hasText: 'ok · 2 acks (W=2)' })).toHaveCount(node === 'n1' ? 1 : 2);
  }
  await page.getByRole('button', { name: 'heal 6 links' }).click();
  await expect(page.locator('[data-cut=both]')).toHaveCount(0);
  await inPage(page, (lab) => lab.runFor(20_000)); // wait for hinted handoff
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText(/get cart:alice .*?2 siblings/);
  await showTab(page, 'Versions');
  await showDetails(page);
  await expect(page.locator('[data-version][data-status=sibling]')).toHaveCount(2);

  await page.getByRole('button', { name: 'Resolve…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Resolve cart:alice' });
  const colourOf = (element: Locator) => element.evaluate((each) => getComputedStyle(each).color);
  for (const value of ['left', 'right'])
    expect(await colourOf(dialog.getByRole('listitem').getByText(`["${value}"]`, { exact: true }))).toBe(
      await colourOf(page.locator(`[data-version] [title=${value}]`)),
    );
  await expect(dialog.getByRole('listitem')).toHaveCount(2);
  const merged = await dialog.getByRole('textbox').inputValue();
  expect((JSON.parse(merged) as string[]).toSorted()).toEqual(['left', 'right']);
  await dialog.getByRole('button', { name: 'Put merged value' }).click();
  await expect(dialog).toBeHidden();
  await expect(page.locator('[data-version][data-status=current]')).toContainText(
    new RegExp(`^D3.*${JSON.parse(merged).join(', ')}`),
  );
  await inPage(page, (lab) => lab.whenIdle());
  const holders = page.locator('[aria-label=Replicas] > li');
  await expect(holders.first()).toContainText('Stored D3');
  await expect(
    holders.filter({ hasNot: page.locator('[data-reply]', { hasText: /^D3/ }), hasNotText: 'fallback' }),
  ).toHaveCount(0);
});

test('the settings dialog is read-only, and its “Copy as JSON” output recreates the same cluster', async ({
  page,
  context,
}) => {
  await openQuiet(page, { w: 3 }, { seed: 42 });
  await page.getByRole('button', { name: /5 nodes.*N3/ }).click();
  const dialog = page.getByRole('dialog', { name: 'Settings of this cluster' });
  await expect(dialog).toContainText('read-only');
  await expect(dialog.getByRole('region', { name: 'Quorums' })).toContainText(/W: write quorum\s*3/);
  await expect(dialog.getByRole('region', { name: 'Run' })).toContainText(/Seed\s*42/);
  await expect(dialog.locator('input, select, textarea')).toHaveCount(0);
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await dialog.getByRole('button', { name: 'Copy as JSON' }).click();
  await expect(toast(page)).toContainText('copied to the clipboard');
  const same = await page.evaluate(async () => {
    const { config, seed } = JSON.parse(await navigator.clipboard.readText());
    const lab = await window.ringside?.create(config, { seed, executor: 'in-process' });
    return [lab?.config.w, lab?.seed];
  });
  expect(same).toEqual([3, 42]);
  await page.getByRole('button', { name: /5 nodes.*N3/ }).click();
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
});

test('the new cluster form rejects R > N with a reason and keeps the old cluster until R is corrected', async ({
  page,
}) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('old', 'still here'));
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByLabel('R: read quorum').fill('4');
  await dialog.getByRole('button', { name: 'Create cluster' }).click();
  await expect(dialog.getByRole('alert')).toContainText('r is 4 but n is 3: r must not exceed n');
  expect(await inPage(page, async (lab) => (await lab.get('old')).siblings)).toEqual(['still here']);

  await dialog.getByLabel('R: read quorum').fill('1');
  await dialog.getByLabel('Nodes', { exact: false }).first().fill('4');
  await dialog.getByRole('button', { name: 'Create cluster' }).click();
  await expect(dialog).toBeHidden();
  await expect(liveNodes(page)).toHaveCount(4);
  await expect(page.getByRole('banner')).toContainText(/4 nodes.*N3R1W2/);
});

test('the user can switch from Web Workers to Simulation mode and back, and no error is shown', async ({ page }) => {
  await openPage(page);
  await page.evaluate(() => {
    const alarming = window as typeof window & { alarms: string[] };
    alarming.alarms = [];
    new MutationObserver(() => {
      for (const alert of document.querySelectorAll('[role=alert]')) alarming.alarms.push(alert.textContent);
    }).observe(document.body, { subtree: true, childList: true });
  });
  for (const [name, workers] of [
    ['Simulation', 0],
    ['Workers', 5],
  ] as const) {
    await page.getByRole('button', { name: 'Cluster' }).click();
    await page.getByRole('menuitem', { name: 'New cluster…' }).click();
    await page.getByText('More settings').click();
    await page.getByRole('radio', { name }).click();
    await page.getByRole('button', { name: 'Create cluster' }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(page.getByRole('banner').getByText('Simulation')).toHaveCount(name === 'Simulation' ? 1 : 0);
    await expect(liveNodes(page)).toHaveCount(5);
    await putByHand(page, 'where', name);
    await expect(operations(page).last()).toContainText(/put where .*?ok · 2 acks \(W=2\)/);
    await expect.poll(() => page.workers().filter((each) => each.url().includes('node.worker')).length).toBe(workers);
  }
  expect(await page.evaluate(() => (window as typeof window & { alarms: string[] }).alarms)).toEqual([]);
});

test('clusters requested at the same time are created one after another', { tag: '@nightly' }, async ({ page }) => {
  await openPage(page);
  await page.evaluate(() =>
    Promise.all([window.ringside?.create({ nodes: 3 }), window.ringside?.create({ nodes: 4, r: 1 })]),
  );
  await expect(liveNodes(page)).toHaveCount(4);
  expect(await inPage(page, async (lab) => (await lab.put('k', 'v')).outcome)).toBe('ok');
  await expect.poll(() => page.workers().filter((each) => each.url().includes('node.worker')).length).toBe(4);
});
