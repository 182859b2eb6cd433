// `npm run bench:designs [-- --rounds 3]`: times three rows of Compare on the page against three plain runs in Node, and
// against the same rows at ten times the duration. Each measurement starts cold, and the rounds interleave them.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { serialiseComparison } from '#simulator/analysis/comparison/comparison.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { encodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import { runScript, type Script } from '#simulator/lab/scripts/script.ts';
import { withBrowser, withSite } from '../browsers/automation.mjs';
import { dist, ensureBuild } from '../build.mjs';
import { root } from '../install.mjs';
import { median } from './variants';

const CONFIGS = [{}, { consistency: 'cp' }, { r: 1, w: 1, conflicts: 'last-write-wins' }];
/** Lets the page finish its own start-up first. */
const SETTLE_MS = 4000;

function scenarioOf(stretch: number): Script {
  const text = readFileSync(join(root, 'examples/crash-and-partition.json'), 'utf8');
  return JSON.parse(text, (name, value) => (name === 'runFor' || name === 'durationMs' ? value * stretch : value));
}

/** Excludes starting Node and loading modules. */
async function timePlainRuns(): Promise<number> {
  const begun = performance.now();
  for (const config of CONFIGS) {
    const lab = await create(config, { seed: 1 });
    await runScript(lab, scenarioOf(1));
    await lab.close();
  }
  return performance.now() - begun;
}

/** Includes loading the Compare page, starting its workers and drawing the rows. */
const timePage = (address: string, stretch: number): Promise<number> =>
  withBrowser(async (browser) => {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(address);
    await page.waitForTimeout(SETTLE_MS);
    const text = serialiseComparison({ scenario: scenarioOf(stretch), designs: CONFIGS.map((config) => ({ config })) });

    const begun = performance.now();
    await page.goto(`${address}#${encodeLinkParameter('compare', text)}`);
    const hasAllRows = () => document.querySelectorAll('[data-figure=failed]').length === 3;
    await page.waitForFunction(hasAllRows, undefined, { polling: 20, timeout: 600_000 });
    return performance.now() - begun;
  });

async function compareTimes(address: string, count: number): Promise<void> {
  const rounds: Record<'node' | 'page' | 'tenfold', number>[] = [];
  for (let round = 0; round < count; round++) {
    const child = execFileSync(process.execPath, [...process.execArgv, import.meta.filename, '--plain']);
    const times = { node: Number(child), page: await timePage(address, 1), tenfold: await timePage(address, 10) };
    console.log(
      Object.entries(times)
        .map(([name, ms]) => `${name} ${Math.round(ms)} ms`)
        .join(', '),
    );
    rounds.push(times);
  }

  console.log(`page / Node: ${median(rounds.map(({ page, node }) => page / node)).toFixed(2)}`);
  console.log(`ten times the duration / page: ${median(rounds.map(({ page, tenfold }) => tenfold / page)).toFixed(2)}`);
}

const { values } = parseArgs({ options: { rounds: { type: 'string', default: '3' }, plain: { type: 'boolean' } } });
if (values.plain) console.log(String(await timePlainRuns()));
else if (ensureBuild()) await withSite(dist, (address) => compareTimes(address, Number(values.rounds)));
else process.exitCode = 1;
