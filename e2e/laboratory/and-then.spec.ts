// On the page, a click means "and then": requests and faults take effect in the order of the presses.
import type { Locator, Page } from '@playwright/test';
import { logUniform, pick, randomStream } from '#base/random.ts';
import {
  chooseVia,
  client,
  clientTab,
  inPage,
  liveNodes,
  nodeRow,
  openPage,
  openQuiet,
  operations,
  putByHand,
  runCommand,
  showTab,
  waitForWorkspace,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });
const queue = (page: Page) => page.getByTestId('queue');
const next = (page: Page) => page.getByTestId('next-action');

/** Runs in short steps, because the page sends a queued request only between two of them. */
const runFor = (page: Page, ms: number) =>
  inPage(
    page,
    async (lab, given) => {
      for (let passed = 0; passed < given; passed += 20) await lab.runFor(20);
    },
    ms,
  );

async function openPaused(page: Page): Promise<void> {
  await openQuiet(page);
  await inPage(page, (lab) => lab.pause());
}

for (const [seed, requests, tag] of [
  [1, 4, []],
  [2, 20, ['@nightly']],
  [3, 20, ['@nightly']],
] as const)
  test(`random presses take effect in order, each after the last is over: seed ${seed}`, { tag: [...tag] }, async ({
    page,
  }) => {
    const random = randomStream(seed, 'presses');
    await openQuiet(page, {}, { executor: 'in-process', seed });
    await inPage(page, (lab) => lab.speed('auto').then(() => lab.play()));

    const pressed: string[] = [];
    const press = async (name: string, act: () => Promise<void>) => {
      await act();
      pressed.push(name);
      await page.waitForTimeout(logUniform(random, 300, 5000)); // the intervals are what this test varies
    };
    const cutAt = random.integer(1, requests / 2 - 1);
    const healAt = random.integer(cutAt + 1, requests - 1);

    for (let i = 0; i < requests; i++) {
      if (i === cutAt) await press('LinkCut', () => runCommand(page, 'Isolate n1'));
      if (i === healAt) await press('LinkHealed', () => runCommand(page, 'Heal every link'));

      const name = pick(random, ['phone', 'laptop']);
      // The same get twice within half a second would count as a double click.
      const isPut = random.chance(0.6) || pressed.at(-1) === `${name} get`;
      await clientTab(page, name).click();
      if (isPut) await press(`${name} put`, () => putByHand(page, 'cart:alice', `v${i}`));
      else await press(`${name} get`, () => button(client(page), 'Get').click());
    }

    const closed = () =>
      inPage(page, (lab) => new Set(lab.events().flatMap((e) => (e.kind === 'RequestClosed' ? e.request : []))).size);
    await expect.poll(closed).toBe(requests);
    const events = await inPage(page, (lab) => lab.events());

    const effects: string[] = [];
    const open = new Set<string>();
    for (const event of events) {
      if (event.kind === 'RequestClosed') open.delete(event.request);
      if ((event.kind === 'LinkCut' || event.kind === 'LinkHealed') && !effects.includes(event.kind))
        effects.push(event.kind);
      if (event.kind !== 'RequestReceived') continue;

      expect([...open], `open when ${event.request} was received`).toEqual([]);
      open.add(event.request);
      effects.push(`${event.client} ${event.op}`);
    }
    expect(effects).toEqual(pressed);
    await expect(page.locator('[data-meanwhile]').filter({ hasText: 'Overlapped' })).toHaveCount(0);
  });

test('Heal waits for the put before it, which therefore does not reach its quorum', async ({ page }) => {
  await openQuiet(page, { w: 3 }, { executor: 'in-process' });
  await inPage(page, async (lab) => {
    await lab.partition([['n1', 'n2']]);
    await lab.speed('auto');
    await lab.play();
  });
  await chooseVia(page, 'n1');
  await putByHand(page, 'cart:alice', 'pen');
  await button(page, 'heal 6 links').click();

  await expect(page.locator('[data-caption]')).toContainText('The network heals');
  await expect(operations(page).last()).toContainText('unknown');
  await expect(page.locator('[data-meanwhile]')).toHaveCount(0);
});

test('Now makes a race, a fault can interrupt a write, and the Story says both', async ({ page }) => {
  await openPaused(page);
  await putByHand(page, 'seat', 'Alice');
  await clientTab(page, 'laptop').click();
  await button(client(page), 'Get').click();
  await expect(next(page)).toContainText('Next: laptop’s get, after phone’s put.');
  await button(next(page), 'Now').click();
  await runFor(page, 200);
  await expect(operations(page).last()).toContainText('Overlapped phone’s put of “Alice”.');

  await chooseVia(page, 'n2');
  await putByHand(page, 'seat', 'Bob');
  await inPage(page, (lab) => lab.runFor(3));
  await nodeRow(page, 'n2')
    .getByRole('button', { name: /^crash/i })
    .click();
  await runFor(page, 20);
  await expect(operations(page).last()).toContainText('During this put: n2 crashes.');
});

test('Now is offered only in a paused lab, for a client’s second request and for a queued fault', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, async (lab) => {
    await lab.pauseNode('n2');
    await lab.play();
  });
  await chooseVia(page, 'n2');
  await putByHand(page, 'cart:alice', 'pen');
  await chooseVia(page, 'n1');
  await button(client(page), 'Get').click();
  await expect(next(page)).toContainText('which waits for a paused node');
  await expect(button(next(page), 'Now')).toBeHidden();

  await button(page, 'Pause').click();
  await button(next(page), 'Now').click();
  await expect(queue(page)).toContainText('phone gave up on its put');

  await clientTab(page, 'laptop').click();
  await button(client(page), 'Get').click();
  await runCommand(page, 'Crash n1');
  await expect(next(page)).toContainText('Then: crash n1');
  await button(next(page), 'Now').click();
  await expect(next(page)).toContainText('Next: crash n1');
  await button(next(page), 'Now').click();
  await expect.poll(() => inPage(page, (lab) => lab.events({ kind: 'NodeKilled' }).length)).toBe(1);
  expect(
    await inPage(page, (lab) =>
      lab.events({ kind: 'RequestAnswered' }).filter((e) => 'outcome' in e && e.outcome === 'ok'),
    ),
  ).toEqual([]);
});

test('a client’s put waits for its get, a double click sends one, and Give up frees the client', async ({ page }) => {
  await openPaused(page);
  await putByHand(page, 'seat', 'free');
  await runFor(page, 200);

  await clientTab(page, 'laptop').click();
  await button(client(page), 'Get').click();
  await client(page).getByLabel('Value').fill('Bob');
  await button(client(page), 'Put').dblclick();
  await expect(queue(page)).toContainText('laptop is waiting for a response.');
  await expect(next(page)).toContainText('Next: laptop’s put of “Bob”, after laptop’s get.');
  await runFor(page, 200);
  await expect(client(page)).toContainText(/laptop has context .* from its last put/);
  await expect(page.locator('[data-replica]')).toHaveText([/ Bob$/, / Bob$/, / Bob$/]);
  expect(await inPage(page, (lab) => lab.commandLog().length)).toBe(3);

  await inPage(page, (lab) => lab.pauseNode('n2'));
  await chooseVia(page, 'n2');
  await button(client(page), 'Put').click();
  await chooseVia(page, 'n1');
  await button(client(page), 'Get').click();
  await button(queue(page), 'Give up on the put').click();
  await runFor(page, 300);
  await expect(queue(page)).toHaveText(
    'laptop gave up on its put of “Bob”, so the outcome is unknown unless a late response comes.',
  );
  await expect(client(page)).toContainText('from its last get');
});

test('a reload names the queued requests that it discards', async ({ page }) => {
  await openPaused(page);
  for (const value of ['Alice', 'Bob']) await putByHand(page, 'seat', value);
  await expect(next(page)).toContainText('Next: phone’s put of “Bob”');

  await waitForWorkspace(page);
  await page.reload();
  await expect(page.getByText('Never sent, because the page was reloaded: phone’s put of “Bob”.')).toBeVisible();
});

test('Undo drops an action that is still queued, and does not wait for one that has begun', async ({ page }) => {
  await openPaused(page);
  await runCommand(page, 'Crash n2');
  for (const name of ['phone', 'laptop']) {
    await clientTab(page, name).click();
    await button(client(page), 'Get').click();
  }

  await button(page, 'Undo laptop’s get').click();
  await button(page, 'Undo the get of “cart:alice”').click();
  await showTab(page, 'Versions');
  await expect(button(page, 'Undo crash n2')).toHaveText('Undo');
  await expect(liveNodes(page)).toHaveCount(4);

  await runFor(page, 500);
  expect(await inPage(page, (lab) => lab.commandLog().map(({ command }) => command.kind))).toEqual(['Kill']);
});

test.describe(() => {
  test.use({ ownPage: true, simulated: true });

  test('an unattended cluster rests until the next input, or a program’s call', async ({ page }) => {
    const notice = page.getByText('The cluster is resting');
    const skipFiveMinutes = () =>
      page.evaluate(() => {
        const now = performance.now.bind(performance);
        performance.now = () => now() + 5 * 60_000;
      });

    await openPage(page);
    await inPage(page, (lab) => lab.status()); // the tests' own access must not count as a program's
    await skipFiveMinutes();
    await expect(notice).toBeVisible();
    await page.keyboard.press('Shift');
    await expect(notice).toBeHidden();

    await skipFiveMinutes();
    await expect(notice).toBeVisible();
    expect(await page.evaluate(async () => (await window.ringside?.put('cart', 'pen'))?.outcome)).toBe('ok');
    await expect(notice).toBeHidden();
  });

  test('a tab that watches a resting cluster wakes it', async ({ page, context }) => {
    await openPage(page);
    await page.evaluate(() => {
      const now = performance.now.bind(performance);
      performance.now = () => now() + 5 * 60_000;
    });
    await expect(page.getByText('The cluster is resting')).toBeVisible();

    const second = await context.newPage();
    await second.goto('/');
    await button(second, 'Watch').click();
    await expect.poll(() => inPage(page, (lab) => lab.status().transport)).toBe('playing');
  });
});
