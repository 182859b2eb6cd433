// Checks what the page shows in the windows of a phone, a projector, a laptop and a desktop.
import type { Page } from '@playwright/test';
import { overlappingTexts } from './layout';
import { clippedTexts } from './readable';
import { expect } from './test';

export const WINDOW_SIZES = [
  { width: 1024, height: 768 },
  { width: 1366, height: 650 },
  { width: 1920, height: 950 },
  { width: 390, height: 700 },
] as const;

/** The text of a diagram whose code or data has yet to arrive. */
const NOT_DRAWN = /^\s*$|(Running|Running your designs|Loading the diagram)…/;

interface WindowSize {
  readonly width: number;
  readonly height: number;
}

/** Expects no overlapping or clipped text at the window's size and at each of `sizes`, and then restores its size. */
export async function expectReadable(page: Page, sizes: readonly WindowSize[] = []): Promise<void> {
  const original = page.viewportSize() ?? WINDOW_SIZES[0];
  const others = sizes.filter(({ width, height }) => width !== original.width || height !== original.height);
  const findProblems = async () => (await Promise.all([overlappingTexts(page), clippedTexts(page)])).flat();

  await expect
    .poll(() => page.locator('[data-stage]').allInnerTexts())
    .not.toContainEqual(expect.stringMatching(NOT_DRAWN));

  for (const size of [...others, original]) {
    await resize(page, size);
    await expect.poll(findProblems, `overlapping or clipped text at ${size.width}×${size.height}`).toEqual([]);
  }
}

/** A diagram is redrawn a frame after its container changes, so this waits for frames in which no element moves. */
async function resize(page: Page, size: WindowSize): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(async ({ width }) => {
    const STILL_FRAMES = 2;
    const measure = () =>
      JSON.stringify([...document.querySelectorAll('section, svg, li')].map((each) => each.getBoundingClientRect()));

    let before = '';
    for (let still = 0; still < STILL_FRAMES;) {
      await new Promise(requestAnimationFrame);
      const now = measure();
      still = now === before && innerWidth === width ? still + 1 : 0;
      before = now;
    }
  }, size);
}
