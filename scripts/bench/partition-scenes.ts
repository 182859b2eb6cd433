// The longest task of the page's main thread while it draws a partition.
import type { Page } from 'playwright';
import { type Figures, SETTLE_MS, withBenchPage } from './page-scenes';
import { openPage } from './page-startup';

/** The groups to cut off: by a straight line, along the gaps, and in bands. */
const PARTITIONS = [[['n1', 'n2']], [['n1', 'n2'], ['n3']], [['n1', 'n3']]];
/** The time for the labels and the docks to follow the line. */
const DRAWING_MS = 500;

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly tid: number;
  /** The CPU time of the thread, in µs. */
  readonly tdur?: number;
  readonly args?: { readonly name?: string };
}

/** Returns the CPU time of the longest task during `work`, in ms. Other programs on the machine do not add to it. */
async function longestTask(page: Page, work: () => Promise<void>): Promise<number> {
  const browser = page.context().browser();
  if (browser === null) throw new Error('The profile has no browser.');

  await browser.startTracing(page, { categories: ['disabled-by-default-devtools.timeline'] });
  await work();
  const { traceEvents }: { traceEvents: TraceEvent[] } = JSON.parse((await browser.stopTracing()).toString());

  const threadOf = ({ pid, tid }: TraceEvent) => `${pid} ${tid}`;
  const main = new Set(traceEvents.filter(({ args }) => args?.name === 'CrRendererMain').map(threadOf));
  const tasks = traceEvents.filter((event) => event.name === 'RunTask' && main.has(threadOf(event)));
  if (tasks.length === 0) throw new Error('The trace has no task of the main thread.');
  return tasks.reduce((most, { tdur = 0 }) => Math.max(most, tdur), 0) / 1000;
}

export const measurePartitions = (checkout: string, nodes: number): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address }) => {
    await openPage(page, address);
    await page.evaluate(async (count) => {
      const lab = await window.ringside?.create({ nodes: count });
      await lab?.client('phone').put('cart:alice', { item: 'pen', count: 2 });
      await lab?.runFor(500);
      await lab?.pause();
    }, nodes);
    await page.waitForTimeout(SETTLE_MS);

    const regions = page.locator('[data-ring] [data-region]');
    const durations: number[] = [];
    for (const groups of PARTITIONS) {
      const draw = async () => {
        await page.evaluate((given) => window.ringside?.partition(given), groups);
        await regions.nth(groups.length).waitFor();
        await page.waitForTimeout(DRAWING_MS);
      };
      durations.push(await longestTask(page, draw));

      await page.evaluate(() => window.ringside?.heal());
      await regions.first().waitFor({ state: 'detached' });
    }

    const [first = 0, ...later] = durations;
    return { 'longest task of the first, ms': first, 'of the later ones, ms': Math.max(...later) };
  });
