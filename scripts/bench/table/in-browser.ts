// The benchmark rows measured on the built page in Chromium.
import type { Page } from 'playwright';
import { openPage, timeCreateAndPut } from '../page-startup';
import type { limits } from './limits-page';
import { measureLoadOnPage } from './load-on-page';
import type { Point, Series } from './series';

declare global {
  interface Window {
    limits: typeof limits;
  }
}

const FRAME_SECONDS = 4;
/** With N = 3, an operation has three requests and three responses. One pair stays on the coordinator. */
const MESSAGES_PER_OPERATION = 4;

export async function measureInBrowser(page: Page, address: string, limitsAddress: string): Promise<readonly Series[]> {
  await page.goto(limitsAddress);
  await page.waitForFunction(() => window.limits !== undefined);
  const bare: Point[] = [];
  for (const n of [5, 32, 64])
    bare.push({ n, value: await page.evaluate((count) => window.limits.timeWorkerStartup(count), n) });
  const messages = await page.evaluate(() => window.limits.measureChannelThroughput(200_000));
  const records = await page.evaluate(() => window.limits.measureIndexedDbThroughput(200_000));
  const windows = await page.evaluate(() => window.limits.measureTimeWindowRate(400));
  const opening = await openPage(page, address);
  const created: Point[] = [];
  for (const { n, value } of bare) created.push({ n, value: (await timeCreateAndPut(page, n)) / 1000, limit: value });
  const operations = Math.min(messages / MESSAGES_PER_OPERATION, records);
  return [
    {
      name: 'page opened, a put answered',
      unit: 's',
      per: 'nodes',
      better: 'less',
      points: [{ n: 5, value: opening['a put answered'] / 1000, limit: bare[0]?.value ?? Number.NaN }],
      limitName: 'bare workers',
      goal: { n: 5, value: 1 },
    },
    {
      name: 'cluster created, a put answered',
      unit: 's',
      per: 'workers',
      better: 'less',
      points: created,
      limitName: 'bare workers',
      goal: { n: 64, value: 3 },
    },
    ...(await measureLoadOnPage(page, 'workers', { operations, windows })),
    ...(await measureLoadOnPage(page, 'in-process')),
    await measureMainThreadPerFrame(page),
  ];
}

/** Measures main-thread time per frame during real-time playback. */
async function measureMainThreadPerFrame(page: Page): Promise<Series> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const busySeconds = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? Number.NaN;
  };
  const points: Point[] = [];
  for (const n of [5, 32]) {
    await page.evaluate(async (nodes) => {
      await window.ringside?.create({ nodes }, { executor: 'workers' });
      await window.ringside?.speed(1);
      await window.ringside?.play();
    }, n);
    const before = await busySeconds();
    const frames = await page.evaluate(
      (seconds) =>
        new Promise<number>((resolve) => {
          const end = performance.now() + 1000 * seconds;
          let count = 0;
          const onFrame = (now: number): void => {
            count++;
            if (now < end) requestAnimationFrame(onFrame);
            else resolve(count);
          };
          requestAnimationFrame(onFrame);
        }),
      FRAME_SECONDS,
    );
    points.push({ n, value: (1000 * ((await busySeconds()) - before)) / frames });
  }
  return {
    name: 'main-thread time per frame',
    unit: 'ms',
    per: 'workers at 1×',
    better: 'less',
    points,
    goal: { n: 32, value: 4.9 },
  };
}
