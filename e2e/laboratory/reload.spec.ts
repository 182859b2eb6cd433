// A reload preserves the node disks and the cluster state.
import type { Page } from '@playwright/test';
import {
  clickOnNetwork,
  client,
  createLab,
  inPage,
  liveNodes,
  networkLink,
  networkNode,
  nodeRow,
  openPage,
  openQuiet,
  operations,
  putByHand,
  toast,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const RECORD = 'ringside/demo';
const SIZES = 'ringside.desk.sizes';

/**
 * Navigates to a blank page on the same origin, so that a test can change storage safely. The lab page holds its
 * databases open and writes on unload.
 */
async function goElsewhere(page: Page): Promise<void> {
  await page.route('/elsewhere', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto('/elsewhere');
}

async function writeStored(page: Page, stored: Readonly<Record<string, string>>): Promise<void> {
  await goElsewhere(page);
  await page.evaluate((items) => {
    for (const [name, text] of Object.entries(items)) localStorage.setItem(name, text);
  }, stored);
}

const incarnations = (page: Page) =>
  inPage(page, (lab) => [...lab.view('nodes').values()].map(({ node, incarnation }) => [node, incarnation] as const));

/** Reads a key's siblings through the Lab API rather than the UI. */
const valuesOf = (page: Page, key: string) => inPage(page, async (lab, name) => (await lab.get(name)).siblings, key);

test('a reload keeps values, faults and the clock, and a write after it supersedes the value from before', async ({
  page,
}) => {
  await openPage(page);
  await inPage(page, (lab) => lab.speed(2));
  await putByHand(page, 'kept', 'before');
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  await inPage(page, (lab) => lab.whenIdle());
  await clickOnNetwork(page, networkLink(page, 'n1-n2'));
  await expect(networkLink(page, 'n1-n2')).toHaveAttribute('data-cut', 'both');
  await inPage(page, (lab) => lab.setLink('n1', 'n5', { loss: 0.25 }));
  await nodeRow(page, 'n5').getByRole('button', { name: 'Crash n5' }).click();
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'dead');
  const before = await inPage(page, (lab) => lab.now());
  const startsBefore = new Map(await incarnations(page));

  await page.reload();
  await expect(liveNodes(page)).toHaveCount(4);
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'dead');
  await inPage(page, (lab) => lab.speed(2));
  await expect(networkLink(page, 'n1-n2')).toHaveAttribute('data-cut', 'both');
  await expect(page.locator('[data-cut=both]')).toHaveCount(1);
  expect(await inPage(page, (lab) => lab.view('links').changed.get('n1>n5')?.link.loss)).toBe(0.25);
  expect(await inPage(page, (lab) => lab.now())).toBeGreaterThanOrEqual(before);
  for (const [node, incarnation] of await incarnations(page)) {
    if (node !== 'n5') expect(incarnation, node).toBeGreaterThan(startsBefore.get(node) ?? 0);
  }

  await expect(client(page).getByLabel('Key')).toHaveValue('kept');
  await expect(client(page).getByLabel('Value')).toHaveValue('before');
  await client(page).getByRole('button', { name: 'Get', exact: true }).click();
  await expect(operations(page).last()).toContainText(/get kept → beforeok · 2 replies \(R=2\)/);
  await expect(client(page)).toContainText('from its last get');
  await client(page).getByLabel('Value').fill('after');
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
  await expect(operations(page).last()).toContainText(/put kept .*?ok · 2 acks \(W=2\)/);
  await inPage(page, (lab) => lab.whenIdle());
  expect(await valuesOf(page, 'kept')).toEqual(['after']);
  await nodeRow(page, 'n5').getByRole('button', { name: 'Restart n5' }).click();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(new Map(await incarnations(page)).get('n5' as never)).toBeGreaterThan(startsBefore.get('n5' as never) ?? 0);
});

test('commands issued while paused are persisted immediately and survive a tab crash', { tag: '@nightly' }, async ({
  page,
  context,
}) => {
  await openPage(page);
  await inPage(page, (lab) => lab.pause());
  await inPage(page, (lab) => lab.kill('n3'));
  await inPage(page, (lab) => lab.cut('n1', 'n2'));
  const session = await context.newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  void session.send('Page.crash').catch(() => undefined); // a crashed page never responds
  await crashed;
  const next = await context.newPage();
  await openPage(next, 4);
  await expect(networkNode(next, 'n3')).toHaveAttribute('data-state', 'dead');
  await expect(networkLink(next, 'n1-n2')).toHaveAttribute('data-cut', 'both');
});

test('acknowledged writes survive an immediate reload and a closed tab', async ({ page, context }) => {
  await openPage(page);
  await inPage(page, (lab) => lab.speed('max'));
  expect(await inPage(page, async (lab) => (await lab.put('now', 1)).outcome)).toBe('ok');
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await valuesOf(page, 'now')).toEqual([1]);
  await page.close();
  const next = await context.newPage();
  await openPage(next);
  expect(await valuesOf(next, 'now')).toEqual([1]);
});

test('a reload keeps the chosen settings, and each replica’s database still holds the value', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.goto('/');
  await page.waitForFunction(() => window.ringside !== undefined);
  await createLab(page, { nodes: 4, r: 1, w: 3 }, { seed: 9 });
  const replicas = await inPage(page, async (lab) => (await lab.put('own', 'disk')).replicas.map(({ node }) => node));
  expect(replicas).toHaveLength(3);
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(4);
  expect(await inPage(page, ({ config: { r, w, n }, seed }) => ({ r, w, n, seed }))).toEqual({
    r: 1,
    w: 3,
    n: 3,
    seed: 9,
  });
  const read = await inPage(
    page,
    async (lab, nodes) => {
      for (const { id } of lab.config.nodes) await lab.kill(id);
      const found: (readonly unknown[] | undefined)[] = [];
      for (const node of nodes) {
        await lab.start(node);
        found.push((await lab.get('own', { via: node })).siblings);
        await lab.kill(node);
      }
      return found;
    },
    replicas,
  );
  expect(read).toEqual([['disk'], ['disk'], ['disk']]);
});

/** Sets or removes a setting in the journal that this release does not know, as a later release would add one. */
async function setLaterSetting(page: Page, laterSetting: true | undefined): Promise<void> {
  await goElsewhere(page);
  await page.evaluate(async (value) => {
    const opening = indexedDB.open('ringside/demo/.logbook');
    await new Promise((resolve) => opening.addEventListener('success', resolve));

    const writing = opening.result.transaction('manifest', 'readwrite');
    const reading = writing.objectStore('manifest').get([1, 0]);
    reading.addEventListener('success', () => {
      const first = JSON.parse(new TextDecoder().decode(reading.result));
      first.settings.laterSetting = value;
      writing.objectStore('manifest').put(new TextEncoder().encode(JSON.stringify(first)), [1, 0]);
    });
    await new Promise((resolve) => writing.addEventListener('complete', resolve));
    opening.result.close();
  }, laterSetting);
}

test('a journal that cannot be read is left alone until New cluster replaces it', async ({ page }) => {
  const banner = page.getByRole('alert').filter({ hasText: /This is a Simulation.*cannot be read.*laterSetting/ });
  const clusterOf = () => inPage(page, (lab) => [lab.executor, lab.seed, lab.config.nodes.length]);
  await openQuiet(page);
  await createLab(page, { nodes: 3, conflicts: 'last-write-wins' }, { executor: 'workers', seed: 9 });
  await inPage(page, (lab) => lab.put('cart', 'pen'));

  await setLaterSetting(page, true);
  await page.goto('/');
  await putByHand(page, 'cart', 'ink');
  await page.getByRole('button', { name: 'Undo the put of “cart”' }).click();
  await expect(toast(page)).toContainText('Undone');
  await expect(banner).toBeVisible();
  expect(await clusterOf()).toEqual(['in-process', 1, 5]);

  await setLaterSetting(page, undefined);
  await page.goto('/');
  await expect(operations(page)).toHaveText([/cart.*ok/]);
  await inPage(page, (lab) => lab.speed(2));
  expect(await clusterOf()).toEqual(['workers', 9, 3]);
  expect(await valuesOf(page, 'cart')).toEqual(['pen']);

  await setLaterSetting(page, true);
  await page.goto('/');
  await page.getByRole('button', { name: 'New cluster…' }).click();
  await expect(page.getByRole('dialog')).toContainText('any cluster saved in this browser');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Create/ })
    .click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(banner).toBeHidden();
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await clusterOf()).toEqual(['workers', 1, 5]);
});

for (const [what, stored] of [
  ['a cluster record that is not JSON', { [RECORD]: 'not json' }],
  ['a cluster record in an unknown format', { [RECORD]: '{"format":99}' }],
  ['invalid preferences', { 'ringside.choices': '{"theme":7,"hiddenEvents":"all"}' }],
  ['panel sizes that are not JSON', { [SIZES]: '[1,2' }],
  ['sizes of panels that do not exist', { [SIZES]: '{"x":1,"client":0.5,"inspector":90000,"timeline":90000}' }],
] as const) {
  test(`the page opens even if localStorage holds ${what}`, { tag: '@nightly' }, async ({ page }) => {
    await writeStored(page, stored);
    await openPage(page);
    await expect(client(page).getByRole('button', { name: 'Put', exact: true })).toBeInViewport();
    expect(await inPage(page, async (lab) => (await lab.put('k', 1)).outcome)).toBe('ok');
  });
}

test('a resized panel keeps its width after a reload, even if the window size has changed', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPage(page);
  const widthOf = async () => (await client(page).boundingBox())?.width ?? 0;
  const defaultWidth = await widthOf();
  const divider = page.getByRole('separator', { name: 'Resize the side column' });
  const box = await divider.boundingBox();
  if (box === null) throw new Error('the divider is not drawn');
  await page.mouse.move(box.x + box.width / 2, box.y + 200);
  await page.mouse.down();
  await page.mouse.move(box.x + 80, box.y + 200, { steps: 5 });
  await page.mouse.up();
  await expect.poll(widthOf).toBeGreaterThan(defaultWidth + 70); // wait for the last drag step
  const dragged = await widthOf();
  await page.setViewportSize({ width: 1920, height: 1080 });
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(Math.abs((await widthOf()) - dragged)).toBeLessThan(3);
});

test('the page works without localStorage, and data survives a reload', { tag: '@nightly' }, async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('Access is denied for this document.', 'SecurityError');
      },
    });
  });
  await openPage(page);
  await inPage(page, (lab) => lab.speed(2));
  await putByHand(page, 'k', 'v');
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  await expect(page.getByRole('complementary', { name: 'Welcome' })).toBeHidden();
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await valuesOf(page, 'k')).toEqual(['v']);
});

test('a reloaded Simulation keeps its settings but not its data', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/');
  await page.waitForFunction(() => window.ringside !== undefined);
  await createLab(page, { nodes: 3 }, { executor: 'in-process', seed: 5 });
  await inPage(page, (lab) => lab.put('k', 'v'));
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(3);
  await expect(page.getByTitle('All settings of this cluster')).toContainText('Simulation');
  expect(await valuesOf(page, 'k')).toEqual([]);
});
