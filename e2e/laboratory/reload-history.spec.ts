// The cluster resumes with its history intact after a reload or a browser crash.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, type Page } from '@playwright/test';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { findBrowser } from '../../scripts/browsers/find-browser.mjs';
import { startPlainBrowser } from '../../scripts/browsers/plain-browser.mjs';
import { client, inPage, networkLink, networkNode, openPage, operations, putByHand } from '../support/lab-page';
import { pressShortcut } from '../support/runs';
import { expect, test } from '../support/test';

/** Writes, kills a node, partitions the rest and writes on one side. Returns the state at the time of the partition. */
async function createHistory(page: Page) {
  const partedAt = await inPage(page, async (lab) => {
    await lab.speed(5);
    await lab.put('cart', 'milk');
    await lab.kill('n5');
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart', 'eggs', { via: 'n1' });
    await lab.runFor(300);
    return lab.events({ kind: 'LinkCut' }).at(-1)?.at ?? 0;
  });
  return seenAt(page, partedAt);
}

const seenAt = (page: Page, time: number) =>
  inPage(
    page,
    (lab, at) => ({
      at,
      nodes: [...lab.view('nodes', at).values()].map((node) => [node.node, node.state, node.incarnation]),
      cut: [...lab.view('links', at).cut.keys()],
      requests: [...lab.view('requests', at).recent.values()].map(({ request, outcome }) => [request, outcome]),
      messages: [...lab.view('messages', at).inFlight.keys()],
      events: lab.events({ from: 0, to: at }).map((event) => `${event.node} ${event.seq} ${event.kind} ${event.at}`),
    }),
    time,
  );

/** Waits for the background replay to restore the history. */
const waitForHistory = (page: Page) =>
  expect.poll(() => inPage(page, (lab: Lab | undefined) => lab?.events({ from: 0 })[0]?.at)).toBe(0);

test('history from before a reload can be viewed and reached by stepping back', async ({ page }) => {
  await openPage(page);
  const before = await createHistory(page);
  await page.reload();
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'dead');
  await inPage(page, async (lab) => {
    await lab.pause();
    await lab.heal();
  });
  await waitForHistory(page);
  expect(await seenAt(page, before.at)).toEqual(before);

  const reopenedAt = await inPage(page, (lab) => lab.events()[0]?.at ?? 0);
  const banner = page.getByRole('complementary').filter({ hasText: 'You are viewing the past' });
  const shownMs = async () => Number((await page.getByTestId('lab-clock').textContent())?.replace(/\D/g, ''));
  for (let i = 0; i < 200 && (await shownMs()) >= reopenedAt / 1000 - 1; i++) {
    await page.keyboard.press('ArrowLeft');
  }
  await expect(banner).toBeVisible();
  expect(await shownMs()).toBeLessThan(reopenedAt / 1000);
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'dead');
  await expect(networkLink(page, 'n1-n3')).toHaveAttribute('data-cut', 'both');
  await pressShortcut(page, 'Home');
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'live');
  await page.getByRole('button', { name: 'Back to now' }).click();
  await expect(networkLink(page, 'n1-n3')).not.toHaveAttribute('data-cut', 'both');

  await page.reload();
  await waitForHistory(page);
  expect(await seenAt(page, before.at)).toEqual(before);
});

test('a put whose response was reached with Next is still successful after a reload', async ({ page }) => {
  await openPage(page);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect.poll(() => inPage(page, (lab) => lab.status().transport)).toBe('paused');
  await putByHand(page, 'cart', 'milk');
  for (const caption of ['phone puts cart', 'put succeeds']) {
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await expect(page.locator('[data-caption]')).toContainText(caption);
  }
  const [answeredAt, now] = await inPage(page, (lab) => [lab.events({ kind: 'RequestAnswered' })[0]?.at, lab.now()]);
  expect(answeredAt, 'Next stops at the instant of the response').toBe(now);

  await page.reload();
  await waitForHistory(page);
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
  await expect(client(page)).toContainText('from its last put');
});

test('a get keeps its response after the tab crashes', { tag: '@nightly' }, async ({ page, context }) => {
  await openPage(page);
  await inPage(page, async (lab) => {
    await lab.speed(5);
    await lab.get('cart');
  });
  const session = await context.newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  void session.send('Page.crash').catch(() => undefined); // a crashed page never responds
  await crashed;

  const next = await context.newPage();
  await openPage(next);
  await waitForHistory(next);
  expect(await inPage(next, (lab) => lab.events({ from: 0, kind: 'RequestAnswered' }).length)).toBe(1);
});

test('a shared run includes history from before a reload', { tag: '@nightly' }, async ({ page, browser }) => {
  await openPage(page);
  const before = await createHistory(page);
  await page.reload();
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'dead');
  await inPage(page, async (lab) => {
    await lab.speed(5);
    await lab.heal();
    await lab.put('cart', 'bread');
    await lab.pause();
  });
  await waitForHistory(page);
  await pressShortcut(page, 'Home');
  await expect(networkNode(page, 'n5')).toHaveAttribute('data-state', 'live');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('radio', { name: 'At this moment' }).click();
  const link = await page.getByRole('dialog').getByRole('textbox', { name: 'Link' }).inputValue();
  const trace = await inPage(page, (lab) => lab.traceHash());
  const other = await browser.newPage();
  await other.goto(link);
  await expect(other.getByRole('region', { name: 'Run', exact: true })).toBeVisible();
  expect(await inPage(other, (lab) => lab.traceHash())).toBe(trace);
  await waitForHistory(other);
  expect(await seenAt(other, before.at)).toEqual(before);
  await expect(networkNode(other, 'n5')).toHaveAttribute('data-state', 'live');
  await expect(other.getByTestId('lab-clock')).toHaveText('0.000 s');
  await other.close();
});

test('history can be viewed after the browser is killed', { tag: '@nightly' }, async ({ baseURL }) => {
  const path = findBrowser() ?? '';
  const profile = mkdtempSync(join(tmpdir(), 'ringside-past-'));
  const visit = async () => {
    const portFile = join(profile, 'DevToolsActivePort');
    rmSync(portFile, { force: true });
    const browser = startPlainBrowser(
      { family: 'chromium', path, words: ['--remote-debugging-port=0'] },
      profile,
      'about:blank',
    );
    await expect.poll(() => existsSync(portFile) && readFileSync(portFile, 'utf8').includes('\n')).toBe(true);
    const driver = await chromium.connectOverCDP(`http://127.0.0.1:${readFileSync(portFile, 'utf8').split('\n')[0]}`);
    const page = driver.contexts()[0]?.pages()[0] as Page;
    await page.goto(baseURL ?? '');
    await page.waitForFunction(() => window.ringside !== undefined);
    return { page, browser };
  };
  const first = await visit();
  try {
    const before = await createHistory(first.page);
    await first.browser.kill();
    const second = await visit();
    try {
      await waitForHistory(second.page);
      expect(await seenAt(second.page, before.at)).toEqual(before);
      expect(await inPage(second.page, async (lab) => (await lab.get('cart', { via: 'n1' })).siblings?.length)).toBe(2);
    } finally {
      await second.browser.kill();
    }
  } finally {
    await first.browser.kill();
    rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  }
});
