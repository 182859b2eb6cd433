// Takes the pictures of the guides by following their steps.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { root } from '../../install.mjs';

const VIEWPORT = { width: 1366, height: 650 };

/** Long enough for a caption's movement to end. */
const SETTLE_MS = 1500;

function controlsOf(page: Page) {
  const client = page.getByRole('form', { name: 'Client' });
  const press = async (name: string | RegExp) => {
    await page.getByRole('button', { name, exact: true }).last().click();
    await page.mouse.move(0, 0);
  };
  const clockStopped = async () => {
    await page.waitForTimeout(SETTLE_MS);
    await page.getByRole('button', { name: 'Play', exact: true }).waitFor();
    await page.waitForTimeout(SETTLE_MS);
  };

  return {
    press,
    clockStopped,
    async put(value: string) {
      await client.getByLabel('Value').fill(value);
      await press('Put');
      await clockStopped();
    },
    chooseClient: (name: string) => page.getByRole('tab', { name, exact: true }).click(),
  };
}

/** Draws a level stroke across the network, between two nodes' cards. */
export async function cutBetween(page: Page, upper: string, lower: string): Promise<void> {
  const selectors = ['', `[data-node=${upper}]`, `[data-node=${lower}]`];
  const [network, above, below] = await Promise.all(
    selectors.map((each) => page.locator(`[data-ring] ${each}`).boundingBox()),
  );
  if (!network || !above || !below) throw new Error('The network is not drawn.');

  const y = (above.y + above.height + below.y) / 2;
  await page.mouse.move(below.x, y);
  await page.mouse.down();
  await page.mouse.move(network.x + network.width - 20, y, { steps: 40 });
  await page.mouse.up();
  await page.mouse.move(0, 0);
}

/** Follows docs/demonstration.md at the default speed. */
export async function screenshotDemonstration(browser: Browser, address: string, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: VIEWPORT });
  page.setDefaultTimeout(90_000);
  const { press, clockStopped, put, chooseClient } = controlsOf(page);
  const save = (name: string) => page.screenshot({ path: join(folder, `demonstration-${name}.png`) });

  await page.goto(address);
  await press('Cluster');
  await page.getByRole('menuitem', { name: 'New cluster…' }).click();
  await press('Defaults');
  await press('Create cluster');
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
  await press(/^Speed/);
  await page.getByLabel('Wait between actions').check();
  await press(/^Speed/);

  await put('["pen"]');
  await save('write');

  await press('Crash n3');
  await put('["pen","ink"]');
  await save('hint');
  await press('Restart n3');
  await clockStopped();
  await press('Play');
  await page.locator('[data-caption=hint-delivery-stored]').waitFor();
  await page.waitForTimeout(5000); // as the guide says, or the get would ask whether to wait for the repair

  await chooseClient('laptop');
  await press('Get');
  await clockStopped();
  await cutBetween(page, 'n1', 'n5');
  await clockStopped();
  await put('["pen","ink","cup"]');
  await chooseClient('phone');
  await put('["pen","ink","map"]');
  await save('partition');

  await press(/^heal/i);
  await press('Get');
  await press('After the repair');
  await clockStopped();
  await press(/^Resolve/);
  await press('Put merged value');
  await clockStopped();
  await save('merge');

  await press('What if…');
  await press('linearizable');
  await page.locator('[data-caption=what-if]', { hasText: 'phone’s put of “pen, ink, map” is rejected.' }).waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await save('what-if');
  await page.close();
}

/** Opens the replay link of the first failing test in docs/test-your-application.md. */
export async function screenshotFailedTest(browser: Browser, address: string, folder: string): Promise<void> {
  const lab = await create({ nodes: 5 }, { seed: 1 });
  const update = async (device: string, via: string, cart: readonly string[]) => {
    await lab.client(device).get('cart:alice', { via });
    await lab.client(device).put('cart:alice', cart, { via });
  };
  await update('phone', 'n1', ['pen']);
  await lab.partition([['n1', 'n2']]);
  await update('phone', 'n1', ['pen', 'ink']);
  await update('laptop', 'n4', ['pen', 'cup']);
  await lab.heal();
  await lab.whenIdle();
  await lab.client('phone').get('cart:alice', { via: 'n1' });
  const link = encodeRunLink(await captureRun(lab));
  await lab.close();

  const page = await browser.newPage({ viewport: VIEWPORT, reducedMotion: 'reduce' });
  page.setDefaultTimeout(90_000);
  await page.goto(`${address}#${link}`);
  await page.getByRole('region', { name: 'Run', exact: true }).waitFor();
  await page.getByRole('radio', { name: 'Versions', exact: true }).click();
  await page.locator('[data-stage=versions] [data-diagram]').waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path: join(folder, 'application-siblings.png') });
  await page.close();
}

/** Follows docs/homework.md, as the teacher and then as a student. */
export async function screenshotHomework(browser: Browser, address: string, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 900, height: 900 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(180_000);
  const { press } = controlsOf(page);

  await page.goto(`${address}#assign`);
  await page.getByLabel('Title').fill('Week 3');
  await press('Add a design task…');
  await press(/^Fresh reads, and fast through a crash/);
  await press('Try the designs');
  const dialog = page.getByRole('dialog');
  await dialog.getByText('possible designs passes').waitFor();
  await dialog.getByRole('row').last().scrollIntoViewIfNeeded();
  await dialog.screenshot({ path: join(folder, 'design-task.png') });

  await press('Add the task');
  await press('Create link and file');
  await page.goto(await page.getByLabel('Link', { exact: true }).inputValue());
  await page.getByLabel('Your name').fill('Ann');
  await page.getByLabel('Student id').fill('1001');
  await press('Start');
  await page.getByRole('link', { name: 'Design:' }).click();
  await page.getByLabel('R: read quorum').selectOption({ label: '1' });
  await page.getByLabel('W: write quorum').selectOption({ label: '3' });
  await press('Run this design');
  await page.getByText('Not yet.').waitFor();
  await page.getByRole('button', { name: 'Open this request in the lab' }).waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path: join(folder, 'design-result.png') });
  await page.close();
}

/** Follows docs/fix-a-conflict.md with that page's own export, base and merge function. */
export async function screenshotConflict(browser: Browser, address: string, folder: string): Promise<void> {
  const guide = readFileSync(join(root, 'docs/fix-a-conflict.md'), 'utf8');
  const [conflict = '', base = '', source = ''] = [...guide.matchAll(/^```js.*\n([^`]*)```/gm)].map(([, code]) => code);
  const page = await browser.newPage({ viewport: { width: 1366, height: 720 }, reducedMotion: 'reduce' });
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });

  await page.goto(`${address}#debug-conflict`);
  await field('Local').fill(conflict);
  await field('Base').fill(base.trim());
  await page
    .getByLabel('Open files')
    .setInputFiles({ name: 'sync.mjs', mimeType: 'text/plain', buffer: Buffer.from(source) });
  await page.getByRole('status', { name: 'Verdict' }).getByText('but the result still has it').waitFor();
  await page.waitForTimeout(SETTLE_MS);
  await page.screenshot({ path: join(folder, 'fix-a-conflict.png') });
  await page.close();
}
