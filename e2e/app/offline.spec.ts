// The service worker: use without a server, and updates.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { COMPARE_CLOCKS } from '#course/content/coding/versions.ts';
import { CHAPTERS } from '#course/content/lessons/chapters.ts';
import { encodeLessonLink } from '#simulator/lab/runs/run-link.ts';
import { launchWithoutStorage } from '../support/blocked-storage';
import { type DeployedSite, deploySite } from '../support/deployed-site';
import { inPage, liveNodes, slowDown, toast } from '../support/lab-page';
import { HAS_ALL_LESSONS } from '../support/samples';
import { test as base, expect } from '../support/test';

const test = base.extend<{ site: DeployedSite }>({
  site: async ({ page }, use) => {
    const site = await deploySite();
    await use(site);
    await page.close();
    site.remove();
  },
});

test.use({ serviceWorkers: 'allow', ownPage: true, allowedErrors: /Failed to load resource|fetching the script/ });

const versionOf = async (page: Page) =>
  (await page.locator('meta[name=ringside-build]').getAttribute('content'))?.slice(0, 2);
const cachedVersions = (page: Page) =>
  page.evaluate(async () => (await caches.keys()).map((name) => name.split(' ').at(-1)?.slice(0, 2)));
const returnToTab = (page: Page) => page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));

/**
 * Opens the site (by default the course list, which has no animation) and waits until the service worker controls the
 * page.
 */
async function visit(page: Page, site: DeployedSite, hash = '#lessons'): Promise<void> {
  await page.goto(site.address + hash);
  await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');
}

async function solveCodingExercise(page: Page): Promise<void> {
  await page.evaluate(() => location.assign('#code=compare-clocks'));
  await page.getByRole('textbox', { name: 'Your JavaScript code' }).fill(COMPARE_CLOCKS.solution);
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByRole('region', { name: 'Result', exact: true })).toContainText('Solved.');
}

/** Visits the site once and stops its server. Then checks that the cluster restarts, and that every file is cached. */
async function startOffline(page: Page, site: DeployedSite): Promise<void> {
  await page.goto(site.address);
  await expect(liveNodes(page)).toHaveCount(5);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText('works offline');
  site.stop();

  // The conductor worker started before the service worker was active. Check that it can still start nodes offline.
  await inPage(page, async (lab) => {
    await lab.speed(2);
    await lab.put('cart', 'pen');
    await lab.kill('n1');
    await lab.start('n1');
  });
  await expect(liveNodes(page)).toHaveCount(5);
  await page.reload();
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await inPage(page, async (lab) => (await lab.get('cart')).siblings)).toEqual(['pen']);
  await expect(toast(page)).toHaveCount(0);

  const assets = readdirSync(join(site.folder, 'assets')).filter((name) => !name.startsWith('v1-join-'));
  const download = (names: string[]) => Promise.all(names.map(async (name) => (await fetch(`assets/${name}`)).status));
  expect(new Set(await page.evaluate(download, assets))).toEqual(new Set([200]));
}

test('after one visit, the page starts with its data while the server is stopped', ({ page, site }) =>
  startOffline(page, site));

test('lessons and the editor work with the server stopped', { tag: '@nightly' }, async ({ page, site }) => {
  await startOffline(page, site);
  await page.goto(`${site.address}index.html?from=a-link#lessons`);
  const links = page.locator('a[href^="#lesson="]');
  await page.locator('[data-chapter="4"] summary').click();
  await expect(links.first()).toBeVisible();
  const hashes = new Set(await links.evaluateAll((all) => all.map((link) => link.getAttribute('href') ?? '')));
  expect(hashes.size).toBe(CHAPTERS.flatMap(({ topics }) => topics).length + 1); // and the demo
  await expect(page.locator('[data-chapter]')).toHaveCount(13);
  // Each lesson starts its own workers, so only a sample opens unless ALL_LESSONS is set.
  for (const hash of [...hashes].filter((_, index) => index % 15 === 0 || HAS_ALL_LESSONS)) {
    const file = new URL(`../../src/course/content/lessons/${hash.split('=')[1]}.json`, import.meta.url);
    await page.evaluate((to) => location.assign(to), hash);
    await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText(
      JSON.parse(readFileSync(file, 'utf8')).title,
    );
  }
  await page.evaluate(() => location.assign('#chapter=7/5'));
  await page.getByRole('button', { name: 'Show me' }).click();
  await expect(page.locator('[data-task=shown]')).toBeVisible();
  await solveCodingExercise(page);
});

test('an update is offered, and an open tab keeps working on the old version until it reloads', async ({
  page,
  context,
  site,
}) => {
  await visit(page, site, '');
  await slowDown(page);
  site.deploy('v2');
  await returnToTab(page);
  await expect(toast(page)).toContainText('A new version of Ringside is available');

  const newTab = await context.newPage();
  await newTab.goto(site.address);
  expect(await versionOf(newTab)).toBe('v2');
  await newTab.getByRole('button', { name: 'Watch' }).click();
  await expect(toast(newTab)).toHaveText(/^The other tab runs a different version/);
  await newTab.close();

  // The next steps need v1 worker scripts and chunks. The server no longer has them, so they must come from the cache.
  await inPage(page, async (lab) => {
    await lab.kill('n1');
    await lab.start('n1');
    await lab.put('cart', 'pen', { via: 'n1' });
    await lab.pause();
  });
  await solveCodingExercise(page);
  expect(await versionOf(page)).toBe('v1');

  site.stop();
  await Promise.all([page.waitForEvent('load'), toast(page).getByRole('button', { name: 'Reload' }).click()]);
  expect(await versionOf(page)).toBe('v2');
  await expect.poll(() => cachedVersions(page)).toEqual(['v2']);
  await expect(toast(page)).toHaveCount(0);
});

test('the first reload after a rebuild shows the new build, and a deleted cache is filled again', {
  tag: '@nightly',
}, async ({ page, site }) => {
  await visit(page, site);
  site.deploy('v2');
  await page.reload();
  expect(await versionOf(page)).toBe('v2');
  await expect.poll(() => cachedVersions(page)).toEqual(['v2']);
  await expect(toast(page)).toHaveCount(0);

  await page.evaluate(async () => Promise.all((await caches.keys()).map((name) => caches.delete(name))));
  await expect.poll(() => returnToTab(page).then(() => cachedVersions(page))).toEqual(['v2']);
  await page.waitForFunction(() => {
    const { scriptURL = '', state } = navigator.serviceWorker.controller ?? {};
    return scriptURL.includes('reinstall') && state === 'activated';
  });
  site.stop();
  await page.reload();
  await expect(page.getByRole('searchbox')).toBeVisible();
});

test('a half-deployed update is not installed, and a failing or unresponsive server counts as offline', {
  tag: '@nightly',
}, async ({ page, site }) => {
  await visit(page, site);
  const oldPage = readFileSync(join(site.folder, 'index.html'));
  site.deploy('v2');
  writeFileSync(join(site.folder, 'index.html'), oldPage);
  const outcome = await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    await registration.update();
    const worker = registration.installing;
    while (worker?.state === 'installing') await new Promise((next) => worker.addEventListener('statechange', next));
    return worker?.state ?? (registration.waiting === null ? 'redundant' : 'installed');
  });
  expect(outcome).toBe('redundant');

  site.respondWith((_, response) => response.writeHead(503).end());
  await page.reload();
  await expect(page.getByRole('searchbox')).toBeVisible();
  site.respondWith(() => undefined);
  await page.reload();
  await expect(page.getByRole('searchbox')).toBeVisible();
});

test('requests of a live class bypass the service worker', { tag: '@nightly' }, async ({ page, site }) => {
  await visit(page, site);
  site.respondWith((_, response) => response.writeHead(200, { 'Content-Type': 'text/html' }).end('live'));
  for (const path of ['join.html', 'socket.io/?EIO=4&transport=polling']) {
    const response = await page.goto(site.address + path);
    expect([response?.fromServiceWorker(), await response?.text()]).toEqual([false, 'live']);
  }
  site.stop();
  await expect(page.goto(`${site.address}join.html`)).rejects.toThrow('ERR_CONNECTION_REFUSED');
});

/** Opens a host page with the site in a frame. The test fails if the frame uses the service worker. */
async function openInFrame(page: Page, site: DeployedSite, address: string, style = '') {
  writeFileSync(
    join(site.folder, '..', 'frame.html'),
    `<iframe src="${site.address}${address}" width="800" height="500" style="${style}">`,
  );
  await page.addInitScript(() => {
    const { serviceWorker } = navigator;
    for (const name of ['getRegistration', 'register'])
      Object.assign(serviceWorker, { [name]: () => console.error(`the frame called ${name}`) }); // any console error fails the test
  });
  await page.goto(`${site.address}../frame.html`);
  return page.frameLocator('iframe');
}

const heldLocks = (page: Page) =>
  page.evaluate(async () => (await navigator.locks.query()).held?.map(({ name }) => name));

test('a page in a frame protects its cached build with a Web Lock and does not register the service worker', {
  tag: '@nightly',
}, async ({ page, site }) => {
  const frame = await openInFrame(page, site, '#lessons');
  // A top-level page registers the service worker as soon as it holds the build's Web Lock. Wait for that lock to be
  // sure that the frame had its chance to register.
  await expect.poll(() => heldLocks(page)).toContainEqual(expect.stringContaining('/build '));
  await expect(frame.getByRole('searchbox')).toBeVisible();
  expect(await cachedVersions(page)).toEqual([]);
});

test('an unused embed reloads itself after a redeploy, and holds no Web Lock', async ({ page, site }) => {
  const frame = await openInFrame(page, site, '?embed#lesson=consistent-hashing/2', 'margin-top: 200vh');
  await expect(frame.getByText('Starting the cluster')).toBeAttached();
  site.deploy('v2');
  await page.locator('iframe').scrollIntoViewIfNeeded();

  await expect(frame.locator('meta[name=ringside-build]')).toHaveAttribute('content', /^v2/);
  await expect(frame.locator('[data-ring]')).toBeVisible();
  await expect(frame.getByRole('link', { name: 'Open in Ringside' })).toHaveAttribute('href', /hashing\/2$/);
  expect(await heldLocks(page)).toEqual([]);
  expect(await cachedVersions(page)).toEqual([]);
});

test('an embed in use asks before it reloads after a redeploy, and keeps its step', { tag: '@nightly' }, async ({
  page,
  site,
}) => {
  const lesson = {
    format: 'ringside-lesson',
    version: 5,
    name: 'own',
    title: 'Own',
    about: 'Two steps.',
    part: 'Failures',
    minutes: 1,
    config: { nodes: 3 },
    steps: [{ say: 'The first step.' }, { say: 'The second step.' }],
  };
  const frame = await openInFrame(page, site, `?embed#${encodeLessonLink(JSON.stringify(lesson))}`);
  await expect(frame.locator('[data-ring]')).toBeVisible();
  await frame.getByRole('button', { name: 'Next', exact: true }).click();
  await expect(frame.getByText('The second step.').first()).toBeVisible();
  site.deploy('v2');
  await frame.getByRole('button', { name: 'Open the lab' }).click(); // needs a worker's script

  const dialog = frame.getByRole('alertdialog');
  await expect(dialog).toContainText('Ringside has been updated');
  await dialog.getByRole('button', { name: 'Cancel' }).click();
  await frame.getByRole('button', { name: 'Open the lab' }).click();
  await dialog.getByRole('button', { name: 'Reload' }).click();

  await expect(frame.locator('meta[name=ringside-build]')).toHaveAttribute('content', /^v2/);
  await expect(frame.getByText('The second step.').first()).toBeVisible();
  await expect(dialog).toHaveCount(0);
});

test(
  'with storage blocked, the page says so and runs as a Simulation',
  { tag: '@nightly' },
  async ({ baseURL }, info) => {
    const context = await launchWithoutStorage(info.outputPath('profile'));
    const errors: unknown[] = [];
    context.on('weberror', (error) => errors.push(error.error()));
    const page = await context.newPage();
    await page.goto(baseURL ?? '');
    await expect(page.getByRole('alert')).toContainText('Allow cookies and site data');
    await page.getByRole('button', { name: 'Run as Simulation' }).click();
    await expect(liveNodes(page)).toHaveCount(5);
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toContainText('not saved for offline use');
    await context.close();
    expect(errors).toEqual([]);
  },
);
