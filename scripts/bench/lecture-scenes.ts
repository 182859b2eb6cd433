// What a lecturer waits for late in a lecture: reopening the run at its end, and Undo.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { root } from '../install.mjs';
import { heapMegabytes } from './age-scenes';
import { type Figures, withBenchPage } from './page-scenes';
import { measureLauncher } from './replay';

const LECTURE = join(root, 'src/integration/fixtures/released/490dd679/runs/lecture.json');
const SETTLE_MS = 3000;
const TIMEOUT_MS = 240_000;

/** Returns the lecture as it is saved automatically, so that it opens at its end. */
function savedLecture(): string {
  const run = JSON.parse(readFileSync(LECTURE, 'utf8'));
  return JSON.stringify({ ...run, shown: { key: run.shown.key, views: run.shown.views } });
}

/** Resolves when this many runs are open. It polls rarely, because a search of the page would be measured too. */
const waitForRuns = (page: Page, count: number) =>
  page.waitForFunction(
    (wanted) => document.querySelector('[aria-label="Player"]')?.textContent.includes(`Runs · ${wanted}`),
    count,
    { polling: 200 },
  );

export const measureUndo = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    const click = (name: string) => page.getByRole('button', { name, exact: true }).click();
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(address);
    await page.locator('[data-node][data-state=live]').first().waitFor();
    const dataTransfer = await page.evaluateHandle((text) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([text], 'lecture.json'));
      return transfer;
    }, savedLecture());
    await page.waitForTimeout(SETTLE_MS);

    const reopening = await measure(async () => {
      await page.dispatchEvent('main', 'drop', { dataTransfer });
      await waitForRuns(page, 2);
    });

    await click('Put');
    await click('Now'); // the lecture ends during a repair
    await page.waitForTimeout(SETTLE_MS);
    const undo = await measure(async () => {
      const button = page.getByRole('button', { name: /^Undo the / });
      const asksFirst = (await button.getAttribute('aria-label'))?.endsWith('…'); // as earlier releases do
      await button.click();
      if (asksFirst) await click('Continue from before the put');
      await waitForRuns(page, 3);
    });

    return {
      'CPU s to reopen': reopening.browser,
      'CPU s to undo': undo.browser,
      'CPU s to undo, main thread': undo.main,
      's to undo': undo.wall,
      'MB of heap after Undo': await heapMegabytes(page),
    };
  });

export async function measureBareReplay(): Promise<Figures> {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-'));
  try {
    writeFileSync(join(folder, 'lecture.json'), savedLecture());
    return await measureLauncher(root, join(folder, 'lecture.json'));
  } finally {
    rmSync(folder, { recursive: true });
  }
}
