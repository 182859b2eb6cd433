// Shared page actions and locators for the end-to-end tests.

import type { Locator, Page } from '@playwright/test';
import type { CreateOptions } from '#simulator/lab/api/lab-api.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { OBSERVED_LAB } from '../../scripts/browsers/observed-lab';
import { whenLabOpens } from '../../scripts/browsers/when-lab-opens';
import { clusterRecord, expect } from './test';

/** Opens the page and waits until the ring shows `nodes` live nodes. */
export async function openPage(page: Page, nodes = 5): Promise<void> {
  await page.goto('/');
  await expect(liveNodes(page)).toHaveCount(nodes);
}

/** Opens the page with a new cluster (in-process by default) whose clock advances only when the test says so. */
export async function openQuiet(page: Page, config: SettingsInput = {}, options: CreateOptions = {}): Promise<void> {
  const { seed = 1, ...others } = options;
  if (page.url() === 'about:blank' && Object.keys(others).length === 0) return openWithoutWorkers(page, config, seed);
  await page.goto('/');
  await page.waitForFunction(() => window.ringside !== undefined);
  await createLab(page, config, { executor: 'in-process', ...options });
}

/** Otherwise the page would start five unneeded workers, which doubles the cost of a test. Also suppresses autoplay. */
async function openWithoutWorkers(page: Page, config: SettingsInput, seed: number): Promise<void> {
  const preparing = [
    await page.addInitScript(
      (record) => localStorage.setItem('ringside/demo', record),
      clusterRecord('in-process', config, seed),
    ),
    await whenLabOpens(page, (lab) => {
      for (const name of ['speed', 'play'] as const) {
        // Ignore the page's autoplay call, then restore the method.
        const original = lab[name];
        lab[name] = Object.assign(async () => void Object.assign(lab, { [name]: original }), { isStub: true });
      }
    }),
  ];
  await page.goto('/');
  await page.waitForFunction(`window.ringside !== undefined && !('isStub' in ${OBSERVED_LAB}.play)`);
  for (const script of preparing) await script.dispose();
  const opened = await inPage(page, (lab) => ({ nodes: lab.config.nodes.length, ...lab.status() }));
  expect(opened).toMatchObject({ executor: 'in-process', transport: 'on-demand', now: 0 });
  await expect(page.locator('[data-ring] [data-node]')).toHaveCount(opened.nodes);
}

export async function createLab(page: Page, config: SettingsInput, options: CreateOptions): Promise<void> {
  const nodes = await inPage(page, async (lab, [given, how]) => (await lab.create(given, how)).config.nodes.length, [
    config,
    options,
  ] as const);
  await expect(page.locator('[data-ring] [data-node]')).toHaveCount(nodes);
}

/** A playing cluster uses CPU time in proportion to its speed, also while a test works with the page. */
export const slowDown = (page: Page): Promise<void> => inPage(page, (lab) => lab.speed(0.1));

/** A page saves its open runs, playback and selection for a reload only once its workspace has loaded. */
export async function waitForWorkspace(page: Page): Promise<void> {
  await page.waitForFunction(() => performance.getEntriesByName('workspace-ready').length > 0);
}

/**
 * Runs `work` in the page, which does not take it for a program. It must not capture outer variables; `given` is passed
 * as JSON.
 */
export function inPage<Result, Given = undefined>(
  page: Pick<Page, 'evaluate'>,
  work: (lab: NonNullable<Window['ringside']>, given: Given) => Result | Promise<Result>,
  given?: Given,
): Promise<Result> {
  return page.evaluate(`(${work.toString()})(${OBSERVED_LAB}, ${JSON.stringify(given)})`) as Promise<Result>;
}

export const liveNodes = (page: Page): Locator => page.locator('[data-ring] [data-node][data-state=live]');
export const networkNode = (page: Page, node: string): Locator => page.locator(`[data-ring] [data-node="${node}"]`);
/** A click on a node's name opens its menu, whereas one on its values shows them whole. */
export const nodeName = (page: Page, node: string): Locator => networkNode(page, node).getByText(node, { exact: true });
/** Locates a link on the ring by its name, such as `n1-n2` (nodes in configuration order). */
/** A button in the picture of the network. The list for screen readers has one of the same name, and appears sooner. */
export const ringButton = (page: Page, name: string): Locator =>
  page.locator('[data-ring]').getByRole('button', { name, exact: true });
export const networkLink = (page: Page, link: string): Locator => page.locator(`[data-ring] [data-link="${link}"]`);
export const client = (page: Page): Locator => page.getByRole('form', { name: 'Client' });
export const clientTab = (page: Page, name: string): Locator =>
  page.getByRole('tablist', { name: 'Clients' }).getByRole('tab', { name, exact: true });
/** The story's lines for the requests up to the playhead, oldest first. */
export const operations = (page: Page | Locator): Locator =>
  page.getByRole('region', { name: 'Story' }).locator('[data-request]:not([data-later])');
export const nodeRow = (page: Page, node: string): Locator =>
  page
    .getByRole('region', { name: 'Nodes' })
    .getByRole('listitem')
    .filter({ has: page.getByText(node, { exact: true }) });
export const viewTab = (page: Page, name: string): Locator =>
  page.getByRole('radiogroup', { name: 'View' }).getByRole('radio', { name, exact: true });
/** The stage while it shows the named view. */
export const stageView = (page: Page, name: string): Locator =>
  page.locator(`[data-stage=${name === 'Overview' ? 'ring' : name.toLowerCase()}]`);

/** Opens a view or a tab of the side column, and waits for its lazily loaded content. */
export async function showTab(page: Page, name: string): Promise<void> {
  if (name === 'Story' || name === 'Events') await page.getByRole('tab', { name, exact: true }).click();
  else {
    await viewTab(page, name).click();
    return expect(stageView(page, name)).not.toBeEmpty();
  }
  await expect(page.getByRole('tabpanel', { name, exact: true })).not.toBeEmpty();
}
/** Turns on the Details of the view on display, and so of all views. */
export const showDetails = (page: Page): Promise<void> => page.getByRole('checkbox', { name: 'Details' }).check();
/** Opens Versions without moving the focus. */
export const showVersions = (page: Page): Promise<void> => viewTab(page, 'Versions').dispatchEvent('click');

/** Opens or closes a line of the story. An open line has its steps and details. */
export async function toggleLine(line: Locator, isOpen: boolean): Promise<void> {
  const heading = line.getByRole('button').first();
  if ((await heading.getAttribute('aria-expanded')) !== String(isOpen)) await heading.click();
}

/** Opens a request's details in the story, and moves the playhead to its response. */
export async function goToResponse(line: Locator): Promise<void> {
  await toggleLine(line, true);
  await line.getByTitle('Go to this moment').click();
}

/** Opens the player's options, calls `use` with them, and closes them. */
export async function withPlayerOptions(page: Page, use: (options: Locator) => Promise<unknown>): Promise<void> {
  const toggle = page.getByRole('button', { name: /^Speed/ });
  await toggle.click();
  await use(page.getByRole('dialog', { name: 'Speed' }));
  await toggle.click();
  await expect(page.getByRole('dialog', { name: 'Speed' })).toBeHidden();
}

export const guaranteeIndicator = (page: Page): Locator => page.locator('[data-indicator]');

export const toast = (page: Page): Locator => page.locator('[data-sonner-toast]');

export async function putByHand(page: Page, key: string, value: string): Promise<void> {
  await client(page).getByLabel('Key').fill(key);
  await client(page).getByLabel('Value').fill(value);
  await client(page).getByRole('button', { name: 'Put', exact: true }).click();
}

/** Returns the centre of an element's bounding box; for a link, its midpoint. */
export async function middleOf(drawn: Locator): Promise<{ x: number; y: number }> {
  const box = await drawn.boundingBox();
  if (box === null) throw new Error(`nothing is drawn for ${drawn.toString()}`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

export async function clickOnNetwork(page: Page, drawn: Locator): Promise<void> {
  const { x, y } = await middleOf(drawn);
  await page.mouse.click(x, y);
}

/** Shift-drags a rectangle around the given nodes. */
export async function lasso(page: Page, nodes: readonly string[]): Promise<void> {
  const points = await Promise.all(nodes.map((node) => middleOf(networkNode(page, node))));
  const reach = 60;
  const left = Math.min(...points.map(({ x }) => x)) - reach;
  const right = Math.max(...points.map(({ x }) => x)) + reach;
  const top = Math.min(...points.map(({ y }) => y)) - reach;
  const bottom = Math.max(...points.map(({ y }) => y)) + reach;
  const corners = [
    { x: left, y: top },
    { x: right, y: top },
    { x: right, y: bottom },
    { x: left, y: bottom },
  ];
  // A drag that begins on a client moves the client.
  const first = await page.evaluate(
    (all) => all.findIndex(({ x, y }) => !document.elementFromPoint(x, y)?.closest('[data-client]')),
    corners,
  );
  const path = [...corners.slice(first), ...corners.slice(0, first + 1)];

  await page.keyboard.down('Shift');
  for (const [i, { x, y }] of path.entries()) {
    await page.mouse.move(x, y, { steps: i === 0 ? 1 : 8 });
    if (i === 0) await page.mouse.down();
  }
  await page.mouse.up();
  await page.keyboard.up('Shift');
}

export async function showNodeDetails(page: Page, node: string): Promise<void> {
  await nodeName(page, node).click();
  await page.getByRole('menuitem', { name: 'Show details' }).click();
}

export async function openAddNode(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Add a node…' }).click();
}

export async function chooseVia(page: Page, via: string): Promise<void> {
  await client(page).getByRole('button', { name: /via/ }).click();
  await page
    .getByRole('menu')
    .getByText(new RegExp(`^${via}`))
    .first()
    .click();
}

/** Runs the first entry of the command palette that contains `command`. */
export async function runCommand(page: Page, command: string): Promise<void> {
  await page.keyboard.press('Control+k');
  const search = page.getByRole('dialog').locator('[cmdk-input]');
  await search.fill(command);
  await page.getByRole('option', { name: command }).first().click();
  await expect(search).toHaveCount(0);
}

/** A picture that moves also announces a hint when it leaves. Slides have no such caption. */
export const HINT_LEAVES = /sends n\d.* (a hint|the hints? for n\d.*)\.$|so it hands over/;
