// Layout and accessibility: no overlaps at any viewport size, and no serious accessibility violations.
import type { Locator, Page } from '@playwright/test';
import { seriousViolations } from '../support/accessibility';
import {
  clickOnNetwork,
  client,
  clientTab,
  inPage,
  networkNode,
  nodeName,
  nodeRow,
  openQuiet,
  operations,
  runCommand,
  showDetails,
  showTab,
  stageView,
  viewTab,
} from '../support/lab-page';
import { coveredNodes, horizontalOverflow, overlappingParts, overlappingTexts } from '../support/layout';
import { expect, test } from '../support/test';

const SIZES = [
  [1440, 900],
  [1280, 720],
  [1920, 1080],
  [768, 1024],
  [390, 844],
  [720, 450], // 1440×900 at 200 % zoom
] as const;
const LONG = 'a key that is rather longer than anyone would want it to be, but is allowed: 0123456789';

/** Sets up a crowded screen: a partition with a write on each side, hints, a dead node and long names. */
async function setUpCrowdedCluster(page: Page): Promise<void> {
  await inPage(
    page,
    async (lab, long) => {
      const nodes = lab.config.nodes.map(({ id }) => id);
      const half = nodes.slice(0, Math.floor(nodes.length / 2));
      await lab.put(long, { note: 'x'.repeat(400) });
      await lab.partition([half]);
      await Promise.all([
        lab.put('torn', ['left'], { via: nodes[0] as string }),
        lab.put('torn', ['right'], { via: nodes.at(-1) as string }),
      ]);
      await lab.heal();
      await lab.kill(nodes[1] as string);
      await lab.setLink(nodes[0] as string, nodes[half.length] as string, { loss: 0.1 });
      await lab.put(long, 'again');
      await lab.runFor(6000);
      await lab.cut(nodes[0] as string, nodes[2] as string);
      await lab.runFor(500);
      await lab.get('torn');
      await lab.pauseNode(nodes.at(-1) as string);
      await lab.setClock(nodes.at(-1) as string, { offsetMs: -12_500 });
    },
    LONG,
  );
}

async function expectNoOverlaps(page: Page, where: string): Promise<void> {
  await expect.poll(() => overlappingTexts(page), { message: `${where}: texts` }).toEqual([]);
  expect(await overlappingParts(page), `${where}: parts`).toEqual([]);
  // Poll, because the ring resizes after its panel does.
  await expect.poll(() => coveredNodes(page), { message: `${where}: covered nodes` }).toEqual([]);
  expect(await horizontalOverflow(page), `${where}: px wider than the window`).toBe(0);
}

const selectTornKey = async (page: Page): Promise<void> => {
  await page.keyboard.press('Control+k');
  await page.keyboard.type('select torn');
  await page.keyboard.press('Enter');
};

const CROWDED_SCREENS = [
  { nodes: 5, sizes: [SIZES[1], SIZES[4]], where: 'on a laptop or a phone' },
  // Node tests check the layouts of other clusters.
  ...[5, 32].map((nodes) => ({ nodes, sizes: SIZES, where: 'at any viewport size' })),
];

for (const { nodes, sizes, where } of CROWDED_SCREENS) {
  test(`with ${nodes} nodes nothing overlaps ${where}`, { tag: sizes === SIZES ? '@nightly' : [] }, async ({
    page,
  }) => {
    await openQuiet(page, { nodes });
    await setUpCrowdedCluster(page);
    await selectTornKey(page);
    for (const [width, height] of sizes) {
      const size = `${width}×${height}`;
      await page.setViewportSize({ width, height });
      await page.mouse.move(0, 0);
      // Check all views only at the tightest desktop size.
      const others =
        width === 1280 ? ['Gossip', 'Merkle', 'Storage', 'Events', 'Traffic', 'Story', 'Versions'] : ['Versions'];
      const isPhone = width < 640 || height < 560;
      for (const tab of isPhone ? [width < 640 ? 'Story' : 'Versions', 'Overview'] : [...others, 'Overview']) {
        await (isPhone ? viewTab(page, tab).click() : showTab(page, tab));
        await expectNoOverlaps(page, `${size}, ${tab}`);
      }
    }
  });
}

test('the node menu, history banner and projector mode do not cover any node', { tag: '@nightly' }, async ({
  page,
}) => {
  await openQuiet(page);
  await setUpCrowdedCluster(page);
  await selectTornKey(page);
  for (const [width, height] of SIZES.slice(0, 2)) {
    await page.setViewportSize({ width, height });
    for (const projector of [false, true]) {
      const at = `${width}×${height}${projector ? ', projector' : ''}`;
      await page.keyboard.press('ArrowLeft');
      await expect(page.getByText('You are viewing the past')).toBeVisible();
      await expectNoOverlaps(page, `${at}, past`);
      await page.keyboard.press('Escape');
      await expectNoOverlaps(page, at);
      await clickOnNetwork(page, nodeName(page, 'n4'));
      await expect(page.getByRole('menu', { name: 'Actions for n4' })).toBeInViewport({ ratio: 0.99 });
      await page.keyboard.press('Escape'); // close the menu
      await page.keyboard.press('Escape'); // clear the selection
      await page.keyboard.press('Control+k');
      await page.keyboard.type('projector');
      await page.keyboard.press('Enter');
    }
  }
});

test('the new cluster form marks every invalid field and keeps its buttons visible on a phone', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New cluster' });
  await dialog.getByText('More settings').click();
  await dialog.getByLabel('Capacity of n2').fill('');
  await expect(dialog.getByLabel('Capacity of n2')).toHaveAttribute('aria-invalid', 'true');
  await dialog.getByLabel('Nodes', { exact: true }).fill('-7e30'); // an invalid node count hides the per-node fields
  const numbers = dialog.locator('input[type=number]');
  for (let i = 0; i < (await numbers.count()); i++) await numbers.nth(i).fill('-7e30');
  await expect(dialog.locator('input[type=number][aria-invalid=true]')).toHaveCount(await numbers.count());
  await expect(dialog.getByRole('region', { name: 'Invalid settings' })).toContainText('must be');
  await expect(dialog.getByRole('button', { name: 'Create cluster' })).toBeInViewport({ ratio: 1 });
  const field = dialog.getByLabel('N: replicas per key');
  await field.fill('3');
  await expect(field).toHaveAttribute('aria-invalid', 'false');
  await expect(field).toBeInViewport();
  await dialog.getByRole('button', { name: 'Defaults' }).click();
  await expect(dialog.getByRole('status')).toContainText('Resulting cluster:');
  await expect(dialog.locator('[aria-invalid=true]')).toHaveCount(0);
});

test('the request and node detail cards are not clipped at 1280×720, and the content below is reachable', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart', 'milk'));
  await page.setViewportSize({ width: 1280, height: 720 });
  await operations(page).getByRole('button').first().click();
  await page.keyboard.press('2');
  const card = page.getByRole('complementary', { name: 'node' });
  await expect(card).toBeInViewport({ ratio: 1 });
  const responses = operations(page).getByRole('table', { name: 'Replica responses' });
  await responses.scrollIntoViewIfNeeded();
  await expect(responses).toBeInViewport({ ratio: 0.99 });
  await showTab(page, 'Versions');
  await showDetails(page);
  await stageView(page, 'Versions').getByText('Preference list').scrollIntoViewIfNeeded();
  await expect(page.getByText('Preference list')).toBeInViewport();
});

/** Limits axe to the WCAG A and AA rules; the excluded rules never report serious violations. */
const WCAG = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa'];
/** The axe rules that depend on layout. Colour contrast is slow to check and is already covered at desktop size. */
const LAYOUT_RULES = ['aria-hidden-focus', 'button-name', 'label', 'nested-interactive', 'scrollable-region-focusable'];

test('axe finds no serious violations in light or dark mode, on desktop, in dialogs or on a phone', async ({
  page,
}) => {
  const whole = page.locator('html');
  let colours: 'light' | 'dark' = 'light';
  const check = async (where: string, part: Locator = whole) => {
    expect(await seriousViolations(part, WCAG), `${where}, ${colours}`).toEqual([]);
    colours = colours === 'light' ? 'dark' : 'light'; // stay in this scheme for the next check: switching is slow
    await page.emulateMedia({ colorScheme: colours });
    expect(await seriousViolations(part, ['color-contrast']), `${where}, ${colours}`).toEqual([]);
  };
  await openQuiet(page);
  await setUpCrowdedCluster(page);
  await selectTornKey(page);
  for (const tab of ['Gossip', 'Merkle', 'Storage', 'Events', 'Traffic', 'Versions']) {
    await showTab(page, tab);
    await check(tab, stageView(page, tab).or(page.getByRole('tabpanel', { name: tab })));
  }
  await showTab(page, 'Story');
  await showTab(page, 'Overview');
  await check('desk');
  // dialogs.spec.ts checks the other dialogs.
  await runCommand(page, 'New cluster…');
  await expect(page.getByRole('dialog', { name: 'New cluster' })).toBeVisible();
  await check('a dialog', page.getByRole('dialog'));
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await page.keyboard.press('ArrowLeft');
  await check('the past', page.getByRole('main'));
  await page.keyboard.press('Escape');

  await page.setViewportSize({ width: 390, height: 844 });
  for (const part of ['Story', 'Overview']) {
    await viewTab(page, part).click();
    expect(await seriousViolations(whole, LAYOUT_RULES), `phone, ${part}`).toEqual([]);
  }
});

test('selected options remain visible in forced-colours mode', { tag: '@nightly' }, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await openQuiet(page);
  await page.getByRole('button', { name: 'Options', exact: true }).click();
  await page.keyboard.press('2');
  const chosen = {
    tab: [viewTab(page, 'Overview'), viewTab(page, 'Gossip')],
    client: [clientTab(page, 'phone'), clientTab(page, 'laptop')],
    format: [client(page).getByRole('radio', { name: 'auto' }), client(page).getByRole('radio', { name: 'JSON' })],
  };
  const backgroundColour = (part: Locator) => part.evaluate((element) => getComputedStyle(element).backgroundColor);
  for (const [what, [current, other]] of Object.entries(chosen)) {
    if (current === undefined || other === undefined) throw new Error(`two of ${what} are compared`);
    expect(await backgroundColour(current), what).not.toBe(await backgroundColour(other));
  }
  await expect(nodeRow(page, 'n2')).toHaveCSS('outline-style', 'solid');
  await expect(nodeRow(page, 'n3')).toHaveCSS('outline-style', 'none');
  await page.getByRole('button', { name: 'Cluster' }).click();
  await page.keyboard.press('ArrowDown');
  const first = page.getByRole('menuitem').nth(0);
  const second = page.getByRole('menuitem').nth(1);
  await expect.poll(async () => (await backgroundColour(first)) === (await backgroundColour(second))).toBe(false);
});

test('every ring action is available by keyboard from the cluster list', async ({ page }) => {
  await openQuiet(page);
  const list = page.getByRole('navigation', { name: 'Cluster as a list' });
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter'); // activate the skip link to jump past the list
  await page.keyboard.press('Tab');
  await expect(clientTab(page, 'phone')).toBeFocused();
  await list.getByRole('button', { name: 'Go to the client form' }).focus();
  await page.keyboard.press('Tab');
  await expect(list.getByRole('button', { name: 'Select n1' })).toBeFocused();
  await expect(list).toBeInViewport();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(networkNode(page, 'n1')).toHaveAttribute('data-state', 'dead');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await list.getByRole('button', { name: 'Cut n1 – n4' }).focus();
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-link="n1-n4"]')).toHaveAttribute('data-cut', 'both');
  await expect(list.getByRole('button', { name: 'Heal n1 – n4' })).toBeVisible();
  await expect(page.locator('[data-caption]')).toContainText('between n1 and n4 is cut');
});
