// Whatever the user does, the form, the key tabs, the cards and the figures have one key, and Delete sends it.
import type { Page } from '@playwright/test';
import { randomStream } from '#base/random.ts';
import {
  chooseVia,
  client,
  clientTab,
  inPage,
  liveNodes,
  openPage,
  operations,
  waitForWorkspace,
} from '../support/lab-page';
import { expect, test } from '../support/test';

const KEYS = ['cart:bob', 'user:1', 'seat:12A'];
const KEY_PATTERN = /cart:\w+|user:\d+|seat:\w+|load:\d+/g;
const ONCE = ['traffic', 'reload', 'takeover', 'undo', 'resize', 'fault'] as const;
const OFTEN = ['put', 'type', 'tab', 'row', 'back', 'back', 'next', 'escape', 'delete', 'client'] as const;
const DESK = { width: 1366, height: 650 };

type Action = (typeof ONCE)[number] | (typeof OFTEN)[number];

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const keyBox = (page: Page) => client(page).getByLabel('Key');

/** Returns every key that the form, the tabs, the cards or the rows and their figure name. */
const keysOnScreen = (page: Page): Promise<string[]> =>
  page.evaluate((pattern) => {
    const one = (selector: string) => document.querySelector<HTMLInputElement>(selector);
    const inFigures = [...document.querySelectorAll('[aria-label=Mechanisms] h2, [data-mechanism=versions]')];
    const keys = [
      one('#client-key')?.value ?? 'no form',
      one('[data-about]')?.dataset.about ?? 'no cards',
      one('[data-network-key]')?.dataset.networkKey ?? 'no tab',
      ...inFigures.flatMap(({ textContent }) => textContent.match(new RegExp(pattern, 'g')) ?? []),
    ];
    return [...new Set(keys)];
  }, KEY_PATTERN.source);

const lastRequest = (page: Page) =>
  inPage(page, (lab) =>
    lab
      .commandLog()
      .flatMap(({ command }) => (command.kind === 'Request' ? command.request : []))
      .at(-1),
  );

async function backToNow(page: Page): Promise<void> {
  await page.locator('main').focus();
  await page.keyboard.press('End');
}

/** Sends a request from the form, and lets it end in the paused lab. */
async function send(page: Page, operation: 'Put' | 'Delete'): Promise<void> {
  await backToNow(page);
  const shown = await page.locator('[data-about]').first().getAttribute('data-about');
  const before = await lastRequest(page);
  await client(page).getByRole('button', { name: operation, exact: true }).click();
  await expect(async () => {
    // While a hint is on its way, the page asks whether the request should wait for it.
    if (await button(page, 'After the repair').isVisible()) await button(page, 'Now').click();
    expect((await lastRequest(page))?.request).not.toBe(before?.request);
  }).toPass();
  expect(await lastRequest(page)).toMatchObject({ op: operation.toLowerCase(), key: shown });
  await inPage(page, (lab) => lab.runFor(700));
}

async function playSeed(first: Page, seed: number): Promise<void> {
  const random = randomStream(seed, 'one key');
  const pick = <Item>(items: readonly Item[]) => random.sample(items, 1)[0] as Item;
  let page = first;
  let values = 0;

  const put = async (key: string) => {
    await keyBox(page).fill(key);
    await client(page).getByLabel('Value').fill(`{"n":${++values}}`);
    await expect.poll(() => keysOnScreen(page)).toEqual([key]);
    await send(page, 'Put');
  };
  const pause = async () => {
    await expect(page.locator('[data-ring] [data-node]')).toHaveCount(5);
    await waitForWorkspace(page);
    await inPage(page, (lab) => lab.pause());
  };
  /** The key must not change. */
  const keeping = (act: () => Promise<unknown>) => async () => {
    const before = await keysOnScreen(page);
    await act();
    await expect.poll(() => keysOnScreen(page)).toEqual(before);
  };

  const actions: Record<Action, () => Promise<unknown>> = {
    put: () => put(pick(KEYS)),
    delete: () => send(page, 'Delete'),
    type: () => keyBox(page).fill(pick(KEYS)),
    tab: () => page.getByRole('group', { name: 'Recent keys' }).getByRole('button', { name: /^Show/ }).first().click(),
    row: () => operations(page).first().getByRole('button').first().click(),
    back: () => button(page, 'Back').click(),
    next: async () => {
      await button(page, 'Back').click();
      await button(page, 'Next').click();
    },
    escape: keeping(async () => {
      await page.locator('main').focus();
      await page.keyboard.press('Escape');
    }),
    client: keeping(() => clientTab(page, pick(['phone', 'laptop'])).click()),
    fault: keeping(() => inPage(page, (lab) => lab.cut('n2', 'n3').then(() => lab.runFor(100)))),
    traffic: keeping(() =>
      inPage(page, (lab) => lab.startLoad({ perSecond: 12, durationMs: 1000 }).then(() => lab.runFor(1500))),
    ),
    async undo() {
      await put(pick(KEYS));
      await button(page, /^Undo the put/).click();
      await expect(page.getByText(/^Undone: /)).toBeVisible();
    },
    resize: keeping(async () => {
      await backToNow(page); // in history, a phone has no form
      const before = await keysOnScreen(page);
      await page.setViewportSize({ width: 390, height: 700 });
      await expect(page.getByRole('region', { name: 'Story' })).toBeHidden();
      await expect.poll(() => keysOnScreen(page)).toEqual(before);
      await page.setViewportSize(DESK);
    }),
    reload: keeping(async () => {
      await page.reload();
      await pause();
    }),
    async takeover() {
      const other = await page.context().newPage();
      await other.setViewportSize(DESK);
      await other.goto('/');
      await button(other, 'Watch').click();
      await expect(liveNodes(other)).toHaveCount(5);

      const watched = await keyBox(other).inputValue();

      // The first window stays visible, and goes on after the second has opened.
      await backToNow(page);
      await clientTab(page, 'laptop').click();
      await chooseVia(page, 'n2');
      await put(KEYS.find((key) => key !== watched) ?? '');
      const before = await keysOnScreen(page);
      await expect
        .poll(() => other.evaluate(() => localStorage.getItem('ringside.fields')))
        .toContain(`{"key":"${before[0]}"`);

      await button(other, 'Take over').click();
      await expect(page.getByRole('alert')).toContainText('Another tab has taken over');
      page = other;
      await expect(client(page).getByRole('button', { name: 'Get', exact: true })).toBeEnabled();
      await pause();
      await expect.poll(() => keysOnScreen(page)).toEqual(before);
      await expect(client(page).getByRole('button', { name: /via n2/ })).toBeVisible();
    },
  };

  await page.setViewportSize(DESK);
  await openPage(page);
  await pause();
  for (const key of KEYS) await put(key);

  const log: Action[] = [];
  for (const action of random.sample([...ONCE, ...OFTEN], ONCE.length + OFTEN.length)) {
    log.push(action);
    await test.step(action, actions[action]);
    await expect.poll(() => keysOnScreen(page), { message: `seed ${seed}: ${log}` }).toHaveLength(1);
  }
  await send(page, 'Delete');
}

test('the form and the pictures have one key after each step of a random run', ({ page }) => playSeed(page, 1));

for (const seed of [2, 3, 4, 5])
  test(`so they do with seed ${seed}`, { tag: '@nightly' }, ({ page }) => playSeed(page, seed));
