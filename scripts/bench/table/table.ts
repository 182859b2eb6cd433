// `npm run bench -- --only table`: measures all user-visible metrics with their goals and baselines in one run. Writes
// table.json and index.html (plots) to bench-table/.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { withFolder, withModuleSite, withProfile, withSite } from '../../browsers/automation.mjs';
import { root } from '../../install.mjs';
import { startupScripts } from '../startup-scripts';
import { measureStorage, median, WRITES } from '../storage/measure.mjs';
import { measureInBrowser } from './in-browser';
import { plotsPage } from './plots';
import { type Series, tableText } from './series';

const KEYS = 100_000;
const ROUNDS = 3;

/** `npm run bench:storage` gives more detail. */
async function measureStorageEngine(): Promise<readonly Series[]> {
  const rounds = await measureStorage(KEYS, ROUNDS);
  const buildSeries = (name: string, goal: number, ours: string, theirs?: string): Series => {
    const values = rounds.map(
      (round) => Number(round.get(ours)) / (theirs === undefined ? 1 : Number(round.get(theirs))),
    );
    return {
      name,
      unit: theirs === undefined ? 'ms' : '× browser-level',
      per: 'keys',
      better: theirs === undefined ? 'less' : 'more',
      points: [{ n: KEYS, value: median(values) }],
      goal: { n: KEYS, value: goal },
    };
  };
  return [
    buildSeries('durable writes of the engine', 30, WRITES, 'browser-level: batches of 1,000'),
    buildSeries('cold reads of the engine', 1, 'engine: get, no cache', 'browser-level: get'),
    buildSeries('the engine reopened on 9 MiB of log', 500, 'engine: reopening (ms)'),
  ];
}

/** Builds the app and the baseline page (limits-page.ts), and measures both in Chromium. */
const measureInChromium = (): Promise<readonly Series[]> =>
  withFolder(async (outDir) => {
    await build({ root, logLevel: 'error', build: { outDir, emptyOutDir: true } });
    const measured = await withSite(outDir, (address) =>
      withModuleSite('scripts/bench/table/limits-page.ts', (limits) =>
        withProfile((page) => measureInBrowser(page, address, limits)),
      ),
    );
    return [bundleSizeSeries(outDir), ...measured];
  });

const bundleSizeSeries = (folder: string): Series => ({
  name: 'scripts loaded before the first live view',
  unit: 'kB gzipped',
  per: 'nodes',
  better: 'less',
  points: [{ n: 5, value: startupScripts(folder).gzippedBytes / 1000 }],
  goal: { n: 5, value: 150 },
});

const OUT = join(root, 'bench-table');

function measureInNode(program: string): readonly Series[] {
  const args = ['scripts/run.mjs', `scripts/bench/table/${program}`];
  const options = { cwd: root, encoding: 'utf8', maxBuffer: 2 ** 26 } as const;
  const { stdout, stderr, status } = spawnSync(process.execPath, args, options);
  if (status !== 0) throw new Error(`The Node benchmarks failed:\n${stderr}`);
  return stdout
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Series);
}

const before = loadavg()[0] ?? 0;
const series = [
  ...(await measureInChromium()),
  ...(await measureStorageEngine()),
  ...measureInNode('in-process.ts'),
  ...measureInNode('load-in-node.ts'),
];
const [processor] = cpus();
const machine = `${cpus().length} cores (${processor?.model ?? 'unknown'}), Node ${process.version}; load average before the run: ${before.toFixed(1)}.`;
mkdirSync(OUT, { recursive: true });
writeFileSync(join(OUT, 'table.json'), `${JSON.stringify({ machine, series }, undefined, 2)}\n`);
writeFileSync(join(OUT, 'index.html'), plotsPage(series, machine));
console.log(`${tableText(series)}\n\n${machine}\nAs plots and as JSON: bench-table/index.html, bench-table/table.json`);
