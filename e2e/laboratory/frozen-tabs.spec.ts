// Tabs that the browser freezes, in the background or in the back/forward cache. No acknowledged write is lost.
import { test as base, expect } from '@playwright/test';
import { launchPlainChromium, type Tab } from '../support/plain-chromium';

const test = base.extend<{ openTab: () => Promise<Tab> }>({
  openTab: async ({ baseURL }, use) => {
    const browser = launchPlainChromium();
    await use(() => browser.openTab(baseURL ?? ''));
    await browser.close();
  },
});

const TAKEN = 'This cluster runs in another tab';
const ASLEEP = /The other tab is asleep.*wake it, or close it/;

/** These retry, because an evaluation fails while its tab navigates. */
const expectText = (tab: Tab, text: string | RegExp) =>
  expect(async () => expect(await tab.evaluate('document.body.innerText')).toMatch(text)).toPass(OFTEN);
const expectRunning = (tab: Tab) =>
  expect(async () => expect(await tab.evaluate('window.ringside?.status().phase')).toBe('open')).toPass(OFTEN);
const OFTEN = { intervals: [200] };

const freeze = (tab: Tab) => tab.send('Page.setWebLifecycleState', { state: 'frozen' });
const wake = (tab: Tab) => tab.send('Page.setWebLifecycleState', { state: 'active' });

const button = (name: string) =>
  `[...document.querySelectorAll('button')].find((each) => each.innerText === '${name}')`;
const takeOver = (tab: Tab) => tab.evaluate(`${button('Take over')}.click()`);

/** Writes a key with its name as the value, and leaves the lab slow to save CPU time. */
async function put(tab: Tab, key: string): Promise<void> {
  await expectRunning(tab);
  await tab.evaluate(`ringside.speed('max')`);
  expect(await tab.evaluate(`ringside.put('${key}', '${key}')`)).toMatchObject({ outcome: 'ok' });
  await tab.evaluate('ringside.speed(0.1)');
}

async function expectKeys(tab: Tab, keys: readonly string[]): Promise<void> {
  await expectRunning(tab);
  await tab.evaluate(`ringside.speed('max')`);
  for (const key of keys) expect(await tab.evaluate(`ringside.get('${key}')`)).toMatchObject({ siblings: [key] });
  await tab.evaluate('ringside.speed(0.1)');
}

/** Starts to write keys until the lab closes, and resolves after the first. `acknowledged` lists them. */
const WRITE_UNTIL_CLOSED = `new Promise(async (resolve) => {
  window.acknowledged = [];
  await ringside.speed('max');
  for (let i = 0; ; i++) {
    const result = await ringside.put('k' + i, 'k' + i).catch(() => undefined);
    if (result === undefined) return;
    if (result.outcome === 'ok') resolve(acknowledged.push('k' + i));
  }
})`;

async function leavePage(tab: Tab): Promise<void> {
  await tab.evaluate(`addEventListener('pageshow', (event) => { window.wasCached = event.persisted; })`);
  await tab.send('Page.navigate', { url: await tab.evaluate(`new URL('favicon.svg', location.href).href`) });
  await expect(async () => expect(await tab.evaluate('document.contentType')).toBe('image/svg+xml')).toPass(OFTEN);
}

test('every acknowledged write survives a frozen tab that wakes or closes, and the back/forward cache', async ({
  openTab,
}) => {
  const first = await openTab();
  await put(first, 'pen');
  const second = await openTab();
  const keys = ['pen'];

  await test.step('a tab that was frozen in the middle of its writes wakes', async () => {
    await expectText(second, TAKEN);
    await first.evaluate(WRITE_UNTIL_CLOSED);
    await freeze(first);
    await takeOver(second);
    await expectText(second, ASLEEP);
    expect(await second.evaluate('typeof ringside')).toBe('undefined');

    await wake(first);
    await put(second, 'ink');
    expect(await first.evaluate('ringside.status().phase')).toBe('closed');
    keys.push('ink', ...(await first.evaluate<string[]>('acknowledged')));
    await expectKeys(second, keys);
  });

  await test.step('a frozen tab is closed', async () => {
    await first.send('Page.bringToFront');
    await first.send('Page.reload');
    await expectText(first, TAKEN);
    await freeze(second);
    await takeOver(first);
    await expectText(first, ASLEEP);

    await second.close();
    await expectKeys(first, keys);
  });

  await test.step('the page returns from the back/forward cache', async () => {
    await put(first, 'cup');
    await leavePage(first);
    await first.evaluate('history.back()');
    await put(first, 'mug');
    expect(await first.evaluate('window.wasCached')).toBe(true);
    await expectKeys(first, [...keys, 'cup', 'mug']);
  });
});

test('a waiting tab goes on waiting after a reload, and gives way to a third tab', { tag: '@nightly' }, async ({
  openTab,
}) => {
  const first = await openTab();
  await put(first, 'pen');
  const second = await openTab();
  await expectText(second, TAKEN);
  await second.evaluate(`${button('Watch')}.click()`);
  await expectText(second, 'You are watching');
  await freeze(first);
  await takeOver(second);
  expect(await second.evaluate(`${button('Take over')}?.disabled`), 'a second press is possible').not.toBe(false);
  await expectText(second, ASLEEP);

  await second.evaluate(`document.body.innerText = ''`);
  await second.send('Page.reload');
  await expectText(second, ASLEEP);

  const third = await openTab();
  await expectText(third, TAKEN);
  await takeOver(third);
  await expectText(third, ASLEEP);

  await first.close();
  await expectKeys(third, ['pen']);
  await expectText(second, TAKEN);
});

test('a page in the back/forward cache finds what another tab has written meanwhile', { tag: '@nightly' }, async ({
  openTab,
}) => {
  const first = await openTab();
  await put(first, 'pen');
  await leavePage(first);

  const second = await openTab();
  await put(second, 'ink');
  await second.close();

  await first.send('Page.bringToFront');
  await first.evaluate('history.back()');
  await expectKeys(first, ['pen', 'ink']);
});
