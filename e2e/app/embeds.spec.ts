// Embeds in other sites: their layout, independence, and behaviour towards the host page.

import { readFileSync } from 'node:fs';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { OBSERVED_LAB } from '../../scripts/browsers/observed-lab';
import { recordAnnouncements } from '../support/announcements';
import { launchWithoutStorage } from '../support/blocked-storage';
import { type HostSite, startHostSite } from '../support/host-site';
import { inPage, openQuiet } from '../support/lab-page';
import { expect, test } from '../support/test';

const RELEASED_LINKS = new URL('../../src/integration/fixtures/released/b12e556/links.txt', import.meta.url);
const RELEASED_RUN = new URL(readFileSync(RELEASED_LINKS, 'utf8').split(/\s+/)[0] ?? '').hash;

let site: HostSite;
test.beforeAll(async () => {
  site = await startHostSite();
});
test.afterAll(() => site.close());

const iframe = (address: string): string =>
  `<iframe src="${address}" width="800" height="500" style="display: block; border: 0"></iframe>`;
const embedAt = (page: Page, index: number): FrameLocator => page.locator('iframe').nth(index).contentFrame();
const button = (embed: FrameLocator, name: string): Locator => embed.getByRole('button', { name, exact: true });

const boxOf = (element: Locator): Promise<DOMRect> => element.evaluate((each) => each.getBoundingClientRect().toJSON());

const inEmbed = <Result>(embed: FrameLocator, work: (lab: Lab) => Result): Promise<Awaited<Result>> =>
  embed.locator('body').evaluate((_, call) => new Function(`return ${call}`)(), `(${work})(${OBSERVED_LAB})`);

const expectTransport = (embed: FrameLocator, transport: string) =>
  expect.poll(() => inEmbed(embed, (lab) => lab?.status().transport)).toBe(transport);

test(
  'five embeds work on one cross-origin page while browser storage is blocked',
  { tag: '@nightly' },
  async ({ baseURL }, info) => {
    const context = await launchWithoutStorage(info.outputPath('profile'));
    const errors: unknown[] = [];
    context.on('weberror', (error) => errors.push(error.error()));
    const page = await context.newPage();
    const hashes = [
      '#exercise=two-truths',
      '#exercise=two-truths',
      '#lesson=crdt-counter/2',
      '#lesson=consistent-hashing',
    ];
    const frames = [...hashes, RELEASED_RUN].map((hash) => iframe(`${baseURL}?embed${hash}`));
    await page.goto(site.publish(`<input autofocus>${frames.join('<p style="height: 200px"></p>')}`));
    const first = embedAt(page, 0);
    const second = embedAt(page, 1);
    const clocks = embedAt(page, 2);
    const ring = embedAt(page, 3);
    const run = embedAt(page, 4);
    const scrollToEmbed = (embed: FrameLocator) => embed.owner().evaluate((frame) => frame.scrollIntoView());
    const historyLength = await page.evaluate(() => history.length);

    await test.step('only the visible embed starts, and it leaves the focus alone', async () => {
      await expect(button(first, 'Tip 1 of 3')).toBeInViewport();
      await expect(inEmbed(first, () => localStorage.length)).rejects.toThrow('Access is denied');
      await expect(page.locator('input')).toBeFocused();
      await expect(second.getByText('Starting the cluster')).toBeAttached();
      expect(await inEmbed(second, (lab) => lab === undefined)).toBe(true);
    });

    await test.step('an exercise can be solved', async () => {
      await inEmbed(first, (lab) => lab.speed(1));
      await button(first, 'Put').click();
      await first.getByRole('tab', { name: 'laptop' }).click();
      await button(first, 'Put').click();
      await expect(first.getByRole('button', { name: /now 2 siblings/ })).toBeVisible();
      await button(first, 'Get').click();
      await expect(first.getByRole('listitem').filter({ hasText: / get .*2 siblings/ })).toBeVisible();
      await expect(first.getByText('Solved.')).toBeVisible();
      await expect(first.getByText('could not be saved')).toHaveCount(0);
    });

    await test.step('a second copy is independent, and the first pauses until it is visible again', async () => {
      await scrollToEmbed(second);
      await expect(second.getByText('0 commands')).toBeVisible();
      await expectTransport(first, 'paused');
      await button(second, 'Pause').click();
      await scrollToEmbed(first);
      await expectTransport(first, 'playing');
      await scrollToEmbed(second);
      await expectTransport(first, 'paused');
      await expectTransport(second, 'paused');
    });

    await test.step('a lesson shows its caption and the whole version graph', async () => {
      await scrollToEmbed(clocks);
      await expect(clocks.getByText(/each client adds one like/)).toBeInViewport({ ratio: 1 });
      await expect(clocks.getByRole('button', { name: /^D3\b/ })).toBeInViewport({ ratio: 1 });
    });

    await test.step('the wheel scrolls the page, also over a long panel and over the laboratory', async () => {
      const expectPageScrolls = async (over: Locator) => {
        await over.hover();
        const before = await page.evaluate(() => scrollY);
        await page.mouse.wheel(0, 40);
        await expect.poll(() => page.evaluate(() => scrollY)).toBe(before + 40);
      };
      await expectPageScrolls(clocks.getByRole('button', { name: /^D2\b/ }));
      await button(clocks, 'Open the lab').click();
      await expectPageScrolls(clocks.locator('[data-stage]'));
    });

    await test.step('node names are whole, and the link to the full page follows the step', async () => {
      await scrollToEmbed(ring);
      await ring.owner().evaluate((frame) => frame.setAttribute('width', '360'));
      await expect(ring.locator('[data-stage=ring]')).toBeVisible();
      await expect(ring.locator('[data-ring] [data-node=tokyo]').getByText('tokyo', { exact: true })).toBeVisible();
      expect(
        await ring.locator('[data-node=tokyo] [title=tokyo]').evaluate((name) => name.scrollWidth - name.clientWidth),
      ).toBe(0);
      await button(ring, 'Choose rome').click();
      await expect(ring.locator('[data-act]')).toHaveAttribute('data-act', 'solved');
      await button(ring, 'Next').click();
      await expect(ring.getByRole('link', { name: 'Open in Ringside' })).toHaveAttribute(
        'href',
        /^http:\/\/[^/]+\/#lesson=consistent-hashing\/2$/,
      );
    });

    await test.step('a released run replays to its recorded trace', async () => {
      await scrollToEmbed(run);
      await expect(button(run, 'Play from the beginning')).toBeVisible();
      await expect(run.getByText('replays the run differently')).toHaveCount(0);
    });

    expect(await page.evaluate(() => history.length)).toBe(historyLength);
    expect(errors).toEqual([]);
    await context.close();
  },
);

test('the embed code from the Share dialog runs in a reveal.js slide and pauses on other slides', async ({ page }) => {
  await page.goto('/#exercise=bring-it-home');
  await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('radio', { name: 'Embed' }).click();
  await page.getByRole('radio', { name: 'Dark' }).click();
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  // This slide transition keeps other slides in the viewport and only makes them transparent.
  await page.goto(
    site.publish(`<link rel="stylesheet" href="/reveal.css"><div class="reveal"><div class="slides">
      <section>${code}</section><section>Questions</section></div></div>
      <script src="/reveal.js"></script><script>Reveal.initialize({ transition: 'fade' })</script>`),
  );
  const embed = embedAt(page, 0);
  await expectTransport(embed, 'playing');
  await expect(embed.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('section.present')).toHaveText('Questions');
  await expectTransport(embed, 'paused');
  await page.keyboard.press('ArrowLeft');
  await expectTransport(embed, 'playing');
  // Compute the click position here, because Playwright's clicks in a cross-origin frame ignore reveal.js's slide
  // scaling.
  const node = embed.locator('[data-ring] [data-node=n2]');
  const frame = await boxOf(embed.owner());
  const box = await boxOf(node.getByRole('button', { name: 'Crash n2' }));
  const scale = frame.width / 800;
  await page.mouse.click(frame.x + scale * (box.x + box.width / 2), frame.y + scale * (box.y + box.height / 2));
  await expect(node).toHaveAttribute('data-state', 'dead');
});

test('embeds on the same site leave the visitor’s storage unchanged', { tag: '@nightly' }, async ({
  page,
  baseURL,
}) => {
  const readStorage = async () => {
    await page.goto(site.publish(iframe(`${baseURL}favicon.svg`), 'localhost'));
    return embedAt(page, 0)
      .locator(':root')
      .evaluate(async () => [{ ...localStorage }, await indexedDB.databases()]);
  };
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart', 'pen'));
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('textbox', { name: 'Name' }).fill('"><b>Week 5');
  await page.getByRole('radio', { name: 'Embed' }).click();
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  const others = ['#lesson=crdt-counter/4', '#exercise=two-truths', '#lesson=missing'].map((hash) =>
    iframe(`${baseURL}?embed${hash}`),
  );
  const before = await readStorage();
  expect(JSON.stringify(before)).toContain('ringside/demo');
  await page.goto(
    site.publish(`<body style="display: grid; grid: auto / 1fr 1fr">${code}${others.join('')}`, 'localhost'),
  );
  const run = embedAt(page, 0);
  const lesson = embedAt(page, 1);
  const exercise = embedAt(page, 2);
  await expect(run.getByRole('heading', { name: '"><b>Week 5' })).toBeVisible();
  await button(run, 'Play').click();
  await button(run, 'Story').click();
  await run.getByRole('button', { name: 'Choose a view' }).click();
  await run.getByRole('menuitemcheckbox', { name: 'Gossip' }).click();
  await expect(run.locator('[data-stage=gossip]')).toBeVisible();
  await page.keyboard.press('Control+k');
  await expect(run.getByText('not available in an embed')).toBeVisible();
  await button(lesson, 'Open the lab').click();
  await button(lesson, 'Back to the lesson').click();
  await button(lesson, 'Replay').click();
  await button(lesson, 'Next').click();
  await expect(lesson.locator('[data-lesson-done=true]')).toBeVisible();
  await button(exercise, 'Tip 1 of 3').click();
  await expect(exercise.getByRole('list', { name: 'Tips' })).toBeVisible();
  await expect(embedAt(page, 3).getByRole('alert')).toContainText('There is no lesson “missing”');
  expect(await readStorage()).toEqual(before);
});

test('an embedded lesson announces the result of a move, which replaces its run', async ({ page }) => {
  const heard = await recordAnnouncements(page);
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/?embed#chapter=1');
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  await page.getByRole('button', { name: 'Store it' }).click();
  await expect(card).toContainText('keeps the value');
  await expect.poll(heard).toContain('keeps the value');
});
