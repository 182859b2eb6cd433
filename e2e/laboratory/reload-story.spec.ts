// A reload does not change what the page says. Seeded random user actions are followed by a pause and a reload.
import type { Page } from '@playwright/test';
import { randomStream } from '#base/random.ts';
import { clockText } from '#laboratory/format/numbers.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import {
  chooseVia,
  client,
  clientTab,
  createLab,
  inPage,
  networkNode,
  operations,
  putByHand,
  runCommand,
  stageView,
  toast,
  waitForWorkspace,
} from '../support/lab-page';
import { expectOpenRuns, showOpenRun } from '../support/runs';
import { seeds } from '../support/samples';
import { expect, test } from '../support/test';

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5'];
/** A restart changes these views: it empties failure detectors and memtables, and starts new Merkle rounds. */
const RESTARTED_VIEWS = ['Overview', 'Gossip', 'Merkle', 'Storage'];
/** The narration and the guarantees report the restart itself, which is a kill in one run and a reload in the other. */
const ABOUT_THE_RESTART = '[data-caption], [aria-label=Guarantees], [aria-label=Story]';
/** Each run has its own undo history, so this is compared before and after the reload. */
const UNDO = 'button[data-undo]';

// Tall enough that no list is shortened.
test.use({ viewport: { width: 1440, height: 1400 } });

const strip = (page: Page) => page.getByRole('region', { name: 'Run', exact: true });

async function openPaused(page: Page, seed: number): Promise<void> {
  await page.goto('/');
  await page.waitForFunction(() => window.ringside !== undefined);
  await createLab(page, {}, { seed });
  await inPage(page, (lab) => lab.pause());
}

async function reload(page: Page): Promise<void> {
  await waitForWorkspace(page);
  await page.reload();
  await expect.poll(() => inPage(page, (lab: Lab | undefined) => lab?.events({ from: 0 })[0]?.at)).toBe(0);
}

/** Performs a put, writes on both sides of a partition, and three other actions, in a random order. */
async function actRandomly(page: Page, random: ReturnType<typeof randomStream>): Promise<void> {
  const pick = (values: readonly string[]): string => random.sample(values, 1)[0] ?? '';
  const send = async (op: string, via = pick(['auto', ...NODES]), key = pick(['cart', 'cart', 'list'])) => {
    await clientTab(page, pick(['phone', 'laptop'])).click();
    await client(page).getByLabel('Key').fill(key);
    await client(page)
      .getByLabel('Value')
      .fill(`v${random.integer(1, 99)}`);
    await chooseVia(page, via);
    await client(page).getByRole('button', { name: op, exact: true }).click();
    await inPage(page, (lab) => lab.runFor(2500));
  };
  const actions: Readonly<Record<string, () => Promise<unknown>>> = {
    put: () => send('Put'),
    get: () => send('Get'),
    remove: () => send('Delete'),
    heal: () => runCommand(page, 'Heal every link'),
    async toggle() {
      const node = pick(NODES);
      const isLive = await inPage(page, (lab, name) => lab.view('nodes').get(name as never)?.state === 'live', node);
      await runCommand(page, `${isLive ? 'Crash' : 'Restart'} ${node}`);
    },
    async split() {
      const [a = '', b = '', c = ''] = random.sample(NODES, 3);
      await inPage(page, (lab, side) => lab.heal().then(() => lab.partition([side])), [a, b]);
      for (const via of [a, c]) await send('Put', via, 'cart');
    },
  };
  const others = random.sample(['put', 'get', 'get', 'remove', 'toggle', 'heal'], 3);
  for (const name of random.sample(['put', 'split', ...others], 5)) {
    await actions[name]?.();
    await inPage(page, (lab, ms) => lab.runFor(ms), random.integer(500, 4000));
  }
}

/** Returns the text of a view, one line per text node, once it shows the current lab time. */
async function viewText(page: Page, view: string): Promise<string> {
  await page.getByLabel('View', { exact: true }).getByText(view, { exact: true }).click();
  const stage = stageView(page, view);
  await expect(stage.locator('[data-headline], [data-card]').first()).toBeAttached();
  await expect(stage.locator('[aria-busy=true]')).toHaveCount(0);
  return stage.evaluate((root, ignored) => {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const lines: (string | null)[] = [];
    while (walker.nextNode())
      if (walker.currentNode.parentElement?.closest(ignored) === null) lines.push(walker.currentNode.textContent);
    return lines.join('\n');
  }, ABOUT_THE_RESTART);
}

/** What no restart may change: a key's history, the story, the requests, and each client's form and context. */
async function storyText(page: Page) {
  const now = await inPage(page, (lab) => lab.now());
  await expect(page.getByTestId('lab-clock')).toHaveText(clockText(now));
  await viewText(page, 'Overview'); // the form offers Resolve only if the view does not
  const clients: string[] = [];
  for (const name of ['phone', 'laptop']) {
    await clientTab(page, name).click();
    clients.push(await client(page).ariaSnapshot());
  }
  // A restart resets the count of a hint's delivery attempts.
  const versions = (await viewText(page, 'Versions')).replace(/^sent( \d+×)?$/gm, 'waiting');
  await viewText(page, 'Overview');
  const undo = await page.locator(UNDO).evaluateAll((all) => all.map((each) => each.getAttribute('title')));
  // Which line is open depends on the caption, so compare the lines' headings.
  const beats = await page.getByRole('region', { name: 'Story' }).locator('li > button').allTextContents();
  const story = beats.filter((beat) => !beat.includes('The page was reloaded')).slice(-5);
  expect(story).not.toEqual([]);
  return {
    now,
    clients,
    versions,
    undo,
    story,
    requests: await operations(page).locator('> button').allTextContents(),
  };
}

for (const seed of seeds([1, 2], 4))
  test(`after random actions, a reload leaves the text of every view as a restart does (seed ${seed})`, {
    tag: '@nightly',
  }, async ({ page }) => {
    const random = randomStream(seed, 'user');
    await openPaused(page, seed);
    for (const round of [1, 2]) {
      await actRandomly(page, random);
      // In a branch, restart the nodes by hand. This shows what a restart really changes.
      await runCommand(page, 'Branch from here');
      await expect(strip(page)).toBeVisible();
      await inPage(page, async (lab) => {
        const live = [...lab.view('nodes').values()].filter(({ state }) => state === 'live');
        await Promise.all(live.map(({ node }) => lab.kill(node)));
        await Promise.all(live.map(({ node }) => lab.start(node)));
      });
      await page.getByRole('button', { name: 'Back to my cluster' }).click();
      await expect(strip(page)).toBeHidden();
      const before = await storyText(page);

      await reload(page);
      // A card words its notes to fit, and a branch has an extra bar. Give both runs a stage of the same size.
      await page.addStyleTag({ content: '[data-stage] { max-height: 900px }' });
      await expectOpenRuns(page, 2);
      await expect(async () => expect(await storyText(page)).toEqual(before)).toPass();
      for (const view of RESTARTED_VIEWS)
        await expect(async () => {
          await showOpenRun(page, 1);
          await expect(strip(page)).toBeVisible();
          const restarted = await viewText(page, view);
          await page.getByRole('button', { name: 'Back to my cluster' }).click();
          await expect(strip(page)).toBeHidden();
          expect(await viewText(page, view), `${view}, round ${round}`).toBe(restarted);
        }).toPass();
      await showOpenRun(page, 1);
      await strip(page).getByRole('button', { name: 'Close this run' }).click();
      await expect(strip(page)).toBeHidden(); // it closes once it has been saved
    }
  });

test('a reload keeps the user’s pause, but not a program’s', async ({ page }) => {
  await openPaused(page, 1);
  await reload(page);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  for (const _ of [1, 2]) {
    await reload(page);
    expect(await inPage(page, (lab) => lab.status().transport)).toBe('paused');
  }
});

test('a put that is pressed while the history is still loading replaces the restored version', async ({ page }) => {
  await openPaused(page, 1);
  await inPage(page, (lab) => lab.speed(5).then(lab.play));
  await putByHand(page, 'cart', 'pen');
  await expect(operations(page).last()).toContainText('ok');
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route('**/history.worker*', (route) => released.then(() => route.continue()));
  await page.reload();
  await expect(client(page)).toBeVisible();
  expect(await client(page).textContent()).not.toContain('no context');
  await putByHand(page, 'cart', 'ink');
  await expect(toast(page)).toContainText('when the history before the reload is restored');
  await expect(page.getByText('Restoring the history from before the reload')).toBeVisible();
  await expect(page.locator('[data-stage]')).toContainText('pen');
  release();
  await expect(operations(page)).toHaveText([/penok/, /inkok/]);
  expect(await inPage(page, async (lab) => (await lab.get('cart', { all: true })).siblings)).toEqual(['ink']);
});

test('a reload returns to the displayed branch, with its name, its own commands and its undo history', {
  tag: '@nightly',
}, async ({ page }) => {
  await openPaused(page, 1);
  await inPage(page, (lab) => lab.runFor(1000));
  await runCommand(page, 'Branch from here');
  await strip(page).getByLabel('Name of this run').fill('what if');
  await putByHand(page, 'branch only', 'pen');
  await runCommand(page, 'Crash n2');
  await inPage(page, (lab) => lab.runFor(1000));
  const hash = await inPage(page, (lab) => lab.traceHash());
  await waitForWorkspace(page);
  for (const _ of [1, 2]) {
    await page.reload();
    await expect(strip(page).getByLabel('Name of this run')).toHaveValue('what if');
    await expect(strip(page)).toContainText('A branch at 1.000 s');
    await expect(strip(page)).not.toContainText('diverged');
    expect(await inPage(page, (lab) => lab.traceHash())).toBe(hash);
  }
  await runCommand(page, 'Undo the last action');
  await expect(toast(page).filter({ hasText: 'Undone: crash n2' })).toBeVisible();

  await waitForWorkspace(page);
  await page.evaluate(() => addEventListener('pagehide', () => sessionStorage.removeItem('ringside.workspace-runs')));
  await page.reload();
  await expect(toast(page)).toHaveText(/^The run “what if” could not be reopened/);
  await expect(strip(page)).toBeHidden();
});

test('a tab that is discarded while hidden keeps its branch and its form', { tag: '@nightly' }, async ({ page }) => {
  // A discarded tab gets no events, so suppress those of the reload.
  await page.addInitScript(() => {
    for (const type of ['pagehide', 'visibilitychange'])
      addEventListener(type, (event) => event.isTrusted && event.stopImmediatePropagation(), true);
  });
  await openPaused(page, 1);
  await inPage(page, (lab) => lab.runFor(1000));
  await client(page).getByLabel('Key').fill('typed');
  await runCommand(page, 'Branch from here');
  await strip(page).getByLabel('Name of this run').fill('what if');
  await runCommand(page, 'Crash n2');
  await waitForWorkspace(page);
  await page.evaluate(() => {
    Object.defineProperty(document, 'hidden', { value: true });
    document.dispatchEvent(new Event('visibilitychange'));
  });
  await page.reload();
  await expect(strip(page).getByLabel('Name of this run')).toHaveValue('what if');
  await expect(networkNode(page, 'n2')).toHaveAttribute('data-state', 'dead');
  await expect(client(page).getByLabel('Key')).toHaveValue('typed');
});
