// Undo takes the user's own cluster back for good: on its workers, across reloads, in other tabs and in links.
import type { Page } from '@playwright/test';
import { decodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { dropFile } from '../support/drop-file';
import {
  client,
  createLab,
  inPage,
  liveNodes,
  networkNode,
  openPage,
  openQuiet,
  operations,
  putByHand,
  runCommand,
  toast,
  waitForWorkspace,
  withPlayerOptions,
} from '../support/lab-page';
import { expectOpenRuns, runsButton } from '../support/runs';
import { expect, test } from '../support/test';

test.use({ ownPage: true });

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last();

const commandsOf = (page: Page) =>
  inPage(page, (lab) =>
    lab.commandLog().map(({ command }) => ('request' in command ? command.request.key : command.kind)),
  );

async function put(page: Page, key: string, value: string): Promise<void> {
  await putByHand(page, key, value);
  await expect(operations(page).last()).toContainText(new RegExp(`${key}.*ok`));
}

async function undo(page: Page, label: string): Promise<void> {
  await button(page, `Undo ${label}`).click();
  await expect(toast(page).filter({ hasText: `Undone: ${label}` })).toBeVisible();
}

/** Three workers, whose clock runs only while a request needs it. */
async function openOwnCluster(page: Page): Promise<void> {
  await openQuiet(page);
  await createLab(page, { nodes: 3 }, { executor: 'workers' });
  await waitForWorkspace(page);
}

const valuesOf = (page: Page, keys: readonly string[]) =>
  inPage(page, (lab, given) => Promise.all(given.map(async (key) => (await lab.get(key)).siblings)), keys);

test('an Undo lasts across a reload, and a second tab watches it and takes it over', async ({ page, context }) => {
  await openOwnCluster(page);
  await put(page, 'stock', '5');
  await put(page, 'stokc', '4');
  const other = await context.newPage();
  await other.goto('/');
  await button(other, 'Watch').click();
  await expect(operations(other)).toHaveCount(2);
  await expect(button(other, 'Undo')).toHaveAttribute('title', /only watches/);

  await undo(page, 'the put of “stokc”');
  await expect(operations(page)).toHaveCount(1);
  await expect(operations(other)).toHaveCount(1);
  await expect(button(page, 'Undo the put of “stock”')).toBeFocused();
  await expectOpenRuns(page, 1);
  expect(await inPage(page, (lab) => [lab.executor, lab.view('cluster').session])).toEqual(['workers', 1]);

  await put(page, 'order:1', 'pen');
  await expect(button(page, /^Redo/)).toBeHidden();
  await put(page, 'stock', '9');
  await other.close();
  await page.reload();
  await undo(page, 'the put of “stock”');
  await expect(client(page).getByLabel('Key')).toHaveValue('stock');
  await expect(page.getByText('The page was reloaded')).toBeHidden();
  await runCommand(page, 'Crash n3');
  await expect(liveNodes(page)).toHaveCount(2);

  const next = await context.newPage();
  await next.goto('/');
  await button(next, 'Take over').click();
  await expect(networkNode(next, 'n3')).toHaveAttribute('data-state', 'dead');
  await expect(button(next, 'Undo')).toHaveAttribute('title', /nothing to undo in this tab/);
  await inPage(next, (lab) => lab.speed(2));
  expect(await valuesOf(next, ['stock', 'stokc', 'order:1'])).toEqual([[5], [], ['pen']]);

  await runsButton(next).click();
  await next.getByRole('menuitem', { name: /^Before Undo of the put of “stokc”/ }).click();
  await expect.poll(() => commandsOf(next)).toEqual(['stock', 'stokc']);
});

test('each Undo takes back the action that it names, Redo brings it back, and a link lacks it', async ({ page }) => {
  await openQuiet(page);
  await put(page, 'a', '1');
  await runCommand(page, 'Crash n5');
  await dropFile(page, 'stock.csv', 'key,value\npen,1\nink,2\n');
  await button(page, 'Put 2 keys').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  await runCommand(page, 'Add a node…');
  await page.getByRole('dialog').getByRole('button', { name: /^Add/ }).click();
  await button(page, 'Start traffic').click();
  await expect(button(page, 'Undo start traffic')).toBeVisible();

  // The second press comes while the first is at work.
  for (const _ of [1, 2]) await page.keyboard.press('Control+z');
  await expect(toast(page).filter({ hasText: /Undone: add/ })).toBeVisible();
  await expect(page.locator('[data-ring] [data-node]')).toHaveCount(5);
  await undo(page, 'the import of 2 keys');
  await undo(page, 'crash n5');
  await expect(liveNodes(page)).toHaveCount(5);

  await button(page, 'Redo crash n5').click();
  await expect(liveNodes(page)).toHaveCount(4);
  await expect(button(page, 'Redo the import of 2 keys')).toBeVisible();
  await undo(page, 'crash n5');

  await button(page, 'Share').click();
  const link = await page.getByRole('dialog').getByRole('textbox', { name: /link/i }).first().inputValue();
  expect(decodeRunLink(link)?.commands.map(({ command }) => command.kind)).toEqual(['Request']);
  await page.keyboard.press('Escape');
  await runsButton(page).click();
  await expect(page.getByRole('menuitem', { name: /^Before Undo/ })).toHaveText([/start traffic/]);
});

test('an Undo of a mistyped key returns to the key before it, and another Undo keeps its own key', async ({ page }) => {
  const key = client(page).getByLabel('Key');
  await openQuiet(page);
  await put(page, 'stock', '1');
  await put(page, 'cart', 'pen');
  await put(page, 'stock', '2');
  await undo(page, 'the put of “stock”');
  await expect(key).toHaveValue('stock');

  await put(page, 'crat', 'ink');
  await undo(page, 'the put of “crat”');
  await expect(key).toHaveValue('cart');
  await button(page, 'Redo the put of “crat”').click();
  await expect(key).toHaveValue('crat');
});

test('the cluster plays on after an Undo, unless the user waits between actions', async ({ page }) => {
  const putAndUndo = async (key: string) => {
    await putByHand(page, key, 'typo');
    await undo(page, `the put of “${key}”`);
    await expect(operations(page)).toHaveCount(0);
  };
  await openQuiet(page);
  await button(page, 'Play').click();
  await putAndUndo('crat');
  await expect(button(page, 'Pause')).toBeVisible();

  await withPlayerOptions(page, (options) => options.getByLabel('Wait between actions').check());
  await putAndUndo('catr');
  expect(await inPage(page, (lab) => lab.status().transport)).toBe('paused');
  await put(page, 'cart', 'pen');
});

test('Undo takes back an import that was just cancelled, and the speed is as before', async ({ page }) => {
  await openPage(page);
  await inPage(page, (lab) => lab.speed(2));
  await dropFile(page, 'many.csv', ['id,n', ...Array.from({ length: 5000 }, (_, i) => `key${i},${i}`)].join('\n'));
  await button(page, 'Put 5,000 keys').click();
  await expect.poll(() => inPage(page, (lab) => lab.commandLog().length)).toBeGreaterThan(0);

  await page.keyboard.press('Escape');
  await page.keyboard.press('u');
  await expect(toast(page).filter({ hasText: 'Undone: the import of 5,000 keys' })).toBeVisible();
  expect(await page.getByText('This lab is closed').count()).toBe(0);
  expect(await commandsOf(page)).toEqual([]);
  await expect.poll(() => inPage(page, (lab) => lab.status().speed)).toBe(2);
});

// The leak that node-worker.ts describes depends on timing, so this also checks that its cause is absent.
test('Undo and a new cluster leave no worker of the old cluster behind', async ({ page }) => {
  const workersOf = (script: string) => page.workers().filter((worker) => worker.url().includes(script));
  const messages: string[] = [];
  page.on('console', (message) => messages.push(message.text()));
  await openPage(page);
  await put(page, 'cart', 'pen');

  for (const replace of [() => undo(page, 'the put of “cart”'), () => createLab(page, {}, { executor: 'workers' })]) {
    const old = [...workersOf('conductor.worker'), ...workersOf('node.worker')];
    expect(old).toHaveLength(6);
    await old[0]?.evaluate(() => {
      const { terminate } = Worker.prototype;
      Worker.prototype.terminate = function () {
        console.info('The conductor terminates a node.');
        terminate.call(this);
      };
    });

    await replace();
    await expect.poll(() => page.workers().filter((worker) => old.includes(worker)).length).toBe(0);
    expect(messages).not.toContain('The conductor terminates a node.');
  }
});

test('Undo shortens a branch, and leaves the record that the user has named whole', async ({ page }) => {
  await openQuiet(page);
  await runCommand(page, 'Crash n1');
  await page.keyboard.press('b');
  const strip = page.getByRole('region', { name: 'Run', exact: true });
  await strip.getByLabel('Name of this run').fill('Week 3');
  for (const node of ['n2', 'n3']) await runCommand(page, `Crash ${node}`);
  await expect(strip).toContainText('Saved automatically');

  await undo(page, 'crash n3');
  await expectOpenRuns(page, 2);
  expect(await commandsOf(page)).toEqual(['Kill', 'Kill']);
  await runsButton(page).click();
  await page.getByRole('menuitem', { name: /^Week 3/ }).click();
  await expect.poll(() => commandsOf(page)).toEqual(['Kill', 'Kill', 'Kill']);
});

test('nothing changes if the earlier state cannot be saved', async ({ page }) => {
  await openQuiet(page);
  await put(page, 'cart', 'pen');
  await page.evaluate(() => {
    IDBObjectStore.prototype.add = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });

  await button(page, 'Undo the put of “cart”').click();
  await expect(toast(page).filter({ hasText: /Undo has changed nothing.*no room/ })).toBeVisible();
  await put(page, 'shelf', 'ink');
  expect(await commandsOf(page)).toEqual(['cart', 'shelf']);
});

test('a long Undo asks first, shows its progress, and can be cancelled', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.runFor(4 * 3_600_000));
  await runCommand(page, 'Crash n2');

  await button(page, 'Undo crash n2').click();
  await expect(toast(page)).toContainText('more than ten seconds');
  await toast(page).getByRole('button', { name: 'Undo' }).click();
  await toast(page).filter({ hasText: 'replaying the run' }).getByRole('button', { name: 'Cancel' }).click();

  await runCommand(page, 'Crash n3');
  await expect(liveNodes(page)).toHaveCount(3);
});

test('after a reload, an Undo keeps the history and the contexts from before it', { tag: '@nightly' }, async ({
  page,
}) => {
  await openPage(page);
  await put(page, 'cart', 'pen');
  await waitForWorkspace(page);
  await page.reload();
  await put(page, 'cart', 'oops');

  await undo(page, 'the put of “cart”');
  await expect(operations(page)).toHaveCount(1);
  await put(page, 'cart', 'ink');
  await inPage(page, (lab) => lab.speed(2));
  expect(await valuesOf(page, ['cart'])).toEqual([['ink']]);
});
