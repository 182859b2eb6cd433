// What the page gives a screen reader to say.
import type { Page } from '@playwright/test';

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

/** A screen reader speaks such a control apart from its sentence, and the parts in any order. */
export const controlsInLiveRegions = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const regions = ':is([aria-live], [role=status], [role=alert], [role=log], output):not([aria-live=off])';
    const controls = ':is(a[href], button, input, select, textarea, summary, [tabindex="0"])';
    return [...document.querySelectorAll(`${regions} ${controls}`)].map(({ outerHTML }) => outerHTML.slice(-200));
  });
