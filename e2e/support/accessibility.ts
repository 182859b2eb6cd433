// Runs axe directly in the page. Its Playwright integration also serialises passed checks and is three times slower.
import type { Locator, Page } from '@playwright/test';
import axe from 'axe-core';

/** The names of the diagrams' buttons spell out their terse text. docs/accessibility.md lists this gap. */
const OPTIONS: axe.RunOptions = {
  resultTypes: ['violations'],
  rules: { 'label-content-name-mismatch': { enabled: false } },
};

/** Returns the violations within `part`, as `rule: selectors`. Of axe's advice beyond WCAG, only the serious counts. */
export async function seriousViolations(part: Locator, rules: readonly string[] | 'all'): Promise<readonly string[]> {
  const page = part.page();
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  const options = rules === 'all' ? OPTIONS : { ...OPTIONS, runOnly: [...rules] };
  return part.evaluate(async (element, given) => {
    const { axe: loaded } = window as unknown as { readonly axe: typeof axe };
    const { violations } = await loaded.run(element, given);
    const serious = violations.filter(
      ({ impact, tags }) => impact === 'serious' || impact === 'critical' || !tags.includes('best-practice'),
    );
    return serious.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(' ')).join(', ')}`);
  }, options);
}

/** Returns the page's violations of WCAG 2.2 at level AA, whatever their impact. */
export async function wcagViolations(page: Page): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(axe.source);
  return page.evaluate(async (given) => {
    const { axe: loaded } = window as unknown as { readonly axe: typeof axe };
    const runOnly = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa'];
    const { violations } = await loaded.run(document, { ...given, runOnly });
    return violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 200)}`));
  }, OPTIONS);
}
