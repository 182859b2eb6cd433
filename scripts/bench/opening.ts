// `npm run bench:opening [-- --rounds 5]`: measures page startup in a fresh profile, and the time to create 32 and 64
// workers. Wall times need an idle machine; browser CPU time is much less sensitive to other load.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright';
import { withBrowser, withSite } from '../browsers/automation.mjs';
import { dist, ensureBuild } from '../build.mjs';
import { createCpuMeter, openPage, timeCreateAndPut } from './page-startup';
import { startupScripts } from './startup-scripts';
import { median } from './variants';

const SIZES = [32, 64];
/** The browser counts as idle below this fraction of a core. Its own startup takes about a second of CPU time. */
const IDLE_CPU_SHARE = 0.1;
const POLL_INTERVAL_MS = 250;

type Marks = Readonly<Record<string, number>>;

const rangeText = (measured: readonly number[]): string =>
  `${Math.round(Math.min(...measured))} to ${Math.round(Math.max(...measured))}`;

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '5' } } });
if (!ensureBuild()) process.exit(1);
const rounds: Marks[] = [];
await withSite(dist, async (address) => {
  for (let round = 0; round < Number(values.rounds); round++)
    rounds.push(await withBrowser((browser) => measureStartup(browser, address)));
});
for (const name of Object.keys(rounds[0] ?? {})) {
  const measured = rounds.map((marks) => marks[name] ?? Number.NaN);
  console.log(`${name.padEnd(44)}${Math.round(median(measured)).toString().padStart(8)}   ${rangeText(measured)}`);
}

async function measureStartup(browser: Browser, address: string): Promise<Marks> {
  const page = await browser.newPage();
  page.setDefaultTimeout(90_000);
  const cpuMs = await createCpuMeter(browser);
  await waitForIdle(cpuMs);
  const before = await cpuMs();
  const opened = await openPage(page, address);
  const marks: Record<string, number> = {
    ...Object.fromEntries(Object.entries(opened).map(([name, ms]) => [`ms: ${name}`, ms])),
    'ms of CPU until then': (await cpuMs()) - before,
    'kB of scripts, gzipped': await startupScriptKb(page, opened['five live nodes drawn']),
  };
  for (const nodes of SIZES)
    marks[`ms: ${nodes} workers created, a put answered`] = await timeCreateAndPut(page, nodes);
  return marks;
}

async function waitForIdle(cpuMs: () => Promise<number>): Promise<void> {
  for (let used = await cpuMs(), share = 1; share > IDLE_CPU_SHARE;) {
    const begun = performance.now();
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
    const now = await cpuMs();
    share = (now - used) / (performance.now() - begun);
    used = now;
  }
}

/** Returns the gzipped kB of scripts fetched before live nodes were first drawn, excluding prefetches. */
async function startupScriptKb(page: Page, drawnMs: number): Promise<number> {
  const fetched = await page.evaluate((before) => {
    return performance
      .getEntriesByType('resource')
      .filter((entry) => entry.startTime < before && entry.toJSON().initiatorType !== 'fetch')
      .map(({ name }) => name.split('/').at(-1) ?? '');
  }, drawnMs);
  const files = readdirSync(join(dist, 'assets')).filter((name) => name.endsWith('.js'));
  const { ofWorkers } = startupScripts(dist); // the page's resource timing entries omit the workers' requests
  const needed = files.filter((name) => fetched.includes(name) || ofWorkers.includes(name));
  return needed.reduce((sum, name) => sum + gzipSync(readFileSync(join(dist, 'assets', name))).length / 1000, 0);
}
