// `npm run bench -- --only table`: measures all user-visible metrics with their goals and baselines in one run. Writes
// table.json and index.html (plots) to bench-table/.
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { root } from '../../install.mjs';
import { measureEngine } from './engine';
import { measureInChromium } from './in-chromium';
import { plotsPage } from './plots';
import { type Series, tableText } from './series';

const OUT = join(root, 'bench-table');

function measureInNode(program: string): readonly Series[] {
  const args = ['scripts/run-bundled.mjs', `scripts/bench/table/${program}`];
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
  ...(await measureEngine()),
  ...measureInNode('in-process.ts'),
  ...measureInNode('load-in-node.ts'),
];
const [processor] = cpus();
const machine = `${cpus().length} cores (${processor?.model ?? 'unknown'}), Node ${process.version}; load average before the run: ${before.toFixed(1)}.`;
mkdirSync(OUT, { recursive: true });
writeFileSync(join(OUT, 'table.json'), `${JSON.stringify({ machine, series }, undefined, 2)}\n`);
writeFileSync(join(OUT, 'index.html'), plotsPage(series, machine));
console.log(`${tableText(series)}\n\n${machine}\nAs plots and as JSON: bench-table/index.html, bench-table/table.json`);
