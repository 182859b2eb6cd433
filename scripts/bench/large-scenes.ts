// The scenarios of `npm run bench:page` for clusters of 1,000 and 10,000 nodes.
import type { Page } from 'playwright';
import { createHeapSampler } from '../suites/soak/heaps';
import { type Figures, labSeconds, measureSlowestClick, showView, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

const SETTLE_MS = 4000;
const SAMPLE_MS = 15_000;
const CLICK_EVERY_MS = 400;
const MEMORY_SAMPLES = 6;

async function createCluster(page: Page, nodes: number): Promise<void> {
  page.setDefaultTimeout(180_000);
  await page.getByRole('button', { name: 'Cluster', exact: true }).click();
  await page.getByRole('menuitem', { name: 'New cluster' }).click();
  await page.getByRole('dialog').getByLabel('Nodes', { exact: true }).fill(String(nodes));
  await page.getByRole('button', { name: 'Create cluster' }).click();
  await page.getByRole('img', { name: `Grid of ${nodes} nodes` }).waitFor();
  await page.waitForFunction(() => window.ringside?.status().transport === 'playing');
  await page.evaluate(() => window.ringside?.speed(1));
}

/** Polls rarely, because a search of the page would be measured too. */
const waitForHeadline = (page: Page, text: string) =>
  page.waitForFunction((wanted) => document.querySelector('[data-headline]')?.textContent.includes(wanted), text, {
    polling: 200,
  });

export const measureThousandNodes = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    const start = await measure(() => createCluster(page, 1000));
    await page.waitForTimeout(SETTLE_MS);

    const from = await labSeconds(page);
    const idle = await measure(() => page.waitForTimeout(SAMPLE_MS));
    const ran = (await labSeconds(page)) - from;

    await page.evaluate(() => window.ringside?.speed('auto'));
    await showView(page, 'gossip');
    await page.getByRole('button', { name: 'Crash n7 and watch' }).click();
    await waitForHeadline(page, 'of 999');
    return {
      'seconds to start': start.wall,
      'idle, % of real time': (100 * ran) / idle.wall,
      'idle, CPU s per lab s, browser': idle.browser / ran,
      'idle, CPU s per lab s, main thread': idle.main / ran,
      'slowest click as news spreads, ms': await measureSlowestClick(
        page,
        waitForHeadline(page, '999 of 999'),
        CLICK_EVERY_MS,
      ),
    };
  });

export const measureTenThousandNodes = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    const sampleHeaps = await createHeapSampler(page);
    await openPage(page, address);
    const start = await measure(() => createCluster(page, 10_000));
    await page.waitForTimeout(SETTLE_MS);

    const from = await labSeconds(page);
    const figures: Record<string, number> = { 'seconds to start': start.wall };
    const { wall } = await measure(async () => {
      figures['slowest click, ms'] = await measureSlowestClick(page, page.waitForTimeout(SAMPLE_MS));
    });
    figures['% of real time'] = (100 * ((await labSeconds(page)) - from)) / wall;
    figures['% of real time, as shown'] =
      100 * Number(/[\d.]+/.exec((await page.locator('[data-actual-speed]').textContent()) ?? ''));

    for (let sample = 1; sample <= MEMORY_SAMPLES; sample++) {
      await page.waitForTimeout(SAMPLE_MS);
      figures[`lab seconds, sample ${sample}`] = await labSeconds(page);
      figures[`MiB in all heaps, sample ${sample}`] =
        (await sampleHeaps()).reduce((sum, { bytes }) => sum + bytes, 0) / 2 ** 20;
    }
    return figures;
  });

export const measureLargeRunFor = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    await createCluster(page, 10_000);
    await page.evaluate(() => window.ringside?.pause());
    await page.waitForTimeout(SETTLE_MS);

    const { main, browser } = await measure(() => page.evaluate(() => window.ringside?.runFor(3000)));
    return { 'CPU s, main thread': main, 'CPU s, browser': browser };
  });
