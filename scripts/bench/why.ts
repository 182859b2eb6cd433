// The CPU time of the replays for an answer of Why?, in plain replays of its run, and on the command line.
// Usage: npm run bench:why -- [--base CHECKOUT] [--only runs|scripts]
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { execaSync } from 'execa';
import { requestId } from '#base/ids.ts';
import { findRemedies } from '#simulator/analysis/remedies/find-remedies.ts';
import { type Question, questionOf } from '#simulator/analysis/remedies/question.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { parseRun, type Run } from '#simulator/lab/runs/run-file.ts';
import { parseScript, runScript } from '#simulator/lab/scripts/script.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { median } from './variants';

const { values } = parseArgs({ options: { base: { type: 'string' }, only: { type: 'string' } } });

const ROUNDS = 3;
const PLAIN_REPLAYS = 5;

/** The stale read comes last, so that no experiment can end early. */
async function staleRead(nodes: number, perSecond: number) {
  const lab = await create({ nodes, r: 1, w: 3 }, { seed: 3 });
  if (perSecond > 0) await lab.startLoad({ perSecond, durationMs: 60_000 });
  const { context = '', coordinator } = await lab.put('cart', 'old');
  await lab.kill(coordinator);
  await lab.runFor(60_000);
  await lab.put('cart', 'new', { context });
  await lab.start(coordinator);
  const { request } = await lab.get('cart', { via: coordinator });
  return questionAbout(lab, request);
}

/** The script's first step is its 100 idle minutes. */
async function idleRun(firstStep: number) {
  const { script } = parseScript(readFileSync('src/integration/fixtures/why/idle-100-minutes.json', 'utf8'));
  const lab = await create(script.config, { seed: script.seed ?? 1 });
  await runScript(lab, { steps: script.steps.slice(firstStep) });
  return questionAbout(lab, 'r3');
}

/** Five minutes of traffic on other keys come before the crash and the put that fails. */
async function trafficRun(edit: (run: Run) => Run) {
  const run = parseRun(readFileSync('src/integration/fixtures/why/traffic-5-minutes.json', 'utf8'));
  return questionAbout(await replay({ ...edit(run), trace: undefined }), 'r2');
}

const withoutTraffic = (run: Run): Run => ({
  ...run,
  commands: run.commands.filter(({ command }) => command.kind !== 'Load' && command.kind !== 'StopLoad'),
});

async function questionAbout(lab: ObservableLab, request: string): Promise<Question> {
  const answer = whyRequest(lab.trace, requestId(request));
  const question = answer && (await questionOf(lab, answer));
  await lab.close();
  if (typeof question !== 'object') throw new Error('The request of the benchmark must go wrong.');
  return question;
}

function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

async function measure(name: string, question: Question, plainReplays = PLAIN_REPLAYS) {
  const { experiments } = await findRemedies(question); // also warms up the compiler
  const rounds: Record<'plain' | 'all', number>[] = [];

  for (let round = 0; round < ROUNDS; round++) {
    const start = cpuMs();
    for (let i = 0; i < plainReplays; i++) await (await replay(question.run)).close();
    const middle = cpuMs();
    await findRemedies(question);
    rounds.push({ plain: (middle - start) / plainReplays, all: cpuMs() - middle });
  }

  const ms = Math.round(median(rounds.map(({ all }) => all)));
  const ratio = median(rounds.map(({ all, plain }) => all / plain));
  const remedies = experiments.flatMap(({ change, verdict }) => (verdict === 'helped' ? change : []));
  const untried = experiments.filter(({ verdict }) => verdict === 'untried').length;
  console.log(
    `${name}: ${ms} ms, or ${ratio.toFixed(1)} plain replays; ${remedies.length} remedies, ${untried} changes untried`,
  );
  return { ms, plainMs: ms / ratio, remedies: remedies.join() };
}

async function measureRuns(): Promise<void> {
  for (const [nodes, perSecond] of [
    [5, 0],
    [18, 0],
    [5, 20],
  ] as const)
    await measure(`${nodes} nodes, ${perSecond} requests per second`, await staleRead(nodes, perSecond));

  const busy = await measure('without idle time', await idleRun(1));
  const idle = await measure('after 100 idle minutes', await idleRun(0), 1);
  const extra = (idle.ms - busy.ms) / idle.plainMs;
  console.log(
    `The idle time costs ${extra.toFixed(1)} plain replays, and gives ${idle.remedies === busy.remedies ? 'the same' : 'other'} remedies.`,
  );

  const quiet = await measure('five minutes without traffic', await trafficRun(withoutTraffic), 1);
  const loaded = await measure('five minutes of other traffic', await trafficRun((run) => run), 1);
  console.log(
    `The traffic makes it ${(loaded.ms / quiet.ms).toFixed(2)} times as costly, and gives ${loaded.remedies === quiet.remedies ? 'the same' : 'other'} remedies.`,
  );
}

/** Three clients read and write 50 keys. Then four of the five nodes crash, and the next put fails. */
function scriptOf(requests: number): object {
  const updates = Array.from({ length: requests / 2 }, (_, i) => {
    const sender = { client: `c${i % 3}`, via: `n${(i % 5) + 1}` };
    return [
      { get: `k${i % 50}`, ...sender },
      { put: [`k${i % 50}`, `v${i}`], ...sender },
    ];
  });
  const crashed = ['n2', 'n3', 'n4', 'n5'];
  const outage = [
    ...crashed.map((kill) => ({ kill })),
    { put: ['k1', 'last'], via: 'n1' },
    ...crashed.map((start) => ({ start })),
  ];
  return { config: { nodes: 5 }, seed: 3, steps: [...updates.flat(), ...outage] };
}

/** Returns the CPU time that `--why` adds to the checkout's `lab`. */
function measureAnswer(checkout: string, folder: string, requests: number): number {
  const cpuMsOf = (...options: string[]) => {
    const args = ['--require', join(folder, 'cpu.cjs'), 'scripts/run.mjs', 'lab', join(folder, 'script.json')];
    const { stdout, stderr } = execaSync(process.execPath, [...args, ...options], { cwd: checkout });
    if (options.includes('--why') && !stdout.includes('In the replay')) throw new Error('No remedy was replayed.');
    return Number(stderr.split('\n').at(-1)) / 1000;
  };

  cpuMsOf('--help'); // builds the bundle
  const plainMs = cpuMsOf();
  const answerMs = cpuMsOf('--why', `r${requests + 1}`) - plainMs;
  console.log(
    `${requests} requests in ${checkout}: ${Math.round(plainMs)} ms, and ${Math.round(answerMs)} ms more for the answer`,
  );
  return answerMs;
}

function measureScripts(): void {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'ringside-why-'));
  const folder = temporary.path;
  writeFileSync(
    join(folder, 'cpu.cjs'),
    'process.on("exit", () => console.error("%d", process.cpuUsage().user + process.cpuUsage().system))',
  );
  for (const requests of [200, 2000]) {
    writeFileSync(join(folder, 'script.json'), JSON.stringify(scriptOf(requests)));
    const current = measureAnswer('.', folder, requests);
    if (values.base === undefined) continue;

    const base = measureAnswer(resolve(values.base), folder, requests);
    console.log(`${requests} requests, current / base: ${(current / base).toFixed(2)}`);
  }
}

if (values.only !== 'scripts') await measureRuns();
if (values.only !== 'runs') measureScripts();
