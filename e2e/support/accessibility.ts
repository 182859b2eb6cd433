// Runs axe directly in the page. Its Playwright integration also serialises passed checks and is three times slower.
import type { Locator, Page } from '@playwright/test';
import axe from 'axe-core';

async function loadAxe(page: Page): Promise<void> {
  if (await page.evaluate(() => 'axe' in window)) return;

  await page.evaluate(axe.source);
  // The names of the diagrams' buttons spell out their terse text. docs/accessibility.md lists this limit.
  await page.evaluate(() => {
    const { axe: loaded } = window as unknown as { readonly axe: typeof axe };
    loaded.configure({ rules: [{ id: 'label-content-name-mismatch', enabled: false }] });
  });
}

/** Returns the violations within `part`, as `rule: selectors`. Of axe's advice beyond WCAG, only the serious counts. */
export async function seriousViolations(part: Locator, rules: readonly string[] | 'all'): Promise<readonly string[]> {
  await loadAxe(part.page());
  return part.evaluate(async (element, only) => {
    const { axe: loaded } = window as unknown as { readonly axe: typeof axe };
    const runOnly = only === 'all' ? {} : { runOnly: [...only] };
    const { violations } = await loaded.run(element, { resultTypes: ['violations'], ...runOnly });
    const serious = violations.filter(
      ({ impact, tags }) => impact === 'serious' || impact === 'critical' || !tags.includes('best-practice'),
    );
    return serious.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
  }, rules);
}

/** Returns the page's violations of WCAG 2.2 at level AA, whatever their impact. */
export async function wcagViolations(page: Page): Promise<readonly string[]> {
  await loadAxe(page);
  return page.evaluate(async () => {
    const { axe: loaded } = window as unknown as { readonly axe: typeof axe };
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
    const { violations } = await loaded.run(document, { resultTypes: ['violations'], runOnly });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`));
  });
}
