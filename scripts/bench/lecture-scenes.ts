// What a lecturer waits for late in a lecture: reopening the run at its end, and Undo.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from 'playwright';
import { root } from '../install.mjs';
import { heapMegabytes } from './age-scenes';
import { type Figures, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';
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

export const measureReopening = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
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

    return { 'CPU s to reopen': reopening.browser };
  });

const LECTURE_MINUTES = 10;

/** Runs in the page. Each minute has a write and a read, and every third one a crash. */
async function giveLecture(minutes: number): Promise<void> {
  const lab = await window.ringside?.create();
  if (lab === undefined) throw new Error('The page has no lab.');

  for (let minute = 0; minute < minutes; minute++) {
    await lab.client('phone').put(`item:${minute}`, { stock: minute });
    await (minute % 3 === 1 ? lab.kill('n3') : lab.start('n3'));
    await lab.client('laptop').get(`item:${minute}`);
    await lab.runFor(60_000);
  }
  await lab.put('typo', 1);
  await lab.play();
}

/** Times an Undo in the user's own cluster, from the click to its notice, beside the start of the same page. */
export const measureUndo = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    page.setDefaultTimeout(TIMEOUT_MS);
    const start = await openPage(page, address);
    await page.evaluate(giveLecture, LECTURE_MINUTES);
    await page.waitForTimeout(SETTLE_MS);

    const button = await page.getByRole('button', { name: 'Undo the put of “typo”' }).elementHandle();
    const undo = await measure(async () => {
      await button?.dispatchEvent('click');
      await page.waitForFunction(() => document.querySelector('[data-sonner-toaster]')?.textContent.includes('Undone'));
    });
    return {
      'ms to start the page': start['five live nodes drawn'],
      'ms to undo': undo.wall * 1000,
      'CPU s to undo': undo.browser,
      'CPU s to undo, main thread': undo.main,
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
