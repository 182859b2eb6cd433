// Compares this checkout with another in one run: the page's CPU time in several scenarios, and API throughput in Node.
// Usage: npm run bench:page -- --base CHECKOUT [--rounds 3] [--only idle,rest,class,load,traffic,regions,start,…]
// [--views ring,…] [--slow]. `--slow` gives the browser of every scenario a quarter of its usual CPU time.
// `--only thousand`, `first-put`, `partition` or `keystroke` takes a minute a round, and `replay`, `age`, `views`,
// `commands`, `demo`, `whole-demo`, `import`, `reopen`, `undo`, `what-if`, `replicas`, `launcher`, `run-for`,
// `long-traffic` or `ten-thousand` several.
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';
import { execaNode } from 'execa';
import { STAGES } from '#base/view-names.ts';
import { root } from '../install.mjs';
import { firstMinuteOf, measureLink, measureReload, overnightRun } from './age-scenes';
import { COMMAND_JOBS, measureCommand } from './command-jobs';
import { measureDemoStart, measureFirstPut, measureImport, measureKeystroke, measureWholeDemo } from './job-scenes';
import { measureLargeRunFor, measureTenThousandNodes, measureThousandNodes } from './large-scenes';
import { measureBareReplay, measureReopening, measureUndo } from './lecture-scenes';
import {
  type Figures,
  measureClassSession,
  measureIdlePage,
  measureLongTraffic,
  measurePageStartup,
  measurePageUnderLoad,
  measureScaledCluster,
  measureTraffic,
  measureUnattendedPage,
  measureViews,
  slowDownScenes,
} from './page-scenes';
import { measurePartitions } from './partition-scenes';
import { measureLauncher, REPLAY_SCENES } from './replay';
import { measureReplicaJobsInNode, measureReplicaJobsInPage } from './replica-jobs';
import { median } from './variants';
import { measureWhatIf, WHAT_IF_LECTURES } from './what-if-scenes';

/** The arguments of program-calls.ts. Only the longest program exceeds 400,000 trace events, where hashing starts. */
const PROGRAMS = {
  '10,240 calls, 512 at a time': ['5'],
  '24,576 calls, 512 at a time': ['12'],
  '5,120 calls, one at a time': ['10', 'awaited'],
};

const { values } = parseArgs({
  options: {
    base: { type: 'string' },
    rounds: { type: 'string', default: '3' },
    only: { type: 'string', default: 'idle,rest,class,load,traffic,regions,start,scale,calls' },
    views: { type: 'string', default: STAGES.join(',') },
    slow: { type: 'boolean', default: false },
  },
});
if (values.base === undefined) throw new Error('Pass --base with a checkout whose dependencies are installed.');
const checkouts = { base: resolve(values.base), current: resolve(root) };
const wanted = values.only.split(',').map((name) => (name === 'page' ? 'load' : name));
const views = STAGES.filter((view) => values.views.split(',').includes(view));
if (values.slow) slowDownScenes();

type Variants = Record<string, () => Promise<Figures>>;

/** With `--base .`, there is only one variant. */
const variantPerCheckout = (scene: (checkout: string) => Promise<Figures>): Variants => ({
  ...(checkouts.base !== checkouts.current && { base: () => scene(checkouts.base) }),
  current: () => scene(checkouts.current),
});

/**
 * Prints each variant's median, its ratio to the first variant's, and the samples. The variants run in alternating
 * order. Those that each use only part of a core can run `together`, so that a change in the machine's speed affects all.
 * Their ratio is the median of the rounds' ratios.
 */
async function compareVariants(title: string, variants: Variants, { together = false } = {}): Promise<void> {
  const runs = Object.entries(variants).map(([name, run]) => ({ name, run, samples: [] as Figures[] }));
  for (let round = 0; round < Number(values.rounds); round++) {
    const order = round % 2 ? runs.toReversed() : runs;
    if (together) await Promise.all(order.map(async ({ run, samples }) => samples.push(await run())));
    else for (const { run, samples } of order) samples.push(await run());
  }

  console.log(`\n${title}`);
  for (const unit of new Set(runs.flatMap(({ samples }) => Object.keys(samples[0] ?? {})))) {
    let first: readonly number[] | undefined;
    for (const { name, samples } of runs) {
      const all = samples.flatMap((figures) => figures[unit] ?? []);
      if (all.length === 0) continue;
      const base = first ?? all;
      first = base;
      const ratio = together ? median(all.map((one, i) => one / (base[i] ?? one))) : median(all) / median(base);
      const summary = `${median(all).toFixed(1).padStart(8)}  ×${ratio.toFixed(2)}`;
      console.log(`${`${unit}, ${name}`.padEnd(48)}${summary}   ${all.map((one) => one.toFixed(1)).join(' ')}`);
    }
  }
}

async function measureLibraryCalls(checkout: string, args: readonly string[]): Promise<Figures> {
  const library = pathToFileURL(join(checkout, 'lib', 'index.js')).href;
  const { stdout } = await execaNode(join(import.meta.dirname, 'program-calls.ts'), [library, ...args]);
  return { 'requests per CPU second': Number(stdout) };
}

for (const cwd of Object.values(checkouts)) {
  await execaNode('scripts/build.mjs', ['--if-changed'], { cwd, stdio: 'inherit' });
  if (['calls', 'replay', 'commands', 'replicas'].some((name) => wanted.includes(name)))
    await execaNode('scripts/prepare.mjs', { cwd, stdio: 'inherit' });
}
if (wanted.includes('idle'))
  for (const view of views)
    await compareVariants(
      `Five idle nodes at 1×: ${view}`,
      variantPerCheckout((checkout) => measureIdlePage(checkout, view)),
    );
if (wanted.includes('rest'))
  await compareVariants('Five nodes after five minutes without input', variantPerCheckout(measureUnattendedPage));
if (wanted.includes('class'))
  await compareVariants('300 students read and write one cart across a partition, eight at a time', {
    'no UI': () => measureClassSession(checkouts.current, false),
    ...variantPerCheckout((checkout) => measureClassSession(checkout, true)),
  });
if (wanted.includes('load'))
  for (const executor of ['workers', 'in-process'] as const)
    await compareVariants(
      `The default load: ${executor}`,
      variantPerCheckout((checkout) => measurePageUnderLoad(checkout, executor)),
    );
if (wanted.includes('traffic'))
  await compareVariants('Default traffic on workers, one region', variantPerCheckout(measureTraffic));
if (wanted.includes('regions'))
  await compareVariants(
    'Default traffic on workers, three regions',
    variantPerCheckout((checkout) => measureTraffic(checkout, 'Three regions')),
  );
if (wanted.includes('views'))
  await compareVariants(
    'Each view at 1×',
    variantPerCheckout((checkout) => measureViews(checkout, views)),
    { together: true },
  );
if (wanted.includes('long-traffic'))
  await compareVariants('Half an hour of default traffic on workers', {
    current: () => measureLongTraffic(checkouts.current),
  });
if (wanted.includes('thousand'))
  await compareVariants('1,000 nodes', { current: () => measureThousandNodes(checkouts.current) });
if (wanted.includes('ten-thousand'))
  await compareVariants('10,000 idle nodes at 1×', { current: () => measureTenThousandNodes(checkouts.current) });
if (wanted.includes('start'))
  await compareVariants('Start-up in a new profile', variantPerCheckout(measurePageStartup));
if (wanted.includes('demo')) await compareVariants('Watch the demo', variantPerCheckout(measureDemoStart));
if (wanted.includes('whole-demo')) await compareVariants('The whole demo', variantPerCheckout(measureWholeDemo));
if (wanted.includes('first-put'))
  await compareVariants('A first visitor presses Put at once', {
    ...variantPerCheckout(measureFirstPut),
    'no demo': () => measureFirstPut(checkouts.current, { preparesDemo: false }),
  });
if (wanted.includes('keystroke'))
  await compareVariants('A keystroke in a value of 1 MiB', variantPerCheckout(measureKeystroke));
if (wanted.includes('import'))
  for (const rows of [1000, 10_000])
    await compareVariants(
      `An import of ${rows.toLocaleString('en')} rows`,
      variantPerCheckout((checkout) => measureImport(checkout, rows)),
    );
if (wanted.includes('scale'))
  await compareVariants('Main thread while playing at 1× with two writes a second', {
    'usual size': () => measureScaledCluster(checkouts.current, 1, views),
    'ten times': () => measureScaledCluster(checkouts.current, 10, views),
  });
if (wanted.includes('partition'))
  for (const nodes of [5, 12])
    await compareVariants(
      `Partitions of ${nodes} nodes`,
      variantPerCheckout((checkout) => measurePartitions(checkout, nodes)),
    );
if (wanted.includes('replicas'))
  for (const [place, scene] of Object.entries({ Node: measureReplicaJobsInNode, 'the page': measureReplicaJobsInPage }))
    for (const keys of [1000, 10_000])
      await compareVariants(
        `Flush, compact and repair in ${place}, ${keys.toLocaleString('en')} keys`,
        variantPerCheckout((checkout) => scene(checkout, keys)),
      );
if (wanted.includes('calls'))
  for (const [name, args] of Object.entries(PROGRAMS))
    await compareVariants(
      `A program that makes ${name}`,
      variantPerCheckout((checkout) => measureLibraryCalls(checkout, args)),
    );
if (wanted.includes('replay'))
  for (const [name, scene] of Object.entries(REPLAY_SCENES)) await compareVariants(name, variantPerCheckout(scene));
if (wanted.includes('commands'))
  for (const job of COMMAND_JOBS)
    for (const size of [job.size, 10 * job.size])
      await compareVariants(
        job.title(size.toLocaleString('en')),
        variantPerCheckout((checkout) => measureCommand(checkout, job, size)),
      );
if (wanted.includes('reopen'))
  await compareVariants('The end of a lecture', { ...variantPerCheckout(measureReopening), Node: measureBareReplay });
if (wanted.includes('undo')) await compareVariants('An Undo after ten lab minutes', variantPerCheckout(measureUndo));
if (wanted.includes('what-if'))
  for (const [name, lecture] of Object.entries(WHAT_IF_LECTURES))
    await compareVariants(name, { current: () => measureWhatIf(root, lecture) });
if (wanted.includes('launcher')) await compareVariants('A second npm run lab', variantPerCheckout(measureLauncher));
if (wanted.includes('run-for'))
  await compareVariants('Three lab seconds of 10,000 nodes', variantPerCheckout(measureLargeRunFor));
if (wanted.includes('age'))
  for (const [name, scene] of Object.entries({ link: measureLink, reload: measureReload }))
    await compareVariants(`A cluster that is three lab hours old: ${name}`, {
      'one minute': () => scene(checkouts.current, firstMinuteOf(overnightRun())),
      ...variantPerCheckout((checkout) => scene(checkout, overnightRun())),
    });
