// Layout checks that run in the page.
import type { Page } from '@playwright/test';
import { findOverlappingTexts } from '#laboratory/testing/text-checks.ts';

export const overlappingTexts = (page: Page, within = 'body', overlays = ':not(*)'): Promise<readonly string[]> =>
  page.locator(within).evaluate(findOverlappingTexts, overlays);

/** Returns overlapping pairs among the main page regions, which must be disjoint in every layout. */
export const overlappingParts = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() => {
    const names = [
      '#root > div > header',
      'form[aria-label=Client]',
      'section[aria-label=Story]',
      'section[aria-label=Ring]',
      'section[aria-label=Player]',
    ];
    // The bounding box, clipped to scrolling ancestors.
    const visibleBox = (element: Element) => {
      let { left, right, top, bottom } = element.getBoundingClientRect();
      for (let around = element.parentElement; around !== null; around = around.parentElement) {
        if (getComputedStyle(around).overflowY === 'visible') continue;
        const box = around.getBoundingClientRect();
        [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
        [top, bottom] = [Math.max(top, box.top), Math.min(bottom, box.bottom)];
      }
      return { left, right, top, bottom };
    };
    const parts = names.flatMap((name) =>
      [...document.querySelectorAll(name)].map((element) => ({ name, box: visibleBox(element) })),
    );
    return parts.flatMap((a, i) =>
      parts.slice(i + 1).flatMap((b) => {
        const width = Math.min(a.box.right, b.box.right) - Math.max(a.box.left, b.box.left);
        const height = Math.min(a.box.bottom, b.box.bottom) - Math.max(a.box.top, b.box.top);
        return width > 1 && height > 1
          ? [`${a.name} over ${b.name}: ${Math.round(width)} × ${Math.round(height)} px`]
          : [];
      }),
    );
  });

/** Returns ring nodes whose centre or edge is covered or outside the viewport. */
export const coveredNodes = (page: Page): Promise<readonly string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('[data-ring] [data-node]')].flatMap((node) => {
      const { left, top, width, height } = node.getBoundingClientRect();
      const places = [0.5, 0.08, 0.92].flatMap((x) =>
        [0.5, 0.08, 0.92].map((y) => [left + x * width, top + y * height]),
      );
      const isCovered = places.some(([x = 0, y = 0]) => {
        const topmost = document.elementFromPoint(x, y);
        return topmost === null || topmost.closest('[data-ring]') === null;
      });
      return isCovered ? [node.getAttribute('data-node') ?? '?'] : [];
    }),
  );

export const horizontalOverflow = (page: Page): Promise<number> =>
  page.evaluate(() => Math.max(0, document.documentElement.scrollWidth - window.innerWidth));
