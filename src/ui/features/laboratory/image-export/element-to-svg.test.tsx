// Compares each view's saved picture with a screenshot of the same moment.
// @module-tag long
import { assert, expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { STAGES, type Stage } from '../../../../base/view-names';
import { createLab, mount, screenshot } from '../../../testing/mount';
import { StageView } from '../../../views/stage-view';
import { elementsToSvg, outerHeadline, pictureParts, toSvgBlob } from './element-to-svg';

const SEAT = 'seat:14C';
/** Ink that is darker than `STRONG` in one picture needs at least `FAINT` ink within `REACH` px in the other. */
const STRONG = 150;
const FAINT = 225;
const REACH = 3;
/** A saved picture has other fonts, so its letters only need to be near those of the page. */
const TEXT_REACH = 24;
const MAX_STRAY_PIXELS = 8;

async function showView(stage: Stage): Promise<readonly Element[]> {
  const lab = await createLab();
  await lab.client('phone').put(SEAT, { status: 'free', holder: null, price: 80 }, { w: 3 });
  await lab.client('laptop').get(SEAT);
  if (stage === 'merkle') await lab.wipe('n4');
  else {
    await lab.partition([['n1', 'n2']]);
    await lab.client('laptop').put(SEAT, { status: 'sold', holder: 'ben', price: 95 }, { via: 'n1' });
    await lab.client('phone').put(SEAT, { status: 'sold', holder: 'ana', price: 80 }, { via: 'n4' });
  }
  if (stage === 'traffic') await lab.load({ clients: 2, durationMs: 2000 });
  else await lab.runFor(20_000);

  const view = (
    <div className="paper exporting flex h-full flex-col" style={{ containerType: 'size', background: 'white' }}>
      <style>{'[data-controls], [data-controls] *, [data-enlarges] { visibility: hidden !important }'}</style>
      <StageView stage={stage} />
    </div>
  );
  await mount(view, { lab, window: [1200, 800], ui: { selectedKey: SEAT, theme: 'light', stage } });
  await expect.poll(() => document.querySelector('[data-diagram]')).not.toBeNull();
  await expect.poll(() => document.querySelector('[aria-busy=true]')).toBeNull();
  return pictureParts(document, '[data-diagram]');
}

/** Returns the brightness at a point of the window, with the image drawn at `origin`. */
async function brightnessOf(url: string, origin = new DOMRect()) {
  const image = Object.assign(new Image(), { src: url });
  await image.decode();
  const context = new OffscreenCanvas(innerWidth, innerHeight).getContext('2d');
  assert(context !== null);
  context.fillStyle = 'white';
  context.fillRect(0, 0, innerWidth, innerHeight);
  context.drawImage(image, origin.x, origin.y);

  const { data, width } = context.getImageData(0, 0, innerWidth, innerHeight);
  const channel = (index: number) => data[index] ?? 255;
  return (x: number, y: number) => {
    const index = 4 * (y * width + x);
    return (channel(index) + channel(index + 1) + channel(index + 2)) / 3;
  };
}

type Brightness = Awaited<ReturnType<typeof brightnessOf>>;

function hasInkNear(picture: Brightness, x: number, y: number, across: number): boolean {
  for (let dy = -REACH; dy <= REACH; dy++)
    for (let dx = -across; dx <= across; dx++) if (picture(x + dx, y + dy) < FAINT) return true;
  return false;
}

/** The boxes of the saved picture's texts, in the window. */
function textBoxes(svg: string, { x, y }: DOMRect): readonly DOMRect[] {
  const holder = document.body.appendChild(document.createElement('div'));
  holder.style.cssText = `position: fixed; left: ${x}px; top: ${y}px`;
  holder.innerHTML = svg;
  const boxes = [...holder.querySelectorAll('text')].map((text) => text.getBoundingClientRect());
  holder.remove();
  return boxes;
}

/** Lists the points at which only one of the two pictures has ink. */
async function strayInk([diagram]: readonly Element[]): Promise<readonly string[]> {
  assert(diagram !== undefined);
  const box = diagram.getBoundingClientRect();
  const svg = elementsToSvg([diagram], { keepsSize: true });
  const shown = await brightnessOf(`data:image/png;base64,${await page.screenshot({ save: false })}`);
  const saved = await brightnessOf(URL.createObjectURL(toSvgBlob(svg)), box);
  const texts = textBoxes(svg, box);
  const reachAt = (x: number, y: number) => {
    const text = texts.find(({ left, right, top, bottom, width }) => {
      const margin = TEXT_REACH + width / 6;
      return y >= top && y <= bottom && x >= left - margin && x <= right + margin;
    });
    return text === undefined ? REACH : Math.round(TEXT_REACH + text.width / 6);
  };

  const stray: string[] = [];
  let inked = 0;
  for (let y = Math.ceil(box.top); y < Math.min(box.bottom, innerHeight); y++) {
    for (let x = Math.ceil(box.left); x < box.right; x++) {
      if (Math.min(shown(x, y), saved(x, y)) >= STRONG) continue;
      inked++;
      if (!hasInkNear(saved, x, y, reachAt(x, y))) stray.push(`page ${x},${y}`);
      if (!hasInkNear(shown, x, y, reachAt(x, y))) stray.push(`file ${x},${y}`);
    }
  }
  expect(inked).toBeGreaterThan(1000);
  return stray;
}

it.each(STAGES)('the saved picture of %s equals the page', async (stage) => {
  const parts = await showView(stage);
  await screenshot(`saved-${stage}`);
  const stray = await strayInk(parts);
  expect(stray.length, stray.filter((_, i) => i % 20 === 0).join('; ')).toBeLessThanOrEqual(MAX_STRAY_PIXELS);
});

it('notices an arrow that only the page turns round', async () => {
  const parts = await showView('merkle');
  const arrow = document.querySelector('[data-head]')?.closest('svg');
  assert(arrow != null);
  arrow.style.rotate = '180deg';

  expect((await strayInk(parts)).length).toBeGreaterThan(MAX_STRAY_PIXELS);
});

it('gives Messages the headline that stands above its scrolling picture', async () => {
  const parts = await showView('messages');
  const headline = document.querySelector('[data-headline]')?.textContent;

  expect(elementsToSvg(parts, { headline: outerHeadline(parts) })).toContain(headline?.slice(0, 30));
});
