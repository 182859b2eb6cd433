// Makes a browser behave as on a machine that is four times slower. DevTools' CPU throttling slows only a page's main
// thread, so this stops and continues all processes of the browser, and with them its workers and IndexedDB.

import type { Browser } from 'playwright';

export const SLOWDOWN = 4;
/** How long the browser runs at a time. Each signal wakes all of its threads, so a shorter time would waste its share. */
const RUN_MS = 20;

/** Runs `work` while the browser is slowed, and leaves the browser running. REQUIRES: Playwright launched it. */
export async function withSlowBrowser<T>(browser: Browser, work: () => Promise<T>): Promise<T> {
  if (process.platform === 'win32') throw new Error('--slow needs the signals of Linux or macOS. Run it in WSL.');
  const group = await processGroupOf(browser);
  let timer: NodeJS.Timeout | undefined;

  const run = (): void => {
    const begunMs = performance.now();
    signalGroup(group, 'SIGCONT');
    timer = setTimeout(() => stop(begunMs), RUN_MS);
  };
  // Timers fire late, so the length of a stop follows from how long the browser has really run.
  const stop = (begunMs: number): void => {
    signalGroup(group, 'SIGSTOP');
    const ranMs = performance.now() - begunMs;
    timer = setTimeout(run, Math.round(ranMs * (SLOWDOWN - 1)));
  };

  // If this process exits meanwhile, Playwright kills the group, which also ends stopped processes.
  run();
  try {
    return await work();
  } finally {
    clearTimeout(timer);
    signalGroup(group, 'SIGCONT');
  }
}

/** Playwright starts a browser as the leader of a new process group, which the browser's other processes inherit. */
async function processGroupOf(browser: Browser): Promise<number> {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  const leader = processInfo.find(({ type }) => type === 'browser')?.id;
  if (leader === undefined || !signalGroup(leader, 'SIGCONT'))
    throw new Error('The browser cannot be slowed, because it does not lead a process group. Use another Chromium.');
  return leader;
}

/** Returns false if there is no such group, as after a crash of the browser. */
function signalGroup(group: number, signal: 'SIGSTOP' | 'SIGCONT'): boolean {
  try {
    return process.kill(-group, signal);
  } catch (thrown) {
    if ((thrown as NodeJS.ErrnoException).code === 'ESRCH') return false;
    throw thrown;
  }
}
