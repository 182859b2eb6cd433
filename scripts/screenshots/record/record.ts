// `npm run record [-- PART… --into FOLDER]`: takes the screenshots for the README and the guides, and records a narrated
// partition as a GIF. Without a part, it records all of `PARTS`. `--into` writes below FOLDER instead of the checkout.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { decode } from 'fast-png';
import gifenc from 'gifenc';
import type { Browser, Page } from 'playwright';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { FEW_TOKENS } from '#simulator/lab/settings/page-tokens.ts';
import { DEFINE_NAME, withBrowser, withSite } from '../../browsers/automation.mjs';
import { dist, ensureBuild } from '../../build.mjs';
import { root } from '../../install.mjs';
import {
  cutBetween,
  screenshotConflict,
  screenshotDemonstration,
  screenshotFailedTest,
  screenshotHomework,
} from './guides';

/** Runs in the page: writes `keyCount` keys, then makes a partition with a write to the cart on each side. */
async function createSiblings(lab: Lab, keyCount: number): Promise<void> {
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  for (let i = 1; i < keyCount; i++) await lab.put(`user:${i}`, `visits ${i}`);
  await phone.put('cart:alice', ['pen'], { via: 'n1' });
  await laptop.get('cart:alice', { via: 'n4' });
  await lab.runFor(3000);
  await lab.partition([['n1', 'n2']]);
  await phone.put('cart:alice', ['pen', 'ink'], { via: 'n1' });
  await laptop.put('cart:alice', ['pen', 'cup'], { via: 'n4' });
  await lab.runFor(7000);
}

async function screenshotViews(browser: Browser, address: string, folder: string): Promise<void> {
  const [width, height] = [1366, 720];
  const page = await browser.newPage({ viewport: { width, height }, reducedMotion: 'reduce' });
  const saveScreenshot = async (name: string) => {
    await page.locator(`[data-stage=${name}] [data-diagram]`).waitFor();
    await page.waitForTimeout(1000); // the view starts fetching node data only after its first render
    await page.getByText('Loading the diagram…').waitFor({ state: 'detached' });
    await page.locator('[data-stage] [aria-busy=true]').waitFor({ state: 'detached' });
    const path = join(folder, `${name}.png`);
    const stage = page.locator('[data-stage]');
    const { x = 0, y = 0 } = (await stage.boundingBox()) ?? {};
    // The Overview's mechanisms stand beside its stage.
    if (name === 'ring') await page.screenshot({ path, clip: { x, y, width: width - x, height: height - y } });
    else await stage.screenshot({ path });
  };
  await page.addInitScript(DEFINE_NAME);
  await page.goto(address);
  await page.waitForFunction(() => window.ringside !== undefined);
  // A Merkle tree needs many keys, but their marks would fill the Overview's timeline.
  for (const [keyCount, names] of [
    [1, ['ring', 'versions', 'gossip']],
    [120, ['merkle']],
  ] as const) {
    await page.evaluate(
      async () => void (await window.ringside?.create({ merkleBuckets: 8 }, { executor: 'in-process', seed: 1 })),
    );
    await page.evaluate(`(${createSiblings.toString()})(window.ringside, ${keyCount})`);
    await page.locator('[data-latest] > button', { hasText: 'laptop put' }).click(); // selects the cart
    for (const name of names) {
      await page.goto(`${address}#stage=${name}`);
      await saveScreenshot(name);
    }
  }

  // On the page's own ring, n1 is a replica of all three keys.
  await page.evaluate(
    async (tokensPerNode) =>
      (await window.ringside?.create({ tokensPerNode }, { executor: 'in-process', seed: 1 }))?.play(),
    FEW_TOKENS,
  );
  await page.goto(`${address}#stage=storage`);
  await page.setViewportSize({ width, height: 650 });
  await page.evaluate(async () => {
    const lab = window.ringside;
    const phone = lab?.client('phone');
    for (const [key, value] of Object.entries({ mango: 'ripe', apple: 'red', kiwi: 'green' }))
      await phone?.put(key, value);
    await lab?.flush('n1');
    await phone?.put('mango', 'rotten');
    await phone?.delete('apple');
    await lab?.flush('n1');
  });
  await page.getByRole('button', { name: 'Compact now' }).click();
  await page.getByRole('heading', { name: /^n1 compacted/ }).waitFor({ timeout: 120_000 });
  await saveScreenshot('storage');
  await page.setViewportSize({ width: 1200, height: 650 });
  for (const [name, hash, ready] of [
    ['problem', 'problem=preference-list&seed=1', 'Check'],
    ['debug', 'debug-conflict', 'Also tried'],
  ] as const) {
    await page.goto(`${address}#${hash}`);
    await page.getByText(ready).first().waitFor();
    await page.getByRole('progressbar').waitFor({ state: 'hidden' });
    await page.screenshot({ path: join(folder, `${name}.png`) });
  }
  await page.close();
}

/** The first ready experiment, then its first design in the Traffic view. */
async function screenshotExperiment(browser: Browser, address: string, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(180_000);
  await page.goto(`${address}#compare/partition`);
  await page.locator('[data-comparison=finished] [data-design]:last-child canvas').waitFor();
  await page.screenshot({ path: join(folder, 'compare.png') });

  await page.getByRole('button', { name: 'Open in the lab' }).first().click();
  await page.locator('[data-band=fault]').click();
  await page.locator('[data-stage]').screenshot({ path: join(folder, 'traffic.png') });
  await page.close();
}

interface Frame {
  readonly png: Uint8Array;
  readonly ms: number;
}

const COLOURS = 127;

/**
 * Encodes screenshots as an animated GIF. Pixels that a frame does not change are transparent, which keeps it small.
 * REQUIRES: 8-bit RGB or RGBA frames of one size.
 */
function encodeGif(frames: readonly Frame[]): Uint8Array {
  const middle = frames[Math.floor(0.7 * frames.length)]; // by then, every version's colour is on the screen
  if (middle === undefined) throw new Error('A GIF needs at least one frame.');
  const colours = gifenc.quantize(pixelsOf(middle).rgba, COLOURS);
  const transparentIndex = colours.length;
  const gif = gifenc.GIFEncoder();
  let before: Uint32Array | undefined;
  for (const frame of frames) {
    const { rgba, width, height } = pixelsOf(frame);
    const pixels = new Uint32Array(rgba.buffer);
    const changes = gifenc
      .applyPalette(rgba, colours)
      .map((index, i) => (pixels[i] === before?.[i] ? transparentIndex : index));
    gif.writeFrame(changes, width, height, {
      ...(before === undefined ? { palette: [...colours, [0, 0, 0]] } : { transparent: true, transparentIndex }),
      delay: frame.ms,
      dispose: 1, // draw the next frame over this one
    });
    before = pixels;
  }
  gif.finish();
  return gif.bytes();
}

function pixelsOf({ png }: Frame) {
  const { data, channels, width, height } = decode(png);
  const rgba = new Uint8Array(width * height * 4).fill(255);
  for (let pixel = 0; pixel < width * height; pixel++)
    for (let channel = 0; channel < 3; channel++) rgba[pixel * 4 + channel] = data[pixel * channels + channel] ?? 0;
  return { rgba, width, height };
}

const FRAME_MS = 250;
const LAST_FRAME_MS = 4000;

const PARTS = new Map([
  ['views', screenshotViews],
  ['experiment', screenshotExperiment],
  ['application', screenshotFailedTest],
  ['demonstration', screenshotDemonstration],
  ['homework', screenshotHomework],
  ['conflict', screenshotConflict],
  ['handoff', recordHandoff],
]);

const { values, positionals } = parseArgs({ options: { into: { type: 'string' } }, allowPositionals: true });
const target = values.into ?? root;
const names = positionals.length > 0 ? positionals : [...PARTS.keys()];
const parts = names.map((name) => {
  const part = PARTS.get(name);
  if (part === undefined) throw new Error(`There is no part '${name}'. Choose among ${[...PARTS.keys()].join(', ')}.`);
  return part;
});

if (!ensureBuild()) process.exit(1);
const pictures = join(target, 'docs/pictures');
mkdirSync(pictures, { recursive: true });
await withSite(dist, (address) =>
  withBrowser(async (browser) => {
    for (const record of parts) await record(browser, address, pictures);
  }),
);

/** Sells one seat on both sides of a partition and heals it, all with the page's controls at the default speed. */
async function playHandoff(page: Page): Promise<void> {
  await page.waitForTimeout(1000);
  await cutBetween(page, 'n1', 'n5');
  await page.waitForTimeout(2500);
  await send(page, 'laptop', { status: 'sold', holder: 'ben', price: 95 });
  await captionShown(page, 'marked-down', 3500);
  await send(page, 'phone', { status: 'sold', holder: 'ana', price: 80 });
  await captionShown(page, 'conflict-accepted', 2000);
  await page.screenshot({ path: join(target, 'public/screenshot.png') });
  await page.waitForTimeout(3000); // until the put is over, or the click would be queued with a notice
  await page.getByRole('button', { name: /^heal/i }).click();
  await page.mouse.move(0, 0);
  await page.locator('[data-caption]', { hasText: 'as siblings' }).waitFor();
  await page.waitForTimeout(2000);
}

async function captionShown(page: Page, kind: string, ms: number): Promise<void> {
  await page.locator(`[data-caption=${kind}]`).waitFor();
  await page.waitForTimeout(ms);
}

/** Puts the seat's value, or without one gets it. */
async function send(page: Page, client: string, value?: object): Promise<void> {
  const form = page.getByRole('form', { name: 'Client' });
  await page.getByRole('tab', { name: client }).click();
  await form.getByLabel('Key').fill('seat:14C');
  if (value !== undefined) await form.getByLabel('Value').fill(JSON.stringify(value).replaceAll(',', ', '));
  await form.getByRole('button', { name: value === undefined ? 'Get' : 'Put', exact: true }).click();
}

async function recordHandoff(browser: Browser, address: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 }, colorScheme: 'dark' });
  page.setDefaultTimeout(120_000);
  await page.goto(address);
  await page.waitForFunction(() => window.ringside !== undefined);
  const settings = { tokensPerNode: FEW_TOKENS }; // as on a first visit
  await page.evaluate(async (given) => (await window.ringside?.create(given, { seed: 1 }))?.play(), settings);
  await send(page, 'phone', { status: 'free', holder: null, price: 80 });
  await captionShown(page, 'write-succeeded', 4000);
  await send(page, 'laptop');
  await page.waitForTimeout(10_000);

  const frames: Frame[] = [];
  let isOver = false;
  const played = playHandoff(page).finally(() => {
    isOver = true;
  });
  const capture = async () => {
    while (!isOver) {
      const startedMs = Date.now();
      const [png] = await Promise.all([page.screenshot(), page.waitForTimeout(FRAME_MS)]);
      frames.push({ png, ms: Date.now() - startedMs }); // a slow machine gives fewer frames, at the same speed
    }
  };
  await Promise.all([played, capture()]);
  const gif = encodeGif([...frames, { png: await page.screenshot(), ms: LAST_FRAME_MS }]);
  writeFileSync(join(target, 'docs/demo.gif'), gif);
  console.log(`docs/demo.gif: ${frames.length} frames, ${Math.round(gif.length / 1000)} kB`);
}
