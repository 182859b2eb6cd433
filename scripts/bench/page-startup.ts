// Measures a page's startup time, cluster creation time and CPU time.
import type { Browser, Page } from 'playwright';
import { DEFINE_NAME } from '../browsers/automation.mjs';
import { whenLabOpens } from '../browsers/when-lab-opens';

/** Startup milestones, in ms since navigation. */
export type StartupMarks = Record<
  'first paint' | 'ready for a put' | 'a put answered' | 'five live nodes drawn',
  number
>;

declare global {
  interface Window {
    opening: Partial<StartupMarks>;
  }
}

export async function openPage(page: Page, address: string): Promise<StartupMarks> {
  await page.addInitScript(DEFINE_NAME);
  await page.addInitScript(recordStartupMarks);
  // Send the put before playback starts, because playback slows it to a watchable speed.
  await whenLabOpens(page, (lab) => {
    window.opening['ready for a put'] = performance.now();
    void lab.put('first', 'put').then(() => {
      window.opening['a put answered'] = performance.now();
    });
  });
  await page.goto(address);
  await page.waitForFunction(() => 'five live nodes drawn' in window.opening && 'a put answered' in window.opening);
  return page.evaluate(() => window.opening as StartupMarks);
}

/** Runs in the page before the page's own scripts. */
function recordStartupMarks(): void {
  const marks: Partial<StartupMarks> = {};
  window.opening = marks;
  new PerformanceObserver((list) => {
    for (const { name, startTime } of list.getEntries()) if (name === 'first-paint') marks['first paint'] = startTime;
  }).observe({ type: 'paint', buffered: true });
  const pollPage = (): void => {
    if (document.querySelectorAll('[data-ring] [data-node][data-state=live]').length === 5)
      marks['five live nodes drawn'] = performance.now();
    else requestAnimationFrame(pollPage);
  };
  requestAnimationFrame(pollPage);
}

/** Returns the ms taken to replace the cluster with `nodes` workers and complete a put. */
export const timeCreateAndPut = (page: Page, nodes: number): Promise<number> =>
  page.evaluate(async (count) => {
    const begun = performance.now();
    const lab = await window.ringside?.create({ nodes: count }, { executor: 'workers' });
    await lab?.put('first', 'put');
    return performance.now() - begun;
  }, nodes);

/** Returns a function that reads the total CPU time of all browser processes, in ms. */
export async function createCpuMeter(browser: Browser): Promise<() => Promise<number>> {
  const session = await browser.newBrowserCDPSession();
  return async () => {
    const { processInfo } = await session.send('SystemInfo.getProcessInfo');
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime * 1000, 0);
  };
}
