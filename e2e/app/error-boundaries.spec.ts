// An exception in one part of the page is reported in that part. The rest of the page works, and no data is lost.
import { readFile } from 'node:fs/promises';
import type { Locator, Page } from '@playwright/test';
import { STAGE_NAMES, STAGES } from '#base/view-names.ts';
import { dropFile } from '../support/drop-file';
import { client, inPage, liveNodes, openQuiet, putByHand, runCommand, viewTab } from '../support/lab-page';
import { PLANTED, plantException } from '../support/planted-exception';
import { expect, test } from '../support/test';

test.use({ allowedErrors: new RegExp(PLANTED), ownPage: true });

const failures = (page: Page): Locator => page.locator('[data-failure]');
const failureOf = (page: Page, name: string): Locator =>
  page
    .getByRole('alert')
    .filter({ hasText: `${name} failed` })
    .locator('..');
const retry = (failure: Locator | Page) => failure.getByRole('button', { name: 'Retry' }).click();
const goTo = (page: Page, hash: string) => page.evaluate((to) => location.assign(to), hash);
const valuesOf = (page: Page, key: string) => inPage(page, async (lab, name) => (await lab.get(name)).siblings, key);

async function openWithData(page: Page): Promise<void> {
  await openQuiet(page);
  await inPage(page, (lab) => lab.put('cart', 'pen').then(() => undefined));
}

/** Leaves the cluster's page and returns, so that all of its elements are created again. */
async function remountLab(page: Page): Promise<void> {
  await goTo(page, '#grade');
  await expect(viewTab(page, 'Overview')).toBeHidden();
  await goTo(page, '#cluster');
}

async function saveRun(page: Page): Promise<string> {
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save the run for a bug report' }).click();
  return readFile(await (await downloading).path(), 'utf8');
}

test('each view can fail and recover while the cluster takes writes, and the saved run replays', async ({ page }) => {
  await openWithData(page);
  await viewTab(page, 'Storage').click();

  let saved = { text: '', hash: '' };
  for (const stage of STAGES) {
    const name = STAGE_NAMES[stage];
    const failure = failureOf(page, `The ${name} view`);
    const diagram = page.locator(`[data-stage=${stage}] [data-diagram]`).first();
    const removeException = await plantException(page, `[data-diagram=${stage}]`);
    await viewTab(page, name).click();
    await expect(failure).toContainText(PLANTED);
    await retry(failure);
    await expect(failures(page)).toHaveCount(1);

    if (stage === 'traffic') await page.getByText('Send your own request').click();
    await putByHand(page, stage, 'written');
    await expect.poll(() => valuesOf(page, stage)).toEqual(['written']);
    if (stage === STAGES.at(-1))
      saved = { text: await saveRun(page), hash: await inPage(page, (lab) => lab.traceHash()) };

    await removeException();
    await retry(failure);
    await expect(diagram).toBeVisible();
    await expect(failures(page)).toHaveCount(0);
  }
  expect(await valuesOf(page, 'cart')).toEqual(['pen']);

  await dropFile(page, 'report.json', saved.text);
  await expect(page.getByRole('region', { name: 'Run', exact: true })).toBeVisible();
  expect(await inPage(page, (lab) => lab.traceHash())).toBe(saved.hash);
});

test('each panel and bar can fail and recover while the ring stays up', async ({ page }) => {
  await openWithData(page);
  await client(page).getByLabel('Value').fill('typed before');

  for (const [name, selector, tab] of [
    ['The top bar', '[aria-label=View]'],
    ['The client form', 'form[aria-label=Client]'],
    ['The player', '[aria-label=Player]'],
    ['The story', 'section[aria-label=Story]'],
    ['The event log', '[aria-label="Event filter"]', 'Events'],
  ] as const) {
    const removeException = await plantException(page, selector);
    await (tab === undefined ? remountLab(page) : page.getByRole('tab', { name: tab }).click());
    await expect(failureOf(page, name)).toContainText(PLANTED);
    await expect(liveNodes(page)).toHaveCount(5);
    await expect(failures(page)).toHaveCount(1);

    await removeException();
    await retry(page);
    await expect(page.locator(selector)).toBeVisible();
  }

  await expect(client(page).getByLabel('Value')).toHaveValue('typed before');
  expect(await valuesOf(page, 'cart')).toEqual(['pen']);
});

test('a dialog, a page and the root can fail and recover', async ({ page }) => {
  await openWithData(page);

  let removeException = await plantException(page, '[aria-label="Find a term"]');
  await runCommand(page, 'Definition of quorum');
  await expect(page.getByRole('dialog', { name: 'Glossary' })).toContainText('This dialog failed');
  await removeException();
  await retry(page);
  await expect(page.getByLabel('Find a term')).toBeVisible();
  await page.keyboard.press('Escape');

  removeException = await plantException(page, '[role=dialog]');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('alertdialog', { name: 'The dialog failed' })).toBeVisible();
  await removeException();
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('dialog', { name: 'Share this run' })).toBeVisible();
  await page.keyboard.press('Escape');

  removeException = await plantException(page, 'nav[aria-label=Explore]');
  await page.getByRole('button', { name: 'Course' }).click();
  await expect(page.getByRole('heading', { name: 'This page failed' })).toBeVisible();
  expect(await saveRun(page)).toContain('pen');
  await page.getByRole('link', { name: 'Go to the cluster' }).click();
  await expect(liveNodes(page)).toHaveCount(5);
  await page.goBack();
  await expect(page.getByRole('heading', { name: 'This page failed' })).toBeVisible();
  await removeException();
  await retry(page);
  await expect(page.getByRole('navigation', { name: 'Explore' })).toBeVisible();
  await page.goForward();

  // The root component applies the theme through this property.
  await page.locator('html').evaluate((html, message) => {
    const get = () => {
      Reflect.deleteProperty(html, 'dataset');
      throw new Error(message);
    };
    Object.defineProperty(html, 'dataset', { get, configurable: true });
  }, PLANTED);
  await runCommand(page, 'Theme: dark');
  await expect(page.getByRole('heading', { name: 'Ringside failed' })).toBeVisible();
  await retry(page);
  await expect(liveNodes(page)).toHaveCount(5);
  expect(await valuesOf(page, 'cart')).toEqual(['pen']);
});

test('an exception in an animation frame fails only the view that was drawing', async ({ page }) => {
  await openWithData(page);
  const restore = await page.evaluateHandle((message) => {
    const { requestAnimationFrame } = window;
    const { clearRect } = CanvasRenderingContext2D.prototype;
    let isInFrame = false;
    window.requestAnimationFrame = (draw) =>
      requestAnimationFrame((at) => {
        isInFrame = true;
        draw(at);
        isInFrame = false;
      });
    CanvasRenderingContext2D.prototype.clearRect = function (...area) {
      if (isInFrame && this.canvas.closest('[data-ring]') !== null) throw new Error(message);
      clearRect.apply(this, area);
    };
    return () => void Object.assign(CanvasRenderingContext2D.prototype, { clearRect });
  }, PLANTED);

  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await inPage(page, (lab) => lab.play());
  await putByHand(page, 'k', 'v');
  await expect(failureOf(page, 'The Overview view')).toContainText(PLANTED);
  const clock = page.getByTestId('lab-clock');
  await expect(clock).not.toHaveText((await clock.textContent()) ?? '');

  await restore.evaluate((run) => run());
  await retry(page);
  await expect(liveNodes(page)).toHaveCount(5);
});

test('an embed reports a failed view and a failed page, and keeps its run', { tag: '@nightly' }, async ({ page }) => {
  await page.goto('/?embed#exercise=two-truths');
  await expect(client(page)).toBeVisible();
  await inPage(page, (lab) => lab.play().then(() => lab.put('cart', 'pen').then(() => undefined)));

  let removeException = await plantException(page, '[aria-label="Event filter"]');
  await page.getByRole('tab', { name: 'Events' }).click();
  await expect(failureOf(page, 'The event log')).toBeVisible();
  await removeException();
  await retry(page);
  await expect(client(page)).toBeVisible();

  await page.setViewportSize({ width: 500, height: 700 }); // the side column closes
  await expect(client(page)).toBeHidden();
  removeException = await plantException(page, '.embed-panel');
  await page.getByRole('button', { name: 'Client', exact: true }).click();
  await expect(page.getByRole('heading', { name: 'This embed failed' })).toBeVisible();
  await removeException();
  await retry(page);
  await expect(client(page)).toBeVisible();
  expect(await valuesOf(page, 'cart')).toEqual(['pen']);
});
