// Saved pictures and slides, as other programs read them. The files stay in the test's output folder, for review.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { execa } from 'execa';
import { requireProgram } from '#base/testing/programs.ts';
import { inPage, openQuiet, stageView, viewTab } from '../support/lab-page';
import { expect, test } from '../support/test';

const VIEWS = ['Overview', 'Messages', 'Versions', 'Gossip', 'Merkle', 'Storage', 'Traffic'];

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true }).click();

const writeOnBothSides = (page: Page) =>
  inPage(page, async (lab) => {
    const { context } = await lab.put('cart:alice', { items: ['pen'] });
    await lab.partition([['n1', 'n2']]);
    await lab.put('cart:alice', { items: ['pen', 'fig'] }, { via: 'n1', context });
    await lab.put('cart:alice', { items: ['pen', 'cup'] }, { via: 'n4', context });
  });

async function saveSvg(page: Page, name: string): Promise<string> {
  await expect(page.locator('[data-stage] [aria-busy=true]')).toHaveCount(0);
  await press(page, 'Share');
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, /^Save .* as SVG$/)]);
  await page.keyboard.press('Escape');

  const path = test.info().outputPath(`${name}.svg`);
  await download.saveAs(path);
  return readFileSync(path, 'utf8');
}

/** Returns the words and numbers of each slide's heading and picture. */
const wordsOfSlides = (slides: Element[]) =>
  Promise.all(
    slides.map(async (slide) => {
      const image = slide.querySelector('img');
      const source = image === null ? '<svg/>' : await (await fetch(image.src)).text();
      const picture = new DOMParser().parseFromString(source, 'image/svg+xml');
      const texts = [...slide.querySelectorAll('h2'), ...picture.querySelectorAll('text')];
      return texts.flatMap(({ textContent }) => textContent.match(/\S+/g) ?? []);
    }),
  );

test('each view is saved in plain SVG, and the slides’ PDF has every word and number', async ({ page }) => {
  requireProgram('pdftotext', test.skip);
  await openQuiet(page);
  await writeOnBothSides(page);

  for (const view of VIEWS) {
    await viewTab(page, view).click();
    await stageView(page, view).waitFor();
    if (view === 'Traffic') await inPage(page, (lab) => lab.load({ perSecond: 12, durationMs: 3000, trace: 'all' }));
    if (view === 'Storage') await inPage(page, (lab) => lab.get('cart:alice'));
    await inPage(page, (lab) => lab.runFor(3000));

    const svg = await saveSvg(page, view);
    expect(svg, view).toContain('font-family="Arial,');
    expect(svg, view).not.toMatch(/font-family="(?!Arial,|&quot;Courier New)| dy=|paint-order|text-decoration/);
  }

  await press(page, 'Share');
  await press(page, 'Save as slides…');
  const printed = page.evaluate(() => new Promise((resolve) => Object.assign(window, { print: resolve })));
  await press(page, /^Print \d+ slides$/);
  await printed;
  const slides = await page.locator('[data-slide]').evaluateAll(wordsOfSlides);
  const path = test.info().outputPath('slides.pdf');
  await page.pdf({ path, preferCSSPageSize: true });

  const pages = (await execa('pdftotext', ['-raw', path, '-'])).stdout.split('\f');
  expect(slides.length).toBeGreaterThan(VIEWS.length);
  for (const [i, words] of slides.entries()) {
    const found = pages[i]?.replace(/\s/g, '') ?? '';
    expect(
      words.filter((word) => !found.includes(word)),
      `missing on slide ${i + 1}`,
    ).toEqual([]);
  }
});

test('a saved picture keeps the line through a lost write, and its dashed card', async ({ page }) => {
  await openQuiet(page, { conflicts: 'last-write-wins' });
  await writeOnBothSides(page);
  await inPage(page, async (lab) => {
    await lab.heal();
    await lab.runFor(8000);
  });
  await viewTab(page, 'Versions').click();
  await page.locator('[data-stage=versions] .line-through').first().waitFor();

  const svg = await saveSvg(page, 'lost-write');
  expect(svg).toMatch(/fig(?:(?!<text).)*<line class="line-through"/);
  expect(svg).not.toMatch(/cup(?:(?!<text).)*<line class="line-through"/);
  expect(svg).toMatch(/<rect [^>]*stroke-dasharray/);
});
