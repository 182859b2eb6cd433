// The scenarios of `npm run bench:page` that time one job of a user: starting the demo, and importing a table.

import { type Figures, SETTLE_MS, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

/** The time in which a visitor reads the welcome card. */
const READING_MS = 5000;
const IMPORT_TIMEOUT_MS = 600_000;

/** Runs in the page. Returns the ms from the click to the frame after the one that shows the first step. */
async function clickAndAwaitLesson(button: HTMLElement): Promise<number> {
  const clickedMs = performance.now();
  button.click();
  while (document.querySelector('[data-step-start]') === null) await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  return performance.now() - clickedMs;
}

export const measureDemoStart = (checkout: string): Promise<Figures> =>
  withBenchPage(
    checkout,
    async ({ page, address, measure }) => {
      // `openPage` sends a put, which closes the welcome card.
      const opening = await measure(async () => {
        await page.goto(address);
        await page.locator('[data-node][data-state=live]').first().waitFor();
      });
      const reading = await measure(() => page.waitForTimeout(READING_MS));

      const button = page.getByRole('button', { name: 'Watch the demo' });
      let startMs = Number.NaN;
      const { browser } = await measure(async () => {
        startMs = await button.evaluate(clickAndAwaitLesson);
      });
      return {
        'ms of CPU until the nodes are drawn': 1000 * opening.browser,
        'ms of CPU before the click': 1000 * reading.browser,
        'ms from the click to the first step': startMs,
        'ms of CPU after the click': 1000 * browser,
      };
    },
    { isFirstVisit: true },
  );

/** Runs in the page. */
function dropTable(rows: number): void {
  const lines = Array.from({ length: rows }, (_, i) => `user:${i},Name ${i},City ${i % 97},${(i * 3) % 1000}`);
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([['id,name,city,amount', ...lines].join('\n')], 'users.csv'));
  document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
}

export const measureImport = (checkout: string, rows: number): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    await page.waitForTimeout(SETTLE_MS);
    await page.evaluate(dropTable, rows);
    const put = page.getByRole('button', { name: `Put ${rows.toLocaleString('en')} keys` });
    await put.waitFor();

    const { wall, browser, main } = await measure(async () => {
      await put.click();
      // The dialog closes only if every key was written.
      const isClosed = () => document.querySelector('[role=dialog]') === null;
      await page.waitForFunction(isClosed, undefined, { polling: 250, timeout: IMPORT_TIMEOUT_MS });
    });
    return { seconds: wall, 'CPU seconds, browser': browser, 'CPU seconds, main thread': main };
  });
