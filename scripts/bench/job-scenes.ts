// The scenarios of `npm run bench:page` that time one job of a user: the first put, the demo, typing and importing.

import type { Locator } from 'playwright';
import { type Figures, SETTLE_MS, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

/** The time in which a visitor reads the welcome card. */
const READING_MS = 5000;
const IMPORT_TIMEOUT_MS = 600_000;
const DEMO_TIMEOUT_MS = 300_000;
const KEYSTROKES = 10;

/** Runs in the page. Presses Put as soon as it is enabled, and returns the ms since navigation. */
async function putAtOnce(): Promise<{ pressedMs: number; receivedMs: number }> {
  const findPut = () => document.querySelector<HTMLElement>('form[aria-label=Client] [type=submit]:enabled');
  while (findPut() === null || window.ringside === undefined) await new Promise(requestAnimationFrame);

  const received = new Promise<void>((resolve) => {
    window.ringside?.on('events', (events) => {
      if (events.some(({ kind }) => kind === 'RequestReceived')) resolve();
    });
  });
  const pressedMs = performance.now();
  findPut()?.click();
  await received;
  return { pressedMs, receivedMs: performance.now() };
}

/** Ends when a node has the put, because playback then slows it to a watchable speed. */
export const measureFirstPut = (checkout: string, { preparesDemo = true } = {}): Promise<Figures> =>
  withBenchPage(
    checkout,
    async ({ page, address, measure }) => {
      // Both variants intercept the download, because interception itself slows every request.
      const neverLoads = { contentType: 'text/javascript', body: 'await new Promise(() => {});' };
      await page.route(/\/lesson-sources-[\w-]{8}\.js$/, (route) =>
        preparesDemo ? route.continue() : route.fulfill(neverLoads),
      );
      let marks = { pressedMs: Number.NaN, receivedMs: Number.NaN };
      const { browser } = await measure(async () => {
        await page.goto(address, { waitUntil: 'commit' });
        marks = await page.evaluate(putAtOnce);
      });
      return {
        'ms until Put can be pressed': marks.pressedMs,
        'ms until a node has the put': marks.receivedMs,
        'ms of CPU until then': 1000 * browser,
      };
    },
    { isFirstVisit: true },
  );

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

export const measureWholeDemo = (checkout: string): Promise<Figures> =>
  withBenchPage(
    checkout,
    async ({ page, address, measure }) => {
      await page.goto(address);
      const button = page.getByRole('button', { name: 'Watch the demo' });
      await button.waitFor();
      await page.waitForTimeout(READING_MS);

      const { wall, browser, main } = await measure(async () => {
        await button.click();
        const hasEnded = () => document.querySelector('[aria-label=Lesson]')?.textContent.includes('Takeaway:');
        await page.waitForFunction(hasEnded, undefined, { polling: 250, timeout: DEMO_TIMEOUT_MS });
      });
      return { seconds: wall, 'CPU seconds, browser': browser, 'CPU seconds, main thread': main };
    },
    { isFirstVisit: true },
  );

export const measureKeystroke = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    // JSON of just under 1 MiB. The keys are typed into its last string, so it stays valid.
    const items = Array.from({ length: 31_770 }, (_, i) => ({ id: 100_000 + i, name: 'a new pen' }));
    const text = JSON.stringify([...items, '']);
    const nextPaint = () =>
      page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
    const cpuMsPerKeystroke = async (box: Locator): Promise<number> => {
      await box.fill(text);
      await box.press('ArrowLeft');
      await box.press('ArrowLeft');
      await page.waitForTimeout(SETTLE_MS);
      const { main } = await measure(async () => {
        for (let i = 0; i < KEYSTROKES; i++) {
          await page.keyboard.press('a');
          await nextPaint();
        }
      });
      return (1000 * main) / KEYSTROKES;
    };

    await openPage(page, address);
    await page.evaluate(() => window.ringside?.pause());
    const value = page.getByRole('textbox', { name: 'Value' });
    const inForm = await cpuMsPerKeystroke(value);

    // Layout takes time for each line, so the bare box must wrap the text as the form does.
    const style = await value.evaluate((box) => {
      const { width, height, padding, fontSize } = getComputedStyle(box);
      return `box-sizing: border-box; width: ${width}; height: ${height}; padding: ${padding}; font-size: ${fontSize}`;
    });
    await page.goto('about:blank');
    await page.setContent(`<textarea spellcheck="false" style="${style}"></textarea>`);
    return {
      'ms of CPU, the form': inForm,
      'ms of CPU, a bare text box': await cpuMsPerKeystroke(page.locator('textarea')),
    };
  });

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
