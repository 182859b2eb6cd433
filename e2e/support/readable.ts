// Legibility and touch checks that run in the page: clipped text, small fonts and small touch targets.
import type { Page } from '@playwright/test';
import { findClippedTexts, recordCanvasTexts } from '#laboratory/testing/text-checks.ts';

export const clippedTexts = (page: Page, within = 'body'): Promise<readonly string[]> =>
  page.locator(within).evaluate(findClippedTexts);

/** Returns texts below the minimum font size, as `size: text`. Includes canvas text if `watchCanvases` was called. */
export const smallTexts = (page: Page, minPx = 11, within = 'body'): Promise<readonly string[]> =>
  page.locator(within).evaluate((root, least) => {
    const found = new Set<string>();
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const text = node.textContent?.trim() ?? '';
      const element = node.parentElement;
      if (text === '' || element === null || element.closest('.sr-only, title, script, style') !== null) continue;
      if (!element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) continue;
      const zoom = element instanceof SVGGraphicsElement ? Math.abs(element.getScreenCTM()?.a ?? 1) || 1 : 1;
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * zoom;
      if (size < least - 0.05) found.add(`${size.toFixed(1)} px: ${text}`);
    }
    for (const canvas of root.querySelectorAll('canvas')) {
      const written = (canvas as { written?: ReadonlyMap<string, number> }).written ?? [];
      for (const [text, size] of written) if (size < least - 0.05) found.add(`${size.toFixed(1)} px, drawn: ${text}`);
    }
    return [...found];
  }, minPx);

/** Records the texts, font sizes and text boxes drawn on each canvas. Call before navigating. */
export const watchCanvases = (page: Page): ReturnType<Page['addInitScript']> => page.addInitScript(recordCanvasTexts);

/** Returns the texts that the ring's canvas shows now. REQUIRES: `watchCanvases`. */
export const drawnTexts = (page: Page) =>
  page
    .locator('[data-ring] canvas')
    .evaluate((canvas) => [...((canvas as { written?: Map<string, number> }).written?.keys() ?? [])]);

/** Returns controls with a hit area under 44 px, as `width × height: name`. Skips those partly scrolled out of view. */
export const smallTargets = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const REACH_PX = 21;
    const PRESSED =
      'button, a[href], input, select, textarea, summary, [role=tab], [role=button], [role=menuitem], [role=menuitemcheckbox], [role=slider]';
    const inPanel = (element: Element, x: number, y: number): boolean => {
      for (let around = element.parentElement; around !== null; around = around.parentElement) {
        if (getComputedStyle(around).overflowY === 'visible') continue;
        const { top, bottom, left, right } = around.getBoundingClientRect();
        if (y - REACH_PX < top || y + REACH_PX > bottom || x < left || x > right) return false;
      }
      return y - REACH_PX >= 0 && y + REACH_PX <= innerHeight;
    };
    return [...document.querySelectorAll(PRESSED)].flatMap((element) => {
      const label = element.matches('[type=checkbox], [type=radio]') ? element.closest('label') : null;
      const { left, top, width, height } = (label ?? element).getBoundingClientRect();
      if (width === 0 || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true })) return [];
      if (element.closest('.sr-only, [data-ring], :disabled') !== null) return [];
      const x = left + width / 2;
      const y = top + height / 2;
      if (!inPanel(element, x, y)) return [];
      const hitsControl = (dx: number, dy: number): boolean => {
        const hit = document.elementFromPoint(Math.min(innerWidth - 1, Math.max(0, x + dx)), y + dy);
        return hit !== null && (element.contains(hit) || hit.closest('label')?.contains(element) === true);
      };
      if (!hitsControl(0, 0)) return []; // covered by another element
      const isLarge =
        hitsControl(-REACH_PX, 0) && hitsControl(REACH_PX, 0) && hitsControl(0, -REACH_PX) && hitsControl(0, REACH_PX);
      const name = element.getAttribute('aria-label') ?? element.textContent?.trim().slice(0, 40) ?? '';
      return isLarge
        ? []
        : [`${Math.round(width)} × ${Math.round(height)} px: ${name || element.tagName.toLowerCase()}`];
    });
  });

/** Returns controls whose centre is covered by another control's enlarged hit area. */
export const interceptedTaps = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const PRESSED = 'button, a[href], input, select, textarea, summary, [role=tab], [role=button]';
    return [...document.querySelectorAll(PRESSED)].flatMap((element) => {
      const { left, top, width, height } = element.getBoundingClientRect();
      const x = left + width / 2;
      const y = top + height / 2;
      const hit = document.elementFromPoint(x, y);
      if (hit === null || width === 0 || !hit.matches(PRESSED) || element.contains(hit) || element.closest('.sr-only'))
        return [];
      const own = hit.getBoundingClientRect();
      const isInside = x >= own.left && x <= own.right && y >= own.top && y <= own.bottom;
      return isInside
        ? []
        : [`${element.textContent?.trim().slice(0, 40)}, by ${hit.textContent?.trim().slice(0, 40)}`];
    });
  });
