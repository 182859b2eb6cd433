// Compares the fully traced path with another checkout's: a program's calls in Node, and the page's default load on
// workers. Wall times need an idle machine.
// Usage: npm run bench:traced -- --base CHECKOUT [--rounds 3] [--only calls,page]
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { execaNode } from 'execa';
import { chromium, type Page } from 'playwright';
import { serve } from '../../src/cli/serve.mjs';
import { browserLaunchOptions } from '../find-browser.mjs';
import { root } from '../install.mjs';
import { cpuOf } from './browser-cpu';
import { openPage } from './page-startup';
import { buildLimitsPage } from './table/in-chromium';
import { median } from './variants';

/** Rounds of 2,048 requests. Only the long program exceeds the 400,000 events that may wait to be hashed. */
const PROGRAMS = { '10,240 calls': 5, '24,576 calls': 12 };

const { values } = parseArgs({
  options: {
    base: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: 'calls,page' },
  },
});
if (values.base === undefined) throw new Error('Pass --base with a checkout whose dependencies are installed.');
const checkouts = { base: resolve(values.base), current: root };

type Figures = Readonly<Record<string, number>>;

/** Runs the variants in alternating order, and prints each figure's median, its ratio to the first and its samples. */
async function compare(title: string, variants: Record<string, () => Promise<Figures>>): Promise<void> {
  const runs = Object.entries(variants).map(([name, run]) => ({ name, run, samples: [] as Figures[] }));
  for (let round = 0; round < Number(values.rounds); round++)
    for (const { run, samples } of round % 2 ? runs.toReversed() : runs) samples.push(await run());
  console.log(`\n${title}`);
  for (const unit of Object.keys(runs[0]?.samples[0] ?? {})) {
    let first: number | undefined;
    for (const { name, samples } of runs) {
      const all = samples.map((figures) => figures[unit] ?? Number.NaN);
      first ??= median(all);
      const summary = `${median(all).toFixed(1).padStart(8)}  ×${(median(all) / first).toFixed(2)}`;
      console.log(`${`${unit}, ${name}`.padEnd(36)}${summary}   ${all.map((one) => one.toFixed(1)).join(' ')}`);
    }
  }
}

async function programCalls(checkout: string, rounds: number): Promise<Figures> {
  const library = pathToFileURL(join(checkout, 'lib', 'index.js')).href;
  const { stdout } = await execaNode(join(import.meta.dirname, 'program-calls.ts'), [library, `${rounds}`]);
  return { 'requests per CPU second': Number(stdout) };
}

/** Serves `folder` to a browser with a new profile on disk, so that IndexedDB does real I/O, and times `work`. */
async function timeInBrowser(
  folder: string,
  open: (page: Page, address: string) => Promise<unknown>,
  work: () => Promise<unknown> | undefined,
): Promise<Figures> {
  const profile = mkdtempSync(join(tmpdir(), 'ringside-profile-'));
  const { port, close } = await serve(folder, 0);
  const viewport = { width: 1440, height: 900 };
  const context = await chromium.launchPersistentContext(profile, { ...browserLaunchOptions(), viewport });
  try {
    const browser = context.browser();
    if (browser === null) throw new Error('The profile has no browser.');
    const [page, cpuMs] = [await context.newPage(), await cpuOf(browser)];
    await open(page, `http://localhost:${port}/`);
    const [cpuBefore, wallBefore] = [await cpuMs(), performance.now()];
    await page.evaluate(work);
    return {
      'wall seconds': (performance.now() - wallBefore) / 1000,
      'CPU seconds': ((await cpuMs()) - cpuBefore) / 1000,
    };
  } finally {
    await context.close();
    close();
    rmSync(profile, { recursive: true, force: true });
  }
}

const defaultLoad = (checkout: string): Promise<Figures> =>
  timeInBrowser(join(checkout, 'dist'), openPage, () => window.ringside?.load());

async function comparePages(): Promise<void> {
  const limits = mkdtempSync(join(tmpdir(), 'ringside-bench-'));
  try {
    await buildLimitsPage(limits);
    const bare = (work: () => Promise<number>) => () =>
      timeInBrowser(limits, (page, address) => page.goto(address), work);
    // The default load has 1,720 windows with commits. Together they have 3,600 commits and 17,600 message batches.
    await compare('The default load on five workers, and bare workers that do slightly less I/O and nothing else', {
      base: () => defaultLoad(checkouts.base),
      current: () => defaultLoad(checkouts.current),
      'commits only': bare(() => window.limits.bareWindows(1720, { writers: 2, peers: 0, bytes: 200 })),
      'with messages': bare(() => window.limits.bareWindows(1720, { writers: 2, peers: 2, bytes: 200 })),
    });
  } finally {
    rmSync(limits, { recursive: true, force: true });
  }
}

for (const cwd of Object.values(checkouts)) await execaNode('scripts/prepare.mjs', { cwd, stdio: 'inherit' });
if (values.only.includes('calls'))
  for (const [name, rounds] of Object.entries(PROGRAMS))
    await compare(`A program that makes ${name}, 512 at a time`, {
      base: () => programCalls(checkouts.base, rounds),
      current: () => programCalls(checkouts.current, rounds),
    });
if (values.only.includes('page')) await comparePages();
