// `npm run bench`: measures in-process throughput, CPU profile, memory growth and tracing overhead. It asserts no
// speeds, because machines and their load vary.
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { benchmarkHistoryChecks } from './histories';
import { benchmarkLoad } from './load';
import { benchmarkMemoryGrowth } from './memory';
import { benchmarkRegions } from './regions';
import { REPLAY_SCENES } from './replay';
import { benchmarkTraceLog } from './trace';
import { type Measured, measureVariants, VARIANTS } from './variants';

const SECTIONS = ['speed', 'load', 'shares', 'trace', 'memory', 'histories', 'regions', 'replay', 'table'] as const;
const USAGE = `Usage: npm run bench -- [--only ${SECTIONS.join(',')}] [--rounds 15] [--operations 160000 (of the memory section)]`;

const { values } = parseArgs({
  options: {
    only: { type: 'string', default: SECTIONS.join(',') },
    rounds: { type: 'string', default: '15' },
    operations: { type: 'string', default: '160000' },
    help: { type: 'boolean', default: false },
  },
});
const wanted = values.only.split(',');
const isSection = (name: string): boolean => SECTIONS.some((section) => section === name);
if (values.help || !wanted.every(isSection)) {
  console.log(USAGE);
  process.exit(values.help ? 0 : 2);
}

console.log(`Node ${process.version}; five nodes, n=3 r=2 w=2, gossip, puts with and without context, gets; CPU time`);
if (wanted.includes('speed')) showThroughput(Number(values.rounds));
if (wanted.includes('load')) {
  console.log(`\nRequests per CPU second, 512 concurrent, 100 B`);
  await benchmarkLoad(Math.min(5, Number(values.rounds)));
}
if (wanted.includes('shares')) showCpuProfile();
if (wanted.includes('trace')) printSection('Trace ingestion and seeking', benchmarkTraceLog);
if (wanted.includes('memory'))
  printSection('Memory of a long run', () => benchmarkMemoryGrowth(Number(values.operations)));
if (wanted.includes('histories')) printSection('Checking an imported history of 25,000 events', benchmarkHistoryChecks);
if (wanted.includes('regions')) {
  console.log('\nStarting a large cluster');
  await benchmarkRegions();
}
if (wanted.includes('replay')) {
  console.log('\nRuns that are mostly idle');
  spawnSync(process.execPath, ['scripts/prepare.mjs'], { stdio: 'inherit' });
  for (const [name, measure] of Object.entries(REPLAY_SCENES))
    console.log(`${name}: ${(await measure(process.cwd()))['s of CPU'].toFixed(1)} s`);
}
if (wanted.includes('table'))
  printSection("User-facing performance, compared with targets and this machine's limits", runBenchmarkTable);

// Measure the first variant before the others run, because their retained memory and JIT effects would slow it.
function showThroughput(rounds: number): void {
  printSection('Run alone, per CPU second: handled events, trace events, operations', () =>
    printRates(measureVariants(VARIANTS.slice(0, 1), rounds)),
  );
  printSection('Interleaved, same metrics; ratio to the first variant', () =>
    printRates(measureVariants(VARIANTS, rounds)),
  );
}

function printRates(measured: readonly Measured[]): void {
  const first = measured[0]?.handled ?? 1;
  for (const { name, handled, events, operations } of measured) {
    const numbers = [handled, events, operations].map((count) => Math.round(count).toString().padStart(8));
    console.log(`${name.padEnd(44)}${numbers.join('')}  ×${(handled / first).toFixed(2)}`);
  }
}

// The profiler can attribute time to modules only if they are built as separate files.
function showCpuProfile(): void {
  spawnSync(process.execPath, ['scripts/run.mjs', '--modules', 'scripts/bench/show-shares.ts'], {
    stdio: 'inherit',
  });
}

// The table benchmark runs under tsx, because Playwright cannot be bundled.
function runBenchmarkTable(): void {
  spawnSync(process.execPath, ['--import', 'tsx', 'scripts/bench/table/table.ts'], { stdio: 'inherit' });
}

function printSection(text: string, show: () => void): void {
  console.log(`\n${text}`);
  show();
}
