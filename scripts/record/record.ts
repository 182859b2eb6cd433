// `npm run record`: takes the README's screenshots of the five views, then records the demo lesson as a GIF. The page's
// clock is advanced frame by frame, so a slow machine drops no frames.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode } from 'fast-png';
import gifenc from 'gifenc';
import type { Browser } from 'playwright';
import type { Lab } from '../../src/lab/api/lab-api';
import { DEFINE_NAME, withBrowser, withSite } from '../browsers/automation.mjs';
import { dist, ensureBuild } from '../build.mjs';
import { root } from '../install.mjs';

/** Runs in the page: 120 keys, then a partition with a write to the cart on each side. */
async function createSiblings(lab: Lab): Promise<void> {
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  for (let i = 1; i < 120; i++) await lab.put(`user:${i}`, `visits ${i}`);
  await phone.put('cart:alice', ['pen'], { via: 'n1' });
  await laptop.get('cart:alice', { via: 'n4' });
  await lab.runFor(3000);
  await lab.partition([['n1', 'n2']]);
  await phone.put('cart:alice', ['pen', 'ink'], { via: 'n1' });
  await laptop.put('cart:alice', ['pen', 'cup'], { via: 'n4' });
  await lab.runFor(7000);
}

async function screenshotViews(browser: Browser, address: string, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 860 }, reducedMotion: 'reduce' });
  const saveScreenshot = async (name: string) => {
    await page.locator(`[data-stage=${name}] [data-diagram]`).waitFor();
    await page.waitForTimeout(1000); // the view starts fetching node data only after its first render
    await page.locator('[data-stage] [aria-busy=true]').waitFor({ state: 'detached' });
    await page.locator('[data-stage]').screenshot({ path: join(folder, `${name}.png`) });
  };
  await page.addInitScript(DEFINE_NAME);
  await page.goto(address);
  await page.waitForFunction(() => window.ringside !== undefined);
  await page.evaluate(
    async () => void (await window.ringside?.create({ merkleBuckets: 8 }, { executor: 'in-process', seed: 1 })),
  );
  await page.evaluate(`(${createSiblings.toString()})(window.ringside)`);
  await page.getByRole('region', { name: 'Recent operations' }).getByRole('button').first().dblclick(); // selects the cart
  for (const name of ['ring', 'versions', 'gossip', 'merkle']) {
    await page.goto(`${address}#stage=${name}`);
    await saveScreenshot(name);
  }
  await page.goto(`${address}#lesson=read-path/3`);
  await page.setViewportSize({ width: 1366, height: 720 });
  await page.waitForTimeout(8000); // wait for the lesson step to finish playing
  await saveScreenshot('storage');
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
  const middle = frames[Math.floor(frames.length / 2)];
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
const MAX_FRAMES = 1000;
const END_CARD_MS = 4000;
/** The demo step whose last frame becomes screenshot.png. By then both sides of the partition have taken a write. */
const SCREENSHOT_STEP = 4;

if (!ensureBuild()) process.exit(1);
await withSite(dist, (address) => withBrowser((browser) => recordReadmeMedia(browser, address)));

async function recordReadmeMedia(browser: Browser, address: string): Promise<void> {
  await screenshotViews(browser, address, join(root, 'docs/pictures'));
  const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, colorScheme: 'dark' });
  page.setDefaultTimeout(120_000);
  await page.clock.install();
  await page.goto(`${address}#lesson=demo`);
  const card = page.getByRole('region', { name: 'Lesson', exact: true });
  await card.getByRole('checkbox').uncheck();
  await page.clock.pauseAt(Date.now() + 60_000);
  await card.getByRole('button', { name: 'Replay' }).click();
  await card.getByRole('checkbox').check();
  await page.mouse.move(0, 0);

  const frames: Frame[] = [];
  while ((await card.getAttribute('data-lesson-done')) !== 'true') {
    if (frames.length === MAX_FRAMES) throw new Error(`The demo did not end within ${MAX_FRAMES} frames.`);
    const png = await page.screenshot();
    frames.push({ png, ms: FRAME_MS });
    if (page.url().endsWith(`/${SCREENSHOT_STEP}`)) writeFileSync(join(root, 'public/screenshot.png'), png);
    await page.clock.fastForward(FRAME_MS);
  }
  const gif = encodeGif([...frames, { png: await page.screenshot(), ms: END_CARD_MS }]);
  writeFileSync(join(root, 'docs/demo.gif'), gif);
  console.log(`docs/demo.gif: ${(frames.length * FRAME_MS) / 1000} s, ${Math.round(gif.length / 1000)} kB`);
}
