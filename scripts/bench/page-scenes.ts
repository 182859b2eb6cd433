// The scenarios of `npm run bench:page`. Each opens a checkout's built page in a new browser with a profile on disk, so
// that IndexedDB does real I/O.

import { join } from 'node:path';
import type { Browser, Page } from 'playwright';
import { STAGE_NAMES, type Stage } from '#base/view-names.ts';
import { withProfile, withSite } from '../browsers/automation.mjs';
import { createHeapSampler } from '../suites/soak/heaps';
import { createCpuMeter, openPage } from './page-startup';
import { SLOWDOWN, withSlowBrowser } from './slow-browser';

export type Figures = Readonly<Record<string, number>>;

export interface Bench {
  readonly page: Page;
  readonly address: string;
  /** Returns the seconds that `work` takes: wall time, CPU time of all browser processes, and main-thread time. */
  measure(work: () => Promise<unknown>): Promise<{ wall: number; browser: number; main: number }>;
}

export const SETTLE_MS = 3000;
const SAMPLE_MS = 8000;
/** The lab time from one view's sample to the next view's. */
const VISIT_MS = 6000;

const CLOSE_WELCOME = `if (location.host) localStorage.setItem('ringside.choices', '{"promptDismissed":true}');`;

/** Playwright's default. */
const TIMEOUT_MS = 30_000;

let isSlow = false;

/** Makes every later scene run in a slowed browser. */
export function slowDownScenes(): void {
  isSlow = true;
}

export const withBenchPage = (
  checkout: string,
  scene: (bench: Bench) => Promise<Figures>,
  { isFirstVisit = false } = {},
): Promise<Figures> =>
  withSite(join(checkout, 'dist'), (address) =>
    withProfile(async (page) => {
      if (!isFirstVisit) await page.addInitScript(CLOSE_WELCOME);
      const browser = page.context().browser();
      if (browser === null) throw new Error('The profile has no browser.');
      const bench = await createBenchPage(browser, page, address);
      if (!isSlow) return scene(bench);

      page.setDefaultTimeout(SLOWDOWN * TIMEOUT_MS);
      return withSlowBrowser(browser, () => scene(bench));
    }),
  );

async function createBenchPage(browser: Browser, page: Page, address: string): Promise<Bench> {
  const cpuMs = await createCpuMeter(browser);
  await page.setViewportSize({ width: 1366, height: 768 });
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable');
  const readMetrics = async () => {
    const { metrics } = await session.send('Performance.getMetrics');
    const main = metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN;
    return { wall: performance.now() / 1000, browser: (await cpuMs()) / 1000, main };
  };
  const measure: Bench['measure'] = async (work) => {
    const before = await readMetrics();
    await work();
    const after = await readMetrics();
    return { wall: after.wall - before.wall, browser: after.browser - before.browser, main: after.main - before.main };
  };
  return { page, address, measure };
}

export const showView = (page: Page, view: Stage): Promise<void> =>
  page.getByRole('radio', { name: STAGE_NAMES[view], exact: true }).click();

/** Clicks Get, which selects the client form's default key, `cart:alice`. */
const selectCart = (page: Page): Promise<void> => page.getByRole('button', { name: 'Get', exact: true }).click();

export const measureIdlePage = (checkout: string, view: Stage): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    await page.evaluate(() => window.ringside?.speed(1));
    await showView(page, view);
    await page.waitForTimeout(SETTLE_MS);
    const { wall, browser, main } = await measure(() => page.waitForTimeout(SAMPLE_MS));
    return { '% of a core, browser': (100 * browser) / wall, '% of a core, main thread': (100 * main) / wall };
  });

/** Never calls `window.ringside`, which would keep the cluster awake. */
export const measureUnattendedPage = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await page.goto(address);
    await page.locator('[data-node][data-state=live]').first().waitFor();
    await page.waitForTimeout(3 * SETTLE_MS);
    await page.evaluate('{ const now = performance.now.bind(performance); performance.now = () => now() + 300_000; }');
    await page.waitForTimeout(3 * SETTLE_MS);
    const { wall, browser } = await measure(() => page.waitForTimeout(SAMPLE_MS));
    return { '% of a core, browser': (100 * browser) / wall };
  });

/** Runs in the page. */
async function simulateClass(): Promise<void> {
  const lab = window.ringside;
  if (lab === undefined) throw new Error('The page has no lab.');
  await lab.partition([['n1', 'n2']]);
  await lab.speed(1);
  await lab.play();
  let next = 0;
  const runStudent = async () => {
    for (let i = next++; i < 300; i = next++) {
      const student = lab.client(`student${i}`);
      const via = i % 2 ? 'n1' : 'n4';
      const { siblings = [] } = await student.get('cart:alice', { via });
      await student.put('cart:alice', [...new Set(siblings.flat()), `item ${i}`] as string[], { via });
    }
  };
  await Promise.all(Array.from({ length: 8 }, runStudent));
}

/** Clicks the client tabs in turn until `work` ends. Returns the longest time from a click to the next paint, in ms. */
export async function measureSlowestClick(page: Page, work: Promise<unknown>, everyMs = 1500): Promise<number> {
  const boxes = await Promise.all(['laptop', 'phone'].map((name) => page.getByRole('tab', { name }).boundingBox()));
  const durations = await page.evaluateHandle(() => {
    const all = [16]; // the observer reports nothing below 16 ms
    const observer = new PerformanceObserver((list) => all.push(...list.getEntries().map(({ duration }) => duration)));
    observer.observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit);
    return all;
  });
  for (let i = 0; await Promise.race([work.then(() => false), page.waitForTimeout(everyMs).then(() => true)]); i++)
    await page.mouse.click((boxes[i % 2]?.x ?? 0) + 10, (boxes[i % 2]?.y ?? 0) + 10);
  return durations.evaluate((all) => Math.max(...all));
}

export const measureClassSession = (checkout: string, hasUi: boolean): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    const noUi = { contentType: 'text/javascript', body: 'await new Promise(() => {});' };
    if (!hasUi) await page.route(/\/mount-[\w-]{8}\.js$/, (route) => route.fulfill(noUi));
    await page.goto(address);
    await page.waitForFunction(() => window.ringside !== undefined);
    if (hasUi) await selectCart(page);
    await page.waitForTimeout(SETTLE_MS);
    let clicks = {};
    const { wall, browser, main } = await measure(async () => {
      const work = page.evaluate(simulateClass);
      if (hasUi) clicks = { 'slowest click, ms': await measureSlowestClick(page, work) };
      await work;
    });
    return { seconds: wall, 'CPU seconds, browser': browser, 'CPU seconds, main thread': main, ...clicks };
  });

export const measurePageUnderLoad = (checkout: string, executor: 'workers' | 'in-process'): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    await page.evaluate(async (how) => void (await window.ringside?.create({}, { executor: how, seed: 1 })), executor);
    await page.waitForTimeout(SETTLE_MS);
    const { wall, browser, main } = await measure(() => page.evaluate(() => window.ringside?.load()));
    return { seconds: wall, 'CPU seconds, browser': browser, 'CPU seconds, main thread': main };
  });

const TRAFFIC_SAMPLE_MS = 20_000;

export const labSeconds = (page: Page): Promise<number> => page.evaluate(() => (window.ringside?.now() ?? 0) / 1e6);

/** Presses Start traffic. A build without that button gets the same demand on its ring. */
async function startTraffic(page: Page, address: string, preset?: string): Promise<void> {
  await openPage(page, address);
  if (preset !== undefined) {
    await page.getByRole('button', { name: 'Cluster', exact: true }).click();
    await page.getByRole('menuitem', { name: 'New cluster' }).click();
    for (const name of [preset, 'Create cluster']) await page.getByRole('button', { name }).click();
  }
  await page.waitForTimeout(SETTLE_MS);
  await page.getByRole('button', { name: 'Start traffic' }).click();
  await page.waitForTimeout(SETTLE_MS);
}

export const measureTraffic = (checkout: string, preset?: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await startTraffic(page, address, preset);

    const from = await labSeconds(page);
    const { wall, browser, main } = await measure(() => page.waitForTimeout(TRAFFIC_SAMPLE_MS));
    const seconds = (await labSeconds(page)) - from;
    return {
      '% of real time': (100 * seconds) / wall,
      'ms of CPU per lab second': (1000 * browser) / seconds,
      '% of a core, browser': (100 * browser) / wall,
      '% of a core, main thread': (100 * main) / wall,
    };
  });

/**
 * Visits each view while the cluster is idle, and again under the default traffic. The requests come in seeded bursts,
 * so every run measures a view in the same lab seconds of the traffic.
 */
export const measureViews = (checkout: string, views: readonly Stage[]): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    const figures: Record<string, number> = {};
    const visit = async (scene: string) => {
      const begunS = await labSeconds(page);
      await page.waitForTimeout(SETTLE_MS);
      for (const [i, view] of views.entries()) {
        await showView(page, view);
        await page.waitForTimeout(SETTLE_MS / 2);
        const dueMs = SETTLE_MS + (i + 1) * VISIT_MS - SAMPLE_MS / 2 - 1000 * ((await labSeconds(page)) - begunS);
        await page.waitForTimeout(Math.max(0, dueMs));
        const { wall, browser } = await measure(() => page.waitForTimeout(SAMPLE_MS / 2));
        figures[`% of a core, ${scene}, ${view}`] = (100 * browser) / wall;
      }
    };

    await openPage(page, address);
    await page.evaluate(async () => {
      await window.ringside?.speed(1);
      await window.ringside?.put('cart:alice', 'pen');
    });
    await visit('idle');

    await showView(page, 'ring');
    await page.getByRole('button', { name: 'Start traffic' }).click();
    await visit('traffic');
    return figures;
  });

/** Runs in the page. Returns every value of the traffic's keys. */
async function readTrafficKeys(): Promise<string> {
  const reads = Array.from({ length: 40 }, (_, i) => window.ringside?.get(`load:${i + 1}`, { all: true }));
  return JSON.stringify((await Promise.all(reads)).map((read) => read?.siblings));
}

/** Runs half an hour of default traffic on workers at full speed, and then reloads. */
export const measureLongTraffic = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    const sampleHeaps = await createHeapSampler(page);
    page.setDefaultTimeout(600_000);
    await startTraffic(page, address);
    await page.evaluate(() => window.ringside?.speed('max'));

    const figures: Record<string, number> = {};
    for (let minute = 1; minute <= 30; minute++) {
      await page.waitForFunction((us) => (window.ringside?.now() ?? 0) >= us, minute * 60e6, { polling: 500 });
      if (minute < 20) continue;
      figures[`MiB in all heaps, minute ${minute}`] =
        (await sampleHeaps()).reduce((sum, { bytes }) => sum + bytes, 0) / 2 ** 20;
    }

    await page.evaluate(async () => {
      await window.ringside?.stopLoad();
      await window.ringside?.whenIdle();
      await window.ringside?.speed(1);
    });
    const values = await page.evaluate(readTrafficKeys);

    const reload = await measure(async () => {
      await page.reload();
      await page.waitForFunction(() => window.ringside?.status().transport === 'playing');
      await page.evaluate(() => window.ringside?.speed(1));
      if ((await page.evaluate(readTrafficKeys)) !== values) throw new Error('The reload changed the stored values.');
    });
    const history = await measure(() =>
      page.waitForFunction(() => window.ringside?.view('cluster').firstSession === 1, undefined, {
        polling: 250,
        timeout: 90_000,
      }),
    );
    return {
      ...figures,
      'seconds to reload and read all keys': reload.wall,
      'further seconds to restore history': history.wall,
    };
  });

export const measurePageStartup = (checkout: string): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address }) => ({
    'ms to five live nodes': (await openPage(page, address))['five live nodes drawn'],
  }));

/** Runs in the page. A `factor` of 10 gives 10,000 keys, 100 siblings and an hour of lab time. */
async function growClusterAndKeepWriting(factor: number): Promise<void> {
  const lab = await window.ringside?.create({}, { executor: 'in-process', seed: 1 });
  if (lab === undefined) throw new Error('The page has no lab.');
  await lab.runFor(360_000 * factor);
  for (let batch = 0; batch < 4 * factor; batch++)
    await Promise.all(Array.from({ length: 250 }, (_, i) => lab.put(`key:${batch}:${i}`, i)));
  for (let i = 0; i < 10 * factor; i++) await lab.put('cart:alice', [`item ${i}`], { via: `n${1 + (i % 5)}` });
  await lab.runFor(10_000);
  await lab.speed(1);
  await lab.play();
  setInterval(() => void lab.client('writer').put('key:0:0', lab.now()), 500);
}

export const measureScaledCluster = (checkout: string, factor: number, views: readonly Stage[]): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address, measure }) => {
    await openPage(page, address);
    await page.evaluate(growClusterAndKeepWriting, factor);
    await selectCart(page);
    const figures: Record<string, number> = {};
    for (const view of views) {
      await showView(page, view);
      await page.waitForTimeout(SETTLE_MS);
      const { wall, main } = await measure(() => page.waitForTimeout(SAMPLE_MS / 2));
      figures[`% of a core, ${view}`] = (100 * main) / wall;
    }
    return figures;
  });
