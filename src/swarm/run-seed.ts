// Generates, runs and checks one seed. The report is plain data, so that it can be posted between threads.
import { countProbes, type ProbeCounts, type ProbeName } from '../base/probe';
import { checkOutcome, type PlanCheckResult } from './check-outcome';
import type { Finding } from './finding';
import { generatePlan, type PlanOptions } from './generate-plan';
import type { Plan } from './plan';
import { runPlan } from './run-plan';

export interface SeedReport {
  readonly seed: number;
  readonly findings: readonly Finding[];
  readonly checked: readonly string[];
  readonly requests: number;
  readonly answered: Readonly<Record<'ok' | 'failed' | 'unknown', number>>;
  readonly events: number;
  readonly labUs: number;
  readonly undecided: number;
  readonly staleReads: number;
  readonly failureCauses: PlanCheckResult['failureCauses'];
  readonly probes: readonly (readonly [ProbeName, number])[];
}

export type SeedOptions = PlanOptions;

export const runSeed = (seed: number, options: SeedOptions): SeedReport => runAndReport(generatePlan(seed, options));

export function runAndReport(plan: Plan): SeedReport {
  const probes: ProbeCounts = new Map();
  const outcome = countProbes(probes, () => runPlan(plan));
  const { findings, checked, undecided, staleReads, failureCauses } = checkOutcome(plan, outcome);
  const answered = { ok: 0, failed: 0, unknown: 0 };
  for (const { outcome: how } of outcome.replies.values()) answered[how]++;
  return {
    seed: plan.seed,
    findings,
    checked,
    requests: outcome.replies.size,
    answered,
    events: outcome.events.length,
    labUs: outcome.events.at(-1)?.at ?? 0,
    undecided,
    staleReads,
    failureCauses,
    probes: [...probes],
  };
}

export const checkPlan = (plan: Plan): PlanCheckResult => checkOutcome(plan, runPlan(plan));
