// Plays seeded random actions, and checks at every beat that all text on the stage can be read.
import type { Page } from '@playwright/test';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { inPage, openQuiet, withPlayerOptions } from '../support/lab-page';
import { overlappingTexts } from '../support/layout';
import { clippedTexts, smallTexts, watchCanvases } from '../support/readable';
import { expect, test } from '../support/test';
import { WINDOW_SIZES } from '../support/window-sizes';

const STAGE = '[data-stage=ring]';
const CLUSTERS = {
  '3 nodes': { nodes: 3 },
  '5 nodes': { nodes: 5 },
  '8 nodes': { nodes: 8 },
  '12 nodes': { nodes: 12 },
  '32 nodes': { nodes: 32 },
  'two datacenters': TWO_REGIONS,
};

/** Runs in the page: a fault or repair, a put, and one more request. */
async function actAtRandom(lab: Lab, seed: number): Promise<void> {
  let state = seed * 7919;
  const pick = <Item>(items: readonly Item[]): Item => {
    state = (state * 48_271) % 2_147_483_647;
    return items[state % items.length] as Item;
  };
  const nodes = [...lab.view('nodes').values()];
  const live = nodes.filter((node) => node.state === 'live').map(({ node }) => node as string);
  const one = pick(live);
  const other = pick(live);
  const split = () => lab.partition([[...new Set([one, other])]]);
  const interleave = (sides: number) => () =>
    lab.partition(Array.from({ length: sides - 1 }, (_, side) => live.filter((_, i) => i % sides === side)));
  const dead = nodes.find((node) => node.state !== 'live')?.node;
  await pick([
    split,
    interleave(2),
    interleave(3),
    () => (dead === undefined ? lab.kill(one) : lab.start(dead)),
    () => (lab.view('links').cut.size > 0 ? lab.heal() : lab.cut(one, live.find((node) => node !== one) ?? one)),
  ])();
  const key = pick(['cart:alice', 'cart:alice', 'tenant:7f3a/region:eu-west-1/user:1234567890/cart']);
  const values = [['pen', 'ink', 'cup', 'stapler'], { name: 'Alice', qty: seed, city: 'Oslo' }, 'W'.repeat(60), seed];
  const put = () => lab.client(pick(['phone', 'laptop'])).put(key, pick(values), { via: pick(live) });
  await put();
  await pick([put, () => lab.client('laptop').get(key, { via: pick(live) })])();
  await lab.runFor(300);
}

/** The position in the story of the beat on display, once the stage has drawn it. */
const shownBeat = (page: Page): Promise<number> =>
  page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
    return document.querySelector<HTMLInputElement>('.scrubber')?.valueAsNumber ?? 0;
  });

for (const [i, [name, config]] of Object.entries(CLUSTERS).entries())
  test(`with ${name}, no text on the stage overlaps, is clipped or is under 12 px at any beat`, {
    tag: '@nightly',
  }, async ({ page }) => {
    await watchCanvases(page);
    await openQuiet(page, config);
    await expect(page.getByRole('region', { name: 'Nodes' })).toBeAttached();
    await withPlayerOptions(page, (options) => options.getByLabel('Every step').check());
    const scrubber = page.getByRole('slider', { name: 'Position in the story' });
    const lastBeat = async () => Number(await scrubber.getAttribute('max'));

    let beat = 0;
    for (const [j, { width, height }] of WINDOW_SIZES.entries()) {
      await page.setViewportSize({ width, height });
      await inPage(page, actAtRandom, 1 + i * WINDOW_SIZES.length + j);
      await expect.poll(lastBeat).toBeGreaterThan(beat);

      // The story may still be growing. Its last position is the present.
      for (beat = Math.max(0, beat - 1); beat <= (await lastBeat()); beat++) {
        await scrubber.fill(`${beat}`);
        await expect.poll(() => shownBeat(page)).toBeGreaterThanOrEqual(beat);
        const problems = await Promise.all([
          overlappingTexts(page, STAGE),
          clippedTexts(page, STAGE),
          smallTexts(page, 12, STAGE),
        ]);
        expect(problems.flat(), `${width}×${height}, beat ${beat}`).toEqual([]);
      }
      await page.keyboard.press('Escape');
    }
    expect(beat).toBeGreaterThan(5 * WINDOW_SIZES.length);
  });

// Node tests lay these views out on random states, with estimated glyphs. This is the pass with the real fonts.
test('no text of the five pictures overlaps, is clipped or is too small, with or without Details', {
  tag: '@nightly',
}, async ({ page }) => {
  await openQuiet(page, { memtableBytes: 512, antiEntropy: false });
  await inPage(page, async (lab) => {
    for (let i = 0; i < 24; i++) await lab.put(`user ${i}`, 'A value that soon fills a memtable'.repeat(2));
    await lab.client('phone').put('cart:alice', ['pen'], { via: 'n1', w: 3 });
    await lab.client('laptop').get('cart:alice', { r: 3 });
    await lab.partition([['n1', 'n2']]);
    await lab.client('laptop').put('cart:alice', ['pen', 'cup'], { via: 'n4' });
    await lab.client('phone').put('cart:alice', ['pen', 'ink'], { via: 'n1' });
    await lab.runFor(7000);
  });

  const details = page.getByRole('checkbox', { name: 'Details', exact: true });
  for (const [width, height, leastPx] of [
    [1366, 650, 13],
    [1920, 950, 13],
    [390, 700, 12],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const name of ['messages', 'versions', 'gossip', 'merkle', 'storage']) {
      const view = `[data-view=${name}]`;
      await page.goto(`/#stage=${name}`);
      await expect(
        page.locator(view).locator('[data-lane], [data-version], [data-table], [data-hash], [data-place]'),
      ).not.toHaveCount(0);

      for (const hasDetails of [false, true]) {
        await details.setChecked(hasDetails);
        // Scrolled labels pass beneath a sticky copy of the lanes' names.
        const problems = async () => [
          ...(await overlappingTexts(page, view, '.sticky')),
          ...(await clippedTexts(page, view)),
          ...(await smallTexts(page, hasDetails ? 12 : leastPx, `${view} [data-diagram]`)),
        ];
        await expect
          .poll(problems, { message: `${name} at ${width} px, Details ${hasDetails}`, timeout: 20_000 })
          .toEqual([]);
      }
    }
  }
});
