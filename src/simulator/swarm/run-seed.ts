// Generates, runs and checks one seed. The report is plain data, so that it can be posted between threads.
import { countProbes, type ProbeCounts, type ProbeName } from '#base/probe.ts';
import { checkOutcome, type PlanCheckResult } from './check-outcome';
import { CHECK_NAMES, type Finding } from './finding';
import { generatePlan, type PlanOptions } from './generate-plan';
import type { Plan } from './plan';
import { type PlanOutcome, runPlan } from './run-plan';
import { STATEMENT_KINDS } from './testing/referee/all-checks';
import { generateStoryPlan } from './testing/referee/generate-story-plan';
import { refereePlan } from './testing/referee/referee';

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

export interface SeedOptions extends PlanOptions {
  /** Plays the referee's plans, and checks what Ringside says about them. The other options do not apply. */
  readonly statements?: boolean;
}

export const planOfSeed = (seed: number, options: SeedOptions): Plan =>
  options.statements ? generateStoryPlan(seed) : generatePlan(seed, options);

export const checkNamesOf = ({ statements }: SeedOptions): readonly string[] =>
  statements ? STATEMENT_KINDS : CHECK_NAMES;

export const runSeed = (seed: number, options: SeedOptions): SeedReport => runAndReport(planOfSeed(seed, options));

export function runAndReport(plan: Plan): SeedReport {
  const probes: ProbeCounts = new Map();
  const { outcome, findings, checked, undecided, staleReads, failureCauses } = countProbes(probes, () =>
    checkPlan(plan),
  );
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

export function checkPlan(plan: Plan): PlanCheckResult & { readonly outcome: PlanOutcome } {
  if (plan.isRefereed) return { ...refereePlan(plan), undecided: 0, staleReads: 0, failureCauses: [] };

  const outcome = runPlan(plan);
  return { ...checkOutcome(plan, outcome), outcome };
}
