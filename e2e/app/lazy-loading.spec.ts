// Slow and failed chunk downloads: typed input is kept, and a failure offers a retry that resumes the action.
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import type { Page } from '@playwright/test';
import { dist } from '../../scripts/build.mjs';
import { recordAnnouncements } from '../support/announcements';
import { client, inPage, liveNodes, toast } from '../support/lab-page';
import { test as base, expect, ownOrigins } from '../support/test';

const TYPES: Record<string, string> = { '.js': 'text/javascript', '.css': 'text/css', '.html': 'text/html' };
// Text that identifies each chunk. File names cannot be used, because the bundler chooses them.
const PALETTE = 'cmdk-input';
const LESSONS = 'Weighted nodes';
const COURSE_PAGE = 'ringside-progress.json';

interface Host {
  readonly address: string;
  /** Holds back the files that contain `text`, until the returned function is called. */
  delay(text: string): () => void;
  /** Drops requests for the files that contain `text` (by default all), until the returned function is called. */
  fail(text?: string): () => void;
}

const test = base.extend<{ host: Host }>({
  host: async ({ page }, use) => {
    const delays = new Map<string, Promise<void>>();
    const failures = new Set<string>();
    const server = createServer(({ url = '/' }, response) => {
      const path = join(dist, url === '/' ? 'index.html' : url);
      const respond = async (): Promise<void> => {
        const body = await readFile(path);
        for (const [text, released] of delays) if (body.includes(text)) await released;
        if ([...failures].some((text) => body.includes(text))) response.destroy();
        else
          response
            .writeHead(200, { 'Content-Type': TYPES[extname(path)] ?? '', 'Cache-Control': 'no-store' })
            .end(body);
      };
      respond().catch(() => response.writeHead(404).end());
    });
    await new Promise<void>((resolve) => void server.listen(0, '127.0.0.1', resolve));
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    ownOrigins.add(address);
    await use({
      address,
      delay(text) {
        const { promise, resolve } = Promise.withResolvers<void>();
        delays.set(text, promise);
        return resolve;
      },
      fail(text = '') {
        failures.add(text);
        return () => failures.delete(text);
      },
    });
    await page.goto('about:blank');
    server.close();
    server.closeAllConnections();
  },
});

test.use({ allowedErrors: /Failed to load resource/, simulated: true });

const errorDialog = (page: Page) => page.getByRole('alertdialog', { name: 'Part of Ringside could not be loaded' });
const retry = (page: Page) => errorDialog(page).getByRole('button', { name: 'Retry' }).click();

async function open(page: Page, host: Host): Promise<void> {
  await page.goto(host.address, { waitUntil: 'commit' });
  await expect(liveNodes(page)).toHaveCount(5);
}

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

async function runAction(page: Page, name: string): Promise<void> {
  await press(page, 'Control+k');
  await page.keyboard.type(`${name}\n`);
}

test('keys typed while the palette is loading reach the palette and the dialog opened from it', async ({
  page,
  host,
}) => {
  const release = host.delay(PALETTE);
  await open(page, host);
  const key = client(page).getByLabel('Key');
  await key.fill('mine');
  await press(page, 'Control+k', 'x', 'Escape');
  await runAction(page, 'glossary');
  await page.keyboard.type('quormx');
  await press(page, 'Backspace', 'ArrowLeft', 'u');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  release();
  await expect(page.getByLabel('Find a term')).toHaveValue('quorum');
  await press(page, 'Escape');
  await expect(key).toHaveValue('mine');
});

test('keys pressed while a menu or dialog loads are passed to it and trigger no shortcuts', {
  tag: '@nightly',
}, async ({ page, host }) => {
  const release = host.delay(PALETTE);
  await open(page, host);
  await page.getByRole('button', { name: 'Help and appearance' }).press('Enter');
  const toDarkTheme = Array(4).fill('ArrowDown');
  const swapN1ForN3 = ['Space', 'ArrowRight', 'ArrowRight', 'Space']; // the dialog proposes n1 and n2
  await press(page, '1', 'k', ...toDarkTheme, 'Enter', 'p', ...swapN1ForN3);
  await expect(page.getByRole('menu')).toHaveCount(0);
  release();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(page.getByRole('dialog')).toContainText('n2 and n3 apart from n1, n4 and n5');
  await expect(liveNodes(page)).toHaveCount(5);
});

test('Enter in the palette takes effect only after the list of lessons has loaded', { tag: '@nightly' }, async ({
  page,
  host,
}) => {
  const release = host.delay(LESSONS);
  await open(page, host);
  const { title } = JSON.parse(
    await readFile(new URL('../../src/course/content/lessons/weighted-nodes.json', import.meta.url), 'utf8'),
  );
  await runAction(page, `Lesson: ${title}`);
  await expect(page.getByRole('combobox')).toHaveValue(`Lesson: ${title}`);
  await expect(page.getByRole('option')).toHaveCount(0);
  release();
  await expect(page).toHaveURL(/#lesson=/);
});

test('a lesson that failed to load while the server was down opens when Retry is pressed', async ({ page, host }) => {
  await open(page, host);
  await page.goto(`${host.address}/#lessons`);
  const lesson = page.getByRole('link', { name: 'Start with chapter 1' });
  await expect(lesson).toBeVisible();
  const restore = host.fail();
  await lesson.click();
  await retry(page);
  await expect(errorDialog(page)).toContainText('The retry failed too');
  restore();
  await retry(page);
  await expect(page.getByLabel('Lesson', { exact: true })).toBeVisible();
});

test('the page reports a failed download of the dialog and toast code, and can retry it later', async ({
  page,
  host,
}) => {
  const restore = host.fail(PALETTE);
  await open(page, host);
  await expect(errorDialog(page)).toBeVisible();
  await press(page, 'Escape', 'k');
  // The request's row and the caption need the same chunk. They fail to load too, but must not reopen the dialog.
  await inPage(page, (lab) =>
    lab
      .client('phone')
      .put('cart:alice', ['pen'])
      .then(() => lab.runFor(1000)),
  );
  await expect(errorDialog(page)).toBeHidden();
  restore();
  await page.getByRole('button', { name: 'Retry loading' }).click();
  await expect(toast(page)).toContainText('Select a node first');
  await press(page, 'Control+k');
  await expect(page.getByRole('combobox')).toBeFocused();
});

test('a failed download of the debugger can be retried, and meanwhile the dialog keeps what the user typed', {
  tag: '@nightly',
}, async ({ page, host }) => {
  const restore = host.fail('These are the siblings of');
  const failedTypes = new Set<string>();
  page.on('requestfailed', (request) => failedTypes.add(request.resourceType()));
  await open(page, host);
  await inPage(page, async (lab) => {
    await lab.speed(2);
    await lab.client('phone').put('cart:alice', ['pen']);
    await lab.client('laptop').put('cart:alice', ['ink']);
  });
  await runAction(page, 'conflict');
  await page.locator('#merged').fill('["typed"]');
  await page.getByRole('dialog').getByRole('button', { name: 'Debug this conflict' }).click();
  await expect(errorDialog(page)).toBeVisible();
  expect([...failedTypes]).toEqual(['fetch']);
  await expect(page.locator('#merged')).toHaveValue('["typed"]');
  restore();
  await retry(page);
  await expect(page.getByRole('textbox', { name: 'Merge function' })).toBeVisible();
});

test('a fault and a step into the past are announced, even if they precede the download of the narration', {
  tag: '@nightly',
}, async ({ page, host }) => {
  const heard = await recordAnnouncements(page);
  const cases = [
    { act: () => inPage(page, (lab) => lab.kill('n3')), text: 'n3 crashes' },
    { act: () => press(page, 'Home'), text: 'Viewing the past' },
  ];

  for (const { act, text } of cases) {
    const release = host.delay(PALETTE);
    await page.goto(host.address, { waitUntil: 'commit' });
    await client(page).getByLabel('Key').click({ trial: true });
    await act();
    release();
    await expect.poll(heard).toContain(text);
    await page.goto('about:blank');
  }
});

test('a page says that it is loading, and that its download failed', async ({ page, host }) => {
  const release = host.delay(COURSE_PAGE);
  const restore = host.fail(COURSE_PAGE);
  await open(page, host);
  await page.getByRole('button', { name: 'Course' }).click();
  await expect(page.getByText('Loading the page…')).toBeVisible();

  release();
  await errorDialog(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByText('This page is not loaded, because a download failed.')).toBeVisible();
  restore();
  await page.getByRole('button', { name: 'Retry loading' }).click();
  await expect(page.getByRole('link', { name: 'Start with chapter 1' })).toBeVisible();
});

test.describe(() => {
  test.use({ allowedErrors: /broken chunk/ });

  test('a page whose code throws while it loads is reported by its error boundary', async ({ page }) => {
    await page.route('**/course-page-*.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'throw new Error("broken chunk")' }),
    );
    await page.goto('/#lessons');
    await expect(page.getByRole('alert')).toContainText('broken chunk');
    await page.getByRole('link', { name: 'Go to the cluster' }).click();
    await expect(liveNodes(page)).toHaveCount(5);
  });
});

test('Next waits for the narration, instead of stepping by one event', async ({ page, host }) => {
  const release = host.delay('announcesHints');
  await open(page, host);
  const next = page.getByRole('button', { name: 'Next', exact: true });
  await expect(next).toBeDisabled();
  release();
  await expect(next).toBeEnabled();
});

test('while an exercise downloads, the user’s own cluster takes no input and waits', async ({ page, host }) => {
  const transport = () => inPage(page, (lab) => lab.status().transport);
  const release = host.delay('is still in progress.');
  await open(page, host);
  await page.goto(`${host.address}/#exercise=read-the-past`, { waitUntil: 'commit' });
  await expect(page.getByRole('heading', { name: 'Starting the exercise' })).toBeVisible();
  await expect(client(page)).toBeHidden();
  await expect.poll(transport).toBe('paused');
  release();
  await expect(page.getByRole('group', { name: 'Goal' })).toBeFocused();

  await page.goBack();
  await expect(page.getByRole('group', { name: 'Goal' })).toBeHidden();
  await expect.poll(transport).toBe('playing');
});
