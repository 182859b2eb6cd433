// On the page, a click means "and then": requests and faults take effect in the order of the presses.
import type { Locator, Page } from '@playwright/test';
import { logUniform, pick, randomStream } from '#base/random.ts';
import {
  client,
  clientTab,
  inPage,
  openPage,
  openQuiet,
  putByHand,
  runCommand,
  waitForWorkspace,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const button = (scope: Page | Locator, name: string) => scope.getByRole('button', { name, exact: true });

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

test('a reload names the queued requests that it discards', async ({ page }) => {
  await openQuiet(page);
  await inPage(page, (lab) => lab.pause());
  for (const value of ['Alice', 'Bob']) await putByHand(page, 'seat', value);
  await expect(page.getByTestId('next-action')).toContainText('Next: phone’s put of “Bob”');

  await waitForWorkspace(page);
  await page.reload();
  await expect(page.getByText('Never sent, because the page was reloaded: phone’s put of “Bob”.')).toBeVisible();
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
