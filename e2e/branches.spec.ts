// Branches: a run forks at an earlier time and continues alongside the user's own cluster.
import type { Page } from '@playwright/test';
import {
  client,
  createLab,
  goToResponse,
  inPage,
  liveNodes,
  openLanes,
  openPage,
  openQuiet,
  operations,
  putByHand,
} from './support/lab-page';
import { expect, test } from './support/test';

const tracks = (page: Page) => page.getByRole('list', { name: 'Runs' }).getByRole('listitem');
const strip = (page: Page) => page.getByRole('region', { name: 'Run', exact: true });
const branchDisks = (page: Page): Promise<number> =>
  page.evaluate(async () => (await indexedDB.databases()).filter(({ name }) => name?.includes('/.run-')).length);

/** Returns one JSON line per event up to lab time `at`. */
const traceUntil = (page: Page, at: number): Promise<readonly string[]> =>
  inPage(page, (lab, to) => lab.events({ to }).map((event) => JSON.stringify(event)), at);

test('a branch shares its parent’s trace up to the fork, then runs independently on its own disks', async ({
  page,
}) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed(4);
    await lab.put('cart:alice', ['pen']);
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart:alice', ['ink'], { via: 'n5' });
    await lab.kill('n3');
    await lab.runFor(9000);
    await lab.start('n3');
    await lab.heal();
    await lab.runFor(3000);
  });
  await openLanes(page); // they list the runs
  for (const i of [0, 1]) {
    await goToResponse(operations(page).nth(1 - i));
    const own = await inPage(page, (lab) => ({ now: lab.now(), commands: lab.commandLog().length }));
    const whole = await traceUntil(page, own.now);
    await page.getByRole('button', { name: 'Branch from here' }).click();
    await expect(strip(page)).toBeVisible();
    await expect(tracks(page)).toHaveCount(i + 2);
    const at = await inPage(page, (lab) => lab.now());
    expect(await inPage(page, (lab) => [lab.executor, lab.status().transport])).toEqual(['workers', 'paused']);
    const trace = await traceUntil(page, at);
    expect(trace.length).toBeGreaterThan(10);
    expect(trace).toEqual(whole.slice(0, trace.length));
    await inPage(page, (lab) => lab.runFor(200));

    await putByHand(page, `branch ${i}`, 'only here');
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await expect(operations(page).last()).toContainText(`put branch ${i} = only hereok`);
    await page.getByRole('button', { name: 'Back to my cluster' }).click();
    await expect(strip(page)).toBeHidden();
    await expect(operations(page).last()).toContainText('put cart:alice');
    expect(await inPage(page, (lab) => lab.commandLog().length)).toBe(own.commands);
  }

  await tracks(page).nth(1).getByRole('button').first().click();
  await expect(operations(page).last()).toContainText('put branch 0');
  expect(await branchDisks(page)).toBe(12); // two runs, each with five nodes and a journal
  await strip(page).getByRole('button', { name: 'Close this run' }).click();
  await expect(tracks(page)).toHaveCount(2);
  await expect.poll(() => branchDisks(page)).toBe(6);
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  await tracks(page).nth(1).getByRole('button').first().click();
  await expect(operations(page).last()).toContainText('put branch 1');
  await expect.poll(() => branchDisks(page)).toBe(6); // the disks from before the reload are removed
  await strip(page).getByRole('button', { name: 'Close this run' }).click();
  await expect(tracks(page)).toHaveCount(0);
  await inPage(page, (lab) => lab.play());
  expect(await inPage(page, async (lab) => (await lab.get('cart:alice')).outcome)).toBe('ok');
  await expect.poll(() => branchDisks(page)).toBe(0);

  await expect.poll(() => inPage(page, (lab) => lab.view('cluster').session)).toBe(2);
  await page.keyboard.press('b'); // a run resumed after a reload can be branched too
  await expect(strip(page)).toBeVisible();
  await expect(strip(page)).not.toContainText(/diverged|differently/);
  await inPage(page, (lab) => lab.speed('max'));
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  expect(await inPage(page, async (lab) => (await lab.get('cart:alice')).outcome)).toBe('ok');
});

test('a rerun with W = 1 changes a put’s outcome and can be renamed; at most four branches can open', async ({
  page,
}) => {
  await openQuiet(page, { nodes: 3 });
  await inPage(page, async (lab) => {
    await lab.partition([['n1']]);
    await lab.put('k', 'v', { via: 'n1' });
  });
  await expect(operations(page).last()).toContainText('unknown · 1 ack (W=2)');
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Rerun with other settings…' }).click();
  await page.getByLabel('W: write quorum').fill('1');
  await page.getByRole('button', { name: 'Rerun' }).click();
  const name = page.getByRole('textbox', { name: 'Name of this run' });
  await expect(name).toHaveValue('rerun with W = 1');
  await expect(operations(page).last()).toContainText('ok · 1 ack (W=1)');
  await openLanes(page);
  await name.fill('<b>one</b>');
  await expect(tracks(page).nth(1)).toHaveText('<b>one</b>');

  await name.blur();
  for (let i = 2; i <= 4; i++) {
    await page.keyboard.press('b');
    await expect(tracks(page)).toHaveCount(i + 1);
  }
  await page.keyboard.press('b');
  await expect(page.locator('[data-sonner-toast]')).toContainText('4 runs are already open besides your cluster');

  await createLab(page, { nodes: 4 }, { executor: 'in-process' });
  await expect(strip(page)).toBeHidden(); // the page switches to the new cluster
  await expect(client(page)).toBeVisible();
});

test('a branch can be cancelled while it is being created', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.runFor(2_000_000));
  await openLanes(page);
  await page.keyboard.press('b');
  await page.getByRole('region', { name: 'Opening a run' }).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('region', { name: 'Opening a run' })).toBeHidden();
  await expect(tracks(page)).toHaveCount(0);
});

test('two runs appear side by side at one lab time, with a link to their first difference', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.put('k', 'both');
    await lab.runFor(1000);
    await lab.partition([['n1', 'n2']]);
    await lab.put('k', 'alone', { via: 'n1' });
    await lab.runFor(2000);
  });
  const now = await inPage(page, (lab) => lab.now());
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Rerun with other settings…' }).click();
  await page.getByLabel('Consistency').selectOption('cp');
  await page.getByRole('button', { name: 'Rerun' }).click();
  await expect(strip(page)).toBeVisible();
  await openLanes(page);
  await page.getByRole('button', { name: 'side by side' }).click();

  const ap = page.getByRole('region', { name: 'my cluster' });
  const cp = page.getByRole('region', { name: 'rerun with CP strict' });
  await expect(ap).toContainText('N3 R2 W2 · AP sloppy');
  await expect(cp).toContainText('N3 R2 W2 · CP strict');
  await expect(operations(page)).toHaveCount(4);
  await expect(operations(ap).last()).toContainText('now 2 siblings');
  await expect(operations(cp).last()).toContainText('unavailable');

  await cp.getByRole('button', { name: 'First different response' }).click();
  const clock = page.getByTestId('lab-clock');
  const parting = await inPage(page, (lab) => lab.events({ kind: 'RequestAnswered' }).at(-1)?.at ?? 0);
  await expect(clock).toHaveText(new RegExp(String(Math.floor(parting / 1000) % 1000).padStart(3, '0')));
  expect(parting).toBeLessThan(now);
  await page.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect(operations(page)).toHaveCount(2); // the playhead is shared, and both runs have had one operation by then
  await cp.getByRole('button', { name: 'First difference' }).click();
  await expect(operations(page)).toHaveCount(2);

  await page.getByRole('button', { name: 'Back to now' }).click();
  await ap.getByRole('button', { name: 'my cluster' }).click();
  await expect(strip(page)).toBeHidden();
  await page.getByRole('button', { name: 'one at a time' }).click();
  await expect(client(page)).toBeVisible();
});
