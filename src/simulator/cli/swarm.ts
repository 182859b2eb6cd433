// The `swarm` subcommand: generates a random cluster, workload and faults from each seed, then runs all checks. A
// failure prints the command that reproduces it and sets exit code 1.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { LabError } from '#base/lab-error.ts';
import { PROBES, type ProbeName } from '#base/probe.ts';
import type { Finding } from '../swarm/finding';
import { minimise } from '../swarm/minimise';
import type { Plan } from '../swarm/plan';
import {
  checkNamesOf,
  checkPlan,
  planOfSeed,
  runAndReport,
  runSeed,
  type SeedOptions,
  type SeedReport,
} from '../swarm/run-seed';
import type { swarmCommand } from './command-options';
import { type FileKind, filesMatching, OutputFiles } from './output-files';
import type { OptionsOf } from './shared-options';
import { parseSwarmArguments, readPlanFile, type SwarmArguments } from './swarm-arguments';

const PROGRESS_EVERY_MS = 10_000;

/** The first few findings of a failing seed are enough to diagnose it. */
const MAX_PRINTED_FINDINGS = 3;

const PLANS: FileKind = { ...filesMatching('a plan', /^\{.*,"steps":\[\n/), ifDifferent: 'rename' };

/** `as` is the command as the user typed it. */
export async function run(options: OptionsOf<typeof swarmCommand>, as: string): Promise<void> {
  const given = await parseSwarmArguments(options, as);
  if (given.minimise !== undefined) await minimiseAndWrite(given, given.minimise);
  else if (given.plan !== undefined) await replayPlanFile(given.plan, as);
  else await runSwarm(given);
}

function reproductionCommand(
  seed: number,
  { as, operations, config, quorums, tokens, overload, scenario, statements }: SwarmArguments,
): string {
  if (statements) return `${as} --seeds ${seed}..${seed} --statements`;

  const settings = config === undefined ? '' : ` --config '${JSON.stringify(config)}'`;
  const kind = `${quorums ? ' --quorums' : ''}${tokens ? ' --tokens' : ''}${overload ? ' --overload' : ''}${scenario === undefined ? '' : ` --scenario ${scenario}`}`;
  return `${as} --seeds ${seed}..${seed} --operations ${operations}${kind}${settings}`;
}

/** Distributes seeds over worker threads until the range or the time limit is exhausted. */
async function runSwarm(given: SwarmArguments): Promise<void> {
  const report = new SwarmReport(given);
  const began = Date.now();
  const elapsedSeconds = (): number => (Date.now() - began) / 1000;
  let next = given.first;
  const nextSeed = (): number | undefined =>
    next > given.last || elapsedSeconds() >= given.minutes * 60 ? undefined : next++;
  const timer = setInterval(() => console.log(report.progressLine(elapsedSeconds())), PROGRESS_EVERY_MS);
  const recordOutcome = (one: SeedReport): void => {
    report.add(one);
    if (one.findings.length === 0) return;
    process.exitCode = 1;
    printFindings(one.findings, `seed ${one.seed}`, reproductionCommand(one.seed, given));
  };
  await Promise.all(Array.from({ length: given.jobs }, () => runSeedsOnWorker(given, nextSeed, recordOutcome)));
  clearInterval(timer);
  for (const line of report.summaryLines(elapsedSeconds())) console.log(line);
}

function runSeedsOnWorker(
  options: SeedOptions,
  take: () => number | undefined,
  note: (report: SeedReport) => void,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const worker = new Worker(new URL(import.meta.url), { workerData: options });
    const sendNextSeed = (): void => {
      const seed = take();
      if (seed !== undefined) worker.postMessage(seed);
      else void worker.terminate().then(() => resolve());
    };
    worker.on('message', (report: SeedReport) => {
      note(report);
      sendNextSeed();
    });
    worker.on('error', reject);
    sendNextSeed();
  });
}

function printFindings(findings: readonly Finding[], what: string, command: string): void {
  console.log(`FAILED ${what}: ${findings.length} findings`);
  for (const { check, rules, atUs, message } of findings.slice(0, MAX_PRINTED_FINDINGS)) {
    const broken = rules === undefined ? check : `${check} (${rules})`;
    console.log(`  ${broken} at ${(atUs / 1000).toFixed(3)} ms: ${message}`);
  }
  console.log(`  ${command}`);
}

async function minimiseAndWrite(given: SwarmArguments, what: string): Promise<void> {
  const seed = /^\d{1,15}$/.test(what) ? Number(what) : Number.NaN;
  if (Number.isNaN(seed) && !existsSync(what))
    throw new LabError('bad-arguments', `--minimise takes a seed or a plan file; ${what} is neither.`);
  const plan = existsSync(what) ? await readPlanFile(what) : planOfSeed(seed, given);
  const [first] = checkPlan(plan).findings;
  if (first === undefined)
    throw new LabError('no-failure', `Seed ${plan.seed} does not fail: there is nothing to minimise.`);

  const usualName = `swarm-${plan.seed}.json`;
  const file = resolve(what) === resolve(usualName) ? `swarm-${plan.seed}-smaller.json` : usualName;
  const output = await new OutputFiles([what]).reserve(file, PLANS);

  const end = Date.now() + given.minutes * 60_000;
  let lastPrintedAt = 0;
  const smallest = minimise(plan, {
    fails: (smaller) => checkPlan(smaller).findings.some(({ check }) => check === first.check),
    shouldContinue: ({ steps }) => {
      if (Date.now() - lastPrintedAt > PROGRESS_EVERY_MS) {
        console.log(`${steps.length} steps`);
        lastPrintedAt = Date.now();
      }
      return Date.now() < end;
    },
  });
  console.log(planText(smallest)); // print first, so that a failed write cannot lose hours of work
  await output.write(planText(smallest));
  console.log(`Minimised from ${plan.steps.length} steps to ${smallest.steps.length} and written to ${file}.`);
  printFindings(checkPlan(smallest).findings, 'still', `${given.as} --plan ${file}`);
}

/** Serialises a plan as JSON with one step per line. */
const planText = ({ steps, ...rest }: Plan): string =>
  `${JSON.stringify(rest).slice(0, -1)},"steps":[\n${steps.map((step) => JSON.stringify(step)).join(',\n')}\n]}\n`;

async function replayPlanFile(path: string, as: string): Promise<void> {
  const { findings, checked, requests, events } = runAndReport(await readPlanFile(path));
  console.log(`${requests} requests, ${events} events; checked: ${checked.join(', ') || 'nothing'}`);
  if (findings.length === 0) console.log('No violations found.');
  else {
    process.exitCode = 1;
    printFindings(findings, path, `${as} --plan ${path}`);
  }
}

// Worker thread entry point: runs each seed it receives and posts the report.
parentPort?.on('message', (seed: number) => parentPort?.postMessage(runSeed(seed, workerData as SeedOptions)));

class SwarmReport {
  readonly failed: number[] = [];
  #seeds = 0;
  #requests = 0;
  #events = 0;
  #labUs = 0;
  #undecided = 0;
  #staleReads = 0;
  readonly #answered = { ok: 0, failed: 0, unknown: 0 };
  readonly #failureCauses = new Map<string, number>();
  /** For each check, the number of seeds in which it examined something. */
  readonly #checked: Map<string, number>;
  /** For each coverage probe, the number of seeds that reached it and its total hits. */
  readonly #probes = new Map<ProbeName, { seeds: number; hits: number }>();

  constructor(private readonly options: SeedOptions) {
    this.#checked = new Map(checkNamesOf(options).map((name) => [name, 0]));
  }

  add(report: SeedReport): void {
    this.#seeds++;
    if (report.findings.length > 0) this.failed.push(report.seed);
    for (const name of report.checked) this.#checked.set(name, (this.#checked.get(name) ?? 0) + 1);
    this.#requests += report.requests;
    this.#events += report.events;
    this.#labUs += report.labUs;
    this.#undecided += report.undecided;
    this.#staleReads += report.staleReads;
    for (const how of ['ok', 'failed', 'unknown'] as const) this.#answered[how] += report.answered[how];
    for (const [cause, count] of report.failureCauses)
      this.#failureCauses.set(cause, (this.#failureCauses.get(cause) ?? 0) + count);
    for (const [name, hits] of report.probes) {
      const known = this.#probes.get(name) ?? { seeds: 0, hits: 0 };
      this.#probes.set(name, { seeds: known.seeds + 1, hits: known.hits + hits });
    }
  }

  progressLine(seconds: number): string {
    const rate = (this.#seeds / Math.max(0.001, seconds)).toFixed(1);
    return `${this.#seeds} seeds, ${this.#requests} requests, ${rate} seeds/s, ${this.failed.length} failed`;
  }

  summaryLines(seconds: number): string[] {
    const { ok, failed, unknown } = this.#answered;
    const rate = Math.round(this.#requests / Math.max(0.001, seconds));
    const unreached = (Object.keys(PROBES) as ProbeName[]).filter((name) => !this.#probes.has(name));
    const totals = `${this.#seeds} seeds in ${seconds.toFixed(1)} s: ${this.#requests} requests (${rate}/s), ${this.#events} events, ${(this.#labUs / 1e6).toFixed(0)} s of lab time`;
    const checks = [
      'seeds in which each check examined something:',
      ...[...this.#checked].map(
        ([name, seeds]) => `  ${String(seeds).padStart(6)}  ${name}${seeds === 0 ? ': not checked' : ''}`,
      ),
    ];
    const result =
      this.failed.length === 0 ? 'No seed failed.' : `${this.failed.length} failed: ${this.failed.join(', ')}`;
    if (this.options.statements) return [totals, ...checks, result];

    return [
      totals,
      `responses: ${ok} ok, ${failed} failed, ${unknown} unknown; ${this.#staleReads} stale reads in ap; ${this.#undecided} keys undecided in cp`,
      'requests that did not succeed, by cause (rule 46):',
      ...[...this.#failureCauses]
        .sort(([, a], [, b]) => b - a)
        .map(([cause, count]) => `  ${String(count).padStart(6)}  ${cause}`),
      ...checks,
      `probes: ${Object.keys(PROBES).length - unreached.length} of ${Object.keys(PROBES).length} reached`,
      ...this.#probeLines(),
      ...unreached.map((name) => `  never   ${name}: ${PROBES[name]}`),
      result,
    ];
  }

  // Lists the least often reached coverage probes first, because a code change is most likely to make them unreachable.
  #probeLines(): string[] {
    return [...this.#probes]
      .sort(([, a], [, b]) => a.seeds - b.seeds)
      .map(([name, { seeds, hits }]) => `  ${String(seeds).padStart(6)}  ${name} (${hits} times)`);
  }
}
