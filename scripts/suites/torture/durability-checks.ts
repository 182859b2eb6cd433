// The durability checks that `npm run torture` runs in each browser. Each prints a summary or throws.

import { detectStorageBackend, KINDS, type KindName } from '../../browsers/browser-kinds.mjs';
import { preferHeadlessShell } from '../../browsers/find-browser.mjs';
import type { BrowserKind } from '../../browsers/plain-browser.mjs';
import { type ChangeSpec, runChangeRounds } from './change-rounds';
import { BrowserSession, type Harness } from './harness';
import { runSigkillRounds } from './sigkill-rounds';

/** Rounds per database, limited so that a failure is easy to narrow down. */
const ROUNDS_PER_DATABASE = 100;
const PROGRESS_INTERVAL = 25;

export interface Plan {
  readonly browsers: readonly KindName[];
  readonly terminate: number;
  readonly sigkill: number;
  readonly visit: boolean;
  readonly changes: Pick<ChangeSpec, 'changes' | 'delays' | 'rounds' | 'jobs'>;
  readonly writes: number;
  readonly seed: number;
  /** Run the SIGKILL and cluster-change checks in the headless shell, which has the same storage at half the cost. */
  readonly inShell: boolean;
}

const browserToKill = ({ inShell }: Plan, kind: BrowserKind): BrowserKind =>
  inShell && kind.family === 'chromium' ? { ...kind, path: preferHeadlessShell(kind.path) } : kind;

interface TargetBrowser {
  readonly name: KindName;
  readonly kind: BrowserKind;
}

export async function runWorkerTerminationChecks(
  harness: Harness,
  plan: Plan,
  { name, kind }: TargetBrowser,
): Promise<void> {
  const sum = { rounds: 0, killedWhileOpening: 0, acknowledged: 0, landed: 0 };
  const profile = harness.freshProfile();
  for (let left = plan.terminate, seed = plan.seed; left > 0; left -= ROUNDS_PER_DATABASE, seed++) {
    const rounds = Math.min(left, ROUNDS_PER_DATABASE);
    const spec = { database: `terminated ${seed}`, seed, rounds };
    const session = new BrowserSession(harness, kind, profile, { kind: 'Terminate', spec });
    const { result } = await session.waitForMessage('Terminated').finally(() => session.kill());
    if (result.wrong !== undefined) throw new Error(`round ${result.rounds + 1}: ${result.wrong}`);
    for (const field of ['rounds', 'killedWhileOpening', 'acknowledged', 'landed'] as const)
      sum[field] += result[field];
  }
  if (plan.terminate === 0) return;
  if (sum.acknowledged === 0)
    throw new Error(`seed ${plan.seed}: no write was acknowledged, so the round checks nothing`);
  printCheckResult(name, `${sum.rounds} writers terminated`, { seed: plan.seed, ...sum });
}

export async function runSigkillChecks(harness: Harness, plan: Plan, { name, kind }: TargetBrowser): Promise<void> {
  const { sigkill: rounds, seed } = plan;
  if (rounds === 0) return;
  const profile = harness.freshProfile();
  const onRound = (round: number): void => {
    if (round % PROGRESS_INTERVAL === 0) console.log(`  ${round} browsers killed`);
  };
  const result = await runSigkillRounds(harness, { kind: browserToKill(plan, kind), profile, seed, rounds, onRound });
  if (result.acknowledged === 0)
    throw new Error(`seed ${seed}: no write was acknowledged, so the round checks nothing`);
  expectBackend(name, profile);
  printCheckResult(name, `${rounds} browsers killed with SIGKILL`, { seed, ...result });
}

export async function runRevisitChecks(harness: Harness, plan: Plan, { name, kind }: TargetBrowser): Promise<void> {
  if (!plan.visit) return;
  const profile = harness.freshProfile();
  const visits: number[] = [];
  for (const again of [false, true]) {
    const session = new BrowserSession(harness, kind, profile, { kind: 'VisitLab', again });
    const { steps } = await session.waitForMessage('LabVisited').finally(() => session.kill());
    visits.push(steps.length);
  }
  expectBackend(name, profile);
  printCheckResult(name, 'the built page keeps its data across a reload and a SIGKILL', { steps: visits });
}

export async function runClusterChangeChecks(
  harness: Harness,
  plan: Plan,
  { name, kind }: TargetBrowser,
): Promise<void> {
  const { changes, seed } = plan;
  if (changes.rounds === 0) return;
  const onRound = (done: number, of: number, problem: string | undefined): void => {
    if (problem !== undefined) console.log(`  wrong: ${problem}`);
    if (done % PROGRESS_INTERVAL === 0) console.log(`  ${done} of ${of} browsers killed`);
  };
  const failures = await runChangeRounds(harness, { kind: browserToKill(plan, kind), seed, ...changes, onRound });
  if (failures.length > 0)
    throw new Error(`${failures.length} clusters were restored incorrectly:\n${failures.join('\n')}`);
  const rounds = changes.rounds * changes.changes.length * changes.delays.length;
  printCheckResult(name, `${rounds} browsers killed during cluster changes; every cluster was restored`, {
    seed,
    ...changes,
  });
}

function expectBackend(name: KindName, profile: string): void {
  const found = detectStorageBackend(profile);
  if (found !== KINDS[name].backend) throw new Error(`its databases are in ${found}, not in ${KINDS[name].backend}`);
}

function printCheckResult(name: KindName, what: string, facts: object): void {
  console.log(`${KINDS[name].title}: ${what} ${JSON.stringify(facts)}`);
}
