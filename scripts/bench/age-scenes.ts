// How long a user waits for a cluster of some age: at its link, and after a reload.
import { readFileSync } from 'node:fs';
import type { Page } from 'playwright';
import { labTime } from '#base/ids.ts';
import { parseRun, type Run } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { ageClusterOnReload } from '../browsers/age-cluster';
import { type Figures, withBenchPage } from './page-scenes';
import { OVERNIGHT } from './replay';

const TIMEOUT_MS = 180_000;

export const overnightRun = (): Run => parseRun(readFileSync(OVERNIGHT, 'utf8'));

export function firstMinuteOf({ sessions, ...run }: Run): Run {
  const until = labTime(60_000_000);
  return { ...run, until, trace: undefined, commands: sessions?.[0]?.commands.filter(({ at }) => at < until) ?? [] };
}

const secondsSinceLoad = (page: Page): Promise<number> => page.evaluate(() => performance.now() / 1000);

export async function heapMegabytes(page: Page): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  return (await session.send('Runtime.getHeapUsage')).usedSize / 1e6;
}

export const measureLink = (checkout: string, run: Run): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address }) => {
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(`${address}#${encodeRunLink(run)}`);
    await page.locator('[inert] [data-stage]').waitFor({ state: 'attached' });
    const offered = await secondsSinceLoad(page);
    await page.getByRole('button', { name: 'Play', exact: true }).click();

    const waited = await page.evaluate(async (until) => {
      let waitedMs = 0;
      while ((window.ringside?.now() ?? 0) < until) {
        const from = performance.now();
        await new Promise((resolve) => setTimeout(resolve, 50));
        if (document.querySelector('progress') !== null) waitedMs += performance.now() - from;
      }
      return waitedMs / 1000;
    }, run.until ?? 0);

    return {
      's until Play': offered,
      's until all is replayed': await secondsSinceLoad(page),
      's that playback waits': waited,
      'MB of heap': await heapMegabytes(page),
    };
  });

/** Reloads a cluster with one put that is as old as the run, and then puts the same key again. */
export const measureReload = (checkout: string, run: Run): Promise<Figures> =>
  withBenchPage(checkout, async ({ page, address }) => {
    const put = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Put', exact: true }).click();
      await page.waitForFunction(() => window.ringside?.events({ kind: 'RequestReceived' }).length);
    };
    page.setDefaultTimeout(TIMEOUT_MS);
    await page.goto(address);
    await put();
    await page.evaluate(() => window.ringside?.runFor(1000));

    await ageClusterOnReload(page, (run.until ?? 0) / 1e6);
    await page.reload();
    await page.waitForFunction(() => document.querySelector('[data-ring] [data-node][data-state=live]'));
    const drawn = await secondsSinceLoad(page);
    await put();

    return {
      's until drawn': drawn,
      's until a put is sent': await secondsSinceLoad(page),
      'MB of heap': await heapMegabytes(page),
    };
  });
