// The CPU time of a checkout's built library for runs that are mostly idle. Each measurement has its own process, and
// includes starting it.
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { execa } from 'execa';

export const OVERNIGHT = resolve('src/integration/fixtures/sessions/overnight.json');

const PRINT_USAGE =
  "data:text/javascript,process.on('exit', () => console.log(JSON.stringify(process.resourceUsage())))";

/** Throws unless the process exits with 0. */
export async function measureNode(...args: readonly string[]) {
  const { stdout } = await execa(process.execPath, ['--import', PRINT_USAGE, ...args], { lines: true });
  const { userCPUTime, systemCPUTime, maxRSS } = JSON.parse(stdout.at(-1) ?? '');
  return { 's of CPU': (userCPUTime + systemCPUTime) / 1e6, 'MiB of memory': maxRSS / 1024 };
}

const idleCluster = (nodes: number, labSeconds: number) => (checkout: string) =>
  measureNode(
    '--input-type=module',
    '--eval',
    `const { create } = await import(${JSON.stringify(pathToFileURL(join(checkout, 'lib', 'index.js')))});
     const lab = await create({ nodes: ${nodes} });
     await lab.runFor(${labSeconds * 1000});
     lab.view('nodes');
     await lab.traceHash();
     await lab.close();`,
  );

export const REPLAY_SCENES = {
  'Replaying three lab hours with two reloads': (checkout: string) =>
    measureNode(join(checkout, 'lib', 'ringside-lab.js'), 'lab', OVERNIGHT),
  'Five idle nodes for two lab hours': idleCluster(5, 7200),
  '1,000 idle nodes for 20 lab seconds': idleCluster(1000, 20),
  '10,000 idle nodes for 3 lab seconds': idleCluster(10_000, 3),
};

/** Measures a second call of `npm run lab`, without npm's own process. */
export async function measureLauncher(checkout: string, file = 'examples/siblings.json') {
  const call = () => measureNode(join(checkout, 'scripts', 'run.mjs'), 'lab', file);
  await call();
  return call();
}
