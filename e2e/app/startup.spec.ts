// Startup in unsupported or restricted environments: the page explains the problem and the remedy instead of hanging.

import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { startupScripts } from '../../scripts/bench/startup-scripts';
import { browserLaunchOptions } from '../../scripts/browsers/find-browser.mjs';
import { dist } from '../../scripts/build.mjs';
import { inPage, liveNodes, operations, putByHand } from '../support/lab-page';
import { expect, ownOrigins, test } from '../support/test';

const TYPES: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.html': 'text/html' };
const defaultOptions = browserLaunchOptions();

// HTTP from a host other than localhost is not a secure context, as when a phone opens the page over a LAN.
test.use({
  launchOptions: {
    ...defaultOptions,
    args: [...defaultOptions.args, '--host-resolver-rules=MAP phone.test 127.0.0.1'],
  },
  allowedErrors: /Failed to load resource|blocked by CORS policy|Blocked script execution/,
});

/**
 * A static server that serves the page in three subfolders: unchanged, with its assets missing, and with CORS enabled.
 */
const host = createServer((request, response) => {
  const { pathname } = new URL(request.url ?? '', 'http://localhost');
  const [, folder, ...rest] = pathname.split('/');
  if (folder === 'frame') {
    const [policy = '', target = ''] = rest.map(decodeURIComponent);
    response.setHeader('Content-Type', 'text/html');
    return void response.end(`<iframe sandbox="${policy}" src="/${target}/" width="1300" height="800"></iframe>`);
  }
  const file = rest.join('/') || 'index.html';
  if (folder === 'half' && file.startsWith('assets/')) return void response.writeHead(404).end();
  if (folder === 'open') response.setHeader('Access-Control-Allow-Origin', '*');
  response.setHeader('Content-Type', TYPES[extname(file)] ?? 'application/octet-stream');
  try {
    response.end(readFileSync(join(dist, file)));
  } catch {
    response.writeHead(404).end();
  }
});
let port = 0;

test.beforeAll(async () => {
  await new Promise<void>((resolve) => {
    host.listen(0, '127.0.0.1', resolve);
  });
  port = (host.address() as AddressInfo).port;
  for (const name of ['127.0.0.1', 'phone.test']) ownOrigins.add(`http://${name}:${port}`);
  ownOrigins.add('null'); // the origin of file: URLs
});

test.afterAll(() => {
  host.close();
  host.closeAllConnections();
});

test('the startup scripts stay within their size budget', () => {
  const { ofPage, ofWorkers, gzippedBytes } = startupScripts(dist);
  expect([ofPage.length, ofWorkers.length]).toEqual([6, 4]);
  expect(gzippedBytes).toBeLessThan(463_000); // the size budget of the start-up scripts
});

test('the startup scripts leave out d3, JSON Schema output and the wording of all events', () => {
  const { ofPage, ofWorkers } = startupScripts(dist);
  const maps = [...ofPage, ...ofWorkers].map((file) => join(dist, 'assets', `${file}.map`)).filter(existsSync);
  const sources: string[] = maps.flatMap((path) => JSON.parse(readFileSync(path, 'utf8')).sources);

  expect(sources).toContainEqual(expect.stringContaining('/zod/'));
  expect(sources.filter((path) => /\/d3-|to-json-schema|describe-event/.test(path))).toEqual([]);
});

test('an unknown URL path still opens the page', async ({ page, baseURL }) => {
  await page.goto('/some/deep/view?from=a-link');
  await expect(liveNodes(page)).toHaveCount(5);
  expect(page.url()).toBe(`${baseURL}?from=a-link`);
});

test('the page works in any folder of a static host', async ({ page }) => {
  await page.goto(`http://127.0.0.1:${port}/whole/`);
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await page.evaluate(async () => (await document.fonts.load('16px "Inter Variable"')).length)).toBeGreaterThan(
    0,
  );
});

test('the page explains that it needs a server when opened from a file: URL', async ({ page }) => {
  await page.goto(pathToFileURL(join(dist, 'index.html')).href);
  await expect(page.getByRole('alert')).toContainText('This page was opened as a file');
  await expect(page.getByRole('alert')).toContainText('Run “npm start”');
  await expect(page.getByText('Starting five nodes…')).toBeHidden();
});

test('a browser that is too old gets a message, and starts no cluster', async ({ browser }) => {
  await using context = await browser.newContext();
  const page = await context.newPage();
  await page.addInitScript(() => Reflect.deleteProperty(CSS, 'registerProperty'));
  await page.goto(`http://127.0.0.1:${port}/whole/`, { waitUntil: 'networkidle' });

  await expect(page.getByRole('alert')).toContainText('This browser is too old for Ringside');
  await expect(page.getByRole('alert')).toContainText('Safari 16.4');
  expect(page.workers()).toEqual([]);
});

test('the page names the script that failed to load', async ({ page }) => {
  await page.goto(`http://127.0.0.1:${port}/half/`);
  await expect(page.getByRole('alert')).toContainText('The page’s scripts failed to load');
  await expect(page.getByRole('alert')).toContainText(/127\.0\.0\.1:\d+\/half\/assets\/.+\.js could not be loaded/);
  await expect(page.getByText('Starting five nodes…')).toBeHidden();
});

for (const [policy, target, what] of [
  ['allow-scripts', 'whole', 'This page is in a sandboxed frame'],
  ['allow-scripts', 'open', 'This page is in a sandboxed frame, so it cannot use Web Locks'],
] as const) {
  test(`the page shows an error in a frame with sandbox="${policy}", served from /${target}`, {
    tag: '@nightly',
  }, async ({ page }) => {
    await page.goto(`http://127.0.0.1:${port}/frame/${policy}/${target}`);
    const frame = page.frameLocator('iframe');
    await expect(frame.getByText(what)).toBeVisible();
    await expect(frame.getByText(/allow-same-origin/)).toBeVisible();
    await expect(frame.getByText('Starting five nodes…')).toBeHidden();
  });
}

test('the page explains that it needs JavaScript when JavaScript is disabled', { tag: '@nightly' }, async ({
  browser,
}) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(`http://127.0.0.1:${port}/whole/`);
  await expect(page.locator('#shell noscript h1')).toBeVisible(); // Playwright cannot read text inside <noscript>
  await expect(page.getByText('Starting five nodes…')).toBeHidden();
  await page.close();
});

test('the page runs in a sandboxed frame with allow-same-origin', { tag: '@nightly' }, async ({ page }) => {
  await page.goto(`http://127.0.0.1:${port}/frame/allow-scripts allow-same-origin/whole`);
  await expect(page.frameLocator('iframe').locator('[data-ring] [data-node][data-state=live]')).toHaveCount(5);
});

test('in an insecure context the page lists the unavailable browser features and runs as a Simulation', {
  tag: '@nightly',
}, async ({ page }) => {
  await page.goto(`http://phone.test:${port}/whole/`);
  await expect(page.getByText(/plain http.*Simulation.*over https or from localhost/)).toBeVisible();
  await expect(liveNodes(page)).toHaveCount(5);
  await inPage(page, (lab) => lab.speed(2));
  await putByHand(page, 'k', 'v');
  await expect(operations(page).last()).toContainText('ok · 2 acks (W=2)');
});
