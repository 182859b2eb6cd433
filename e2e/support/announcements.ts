// What the page gives a screen reader to say.
import type { Page } from '@playwright/test';
import { findControlsInLiveRegions } from '#laboratory/testing/live-regions.ts';

/** Records from the next page load on. Returns a function that gives the announcements so far, one on each line. */
export async function recordAnnouncements(page: Page): Promise<() => Promise<string>> {
  await page.addInitScript(() => {
    const announced: string[] = [];
    Object.assign(window, { announced });
    new MutationObserver(([change]) => {
      if (change?.target instanceof HTMLElement) announced.push(change.target.dataset.announced ?? '');
    }).observe(document, { subtree: true, attributeFilter: ['data-announced'] });
  });
  return () => page.evaluate(() => (window as unknown as { announced: string[] }).announced.join('\n'));
}

export const controlsInLiveRegions = (page: Page): Promise<readonly string[]> =>
  page.evaluate(findControlsInLiveRegions);
