// A shared lecture on a slow computer.
import { readFileSync } from 'node:fs';
import { expect, test } from '../support/test';

const LINK = readFileSync('src/integration/fixtures/story/seat-lecture-link.txt', 'utf8').trim();

/** The indicator of the guarantees is on the stage, but is no picture. */
const LOADING = ':is([data-stage], [data-figure]) [aria-busy=true]:not([aria-label=Guarantees])';

/** Runs in the page. Records whether each caption ended on a drawn picture, and the disabled controls on the way. */
function watchCaptions(loading: string) {
  const seen = { captions: [] as { text: string; stage: string; isDrawn: boolean }[], disabled: [] as string[] };

  setInterval(() => {
    const text = document.querySelector('[data-caption]')?.textContent;
    const stage = document.querySelector<HTMLElement>('[data-stage]')?.dataset.stage ?? '';
    if (text && text !== seen.captions.at(-1)?.text) seen.captions.push({ text, stage, isDrawn: false });

    const caption = seen.captions.at(-1);
    const isLoading = document.querySelector(loading) !== null;
    if (text && caption) caption.isDrawn = !isLoading && document.querySelector('[data-diagram]') !== null;

    for (const control of document.querySelectorAll(':disabled:not([aria-label=Player] *)')) {
      const name = control.ariaLabel ?? control.textContent;
      if (control.checkVisibility({ opacityProperty: true }) && !seen.disabled.includes(name)) seen.disabled.push(name);
    }
  }, 100);
  return seen;
}

test.use({ ownPage: true, viewport: { width: 1366, height: 650 } });

test('a caption over a picture that waits for its data is noticed', { tag: '@nightly' }, async ({ page }) => {
  await page.route(/inspect.*\.worker/, () => {});
  await page.goto(`./${LINK}`);
  const seen = await page.evaluateHandle(watchCaptions, LOADING);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.locator('[data-caption]')).toContainText('acknowledge');
  await page.getByRole('radio', { name: 'Merkle', exact: true }).click();

  await expect(page.locator(LOADING).first()).toBeAttached();
  await expect.poll(async () => (await seen.jsonValue()).captions.at(-1)?.isDrawn).toBe(false);
});

for (const [name, query] of [
  ['link', ''],
  ['embed', '?embed'],
])
  test(`no caption of the ${name} passes over a loading picture`, { tag: '@nightly' }, async ({ page }) => {
    test.slow();
    await page.goto(`./${query}${LINK}`);
    await expect(page.getByText(/^Measuring the playing time|^Plays for/)).toBeVisible();
    await expect(page.getByText(/(own|my) cluster/)).toHaveCount(0);
    const session = await page.context().newCDPSession(page);
    await session.send('Emulation.setCPUThrottlingRate', { rate: 6 });

    const seen = await page.evaluateHandle(watchCaptions, LOADING);
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    await page.locator('[data-summary]').waitFor({ timeout: 0 });

    const { captions, disabled } = await seen.jsonValue();
    expect(captions.map(({ stage }) => stage)).toEqual(expect.arrayContaining(['merkle', 'storage']));
    expect.soft(captions.filter(({ isDrawn }) => !isDrawn)).toEqual([]);
    expect(disabled).toEqual([]);
  });
