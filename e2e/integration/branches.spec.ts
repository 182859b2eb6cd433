// Branches: a run forks at an earlier time and continues alongside the user's own cluster.
import type { Page } from '@playwright/test';
import {
  client,
  createLab,
  goToResponse,
  inPage,
  liveNodes,
  openPage,
  openQuiet,
  operations,
  putByHand,
  runCommand,
  toast,
  waitForWorkspace,
} from '../support/lab-page';
import { expectOpenRuns, runsButton, showOpenRun } from '../support/runs';
import { asksBeforeClosing } from '../support/stored-work';
import { expect, test } from '../support/test';

const strip = (page: Page) => page.getByRole('region', { name: 'Run', exact: true });
const branchDisks = (page: Page): Promise<number> =>
  page.evaluate(async () => (await indexedDB.databases()).filter(({ name }) => name?.includes('/.run-')).length);

/** Returns one JSON line per event up to lab time `at`. */
const traceUntil = (page: Page, at: number): Promise<readonly string[]> =>
  inPage(page, (lab, to) => lab.events({ to }).map((event) => JSON.stringify(event)), at);

test('a branch shares its parent’s trace up to the fork, then runs independently on its own disks', {
  tag: '@nightly',
}, async ({ page }) => {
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
  for (const i of [0, 1]) {
    await goToResponse(operations(page).nth(1 - i));
    const own = await inPage(page, (lab) => ({ now: lab.now(), commands: lab.commandLog().length }));
    const whole = await traceUntil(page, own.now);
    await page.getByRole('button', { name: 'Branch from here' }).click();
    await expect(strip(page)).toBeVisible();
    await expectOpenRuns(page, i + 2);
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

  await showOpenRun(page, 1);
  await expect(operations(page).last()).toContainText('put branch 0');
  expect(await branchDisks(page)).toBe(12); // two runs, each with five nodes and a journal
  await strip(page).getByRole('button', { name: 'Close this run' }).click();
  await expectOpenRuns(page, 2);
  await expect.poll(() => branchDisks(page)).toBe(6);
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  await expectOpenRuns(page, 2);
  await showOpenRun(page, 1);
  await expect(operations(page).last()).toContainText('put branch 1');
  await expect.poll(() => branchDisks(page)).toBe(6); // the disks from before the reload are removed
  await strip(page).getByRole('button', { name: 'Close this run' }).click();
  await expectOpenRuns(page, 1);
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

test('a branch can be renamed, and a fifth closes the oldest, which is saved', async ({ page }) => {
  await openQuiet(page, { nodes: 3 });
  await inPage(page, (lab) => lab.put('k', 'v'));
  await page.keyboard.press('b');
  const name = page.getByRole('textbox', { name: 'Name of this run' });
  await expect(name).toHaveValue(/^Branch after: put k /);
  await inPage(page, (lab) => lab.kill('n1'));
  await name.fill('<b>one</b>');
  await runsButton(page).click();
  await expect(page.getByRole('menuitemcheckbox')).toHaveText(['My cluster', '<b>one</b>']);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('menu')).toBeHidden();

  for (let i = 2; i <= 4; i++) {
    await page.keyboard.press('b');
    await expectOpenRuns(page, i + 1);
  }
  await page.keyboard.press('b');
  await expect(page.locator('[data-sonner-toast]')).toContainText('Closed “<b>one</b>” to make room');
  await expectOpenRuns(page, 5);
  await runsButton(page).click();
  await expect(page.getByRole('menuitem')).toHaveText([/^<b>one<.b>Closed/, 'Open a run…']); // the others have no commands
  await page.keyboard.press('Escape');

  await createLab(page, { nodes: 4 }, { executor: 'in-process' });
  await expect(strip(page)).toBeHidden(); // the page switches to the new cluster
  await expect(client(page)).toBeVisible();
});

test('a branch can be cancelled while it is being created', { tag: '@nightly' }, async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.runFor(2_000_000));
  await page.keyboard.press('b');
  await page.getByRole('region', { name: 'Opening a run' }).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('region', { name: 'Opening a run' })).toBeHidden();
  await expectOpenRuns(page, 1);
});

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).last();

/** Opens a branch of a cluster with one key, and writes nothing in it. */
async function openBranch(page: Page): Promise<void> {
  await openQuiet(page);
  await putByHand(page, 'cart', 'old');
  await expect(operations(page).last()).toContainText(/cart.*ok/);
  await runCommand(page, 'Branch from here');
  await expectOpenRuns(page, 2);
}

const savedRunTexts = (page: Page) =>
  page.evaluate(async () => {
    const resultOf = <Result>(request: IDBRequest<Result>) =>
      new Promise<Result>((resolve) => request.addEventListener('success', () => resolve(request.result)));
    const runs = await resultOf(indexedDB.open('ringside-runs'));
    return resultOf(runs.transaction('text').objectStore('text').getAll()).finally(() => runs.close());
  });

const commandsOf = (page: Page) =>
  inPage(page, (lab) =>
    lab.commandLog().map(({ command }) => ('request' in command ? command.request.key : command.kind)),
  );

test.describe(() => {
  test.use({ ownPage: true, simulated: true });

  test('a lesson returns to the branch in which the user worked, even after a reload', async ({ page }) => {
    await openBranch(page);
    await page.goto('/#chapter=3/2');
    await expect(page.locator('.lesson-stage')).toBeVisible();
    await waitForWorkspace(page);
    await page.reload();
    await expect(page.locator('.lesson-stage')).toBeVisible();
    await page.goto('/#cluster');
    await expect.poll(() => commandsOf(page)).toEqual(['cart']);
    await expect(strip(page)).toBeVisible();
  });

  test('work in a branch outlives an experiment, its tab and a ×', async ({ page, context }) => {
    await openBranch(page);
    await expect(page.locator('[data-mechanism=ring]')).toContainText('cart belongs');

    await button(page, 'Course').click();
    await page.getByTitle('To the cluster').click();
    await expect.poll(() => commandsOf(page)).toEqual(['cart']);

    await inPage(page, async (lab) => {
      await lab.speed('max');
      await lab.kill('n3');
      const writing = lab.client('phone').put('cart:alice', 'new');
      await lab.runFor(1000);
      await writing;
      await Promise.all([lab.get('cart:alice', { via: 'n3' }), lab.runFor(10)]);
      await lab.start('n3');
      const reading = lab.get('cart:alice', { via: 'n3', r: 1 });
      await lab.runFor(500);
      await reading;
    });
    const work = ['cart', 'Kill', 'cart:alice', 'cart:alice', 'Start', 'cart:alice'];
    expect(await commandsOf(page)).toEqual(work);
    expect(await inPage(page, (lab) => lab.status().transport)).toBe('paused');

    // The remedy for the get that went to a node that was down is no setting, so it opens a run.
    await expect(operations(page).last()).toContainText('stale');
    const rejected = operations(page).filter({ hasText: 'failed' });
    await rejected.getByRole('button').first().click();
    await rejected.getByRole('button', { name: /^Why/ }).click();
    await page
      .getByRole('button', { name: /^Watch/ })
      .first()
      .click();
    await expect(strip(page).getByRole('button', { name: /^Back to/ })).toHaveText(['Back to the answer']);
    await button(page, 'Back to the answer').click();
    await expect(page.getByRole('region', { name: 'Experiments' })).toBeVisible();

    await page.getByRole('radio', { name: 'Traffic' }).click();
    await inPage(page, (lab) => lab.kill('n1'));
    await expect.poll(() => savedRunTexts(page)).toContainEqual(expect.stringMatching(/"Kill".*"Kill"/s));

    const last = await context.newPage();
    await page.close();
    await last.goto('/');
    await expect(liveNodes(last)).toHaveCount(5);
    await runsButton(last).click();
    await last.getByRole('menuitem', { name: /^Branch after/ }).click();
    await expect(strip(last)).toContainText('Saved automatically');
    await expect(last.locator('[data-stage=traffic]')).toBeVisible();
    await expect(operations(last).last()).toContainText('stale');

    await button(last, 'Close this run').click();
    await button(last, 'Reopen').click();
    await expect(last.getByLabel('Name of this run')).toHaveValue(/^Branch after/);
    expect(await commandsOf(last)).toEqual([...work, 'Kill']);
  });

  test('a branch that cannot be saved says so, and closes only after a question', async ({ page }) => {
    await openQuiet(page);
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new DOMException('', 'QuotaExceededError');
      };
    });
    await page.keyboard.press('b');
    await expect(strip(page)).toBeVisible();
    await inPage(page, (lab) => lab.kill('n1'));
    await expect(strip(page)).toContainText('Not saved. This browser has no room left');
    expect(await asksBeforeClosing(page)).toBe(true);

    await button(page, 'Close this run').click();
    await button(page, 'Keep it open').click();
    await expect(toast(page)).toHaveCount(0);
    await button(page, 'Close this run').click();
    await button(page, 'Close anyway').click();
    await expect(strip(page)).toBeHidden();
    expect(await asksBeforeClosing(page)).toBe(false);
    await button(page, 'Reopen').click();
    await expect(strip(page)).toContainText('Not saved.');
    expect(await commandsOf(page)).toEqual(['Kill']);
  });

  test('a branch is saved when it is named or loses its parent, and is unsaved once its record is deleted', async ({
    page,
  }) => {
    await openQuiet(page, { nodes: 3 });
    await inPage(page, (lab) => lab.put('k', 'v'));
    await page.keyboard.press('b');
    await page.getByLabel('Name of this run').fill('Lecture 3');
    await expect(strip(page)).toContainText('Saved automatically');
    expect(await asksBeforeClosing(page)).toBe(false);

    await runCommand(page, 'Open a run');
    await button(page, 'More actions for Lecture 3').click();
    await page.getByRole('menuitem', { name: 'Delete' }).click();
    await expect(page.getByText('Not saved. Its saved copy was deleted.')).toBeAttached();
    await page.getByRole('dialog').getByRole('button', { name: 'Close' }).first().click();
    for (let i = 0; i < 4; i++) {
      await button(page, 'Back to my cluster').click();
      await expect(strip(page)).toBeHidden();
      await page.keyboard.press('b');
    }
    await expect(toast(page)).toContainText('Closed “Branch after');

    await createLab(page, { nodes: 4 }, { executor: 'in-process' });
    await expect(strip(page)).toBeHidden();
    await showOpenRun(page, 2);
    await expect(strip(page)).toContainText('Saved automatically');
    await showOpenRun(page, 1);
    await button(page, 'Close this run').click();
    await expect(page.getByText('Close “Lecture 3” without saving it?')).toBeVisible();
  });

  test('a branch of an exercise is not saved', async ({ page }) => {
    await page.goto('/#exercise=two-truths');
    await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeVisible();
    await runCommand(page, 'Branch from here');
    await expect(strip(page)).toBeVisible();
    await inPage(page, (lab) => lab.kill('n1'));
    await button(page, 'Close this run').click();
    await expect(button(page, 'Reopen')).toBeVisible();
    await runCommand(page, 'Open a run');
    await expect(page.getByText('No runs are saved in this browser yet.')).toBeVisible();
  });
});

test('no action reaches the displayed cluster while another run is opening', async ({ page }) => {
  await openQuiet(page);
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(/conductor\.worker/, (route) => released.then(() => route.continue()));
  await page.keyboard.press('b');
  await expect(button(page, 'Put')).toBeDisabled();
  await page.keyboard.press('1');
  await page.keyboard.press('k');
  await expect(toast(page)).toContainText('A run is opening');
  expect(await commandsOf(page)).toEqual([]);

  release();
  await expect(strip(page)).toBeVisible();
  await expect(button(page, 'Put')).toBeEnabled();
  await page.unrouteAll();
});
