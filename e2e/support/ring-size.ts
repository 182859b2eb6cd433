// Measures the picture, which lessons and exercises must not crowd out on a laptop screen.
import type { Page } from '@playwright/test';

export const LAPTOP = { width: 1366, height: 768 };

/** Returns the font size of the first node's card, in px. */
export const cardFontPx = (page: Page): Promise<number> =>
  page
    .locator('[data-ring] [data-card]')
    .first()
    .evaluate((card) => Number.parseFloat(getComputedStyle(card).fontSize));

/** Returns the outer diameter of the first hash ring on the page, in px. */
export const ringDiameter = (page: Page): Promise<number> =>
  page
    .locator('g:has(> [data-band])')
    .first()
    .evaluate((band) => band.getBoundingClientRect().height);
